"""`bandera cluster diagnose`, and the metrics of relays and of the record store."""

import hashlib
import json
import sqlite3
import time
from contextlib import closing

import pytest

from cluster import wait_until
from keeping import Keeper, unit
from operated import Cluster
from relayed import Relay, cluster_for_relays

PARTS = {"address", "format_level", "status", "health", "disk", "relays", "details"}


@pytest.fixture
def cluster(tmp_path):
    with cluster_for_relays(tmp_path, 3) as cluster:
        yield cluster


def diagnose(cluster, options="", status=0):
    result = cluster.run(f"cluster diagnose out.json --force -o json {options}")
    assert result.returncode == status, result.stderr
    file = json.loads((cluster.folder / "out.json").read_text())
    assert json.loads(result.stdout) == {"file": "out.json", "answered": len(file["nodes"]), "missing": file["missing"]}
    return file


def metrics(cluster, prefix):
    """The values of all nodes for the series that begin like this."""
    lines = (line for node in cluster.nodes for line in cluster.http.get(f"http://{node.web}/metrics").text.splitlines())
    return [float(line.split()[-1]) for line in lines if line.startswith(prefix)]


def test_one_endpoint_leads_to_all_nodes_and_no_tenant_is_named(cluster):
    shop = Keeper(cluster)
    shop.create_flag("planted_flag", on="planted-value", off="planted-default")
    shop.operator.change("PUT", f"{shop.path}/companies/planted-company", {"name": "Planted Inc"})
    shop.operator.change("PUT", f"{shop.path}/members/planted-member", {"role": "viewer"})
    shop.commit(units=[unit("planted-user")])
    with Relay(cluster, shop, 1) as sidecar, Relay(cluster, shop, 2, region="PE") as regional:
        assert sidecar.evaluate("planted_flag", user="planted-user").ok
        for node in cluster.nodes:
            wait_until(lambda: len(cluster.http.get(f"http://{node.web}/api/v1/cluster/relays").json()["relays"]) == 2, 60)
        file = diagnose(cluster, f"--endpoints {cluster.nodes[0].client}")
    assert file["missing"] == [] and [node["address"] for node in file["nodes"]] == [node.client for node in cluster.nodes]
    for number, node in enumerate(file["nodes"], 1):
        assert set(node) == PARTS and node["details"]["settings"]["node"] == number
        assert node["details"]["version"] == file["program"]["version"]
        assert any(line.startswith("bandera_raft_term ") for line in node["details"]["metrics"])
        assert ([relay["name"] for relay in node["relays"]["regional"]], node["relays"]["sidecars"]) == ([regional.name], 1)
    text = json.dumps(file)
    assert "planted" not in text.lower()
    key = (cluster.nodes[0].folder / "node-1-key.pem").read_text().splitlines()[1]
    hashed = hashlib.sha256(cluster.http.token.encode()).hexdigest()
    for secret in (shop.name, sidecar.name, shop.sdk.token, cluster.http.token, hashed, key):
        assert secret not in text
    assert (cluster.folder / "out.json").stat().st_mode & 0o077 == 0
    assert cluster.run("cluster diagnose out.json").returncode == 2
    assert cluster.run("cluster backup kept.backup").returncode == 0
    backup = (cluster.folder / "kept.backup").read_bytes()
    refusal = cluster.run("cluster diagnose kept.backup --force")
    assert refusal.returncode == 2 and "not a diagnosis" in refusal.stderr
    assert (cluster.folder / "kept.backup").read_bytes() == backup

    del cluster.variables["BANDERA_CERTIFICATE"], cluster.variables["BANDERA_KEY"]
    cluster.variables["BANDERA_TOKEN"] = shop.client("viewer").token
    assert cluster.run("cluster diagnose denied.json").returncode == 4 and not (cluster.folder / "denied.json").exists()


def test_secrets_of_the_configuration_stay_out(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        (node,) = cluster.nodes
        (node.folder / "planted.key").write_text("planted" * 8)
        (node.folder / "planted.key").chmod(0o600)
        (node.folder / "planted-backups").mkdir()
        settings = json.loads(node.config.read_text())
        settings["web"]["metrics_token_sha256"] = hashed = hashlib.sha256(b"scraper").hexdigest()
        settings["backup"] = {"folder": "planted-backups", "passphrase_file": "planted.key", "keep": 7}
        channel = {"name": "ops", "type": "webhook", "url": f"http://{node.web}/planted-secret", "secret_file": "planted.key"}
        node.config.write_text(json.dumps(settings | {"notifications": {"channels": [channel]}}))
        cluster.start()
        cluster.run("notification test ops")
        file = diagnose(cluster)
    assert file["nodes"][0]["details"]["settings"]["backup"]["keep"] == 7
    assert "planted" not in json.dumps(file) and hashed not in json.dumps(file)


def test_without_a_leader_it_writes_what_it_gets(cluster):
    first, *others = cluster.nodes
    for node in others:
        node.kill()
    wait_until(lambda: cluster.http.get(f"http://{first.web}/readyz").text == "no leader\n", 60)
    file = diagnose(cluster, "--timeout 5s")
    (node,) = file["nodes"]
    assert set(node) == PARTS and node["health"]["status"] == "critical"
    assert [(gap["address"], gap["part"]) for gap in file["missing"]] == [(other.client, "all") for other in others]
    first.kill()
    assert len(diagnose(cluster, "--timeout 1s", status=5)["missing"]) == 3


def test_nodes_report_regional_relays_until_they_leave(cluster):
    shop = Keeper(cluster)
    with Relay(cluster, shop, 1), Relay(cluster, shop, 2, region="PE") as relay:
        series = f'bandera_relay_certificate_expiry_timestamp_seconds{{relay="{relay.name}",region="PE"}}'
        assert min(wait_until(lambda: metrics(cluster, series), 60)) > time.time() + 30 * 86400
        assert metrics(cluster, f'bandera_relay_connected{{relay="{relay.name}"')
        relay.stop()
        wait_until(lambda: not metrics(cluster, "bandera_relay_connected"), 60)


def test_a_locked_record_store_lags(cluster):
    with closing(sqlite3.connect(cluster.nodes[2].folder / "data/ledger.sqlite", timeout=60)) as other:
        other.execute("BEGIN IMMEDIATE")
        cluster.http.change("PUT", f"{cluster.api}/organizations/globex", {})
        wait_until(lambda: metrics(cluster, "bandera_record_store_lag_entries")[2] > 0, 60)
    wait_until(lambda: metrics(cluster, "bandera_record_store_lag_entries") == [0, 0, 0], 60)
