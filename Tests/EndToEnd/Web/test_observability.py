"""Metrics, probes, `bandera cluster health`, and the files in cluster/observability."""

import json
import os
import re
import socket
import subprocess
from contextlib import contextmanager

import pytest
import yaml

from cluster import NODES, WEB_TOKEN, Client, kill_node, new_name, start_dead_nodes, wait_until
from monitoring import FILES, ROOT, prometheus, promtool, running, samples, scraper
from operated import Cluster

ALERTS = (FILES / "alerts.yml").read_text()


def health(output, *options):
    command = ["bandera", "cluster", "health", "-o", output, *options]
    result = subprocess.run(command, capture_output=True, text=True, timeout=60)
    return result.returncode, result.stdout


def wait_until_healthy():
    wait_until(lambda: all(Client().get(f"http://{node}/readyz").ok for node in NODES) and health("text")[0] == 0, 60)


def metric_names():
    return set(re.findall(r"^# TYPE (\w+)", scraper().get("/metrics").text, re.M))


@contextmanager
def watching(organization):
    """Watches the flags of an organization on the first node."""
    opened = samples()["bandera_watches_opened_total"]
    options = ["-e", f"{organization.name}/production", "--endpoint", os.environ["BANDERA_ENDPOINTS"].split(",")[0]]
    with running("bandera", "flag", "watch", *options, stdout=subprocess.DEVNULL):
        wait_until(lambda: samples()["bandera_watches_opened_total"] > opened, 60)
        yield


def test_only_operators_and_the_metrics_token_read_metrics(organization, client):
    administrator = {"id": new_name(), "role": "organization_admin"}
    token = organization.operator.change("POST", f"{organization.path}/tokens", administrator)
    callers = [Client(), Client("wrong"), client, Client(token["secret"]), scraper(), organization.operator]
    assert [caller.get("/metrics").status_code for caller in callers] == [401, 401, 403, 403, 200, 200]
    assert scraper().get("/api/v1/cluster").status_code == 401
    assert scraper().post("/metrics").status_code == 405


def test_metrics_count_the_work_and_name_no_tenant(organization, client):
    before = samples()

    def growth(prefix):
        return sum(value - before[name] for name, value in samples().items() if name.startswith(prefix))

    with watching(organization):
        organization.create_flag("private_name")
        client.change("POST", "/ofrep/v1/evaluate/flags/private_name", {"context": {"targetingKey": "ana"}})
        wait_until(lambda: growth("bandera_push_duration_seconds_count") == 1, 60)
    assert growth('bandera_writes_total{result="applied"}') == growth("bandera_write_duration_seconds_count") == 1
    assert growth("bandera_evaluation_requests_total") == 1
    text = scraper().get("/metrics").text
    assert organization.name not in text and "private_name" not in text
    promtool("check", "metrics", text=text)


def test_gauges_follow_a_watch(tmp_path):
    # A node of its own: in a cluster, clients move between the nodes.
    with Cluster(tmp_path, 1) as cluster:
        cluster.start()
        for path in ("organizations/acme", "environments/acme/production"):
            cluster.http.change("PUT", f"{cluster.api}/{path}", {})

        def gauges():
            values = samples(cluster.http, f"http://{cluster.nodes[0].web}")
            return [values["bandera_watches"], values["bandera_client_connections"]]

        command = ["bandera", "flag", "watch", "-e", "acme/production"]
        with running(*command, cwd=tmp_path, env=cluster.variables, stdout=subprocess.DEVNULL):
            wait_until(lambda: gauges() == [1, 1], 60)
        wait_until(lambda: gauges() == [0, 0], 60)


def test_responses_and_refused_writes_are_counted(organization, client):
    before = samples()
    assert client.post("/ofrep/v1/evaluate/flags/missing", json={"context": {"targetingKey": "ana"}}).status_code == 404
    assert client.post(f"{organization.environment}/flags", json={"key": "denied"}).status_code == 403
    after = samples()
    for name in (
        'bandera_http_responses_total{door="ofrep",code="404"}',
        'bandera_http_responses_total{door="api",code="403"}',
        'bandera_writes_total{result="rejected"}',
    ):
        assert after[name] == before.get(name, 0) + 1, name


def test_every_alert_has_a_description_and_a_runbook():
    for rule in yaml.safe_load(ALERTS)["groups"][0]["rules"]:
        page, anchor = rule["annotations"]["runbook_url"].removeprefix("file:///usr/share/doc/bandera/").split("#")
        assert rule["annotations"]["description"] and anchor == rule["alert"].lower()
        assert f"\n### {rule['alert']}\n" in (ROOT / page).read_text()


