"""Relays: what they serve, whom they refuse, and what they pass on."""

import contextlib
import hashlib
import json
import signal
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

from cluster import new_name, wait_until
from events import Stream
from keeping import Keeper, NodeClient, unit
from relayed import Relay, cluster_for_relays
from rpc import api, channel, signed, stubs


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with cluster_for_relays(tmp_path_factory.mktemp("relays"), 3) as cluster:
        yield cluster


@pytest.fixture
def shop(cluster):
    return Keeper(cluster)


class Subscriber(Stream):
    """The stream of an SDK on a relay, after its first event."""

    def __init__(self, relay, client=None, last_id=None):
        self.client, self.path = relay.as_client(client), relay.tenant.environment
        self.client.headers.update({"Bandera-Level": "2", "Accept-Encoding": "identity"})
        super().__init__(f"{self.path}/events", last_id, self.client)
        self.id = self.next("hello")["stream"]

    def next(self, name):
        while (event := self.next_event()).get("event") != name:
            assert event.get("event") != "snapshot", "changes were expected"
        self.last_id = event.get("id")
        return json.loads(event["data"])

    def acknowledge(self, change):
        body = {"stream": self.id, "revision": change["revision"]}
        assert self.client.post(f"{self.path}/acknowledgements", json=body).status_code == 204


def listed(shop):
    relays = shop.operator.get("/api/v1/cluster/relays", params={"organization": shop.name}).json()["relays"]
    return {relay["name"]: relay for relay in relays}


@contextlib.contextmanager
def frozen(cluster):
    for node in cluster.nodes:
        node.process.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        for node in cluster.nodes:
            node.process.send_signal(signal.SIGCONT)
        cluster.wait_until_healthy()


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


def test_only_the_applications_of_its_environments_are_served(cluster, shop):
    other = Keeper(cluster)
    with Relay(cluster, shop, 1) as relay:
        for stranger in (other.sdk, shop.operator, shop.client("viewer"), NodeClient("unknown", relay.web)):
            assert relay.evaluate(client=stranger).status_code == 401
        assert relay.as_client().get(other.flags).status_code == 403
        assert relay.as_client().patch(f"{shop.flags}/shop", json={"enabled": False}).status_code == 403
        browser = shop.client("client_sdk")
        wait_until(lambda: relay.evaluate(client=browser).ok)
        assert relay.as_client(browser).get(shop.flags).status_code == 403
        assert "relay" in relay.as_client().get("/panel/").text
    files = b"".join(path.read_bytes() for path in (relay.folder / "data").iterdir())
    for secret in (shop.sdk.token, hashlib.sha256(shop.sdk.token.encode()).hexdigest(), other.name):
        assert secret.encode() not in files


def test_a_revocation_reaches_through_a_chain(cluster, shop):
    token = {"id": new_name(), "role": "server_sdk", "environment": "production"}
    app = NodeClient(shop.operator.change("POST", f"{shop.path}/tokens", token)["secret"], "")
    with Relay(cluster, shop, 1, "PE") as first, Relay(cluster, shop, 2, "CL", [first]) as second:
        with Subscriber(second, app) as subscriber:
            subscriber.next("snapshot")
            shop.operator.change("DELETE", f"{shop.path}/tokens/{token['id']}")
            assert not any(line.startswith("data") for line in subscriber.lines), "the stream ends"
        assert second.evaluate(client=app).status_code == 401
        assert second.evaluate().ok


def test_a_relay_whose_token_is_revoked_stops_serving(cluster, shop):
    with Relay(cluster, shop, 1) as relay:
        shop.operator.change("DELETE", f"{shop.path}/tokens/{relay.token_id}")
        assert "refuses the relay" in wait_until(lambda: not (answer := relay.evaluate()).ok and answer.text, 30)
        relay.stop()
        relay.start("lacks")
        assert relay.evaluate().status_code == 503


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
            wait_until(lambda: len(listed(shop)) == 2)
            error = shop.run("flag emergency-rollback silent --wait 30s", status=5).stderr
            assert "did not acknowledge" in error and first.name in error and second.name in error
            shop.create_flag("hurried")
            assert f"{first.name} (PE)" in shop.run("flag emergency-rollback hurried --wait 1s", status=5).stderr


