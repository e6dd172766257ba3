"""Regions over HTTP and on the command line, and the answers of a node that is cut off."""

import json
import re
import signal
import subprocess
import time
from pathlib import Path

import pytest

from cluster import HOST, Client, wait_until
from fronted import server_of
from operated import Cluster
from proxy import Proxy

MANUAL = Path(__file__).parents[3] / "Sources/Documentation/Clients/HTTP.md"
CONTEXT = {"context": {"targetingKey": "ana"}}


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """Nodes in MX, CO and AR with one flag. CL is mapped to AR."""
    with Cluster(tmp_path_factory.mktemp("regions"), 3) as cluster:
        for node in cluster.nodes:
            settings = json.loads(node.config.read_text())
            for member, region in zip(settings["members"], ("MX", "CO", "AR"), strict=True):
                member["region"] = region
            settings["region_map"] = {"CL": "ar"}
            settings["web"]["node_url"] = f"https://flags-{node.number}.example.com"
            node.config.write_text(json.dumps(settings))
        cluster.start()
        cluster.variables["BANDERA_ENVIRONMENT"] = "acme/production"
        cluster.http.change("PUT", f"{cluster.api}/organizations/acme", {})
        cluster.http.change("PUT", f"{cluster.api}/environments/acme/production", {})
        token = {"id": "app", "role": "server_sdk", "environment": "production"}
        cluster.app = Client(cluster.http.change("POST", f"{cluster.api}/organizations/acme/tokens", token)["secret"])
        revision = cluster.json("flag create search --status active")["revision"]
        for node in cluster.nodes:
            cluster.http.get(f"http://{node.web}/api/v1/environments/acme/production/flags?at_least={revision}")
        yield cluster


def evaluate(cluster, address, key="/search", **options):
    return cluster.app.post(f"{address}/ofrep/v1/evaluate/flags{key}", json=CONTEXT, **options)


def kill(node):
    node.process.kill()
    node.process.wait()


def test_a_node_without_a_state_sends_tokens_elsewhere(tmp_path):
    with Cluster(tmp_path, 2) as empty:
        node = empty.nodes[0]
        node.start()
        wait_until(lambda: node.logged("node serves"), 60)
        address = f"http://{node.web}/ofrep/v1/evaluate/flags/search"
        wait_until(lambda: Client("a" * 48).post(address, json=CONTEXT).status_code == 503, 60)


def test_every_response_names_its_node(cluster):
    address = f"http://{cluster.nodes[1].web}"
    for response in (evaluate(cluster, address), Client().get(f"{address}/nothing")):
        assert (response.headers["bandera-node"], response.headers["bandera-region"]) == ("2", "CO")
        assert "bandera-stale" not in response.headers
    assert "bandera-region" in response.headers["access-control-expose-headers"]


def test_the_topology_has_web_addresses_and_the_map(cluster):
    topology = cluster.app.get(f"{cluster.api}/cluster/topology").json()
    assert [node["web_url"] for node in topology["nodes"]] == [f"https://flags-{n}.example.com" for n in (1, 2, 3)]
    assert topology["region_map"] == [{"region": "CL", "served_by": "ar"}]


@pytest.mark.parametrize(
    ("option", "node"), [("--region co", 2), ("--region cl", 3), ("--served-by co", 2), ("--served-by cl", 3)]
)
def test_regions_match_in_any_case_and_by_the_map(cluster, option, node):
    # A command passes over a node that takes a second, as on a busy machine.
    wait_until(lambda: cluster.json(f"evaluate search --user ana {option}")["node"] == node, 60)


def test_a_thawed_leader_gives_no_old_answer_as_current(cluster):
    leader = cluster.wait_for_leader()
    frozen, other = cluster.nodes[leader - 1], f"http://{cluster.nodes[leader % 3].web}"
    frozen.process.send_signal(signal.SIGSTOP)
    try:
        status = f"{other}/api/v1/cluster"
        wait_until(lambda: cluster.http.get(status).json()["nodes"][leader - 1]["health"] == "unreachable", 60)
        command = f"flag update search --name later --endpoint {cluster.nodes[leader % 3].client}"
        revision = cluster.json(command)["revision"]
    finally:
        thawed = time.monotonic()
        frozen.process.send_signal(signal.SIGCONT)
    metadata = evaluate(cluster, f"http://{frozen.web}").json()["metadata"]
    # On a busy machine, the node can stop waiting for the others.
    assert metadata["revision"] >= revision or (metadata.get("stale") and time.monotonic() - thawed > 1)
    wait_until(lambda: "bandera-stale" not in evaluate(cluster, f"http://{frozen.web}").headers, 60)


