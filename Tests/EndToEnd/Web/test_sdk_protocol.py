"""The stream, acknowledgements and reports of Clients/Specification.md, without an SDK."""

import http.client
import json
import signal
import subprocess
import time
import zlib
from concurrent.futures import ThreadPoolExecutor

import pytest

from cluster import Client, new_name, wait_until
from operated import STEADY, Cluster

ENVIRONMENT = "/api/v1/environments/acme/production"
LEVEL = {"Bandera-Level": "2", "Bandera-SDK": "test/1.0"}


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """Nodes with three client loops each, and a flag that is large enough to be compressed."""
    with Cluster(tmp_path_factory.mktemp("sdks"), 3, client_threads=3, **STEADY) as cluster:
        cluster.start()
        cluster.variables["BANDERA_ENVIRONMENT"] = "acme/production"
        cluster.http.change("PUT", f"{cluster.api}/organizations/acme", {})
        cluster.http.change("PUT", address(cluster, ""), {})
        create_flag(cluster, "large", targets=[{"values": [f"user-{n}" for n in range(2000)], "variation": "on"}])
        cluster.app = application(cluster)
        yield cluster


def address(cluster, path, node=0):
    return f"http://{cluster.nodes[node].web}{ENVIRONMENT}{path}"


def everywhere(cluster, answer):
    """Returns the answer to a write when all nodes have applied it."""
    for node in range(3):
        assert cluster.http.get(address(cluster, f"/flags?at_least={answer['revision']}", node)).ok
    return answer


def create_flag(cluster, key, **fields):
    flag = {"key": key, "enabled": True, "status": "active", "rollout_percentage": 100}
    return everywhere(cluster, cluster.http.change("POST", address(cluster, "/flags"), flag | fields))["revision"]


def application(cluster, role="server_sdk", **fields):
    token = {"id": new_name(), "role": role, "environment": "production"} | fields
    answer = cluster.http.change("POST", f"{cluster.api}/organizations/acme/tokens", token)
    return Client(everywhere(cluster, answer)["secret"], token["id"])


class Stream:
    """A stream that accepts gzip."""

    def __init__(self, cluster, headers=LEVEL, node=0, client=None):
        self.cluster, self.node, self.client = cluster, node, client or cluster.app
        self.connection = http.client.HTTPConnection(cluster.nodes[node].web, timeout=30)
        headers = headers | {"Authorization": f"Bearer {self.client.token}", "Accept-Encoding": "gzip"}
        self.connection.request("GET", f"{ENVIRONMENT}/events", headers=headers)
        self.response = self.connection.getresponse()
        self.gzip = zlib.decompressobj(31) if self.response.headers["content-encoding"] == "gzip" else None
        self.text, self.received, self.last_id = b"", 0, None

    def __iter__(self):
        """The names and the data of the events."""
        while True:
            while b"\n\n" in self.text:
                block, self.text = self.text.split(b"\n\n", 1)
                fields = dict(line.partition(": ")[::2] for line in block.decode().split("\n"))
                self.last_id = fields.get("id", self.last_id)
                if "data" in fields:
                    yield fields["event"], json.loads(fields["data"])
            if not (chunk := self.response.read1()):
                return
            self.received += len(chunk)
            self.text += self.gzip.decompress(chunk) if self.gzip else chunk

    def next(self, wanted):
        return next(data for name, data in self if name == wanted)

    def acknowledge(self, stream, revision, node=None, client=None):
        """Posts on a new connection, which any client loop can get. Returns the status."""
        url = address(self.cluster, "/acknowledgements", self.node if node is None else node)
        body = {"stream": stream, "revision": revision, "delay_ms": 0}
        return (client or self.client).post(url, json=body, headers={"Connection": "close"}).status_code

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.response.close()


def test_only_a_client_with_a_level_gets_gzip_and_a_hello(cluster):
    with Stream(cluster, {}) as plain, Stream(cluster) as compressed:
        name, snapshot = next(iter(plain))
        assert name == "snapshot" and not plain.gzip
        name, hello = next(iter(compressed))
        assert name == "hello" and hello.keys() == {"stream", "node", "region", "time_ms", "stale"}
        assert (hello["node"], hello["region"]) == (1, "MX")
        assert compressed.next("snapshot")["flags"] == snapshot["flags"]
        assert compressed.received < plain.received / 3
        assert compressed.next("heartbeat")["time_ms"] > hello["time_ms"]
    with Stream(cluster, LEVEL | {"Last-Event-ID": compressed.last_id}, node=1) as resumed:
        assert [name for (name, _), _ in zip(resumed, range(2))] == ["hello", "bookmark"]
    with Stream(cluster, {"Bandera-Level": "two"}) as refused:
        assert refused.response.status == 400


