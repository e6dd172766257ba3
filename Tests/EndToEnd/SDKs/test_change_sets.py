"""No evaluation sees a part of a change set, whichever node dies. BANDERA_SETS is the number of sets."""

import collections
import os
import threading
from concurrent.futures import ThreadPoolExecutor

from cluster import kill_node, start_dead_nodes
from drivers import ANA, encoded
from nodes import URLS, settings
from programs import eventually

SETS = int(os.environ.get("BANDERA_SETS", 200))
# More changes than one frame of a watch holds.
FILLERS = [f"filler-{number}" for number in range(250)]
EVALUATIONS = [encoded("details", flag="dependent", context=ANA)] * 200


def flip(organization, number):
    """The parts of a set. One evaluation of `dependent` reads both flags, and fails if only one has changed."""

    def update(key, **fields):
        return {"operation": "updateFlag", "environment": f"{organization.name}/production", "key": key} | fields

    variation = "off" if number % 2 else "on"
    return [
        update("base", on_variation=variation),
        *(update(key, description=f"set {number}") for key in FILLERS if number % 20 == 0),
        update("dependent", on_variation=variation, prerequisites=[{"flag": "base", "variations": [variation]}]),
    ]


def submit(organization, changes, url):
    """Returns the revision of a set. Waits while the organization's quota of writes is used up."""

    def attempt():
        response = organization.operator.post(f"{url}{organization.path}/change-sets", json={"changes": changes, "reason": "test"})
        assert response.status_code in (200, 429), response.text
        return response.ok and response.json()

    return eventually(attempt)["revision"]


def evaluate(sdk, stop):
    results = collections.Counter()
    while not stop.is_set():
        results.update((answer["reason"], answer.get("variant")) for answer in sdk.call_many(EVALUATIONS))
    return results


def submit_under_kills(organization):
    """Kills each node in turn, while sets go through the next. Returns the last revision."""
    rounds = max(3, SETS // 250)
    for index in range(rounds):
        victim, url = index % 3 + 1, URLS[(index + 1) % 3]
        numbers = range(SETS * index // rounds + 1, SETS * (index + 1) // rounds + 1)
        with ThreadPoolExecutor(1) as writer:
            try:
                revisions = [writer.submit(submit, organization, flip(organization, number), url) for number in numbers]
                revisions[len(revisions) // 3].result()
                kill_node(victim)
                revisions[2 * len(revisions) // 3].result()
            finally:
                start_dead_nodes()
        revision = max(revision.result() for revision in revisions)
    return revision


def test_no_evaluation_sees_a_part_of_a_set(sdks, organization, client):
    for key in [*FILLERS, "base"]:
        organization.create_flag(key)
    revision = organization.create_flag("dependent", prerequisites=[{"flag": "base", "variations": ["on"]}])
    sdks.connect(**settings(organization, client, urls=URLS, region="AR", home_stable_ms=100))
    sdks.reach(revision)
    stop = threading.Event()
    with ThreadPoolExecutor(len(sdks)) as pool:
        counters = [pool.submit(evaluate, sdk, stop) for sdk in sdks]
        try:
            revision = submit_under_kills(organization)
        finally:
            stop.set()
    sdks.reach(revision)
    for sdk, counter in zip(sdks, counters):
        results = counter.result()
        print(f"{sdk}: {SETS} sets, {results.total()} evaluations, {dict(results)}")
        assert not {reason for reason, _ in results} & {"PREREQUISITE_FAILED", "ERROR"}, sdk
        assert {variant for _, variant in results} == {"on", "off"}, sdk
        assert sdk.details("dependent")["variant"] == ("off" if SETS % 2 else "on"), sdk
