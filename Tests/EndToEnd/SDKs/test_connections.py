"""Real nodes that are far away, die, freeze, revoke tokens, speak TLS or stand behind a load balancer."""

import json
import os
import subprocess

import pytest

from cluster import NODES, new_name
from fronted import fronted
from nodes import URLS, VICTIM_REGION, VICTIM_URL, frozen, killed, settings
from operated import Cluster
from programs import PATIENCE, eventually
from proxy import Proxy


def test_a_client_finds_the_node_of_its_region(sdks, organization, client):
    sdks.connect(**settings(organization, client, region="co", home_stable_ms=100))
    sdks.wait_for_node(URLS[1])


@pytest.mark.parametrize("failure", [killed, frozen])
def test_failover_misses_no_change_and_the_client_comes_home(sdks, organization, client, failure):
    keys = [f"{failure.__name__}-{number}" for number in range(30)]
    created = [organization.create_flag(key, enabled=False) for key in keys]
    sdks.connect(**settings(organization, client, region=VICTIM_REGION, home_stable_ms=100))
    sdks.reach(created[-1])
    sdks.wait_for_node(VICTIM_URL)

    def enable(keys):
        return max(organization.change_flag(key, enabled=True) for key in keys)

    enable(keys[:10])
    with failure():
        revision = enable(keys[10:20])
        assert all(sdk.value(key) is not None for sdk in sdks for key in keys)
        sdks.reach(revision)
        assert all(sdk.status().get("url") != VICTIM_URL for sdk in sdks)
    revision = enable(keys[20:])
    sdks.wait_for_node(VICTIM_URL)
    sdks.reach(revision)
    sdks.until(lambda sdk: sdk.changed_flags() >= set(keys))
    for sdk in sdks:
        assert [sdk.value(key) for key in keys] == [True] * len(keys), sdk


def test_a_revoked_token_and_its_successor(sdks, organization, tmp_path):
    def rejections(sdk):
        return [error for error in sdk.events("error") if error["code"].lower() == "unauthorized"]

    revision = organization.create_flag("revoked")
    old, path = organization.client(), tmp_path / "token"
    path.write_text(old.token)
    sdks.connect(urls=URLS, environment=f"{organization.name}/production", token_file=str(path))
    sdks.reach(revision)
    organization.revoke(old)
    sdks.until(rejections)
    # Creating a token waits for all nodes, so that none accepts the old one afterwards.
    (tmp_path / "draft").write_text(organization.client().token)
    revision = organization.change_flag("revoked", enabled=False)
    assert [sdk.value("revoked") for sdk in sdks] == [True] * len(sdks)
    (tmp_path / "draft").replace(path)
    sdks.reach(revision)
    for sdk in sdks:
        assert sdk.value("revoked") is False and old.token not in str(rejections(sdk)), sdk


def is_rollback_acknowledged(organization, sdks):
    """Whether a rollback counts exactly these clients. One that is just moving has two streams, or none."""
    key = new_name()
    sdks.reach(organization.create_flag(key))
    command = ["bandera", "flag", "emergency-rollback", key, "--reason", "test", "--wait", "5s", "-o", "json"]
    variables = os.environ | {"BANDERA_ENVIRONMENT": f"{organization.name}/production"}
    result = subprocess.run(command, env=variables, capture_output=True, timeout=PATIENCE)
    regions = json.loads(result.stdout or "{}").get("regions", [])
    print(regions, result.stderr)
    if any(sum(region[count] for region in regions) != len(sdks) for count in ("watchers", "acknowledged")):
        return False
    assert [sdk.value(key) for sdk in sdks] == [False] * len(sdks)
    return True


def test_a_rollback_waits_for_the_clients(sdks, organization, client):
    sdks.connect(**settings(organization, client))
    eventually(lambda: is_rollback_acknowledged(organization, sdks))


def test_behind_a_load_balancer(sdks, organization, client, tmp_path):
    upstream = "upstream bandera { %s keepalive 8; }" % " ".join(f"server {node};" for node in NODES)
    server = 'location / { proxy_pass http://bandera; proxy_http_version 1.1; proxy_set_header Connection ""; }'
    proxy = Proxy(tmp_path, upstream, server)
    try:
        sdks.connect(**settings(organization, client, urls=[proxy.address], discover=False, region="CO", home_stable_ms=1))
        eventually(lambda: is_rollback_acknowledged(organization, sdks))
        sdks.wait_for_node(proxy.address)
    finally:
        proxy.stop()


def test_behind_a_proxy_with_a_path_prefix(sdks, tmp_path):
    with fronted(tmp_path, "/flags") as site:
        token = site.token("app", "server_sdk")
        sdks.connect(urls=[site.url], environment="acme/production", token=token, ca=site.ca)
        sdks.reach(site.switch(True))
        sdks.wait_for_node(site.url)
        for sdk in sdks:
            assert sdk.value("night") is True, sdk
            sdk.call("close")


def test_tls_with_a_private_authority(sdks, tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        (node,) = cluster.nodes
        configuration = json.loads(node.config.read_text())
        configuration["web"] |= {"certificate": "node-1.pem", "key": "node-1-key.pem"}
        node.config.write_text(json.dumps(configuration))
        cluster.api = f"https://{node.web}/api/v1"
        cluster.http.trust_env, cluster.http.verify = False, str(tmp_path / "ca.pem")
        cluster.start()
        environment = f"{cluster.api}/environments/acme/production"
        cluster.http.change("PUT", f"{cluster.api}/organizations/acme", {})
        cluster.http.change("PUT", environment, {})
        token = {"id": "app", "role": "server_sdk", "environment": "production"}
        token = cluster.http.change("POST", f"{cluster.api}/organizations/acme/tokens", token)["secret"]
        secure = {"urls": [f"https://{node.web}"], "environment": "acme/production", "token": token}

        sdks.connect(**secure, ca=cluster.http.verify)
        sdks.reach(cluster.http.change("POST", f"{environment}/flags", {"key": "a"})["revision"])
        for sdk in sdks:
            assert sdk.details("a")["reason"] == "DISABLED", sdk
            sdk.call("flush")

        for authority in ({"ca": os.environ["BANDERA_CA"]}, {}):
            sdks.start(**secure, **authority)
            sdks.until(lambda sdk: any("certificate" in error["message"].lower() for error in sdk.events("error")))
            assert {sdk.status()["state"] for sdk in sdks} == {"not_ready"}
