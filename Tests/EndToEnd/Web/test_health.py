"""The health checks over HTTP, beside those of the command line."""

import json
import re
import resource
from datetime import datetime, timedelta, timezone
from pathlib import Path

from cluster import wait_until
from operated import Cluster


def checks(answer):
    return {check["name"]: check for check in answer["checks"]}


def test_only_operators_see_certificates_and_backups(organization):
    for client, is_operator in (organization.operator, True), (organization.client("viewer"), False):
        names = checks(client.get("/api/v1/cluster/health").json()).keys()
        assert names >= {"connection", "leader", "nodes", "disks", "clocks"}
        assert ("certificates" in names, "backups" in names) == (is_operator, is_operator)
    assert organization.client().get("/api/v1/cluster/health").status_code == 403


def test_a_node_reports_the_certificate_of_another_and_a_lost_quorum(tmp_path):
    with Cluster(tmp_path, 2) as cluster:
        now = datetime.now(timezone.utc)
        cluster.set_validity(cluster.nodes[1], now - timedelta(days=1), now + timedelta(days=5, hours=12))
        cluster.start()

        def health():
            response = cluster.http.get(f"{cluster.api}/cluster/health", timeout=60)
            assert response.status_code == 200, response.text
            return response.json()

        def printed():
            return checks(json.loads(cluster.run("cluster health -o json").stdout)).get("certificates")

        wait_until(lambda: checks(health()).get("certificates", {}).get("status") == "warning", 60)
        found = wait_until(printed, 60)
        assert "node 2" in found["message"] and "in 5 days" in found["message"]
        wait_until(lambda: checks(health()).get("certificates") == found, 60)
        cluster.nodes[1].kill()
        wait_until(lambda: checks(health())["leader"]["status"] == "critical", 60)
        wait_until(lambda: cluster.http.get(f"{cluster.api}/cluster").status_code == 503, 60)
        assert health()["status"] == "critical"


def test_a_node_near_its_rlimit_rejects_only_growth(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        cluster.start()
        node, environment = cluster.nodes[0], f"{cluster.api}/environments/acme/production"
        cluster.http.change("PUT", f"{cluster.api}/organizations/acme", {})
        cluster.http.change("PUT", environment, {})
        cluster.http.change("POST", f"{environment}/flags", {"key": "pay", "enabled": True, "status": "active"})
        data = int(re.findall(r"VmData:\s+(\d+)", Path(f"/proc/{node.process.pid}/status").read_text())[0]) * 1024
        _, hard = resource.prlimit(node.process.pid, resource.RLIMIT_DATA)
        resource.prlimit(node.process.pid, resource.RLIMIT_DATA, (int(data / 0.87), hard))
        wait_until(lambda: node.logged("memory is low: rejecting growth"), 60)
        assert "near its memory limit" in cluster.http.post(f"{environment}/flags", json={"key": "new"}).text
        cluster.json("flag emergency-rollback pay -e acme/production --reason incident")
        resource.prlimit(node.process.pid, resource.RLIMIT_DATA, (hard, hard))
        wait_until(lambda: cluster.http.post(f"{environment}/flags", json={"key": "new"}).ok, 60)
