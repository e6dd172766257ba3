"""Exposures and outcomes over HTTP: batches, OFREP, and the reports of web pages."""

import json
import re
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from cluster import Client, Organization, wait_until
from observations import send, user

MANUAL = Path(__file__).parents[3] / "Sources/Documentation/Clients/HTTP.md"
FLAG = "new_search"
ANA = {"targetingKey": "ana"}
ORDER = {"name": "order_value", "value": 12.5}


class Experiment(Organization):
    """An organization with one experiment."""

    def start(self, **fields):
        self.create_flag(FLAG, **fields)
        plan = {"goal": {"event": "order_value", "aggregation": "sum"}}
        self.operator.change("POST", f"{self.flags}/{FLAG}/experiment", plan)
        self.server, self.page = self.client(), self.client("client_sdk")
        self.observations, self.usage = f"{self.environment}/observations", f"{self.environment}/usage"

    def totals(self):
        """The counts that are not zero. A node keeps the order, so a last unit in both arms marks the end."""
        self.page.change("POST", self.usage, {"wait_for_commit": True})
        send(self.server, self.environment, [user("last", FLAG, variant) for variant in ("on", "off")])

        def complete():
            result = self.operator.get(f"{self.environment}/experiments").json()["experiments"][0]["result"]
            return result["quality"]["multiple_exposures"] and result

        result = wait_until(complete, 60)
        totals = {name: result["quality"][name] for name in ("unexposed_units", "dropped_events", "late_events")}
        totals["units"] = sum(arm["units"] for arm in result["goal"])
        totals["sum"] = round(sum(arm["units"] * (arm.get("value") or 0) for arm in result["goal"]), 3)
        return {name: total for name, total in totals.items() if total}


@pytest.fixture
def experiment():
    experiment = Experiment()
    yield experiment
    experiment.remove()


def test_the_example_counts_once_when_it_is_repeated(experiment):
    experiment.start()
    body = json.loads(re.search(r"/observations -d '(.*?)'", MANUAL.read_text(), re.S)[1])
    experiment.page.change("POST", experiment.usage, {"id": 7})
    for _ in range(2):
        experiment.server.change("POST", experiment.observations, body | {"id": 7})
    assert experiment.totals() == {"units": 1, "sum": 12.5}


def test_a_full_batch_joins_outcomes_that_arrived_earlier(experiment):
    experiment.start()
    start = experiment.operator.get(f"{experiment.environment}/experiments").json()["experiments"][0]["started_at"]
    for units in [[user(f"u{n}", events=[("order_value", 2)]) for n in range(1, 5001)], [user(f"u{n}", FLAG) for n in range(5000)]]:
        assert experiment.server.post(experiment.observations, json={"start": start, "units": units}, timeout=60).json() == {"dropped": 0}
    assert experiment.totals() == {"units": 5000, "sum": 9998, "unexposed_units": 1}


def test_only_single_ofrep_evaluations_of_applications_expose(experiment):
    experiment.start()
    single = f"/ofrep/v1/evaluate/flags/{FLAG}"
    calls = [(experiment.server, single), (experiment.page, single), (experiment.operator, single)]
    for number, (client, path) in enumerate(calls + [(experiment.server, "/ofrep/v1/evaluate/flags")]):
        headers = {"Bandera-Environment": f"{experiment.name}/production"}
        assert client.post(path, json={"context": {"targetingKey": f"u{number}"}}, headers=headers).ok
    assert experiment.totals() == {"units": 2}


def test_a_page_cannot_choose_its_arm_or_report_a_batch(experiment):
    experiment.start()
    flags = [{"key": FLAG, "variant": variant, "counts": {"evaluations": 1}} for variant in ("on", "off")]
    experiment.page.change("POST", experiment.usage, {"context": ANA, "flags": flags, "events": [ORDER]})
    assert experiment.page.post(experiment.observations, json={"units": [user("a"), user("b")]}).status_code == 403
    assert experiment.totals() == {"units": 1, "sum": 12.5, "dropped_events": 1}


def test_exposures_without_a_unit_or_with_an_unknown_variant_are_dropped(experiment):
    experiment.start()
    units = [user("ana", FLAG), user("ben", FLAG, "typo"), user("eva", FLAG) | {"context": {}}]
    causes = [{"cause": "missing_unit", "count": 1}, {"cause": "unknown_variant", "count": 1}]
    assert experiment.server.post(experiment.observations, json={"units": units}).json() == {"dropped": 2, "uncounted": causes}
    assert experiment.totals() == {"units": 1, "dropped_events": 2}


def test_a_batch_from_before_the_phase_is_late(experiment):
    experiment.start()
    experiment.server.change("POST", experiment.observations, {"start": "2020-01-01", "units": [user("ana", FLAG)]})
    assert experiment.totals() == {"late_events": 1}


def test_only_signed_metrics_reach_a_hidden_flag(experiment):
    experiment.start(client_side=False)
    key = Ed25519PrivateKey.generate()
    token = {"id": "signed", "role": "client_sdk", "environment": "production"}
    token["context_key"] = key.public_key().public_bytes_raw().hex()
    signed = Client(experiment.operator.change("POST", f"{experiment.path}/tokens", token)["secret"])
    signature = key.sign(f"{experiment.name}/production\nana\n\n\n\n".encode()).hex()
    send(experiment.server, experiment.environment, [user("ana", FLAG)])
    for page in [experiment.page, signed]:
        page.change("POST", experiment.usage, {"context": ANA, "signature": signature, "events": [ORDER, ORDER | {"flag": FLAG}]})
    ben = {"units": [user("ben", FLAG)]}
    experiment.page.change("POST", experiment.observations, ben)
    assert signed.post(experiment.observations, json=ben).status_code == 403
    assert experiment.totals() == {"units": 1, "sum": 12.5}


@pytest.mark.parametrize(
    "units, message",
    [
        ([{}], "context"),
        ([{}] * 5001, "the limit is 5000"),
        ([user("a", events=["order_value"] * 1001)], "the limit is 1000"),
        ([user("a", events=["error"])], "needs a flag"),
        ([user("a", FLAG, events=["evaluation"])], "as exposures"),
        ([user("a", FLAG, events=["latency"])], "milliseconds"),
        ([user("a", FLAG, events=[("feedback", 6)])], "0 to 5"),
        ([user("a", events=[("order_value", -1e300)])], "within"),
        ([user("a") | {"events": [ORDER | {"metadata": [1]}]}], "must be an object"),
        ([user("a") | {"events": [ORDER | {"metadata": {"note": "x" * 4096}}]}], "at most 4096 bytes"),
        ([user("a") | {"events": [ORDER | {"time": "soon"}]}], "time"),
    ],
)
def test_invalid_batches_are_rejected(organization, client, units, message):
    answer = client.post(f"{organization.environment}/observations", json={"units": units})
    assert answer.status_code == 400 and message in answer.json()["detail"]
