"""The example services under load."""

import contextlib
import itertools
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from example_services import Service
from nodes import URLS, VICTIM_REGION, VICTIM_URL, killed
from programs import LANGUAGES, eventually

USERS = [f"user-{number}" for number in range(20)]


def serving(variant):
    """The fields of a flag that gives this variant to the users in its rollout."""
    return {"variations": [{"name": name, "value": name} for name in (variant, "off")], "on_variation": variant}


@pytest.fixture(scope="module")
def services(organization, variables):
    """A service for each language, with a flag of that name, connected to the node that will fail."""
    variables = variables | {"BANDERA_WEB": ",".join([VICTIM_URL, *URLS[:2]]), "BANDERA_REGION": VICTIM_REGION}
    revision = max(organization.create_flag(key, rollout_percentage=50, salt="same", **serving("v0")) for key in LANGUAGES)
    for url in URLS:
        assert organization.operator.get(f"{url}{organization.flags}", params={"at_least": revision}).ok
    with contextlib.ExitStack() as stack:
        yield [stack.enter_context(Service(key, variables | {"FLAG": key, "FAIL_VARIANT": "broken"})) for key in LANGUAGES]


@contextlib.contextmanager
def load(services, users):
    """Calls each service without a pause. Yields, for each language, how often a user got a variant or an error status."""
    answers = {service.language: Counter() for service in services}
    stopped = threading.Event()

    def call(service):
        for user in itertools.takewhile(lambda _: not stopped.is_set(), users()):
            response = service.search(user)
            answers[service.language][user, response.json()["variant"] if response.ok else response.status_code] += 1

    with ThreadPoolExecutor(len(services)) as pool:
        calls = [pool.submit(call, service) for service in services]
        try:
            yield answers
        finally:
            stopped.set()
            for future in calls:
                future.result()


def test_no_wrong_value_and_no_missed_change_while_the_node_is_killed(services, organization, capsys):
    def variant(user):
        body = {"context": {"targetingKey": user}}
        return organization.operator.change("POST", f"{organization.flags}/{LANGUAGES[0]}/evaluation", body)["variant"]

    inside = {user for user in USERS if variant(user) == "v0"}
    for service in services:
        eventually(lambda: service.search(min(inside)).json().get("variant") == "v0")

    def change(number):
        for language in LANGUAGES:
            organization.change_flag(language, **serving(f"v{number}"))
        eventually(lambda: all(any(seen[user, f"v{number}"] for user in inside) for seen in answers.values()))

    with contextlib.ExitStack() as restart, load(services, lambda: itertools.cycle(USERS)) as answers:
        for number in range(1, 21):
            if number == 6:
                restart.enter_context(killed())
            change(number)

    right = {(user, f"v{number}" if user in inside else "off") for user in USERS for number in range(21)}
    for language, seen in answers.items():
        assert set(seen) - right == set(), language
    with capsys.disabled():
        print("\n0 wrong values, 0 of 20 changes missed; requests:", {name: seen.total() for name, seen in answers.items()})


def test_a_guardrail_rolls_back_from_the_errors_of_a_service(services, organization):
    error_rate = {"event": "error", "aggregation": "rate", "per": "evaluation", "lower_is_better": True}
    steps = [{"rollout_percentage": 50, "hold_ms": 3_600_000}, {"rollout_percentage": 100}]
    for language in LANGUAGES:
        organization.change_flag(language, rollout_percentage=0, **serving("broken"))
        plan = {"steps": steps, "guardrails": [{"metric": error_rate, "threshold": 0.2}]}
        organization.operator.change("POST", f"{organization.flags}/{language}/release", plan)

    def rolled_back():
        return all(flag["status"] == "rolled_back" for flag in organization.operator.get(organization.flags).json()["flags"])

    with load(services, lambda: map("user-{}".format, itertools.count())) as answers:
        eventually(rolled_back)
    for service in services:
        failed = [user for user, answer in answers[service.language] if answer == 500]
        assert failed, service.language
        eventually(lambda: all(service.search(user).ok for user in failed[:10]))
