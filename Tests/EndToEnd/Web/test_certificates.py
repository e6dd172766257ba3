"""The procedures for certificates in Certificates.md."""

import json
from datetime import datetime

import pytest
from cryptography import x509
from dateutil.parser import isoparse

from cluster import wait_until
from events import Stream
from operated import Cluster

NODE = "node --config node-1/node.json"


@pytest.fixture
def cluster(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        yield cluster


def expire(cluster):
    """Replaces the certificate of node 1 with one that expired in 2020."""
    cluster.set_validity(cluster.nodes[0], datetime(2019, 1, 1), datetime(2020, 1, 1))


def test_renewal_keeps_names_and_selects_by_expiry(cluster):
    old = cluster.json("certificates show pki/node-1.pem")
    due = "certificates renew --all --within-days 30 --directory pki"
    assert cluster.json(due) == {"renewed": []}
    cluster.json("certificates renew node 1 --directory pki --days 20")
    assert [item["certificate"] for item in cluster.json(due)["renewed"]] == ["pki/node-1.pem"]
    new = cluster.json("certificates show pki/node-1.pem")
    assert new["names"] == old["names"] and new["serial"] != old["serial"]
    assert (isoparse(new["not_after"]) - isoparse(new["not_before"])).days == 20
    assert cluster.json("certificates show pki/node-1-previous.pem") == old


def test_a_failed_renewal_changes_nothing(cluster):
    cluster.json("certificates init --cluster other --directory other")
    (cluster.folder / "pki/sdk-broken.pem").write_text("")
    files = sorted(cluster.folder.rglob("*"))
    for arguments, status in [("", 2), ("node", 2), ("node 1 --all", 2), ("node 1 --days 0", 2), ("node 9", 1), ("--all", 1)]:
        assert cluster.run(f"certificates renew {arguments} --directory pki").returncode == status, arguments
    assert "does not belong" in cluster.run("certificates renew node 1 --from pki --directory other").stderr
    assert sorted(cluster.folder.rglob("*")) == files


def test_check_finds_a_wrong_authority_and_creates_nothing(cluster):
    assert cluster.run(f"{NODE} --check --initialize").returncode == 0
    assert not (cluster.folder / "node-1/data").exists()
    cluster.json("certificates init --cluster acme-flags --directory pki-2 --days 10")
    cluster.trust("pki-2")
    result = cluster.run(f"{NODE} --check")
    assert result.returncode == 1 and "cannot verify" in result.stderr
    assert "the certificate authority needs replacement" in result.stderr


def test_check_requires_a_certificate_that_can_dial_peers(cluster):
    usage = x509.ExtendedKeyUsage([x509.oid.ExtendedKeyUsageOID.SERVER_AUTH])
    cluster.set_validity(cluster.nodes[0], datetime(2020, 1, 1), datetime(2100, 1, 1), usage)
    result = cluster.run(f"{NODE} --check")
    assert result.returncode == 1 and "do not allow clientAuth" in result.stderr


def test_a_node_does_not_start_with_an_expired_certificate(cluster):
    expire(cluster)
    for option in ("--check", "--initialize", "--log-format json"):
        result = cluster.run(f"{NODE} {option}")
        assert result.returncode == 1 and "expired at 2020-01-01" in result.stderr
    assert json.loads(result.stderr)["message"] == "node failed"


def test_sighup_reloads_and_keeps_streams(cluster):
    cluster.start()
    node = cluster.nodes[0]
    wait_until(lambda: "Next certificate expiry: node 1" in cluster.run("cluster status -o table").stdout, 30)
    environment = f"{cluster.api}/environments/acme/production"
    cluster.http.change("PUT", f"{cluster.api}/organizations/acme", {})
    cluster.http.change("PUT", environment, {})
    with Stream(f"{environment}/events", client=cluster.http) as stream:
        stream.next_event()
        end = cluster.json("certificates renew node 1 --directory pki --days 29")["renewed"][0]["not_after"]
        node.install(cluster.folder / "pki")
        assert cluster.run(f"{NODE} --check").returncode == 0
        assert node.reload()["valid_until"] == end
        expire(cluster)
        node.reload("the changed certificate files cannot be used: the node keeps the old certificate")
        cluster.json("flag create after-reload --environment acme/production")
        wait_until(lambda: "after-reload" in stream.next_event()["data"], 30)
    certificates = wait_until(lambda: cluster.json("cluster status")["certificates"], 30)
    assert certificates == [{"node": 1, "not_after": end, "expires_soon": True}]
    wait_until(lambda: "certificates renew node 1" in cluster.run("cluster status -o table").stdout, 30)
    wait_until(lambda: "WARNING - The certificate of node 1" in cluster.run("cluster health -o nagios").stdout, 30)


def test_the_authority_changes_without_a_restart(tmp_path):
    with Cluster(tmp_path, 3) as cluster:
        cluster.start("--log-level", "info")
        cluster.json("certificates init --cluster acme-flags --directory pki-2")
        cluster.trust("pki", "pki-2")
        for node in cluster.nodes:
            node.reload()
        assert len(cluster.json("certificates renew --all --from pki --directory pki-2")["renewed"]) == 4
        for node in cluster.nodes:
            node.install(tmp_path / "pki-2")
            assert cluster.run(f"node --config {node.config} --check").returncode == 0
            node.reload()
            cluster.json(f"organization put during-{node.number}")
        cluster.trust("pki-2")
        for node in cluster.nodes:
            node.reload()
        assert cluster.run("cluster status --timeout 2s").returncode != 0
        cluster.variables |= {"BANDERA_CERTIFICATE": "pki-2/operator-ana.pem", "BANDERA_KEY": "pki-2/operator-ana-key.pem"}
        wait_until(lambda: all(node.logged("peer disconnected") for node in cluster.nodes), 60)
        cluster.wait_until_healthy()
        cluster.json("organization put after")
        wait_until(lambda: cluster.run("cluster verify").returncode == 0, 60)