def test_the_proxy_of_the_manual_prefers_its_region(cluster, tmp_path):
    (regional,) = re.findall(r"```nginx\n(.*?)```", MANUAL.read_text(), re.DOTALL)
    for node in cluster.nodes:
        regional = regional.replace(f"10.0.{node.number}.1:8080", node.web)
    assert "10.0." not in regional and HOST in regional
    proxy = Proxy(tmp_path, http=regional, server=server_of(cluster.nodes[0]))
    try:
        assert {evaluate(cluster, proxy.address).headers["bandera-region"] for _ in range(6)} == {"AR"}
        kill(cluster.nodes[2])
        assert evaluate(cluster, proxy.address).headers["bandera-region"] in ("MX", "CO")
    finally:
        proxy.stop()


def test_a_rollback_names_the_node_that_it_cannot_reach(cluster):
    kill(cluster.nodes[2])
    wait_until(lambda: cluster.http.get(f"{cluster.api}/cluster").json()["nodes"][2]["health"] == "unreachable", 60)
    cluster.json("flag create night --status active")
    result = cluster.run("flag emergency-rollback night")
    assert result.returncode == 0 and "node 3 (AR) is unreachable" in result.stderr


@pytest.fixture(scope="module")
def watch_errors(cluster):
    """The standard error of a watch at the first node, whose requests may take an hour."""
    errors = cluster.folder / "watch.log"
    arguments = ["bandera", "flag", "watch", "-o", "json", "--endpoint", cluster.nodes[0].client]
    variables = cluster.variables | {"BANDERA_TIMEOUT": "60m"}
    with (
        errors.open("w") as log,
        subprocess.Popen(arguments, cwd=cluster.folder, env=variables, stdout=subprocess.PIPE, stderr=log) as watch,
    ):
        assert watch.stdout.readline()
        yield errors
        watch.kill()


@pytest.fixture(scope="module")
def alone(cluster, watch_errors):
    """The address of the first node, which has lost the others, and the tag of its last current answer."""
    address = f"http://{cluster.nodes[0].web}"
    tag = evaluate(cluster, address, "").headers["etag"].replace("-stale", "")
    for node in cluster.nodes[1:]:
        kill(node)
    wait_until(lambda: "bandera-stale" in evaluate(cluster, address).headers, 60)
    return address, tag


def test_http_answers_say_that_they_are_old(cluster, alone):
    address, tag = alone
    for key in ("/search", "/missing", ""):
        response = evaluate(cluster, address, key, headers={"If-None-Match": tag})
        assert response.headers["bandera-stale"] == "true"
        assert response.json()["metadata"]["stale"] is True


@pytest.mark.parametrize(
    "command", ["flag get search", "flag list", "alert list", "evaluate search --user ana", "cluster status"]
)
def test_commands_say_that_their_answer_is_old(cluster, alone, command):
    result = cluster.run(f"{command} -o json")
    assert json.loads(result.stdout)["stale"] is True
    assert result.stdout.count('"stale"') == 1
    assert result.stderr.count("warning: stale: node 1 (MX)") == 1


def test_a_watch_warns_before_its_timeout(alone, watch_errors):
    wait_until(lambda: "the watch was interrupted" in watch_errors.read_text(), 60)


def test_a_missing_flag_is_an_old_answer_too(cluster, alone):
    result = cluster.run("flag get missing")
    assert result.returncode == 1 and "warning: stale:" in result.stderr


def test_an_assistant_is_told_that_its_answer_is_old(cluster, alone):
    call = {"name": "list_segments", "arguments": {"environment": "acme/production"}}
    message = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call})
    output = subprocess.check_output(
        ["bandera", "mcp"], input=message, cwd=cluster.folder, env=cluster.variables, text=True, timeout=60
    )
    result = json.loads(json.loads(output)["result"]["content"][0]["text"])
    assert "data" in result and result["stale"] is True


@pytest.mark.parametrize("command", ["emergency-rollback", "disable"])
def test_a_failed_write_names_what_it_found_at_each_node(cluster, alone, command):
    def failure():
        result = cluster.run(f"flag {command} search --timeout 1s")
        assert result.returncode == 5
        return "has no leader" in result.stderr and "nothing was changed" in result.stderr and result.stderr

    # On a busy machine, the time may be over before the node answers.
    error = wait_until(failure, 60)
    assert all(node.client in error for node in cluster.nodes)
    assert "may have been applied" not in error
    assert "next: a leader needs a majority" in error


def test_an_evaluation_in_another_region_than_asked_warns(cluster, alone):
    result = cluster.run("evaluate search --user ana --served-by CO")
    assert "warning: no node of CO answered, so node 1 (MX) evaluated" in result.stderr
    assert "no node of" not in cluster.run("evaluate search --user ana --served-by mx").stderr


def test_a_restarted_node_marks_its_first_answer(cluster, alone):
    node = cluster.nodes[0]
    node.process.terminate()
    node.process.wait()
    node.start()
    wait_until(lambda: node.logged("node serves"), 60)
    assert evaluate(cluster, alone[0]).headers["bandera-stale"] == "true"