def test_usage_is_counted_once(cluster, shop):
    with Relay(cluster, shop, 1, "PE") as first, Relay(cluster, shop, 2, upstream=[first]) as second:
        for user in ("ana", "ana", "ben"):
            assert second.evaluate(user=user).ok
        report = {"id": new_name(), "units": [unit("eva")], "wait_for_commit": True}
        receipts = [second.as_client().post(f"{shop.environment}/observations", json=report).json() for _ in range(2)]
        assert [receipt.get("duplicate") for receipt in receipts] == [None, True]
        second.stop()
    assert shop.users(name="order") == ["eva"]
    wait_until(lambda: [flag["usage_count"] for flag in shop.read("metrics", flag="shop")["metrics"]] == [3], 30)


def test_it_serves_from_its_disk_while_the_cluster_is_away(cluster, shop):
    with Relay(cluster, shop, 1) as relay:
        assert "bandera-stale" not in relay.evaluate().headers
        with frozen(cluster):
            wait_until(lambda: relay.state == "stale", 30)
            relay.stop()
            relay.start("stale")
            response = relay.evaluate()
            assert response.json()["value"] is True and response.headers["bandera-stale"]
            with Subscriber(relay) as subscriber:
                assert subscriber.next("snapshot")["flags"][0]["key"] == "shop"
            assert relay.as_client().get(f"{shop.flags}?linearizable=true").status_code == 503
        shop.change_flag("shop", enabled=False)
        wait_until(lambda: relay.state == "ok" and relay.evaluate().json()["value"] is False, 30)


def test_a_subscriber_moves_between_relays_without_a_snapshot(cluster, shop):
    with Relay(cluster, shop, 1) as first, Relay(cluster, shop, 2) as second:
        with Subscriber(first) as subscriber:
            subscriber.next("snapshot")
        revision = shop.change_flag("shop", enabled=False)
        with Subscriber(second, last_id=subscriber.last_id) as moved:
            assert moved.next("change")["revision"] == revision


def test_sdks_and_operators_find_relays(cluster, shop):
    def found(region, client=shop.sdk):
        query = {"environment": f"{shop.name}/production", "region": region}
        return [node["name"] for node in client.get("/api/v1/cluster/topology", params=query).json()["nodes"] if node.get("relay")]

    with Relay(cluster, shop, 1, "PE") as relay, Relay(cluster, shop, 2, upstream=[relay]) as sidecar, Subscriber(sidecar):
        wait_until(lambda: listed(shop).get(sidecar.name, {}).get("subscribers") == 1, 60)
        assert listed(shop)[sidecar.name]["upstream"] == listed(shop)[relay.name]["id"]
        assert (found("PE"), found("CL"), found("PE", Keeper(cluster).sdk)) == ([relay.name], [], [])
        assert relay.client in shop.run("cluster relays").stdout
        assert " in PE" in shop.run("cluster status -o table").stdout
        relay.stop()
        wait_until(lambda: not found("PE"))


def test_a_sidecar_moves_to_the_relay_of_its_region_and_survives_it(cluster, shop):
    sidecar = Relay(cluster, shop, 2)
    sidecar.settings["region"] = "PE"
    with Relay(cluster, shop, 1, "PE") as relay:
        wait_until(lambda: relay.name in listed(shop), 30)
        with sidecar, Subscriber(sidecar) as subscriber:
            subscriber.next("snapshot")
            wait_until(lambda: (all := listed(shop)).get(sidecar.name, {}).get("upstream") == all[relay.name]["id"], 90)
            relay.kill()
            revision = shop.change_flag("shop", enabled=False)
            assert subscriber.next("change")["revision"] == revision


def test_a_restarted_relay_remembers_the_nodes(cluster, shop):
    with Relay(cluster, shop, 1) as relay:
        wait_until(lambda: list(relay.folder.glob("data/*.nodes")))
        relay.stop()
        revision = shop.change_flag("shop", enabled=False)
        relay.settings["endpoints"] = [relay.client]
        relay.start()
        assert relay.as_client().get(f"{shop.flags}/shop?at_least={revision}").json()["enabled"] is False


def test_a_relay_whose_certificate_is_revoked_loses_the_cluster(cluster, shop):
    with Relay(cluster, shop, 1, "PE") as relay:
        cluster.json(f"certificates revoke pki/relay-{relay.name}.pem")
        wait_until(lambda: relay.state != "ok", 30)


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
