"""Relays: their processes, doors and settings. RelayTests has their logic."""

import json
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from cluster import NodeClient, wait_until
from events import Stream
from keeping import Keeper
from operated import STEADY
from relayed import Relay, cluster_for_relays
from rpc import api, channel, signed, stubs


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with cluster_for_relays(tmp_path_factory.mktemp("relays"), 3, **STEADY) as cluster:
        yield cluster


@pytest.fixture
def shop(cluster):
    return Keeper(cluster)


class Subscriber(Stream):
    """The stream of an SDK on a relay, after its first event."""

    def __init__(self, relay):
        self.client, self.path = relay.as_client(), relay.tenant.environment
        self.client.headers.update({"Bandera-Level": "2", "Accept-Encoding": "identity"})
        super().__init__(f"{self.path}/events", None, self.client)
        self.id = self.next("hello")["stream"]

    def next(self, name):
        while (event := self.next_event()).get("event") != name:
            assert event.get("event") != "snapshot", "changes were expected"
        return json.loads(event["data"])

    def acknowledge(self, change):
        body = {"stream": self.id, "revision": change["revision"]}
        assert self.client.post(f"{self.path}/acknowledgements", json=body).status_code == 204


def listed(shop):
    relays = shop.operator.get("/api/v1/cluster/relays", params={"organization": shop.name}).json()["relays"]
    return {relay["name"]: relay for relay in relays}


def connected(shop, node):
    """The subscribers with an open stream that a node lists, including relays."""
    subscribers = shop.operator.get(f"http://{node.web}{shop.environment}/subscribers").json()["subscribers"]
    return [each for each in subscribers if each["state"] == "connected"]


def test_a_sidecar_answers_as_a_node_does_and_follows_changes(cluster, shop):
    shop.create_flag("half", rollout_percentage=50)
    with Relay(cluster, shop, 1) as relay, channel(relay.web) as rpc:
        for user in map(str, range(30)):
            expected = shop.sdk.post("/ofrep/v1/evaluate/flags/half", json={"context": {"targetingKey": user}})
            assert relay.evaluate("half", user=user).json() | {"metadata": {}} == expected.json() | {"metadata": {}}
        assert relay.evaluate("missing").json()["errorCode"] == "FLAG_NOT_FOUND"
        place = {"organization": shop.name, "environment": "production"}
        request = api.EvaluateRequest(environment=place, key="shop", context={"targeting_key": "ana"})
        assert stubs.FlagsStub(rpc).Evaluate(request, **signed(shop.sdk.token)).evaluation.variation == "on"
        revision = shop.change_flag("shop", enabled=False)
        for query in (f"at_least={revision}", "linearizable=true"):
            response = relay.as_client().get(f"{shop.flags}/shop?{query}")
            assert response.json().get("enabled") is False, response.text
        assert relay.evaluate().json()["value"] is False


def test_a_thawed_relay_catches_up_before_it_answers(cluster, shop):
    with Relay(cluster, shop, 1) as relay:
        assert relay.evaluate().json()["value"] is True
        wait_until(lambda: connected(shop, cluster.nodes[0]), 60)
        relay.process.send_signal(signal.SIGSTOP)
        try:
            # Until its node has closed the connection, the change would wait in the relay's socket.
            wait_until(lambda: not any(connected(shop, node) for node in cluster.nodes), 60)
            shop.change_flag("shop", enabled=False)
        finally:
            thawed = time.monotonic()
            relay.process.send_signal(signal.SIGCONT)
        answer = relay.evaluate().json()
        # On a busy machine, the relay can stop waiting for the cluster.
        assert answer["value"] is False or (answer["metadata"].get("stale") and time.monotonic() - thawed > 2)


def test_a_sidecar_needs_only_the_variables_of_an_sdk(cluster, shop):
    relay = Relay(cluster, shop, 1)
    variables = {name: cluster.variables[name] for name in ("PATH", "BANDERA_ENDPOINTS", "BANDERA_CA")} | {
        "BANDERA_ENVIRONMENT": f"{shop.name}/production",
        "BANDERA_TOKEN": shop.sdk.token,
        "BANDERA__WEB__ADDRESS": relay.web,
    }
    with open(relay.folder / "log", "w") as log:
        relay.process = subprocess.Popen(["bandera", "relay", "--log-format", "json"], cwd=cluster.folder, env=variables, stderr=log)
    try:
        wait_until(lambda: relay.logged("relay serves") and relay.state == "ok", 30)
        assert relay.evaluate().json()["value"] is True
    finally:
        relay.stop()
    assert relay.process.returncode == 0


