"""The port for probes and metrics, and the command that asks it."""

import hashlib
import json
import subprocess

from cluster import HOST, Client, wait_until
from operated import Cluster
from proxy import free_port


def add_probes(node, **others):
    address = f"{HOST}:{free_port()}"
    node.config.write_text(json.dumps(json.loads(node.config.read_text()) | {"probes": {"address": address}} | others))
    return address


def test_the_port_follows_the_node_and_serves_nothing_else(tmp_path):
    with Cluster(tmp_path, 2) as cluster:
        first, second = cluster.nodes
        address = add_probes(first, web=None)
        cluster.variables["BANDERA__PROBES__ADDRESS"] = address
        assert "no answer" in cluster.run("probe --live").stderr
        first.start()
        wait_until(lambda: first.logged("node serves"), 60)
        assert [cluster.run(command).returncode for command in ("probe --live", "probe")] == [0, 1]
        second.start()
        wait_until(lambda: cluster.run(f"probe --address {address}").stdout == "ok\n", 60)
        metrics = Client().get(f"http://{address}/metrics").text
        assert "\nbandera_ready " in metrics
        for path in ("", "api/v1", "api/v1/cluster", "panel/sign-in", "sdk/bandera.js", "mcp", "readyz/more"):
            assert cluster.http.get(f"http://{address}/{path}").status_code == 404


def test_the_port_asks_for_the_metrics_token_if_there_is_one(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        (node,) = cluster.nodes
        address = add_probes(node, web={"address": node.web, "metrics_token_sha256": hashlib.sha256(b"scraper").hexdigest()})
        cluster.start()
        clients = (Client(), cluster.http, Client("scraper"))
        assert [client.get(f"http://{address}/metrics").status_code for client in clients] == [401, 401, 200]
        assert Client().get(f"http://{address}/healthz").text == "ok\n"


def test_prometheus_accepts_the_health_check():
    output = subprocess.run(["bandera", "cluster", "health", "-o", "prometheus"], capture_output=True).stdout
    assert b"bandera_health_status" in output
    subprocess.run(["promtool", "check", "metrics"], input=output, check=True)