def test_alertmanager_routes_drills_to_nobody():
    command = ["amtool", "config", "routes", "test", f"--config.file={FILES / 'alertmanager.yml'}"]
    for label, receiver in [("drill=drill-1", "nobody"), ("alertname=BanderaDrillRunning", "nobody"), ("job=bandera", "on-call")]:
        subprocess.run([*command, f"--verify.receivers={receiver}", label], check=True, timeout=60)


def test_health_and_status_show_links_timing_and_backups(organization):
    wait_until_healthy()
    checks = {check["name"]: check for check in json.loads(health("json")[1])["checks"]}
    assert checks["backups"] == {"name": "backups", "status": "ok", "message": "No scheduled backups are configured."}
    assert checks["links"]["status"] == "ok" and checks["timing"]["message"].endswith("(automatic)")
    status = organization.operator.get("/api/v1/cluster").json()
    assert [(link["first"], link["second"]) for link in status["links"]] == [(1, 2), (1, 3), (2, 3)]
    assert status["backups"]["configured"] is False
    viewer = Client(organization.create_token({"id": new_name(), "role": "viewer"}))
    assert viewer.get("/api/v1/cluster").json()["backups"] is None


def test_alerts_are_tested_and_use_existing_metrics():
    tests = FILES / "alerts.test.yml"
    promtool("test", "rules", tests)
    assert set(re.findall(r"- alert: (\w+)", ALERTS)) == set(re.findall(r"alertname: (\w+)", tests.read_text()))
    assert {name.removesuffix("_bucket") for name in re.findall(r"(?:bandera|process)_\w+", ALERTS)} <= metric_names()


def test_every_dashboard_query_has_data(organization, tmp_path):
    dashboard = (FILES / "dashboard.json").read_text().replace("$job", "bandera").replace("$__rate_interval", "1m")
    expressions = [target["expr"] for panel in json.loads(dashboard)["panels"] for target in panel.get("targets", [])]
    expressions += re.findall(r"label_values\((\w+)", dashboard)
    with prometheus(tmp_path) as query, watching(organization):
        wait_until(lambda: query("sum(up)") == ["3"], 60)
        organization.create_flag(new_name())
        for expression in expressions:
            print(expression)
            wait_until(lambda: query(expression), 60)


@pytest.mark.parametrize("folder", ["Sources/Documentation", "Sources/Documentation/es"])
def test_the_manual_is_complete_and_its_examples_run(folder, tmp_path):
    page = (ROOT / folder / "Operations/Observability.md").read_text()
    reference = (ROOT / folder / "Reference/Monitoring.md").read_text()
    assert re.findall(r"^### (\w+)", page, re.M) == re.findall(r"- alert: (\w+)", ALERTS)
    assert set(re.findall(r"`((?:bandera|process)_(?!health)\w+)`", reference)) == metric_names()
    wait_until_healthy()
    for example in re.findall(r"```sh\n(.*?)```", page, re.S):
        subprocess.run(["bash", "-euo", "pipefail", "-c", example], cwd=tmp_path, check=True, timeout=60)


def test_health_without_a_connection(tmp_path):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        options = ["--endpoint", f"127.0.0.1:{closed.getsockname()[1]}", "--timeout", "200ms"]
        assert [health(output, *options)[0] for output in ("json", "nagios", "prometheus")] == [5, 2, 0]
    assert health("nagios", "--ca", tmp_path / "missing.pem")[0] == 3
    assert health("xml") == (2, "")


def test_probes_and_health_follow_the_loss_of_nodes():
    wait_until_healthy()
    assert health("nagios") == (0, "BANDERA OK - all checks passed | healthy_nodes=3;;;0;3\n")
    try:
        kill_node(3)
        warning = (1, "BANDERA WARNING - node 3: unreachable | healthy_nodes=2;;;0;3\n")
        wait_until(lambda: health("nagios") == warning, 60)
        kill_node(2)
        wait_until(lambda: Client().get("/readyz").text == "no leader\n", 60)
        assert [Client().get(path).status_code for path in ("/readyz", "/livez")] == [503, 200]
        values = samples()
        assert [values[f"bandera_{name}"] for name in ("ready", "raft_voters", "raft_reachable_voters")] == [0, 3, 1]
        operator = Client(WEB_TOKEN)
        call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call"}
        assert operator.put("/api/v1/organizations/refused", json={}).status_code == 503
        for tool in ("create_flag", "get_flag"):
            assert operator.post("/mcp", json=call | {"params": {"name": tool}}).status_code == 503
        failed = 'bandera_writes_total{result="failed"}'
        assert samples()[failed] == values[failed] + 2
        status, text = health("json")
        assert (status, json.loads(text)["status"]) == (1, "critical")
        status, text = health("prometheus")
        assert status == 0 and 'bandera_health_check_status{check="leader"} 2\n' in text
        promtool("check", "metrics", text=text)
    finally:
        start_dead_nodes()
    wait_until_healthy()