def test_a_rollback_waits_for_acknowledgements(cluster):
    create_flag(cluster, "risky")
    with Stream(cluster) as first, Stream(cluster) as second, ThreadPoolExecutor() as pool:
        streams = {stream.next("hello")["stream"]: stream for stream in (first, second)}
        assert all(stream.next("snapshot") for stream in streams.values())
        rollback = pool.submit(cluster.json, "flag emergency-rollback risky --wait 30s")
        for name, stream in streams.items():
            change = stream.next("change")
            assert change["urgent"] and not rollback.done()
            assert stream.acknowledge(name, change["revision"], client=cluster.http) == 404
            assert stream.acknowledge(name, change["revision"], client=Client("unknown")) == 401
            assert stream.acknowledge(name, change["revision"], node=1 if stream is first else 0) == 204
        assert [(each["node"], each["acknowledged"]) for each in rollback.result()["deliveries"]] == [(1, 2), (2, 0), (3, 0)]
        metrics = cluster.http.get(f"http://{cluster.nodes[0].web}/metrics").text
        assert 'bandera_push_duration_seconds_count{region="MX"} 2' in metrics
    wait_until(lambda: stream.acknowledge(name, change["revision"]) == 404)


def test_a_silent_client_delays_a_rollback_only_until_the_timeout(cluster):
    create_flag(cluster, "silent")
    with Stream(cluster) as stream:
        stream.next("snapshot")
        result = cluster.run("flag emergency-rollback silent --wait 500ms")
    assert result.returncode == 5 and "1 subscriber did not acknowledge the change" in result.stderr


def test_reports_count_once(cluster):
    create_flag(cluster, "counted")
    report = {
        "id": new_name(),
        "start": int(time.time() * 1000),
        "usage": [{"flag": "counted", "variant": "on", "counts": {"evaluations": 4, "errors": 1}}, "bad"],
        # More than other requests of an application may have.
        "users": [{"flag": "counted", "variant": "on", "keys": ["a" * 1000, "b" * 1000] * 200}],
    }
    for node in range(3):
        assert cluster.app.change("POST", address(cluster, "/reports", node), report)["dropped"] == 1
    commits = [cluster.app.change("POST", address(cluster, "/observations", node), {"wait_for_commit": True}) for node in range(3)]
    revision = max(commit["revision"] for commit in commits)
    metrics = cluster.http.get(address(cluster, f"/metrics?flag=counted&at_least={revision}")).json()["metrics"]
    assert [(flag["usage_count"], flag["error_rate"], flag["users"]) for flag in metrics] == [(4, 0.25, 2)]
    url = address(cluster, "/reports")
    assert application(cluster, "client_sdk").post(url, json={}).status_code == 403
    assert cluster.app.post(url, data="{").status_code == 400
    assert cluster.app.post(url, json={"padding": "x" * 2**20}).status_code == 413


def test_a_write_warns_of_older_clients_on_other_nodes(cluster):
    def warnings():
        clause = {"attribute": "age", "operator": "in", "values": [18], "lenient": True}
        flag = {"key": "adults", "rules": [{"id": "r", "clauses": [clause], "serve": {"variation": "on"}}]}
        return cluster.http.change("POST", address(cluster, "/flags?dry_run"), flag).get("warnings", [])

    older = {"Bandera-Level": "1", "Bandera-SDK": "test/0.1"}
    with Stream(cluster), Stream(cluster, older, node=1), Stream(cluster, {}, node=2):
        wait_until(lambda: any(warning.endswith("2 (test/0.1, …)") for warning in warnings()), 30)
    wait_until(lambda: not warnings(), 30)


def test_a_node_that_is_cut_off_serves_only_clients_without_flags(cluster):
    client = application(cluster, expires_at="2100-01-01T00:00:00Z")
    with Stream(cluster, client=client) as current:
        hello = current.next("hello")
        assert hello["expires_ms"] == 4102444800000
        assert current.acknowledge(hello["stream"], current.next("snapshot")["revision"]) == 204
        for node in cluster.nodes[1:]:
            node.process.send_signal(signal.SIGSTOP)
        list(current)
        assert current.gzip.eof
    with Stream(cluster, LEVEL | {"Last-Event-ID": current.last_id}) as resumed:
        assert resumed.response.status == 503
    with Stream(cluster) as new:
        hello = new.next("hello")
        assert hello["stale"] and new.next("snapshot")["flags"]
        topology = f"{cluster.api}/cluster/topology"
        assert cluster.app.get(topology, headers=LEVEL).status_code == 503
        assert cluster.app.get(topology, headers={"Bandera-Stream": hello["stream"]}).ok
        for node in cluster.nodes[1:]:
            node.process.send_signal(signal.SIGCONT)
        while new.next("heartbeat")["stale"]:
            pass


def test_curl_accepts_the_end_of_a_stream(cluster):
    headers = ["-H", f"Authorization: Bearer {cluster.app.token}", "-H", "Bandera-Level: 2"]
    command = ["curl", "-sSN", "--compressed", "--noproxy", "*", "--max-time", "60", *headers, address(cluster, "/events")]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as curl:
        assert b"event: snapshot\n" in curl.stdout
        cluster.nodes[0].process.terminate()
        curl.stdout.read()
    assert curl.returncode == 0
