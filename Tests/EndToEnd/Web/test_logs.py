"""The log of a node, and the audit stream."""

import json
import subprocess

import pytest

from cluster import Client, wait_until
from operated import Cluster


@pytest.fixture
def cluster(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        yield cluster


def test_requests_are_logged_by_id_without_secrets(cluster):
    cluster.start("--log-level", "debug")
    node = cluster.nodes[0]
    response = Client().get(f"{cluster.api}/organizations/a%0Ab/members/private?q=private")
    [event] = node.logged("request denied", request_id=response.headers["x-request-id"])
    assert (event["method"], event["path"], event["status"]) == ("GET", "/api/v1/organizations/a?b/members/*", 401)
    Client().get(f"http://{node.web}/published/private/rules")
    log = (node.folder / "log").read_text()
    assert "/published/*" in log and "private" not in log and cluster.http.token not in log


def test_a_failed_readiness_probe_is_no_warning(tmp_path):
    with Cluster(tmp_path, 2) as cluster:
        node = cluster.nodes[0]
        node.start()
        wait_until(lambda: node.logged("node serves"), 60)
        assert Client().get(f"http://{node.web}/readyz").status_code == 503
        assert not node.logged("request failed")


def test_slow_writes_are_logged_at_a_limited_rate(cluster):
    cluster.start("--log-slow-ms", "0")
    node = cluster.nodes[0]

    def is_logged():
        cluster.http.put(f"{cluster.api}/organizations/acme", json={}, headers={"X-Request-ID": "deploy-7"})
        return node.logged("slow operation", request_id="deploy-7", operation="write")

    def is_limited():
        for _ in range(20):
            cluster.http.get(f"{cluster.api}/organizations")
        return any("suppressed" in event for event in node.logged("slow request"))

    wait_until(is_logged, 30)
    wait_until(is_limited, 30)


def test_the_audit_stream_has_each_row_once(organization, tmp_path):
    export = ["bandera", "history", "export", "--organization", organization.name]
    path = tmp_path / "audit.jsonl"
    with open(path, "w") as output, subprocess.Popen([*export, "--follow"], stdout=output) as follower:
        try:
            for key in ("first-flag", "second-flag"):
                organization.create_flag(key)
                wait_until(lambda: key in path.read_text(), 30)
        finally:
            follower.terminate()
    rows = [json.loads(line) for line in path.read_text().splitlines()]
    assert [row["subject"] for row in rows if row["kind"] == "flag"] == ["first-flag", "second-flag"]
    subprocess.run(["bandera", "history", "verify", "--file", path], check=True, timeout=60)


def test_an_address_that_the_machine_lacks_suggests_listen(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        (node,) = cluster.nodes
        # Reserved for documentation, so no machine has it.
        node.config.write_text(node.config.read_text().replace(node.peer, "192.0.2.1:7101"))
        result = cluster.run(f"node --config {node.config} --initialize")
        assert result.returncode == 1 and 'set "listen"' in result.stderr