def test_a_rollback_waits_for_every_subscriber_behind_a_chain(cluster, shop):
    with Relay(cluster, shop, 1, "PE") as first, Relay(cluster, shop, 2, "CL", [first]) as second:
        with Subscriber(first) as a, Subscriber(second) as b, Subscriber(second) as c, ThreadPoolExecutor() as pool:
            assert all(subscriber.next("snapshot") for subscriber in (a, b, c))
            rollback = pool.submit(shop.json, "flag emergency-rollback shop --wait 30s")
            for subscriber in (a, b, c):
                change = subscriber.next("change")
                assert change["urgent"] and not rollback.done()
                subscriber.acknowledge(change)
            deliveries = rollback.result()["deliveries"]
            assert sum(each["acknowledged"] for each in deliveries) == 3
            shop.create_flag("silent")
            wait_until(lambda: len(listed(shop)) == 2, 60)
            wait_until(lambda: all(sum(not each["relay"] for each in connected(shop, node)) == 3 for node in cluster.nodes), 60)
            error = shop.run("flag emergency-rollback silent --wait 1s", status=5).stderr
            assert "did not acknowledge" in error and first.name in error and second.name in error
            shop.create_flag("hurried")
            missed = json.loads(shop.run("flag emergency-rollback hurried --wait 1s -o json", status=5).stdout)["missed"]
            assert sorted(each["region"] for each in missed if not each["relay"]) == ["CL", "CL", "PE"]


@pytest.mark.parametrize("has_moved", [True, False])
def test_a_renewed_token_costs_no_request(cluster, shop, has_moved):
    def tokens():
        return [each["token"] for each in shop.json("subscriber list")["subscribers"] if each["state"] == "connected"]

    def evaluate_until(condition):
        def step():
            assert relay.evaluate().status_code == 200
            return condition()

        wait_until(step, 60)

    with Relay(cluster, shop, 1) as relay:
        token = {"id": "renewed", "role": "server_sdk", "environment": "production"}
        (relay.folder / "next").write_text(shop.operator.change("POST", f"{shop.path}/tokens", token)["secret"])
        (relay.folder / "next").replace(relay.folder / "token")
        evaluate_until(lambda: not has_moved or tokens() == ["renewed"])
        shop.operator.delete(f"{shop.path}/tokens/{relay.token_id}").raise_for_status()
        evaluate_until(lambda: tokens() == ["renewed"])
        shop.change_flag("shop", enabled=False)
        evaluate_until(lambda: relay.evaluate().json()["value"] is False)
        assert "refuses the relay" not in (relay.folder / "log").read_text()


def test_a_new_token_works_at_once_behind_a_chain(cluster, shop):
    with Relay(cluster, shop, 1, "PE") as first, Relay(cluster, shop, 2, upstream=[first]) as second:
        for number in range(20):
            token = {"id": f"new-{number}", "role": "server_sdk", "environment": "production"}
            client = NodeClient(shop.operator.change("POST", f"{shop.path}/tokens", token)["secret"], second.web)
            assert second.evaluate(client=client).status_code == 200


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"endpoints": ["nowhere"]}, "host:port"),
        ({"environments": []}, "1 to 1000"),
        ({"environments": [{"environment": "acme/production"}]}, "token_file"),
        ({"client": "127.0.0.1:1"}, "certificates issue relay"),
        ({"tls": {"certificate": "../pki/node-1.pem", "key": "../pki/node-1-key.pem"}}, "no relay certificate"),
        ({"ca": "missing.pem"}, "missing.pem"),
        ({"regoin": "PE"}, "regoin"),
    ],
)
def test_a_wrong_configuration_is_explained(cluster, shop, settings, message):
    relay = Relay(cluster, shop, 1)
    relay.config.write_text(json.dumps(relay.settings | settings))
    result = cluster.run(f"relay --config {relay.config} --check")
    assert result.returncode != 0 and message in result.stderr
