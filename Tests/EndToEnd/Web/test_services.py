"""What outside services expect of a node: Alertmanager, mail servers, Slack, Prometheus, and the system's files."""

import json
import os
import shutil
import subprocess
import time
from datetime import datetime, timedelta, timezone
from itertools import pairwise

import pytest
from dateutil.parser import isoparse

from cluster import new_name, wait_until
from monitoring import prometheus
from operated import Cluster
from receivers import MAIL_PASSWORD, RETRY_AFTER, Alertmanager, mail_server, web_server

IS_ISOLATED = os.geteuid() == 0
isolated = pytest.mark.skipif(not IS_ISOLATED, reason="replacing the system's files for a node needs root")
ISOLATION = """#!/bin/sh
exec unshare --mount --uts sh -ec '
    for part in etc/ssl/certs etc/hosts usr/share/zoneinfo; do mount --bind "$0/${part##*/}" "/$part"; done
    hostname node1
    exec bandera "$@"' "$(dirname "$0")" "$@"
"""
# The bcrypt hash of "secret".
PROMETHEUS_USERS = {"basic_auth_users": {"bandera": "$2b$04$ZoyopqtE2ooh8Ke4CAvIJ.GITW.SuBICobxtkXY.OiLym/IhEseTi"}}
# The clock of a node counts whole milliseconds, and can be slewed.
PRECISION = 0.1


def eventually(condition):
    return wait_until(condition, 90)


class ServedCluster(Cluster):
    def isolate(self):
        """Returns a bandera on a host with a short name, no legacy time zones, and the cluster's CA as its only authority."""
        system = self.folder / "system"
        (system / "certs").mkdir(parents=True)
        shutil.copy(self.folder / "ca.pem", system / "certs/ca.pem")
        subprocess.run(["openssl", "rehash", system / "certs"], check=True)
        shutil.copy(self.folder / "ca.pem", system / "certs/ca-certificates.crt")
        (system / "hosts").write_text("127.0.0.1 localhost\n127.0.1.1 node1.example.net node1\n")
        (system / "zoneinfo/Asia").mkdir(parents=True)
        for name in ("tzdata.zi", "zone.tab", "UTC", "Asia/Kolkata"):
            shutil.copy(f"/usr/share/zoneinfo/{name}", system / "zoneinfo" / name)
        (system / "bandera").write_text(ISOLATION)
        (system / "bandera").chmod(0o700)
        return system / "bandera"

    def configure(self, *channels, tenants=None, **settings):
        (node,) = self.nodes
        notifications = {"channels": channels, "tenants": tenants or {}}
        node.config.write_text(json.dumps(json.loads(node.config.read_text()) | {"notifications": notifications} | settings))
        node.reload("notification channels reloaded")
        eventually(lambda: {each["name"] for each in self.state().get("channels", [])} == {each["name"] for each in channels})

    def state(self):
        return self.http.get(f"{self.api}/cluster/notifications").json()

    def create_flag(self):
        """Returns the URL of the flag."""
        key, flags = new_name(), f"{self.api}/environments/acme/production/flags"
        self.http.change("POST", flags, {"key": key, "enabled": True, "status": "active"})
        return f"{flags}/{key}"

    def test(self, channel):
        """The error of a test message; empty after a success."""
        result = self.run(f"notification test {channel}")
        return result.stderr if result.returncode else ""


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with ServedCluster(tmp_path_factory.mktemp("services"), 1) as cluster, web_server() as cluster.web:
        (node,) = cluster.nodes
        (node.folder / "mail-password").write_text(MAIL_PASSWORD, "utf-8")
        cluster.program = cluster.isolate() if IS_ISOLATED else "bandera"
        node.start(program=cluster.program)
        eventually(lambda: node.logged("node serves"))
        cluster.wait_until_healthy()
        cluster.http.change("PUT", f"{cluster.api}/organizations/acme", {})
        cluster.http.change("PUT", f"{cluster.api}/environments/acme/production", {})
        yield cluster


@pytest.fixture(scope="module")
def pager(tmp_path_factory):
    with Alertmanager(tmp_path_factory.mktemp("alertmanager")) as pager:
        yield pager


@pytest.fixture
def mail(cluster):
    with mail_server(cluster.folder / "pki") as mail:
        mail.account = {"url": mail.url, "from": "a@example.com", "user": "bandera", "password_file": "mail-password", "ca": "../ca.pem"}
        mail.channel = mail.account | {"name": "mail", "type": "email", "to": ["b@example.com"], "events": ["flag_changed"]}
        yield mail


def test_an_incident_ends_in_an_alertmanager_whose_clock_is_behind(cluster, pager):
    (node,), now, sent = cluster.nodes, datetime.now(timezone.utc), cluster.web.requests["api/v2/alerts"]
    cluster.configure({"name": "pager", "type": "alertmanager", "url": cluster.web.url})
    cluster.set_validity(node, now - timedelta(days=90), now + timedelta(days=5))
    node.reload()
    begun = eventually(lambda: sent)[0]
    node.install(cluster.folder / "pki")
    node.reload()
    ended = eventually(lambda: [r for r in sent if r.json[0]["annotations"] != begun.json[0]["annotations"]])[0]
    # As if the end arrived now, from a node whose clock is a second ahead.
    lead = timedelta(seconds=time.time() - ended.time + 1)

    def shifted(alert):
        return alert | {key: (isoparse(alert[key]) + lead).isoformat() for key in ("startsAt", "endsAt")}

    pager.post([*map(shifted, begun.json)])
    assert pager.firing(alertname="BanderaCertificateExpiring")
    pager.post([*map(shifted, ended.json)])
    eventually(lambda: pager.firing(alertname="BanderaCertificateExpiring") == [])


def test_a_drill_pages_nobody_with_the_shipped_configuration(pager):
    def receivers(**labels):
        pager.post([{"labels": labels}])
        (alert,) = pager.firing(**labels)
        return [] if alert["status"]["inhibitedBy"] else [receiver["name"] for receiver in alert["receivers"]]

    assert receivers(alertname="BanderaNodeDown", job="drilled") == ["on-call"]
    assert receivers(alertname="BanderaDrillRunning", job="drilled") == ["nobody"]
    for name in ("BanderaNodeDown", "BanderaNoLeader", "BanderaSlowFsync"):
        eventually(lambda name=name: receivers(alertname=name, job="drilled") == [])
    assert receivers(alertname="BanderaMultipleLeaders", job="drilled") == ["on-call"]
    assert receivers(alertname="BanderaNodeDown", job="other") == ["on-call"]
    assert receivers(alertname="BanderaNodeUnhealthy", drill="drill-1") == ["nobody"]


def test_a_slow_mail_server_gets_one_copy(cluster, mail):
    mail.delay = 11
    cluster.configure(mail.channel)
    cluster.create_flag()
    (delivery,) = eventually(lambda: [each for each in cluster.state().get("deliveries", []) if each["channel"] == "mail"])
    assert (delivery["result"], len(mail)) == ("delivered", 1)


@isolated
def test_ehlo_has_the_full_host_name_or_the_path(cluster, mail):
    for path, name in [("", "node1.example.net"), ("/flags.example.org", "flags.example.org")]:
        cluster.configure(mail.channel | {"url": mail.url + path})
        assert (cluster.test("mail"), mail.greeted_as) == ("", name)


@isolated
def test_ca_replaces_the_authorities_of_the_system(cluster, mail):
    cluster.json("certificates init --cluster other --directory other")
    cluster.configure(mail.channel | {"name": "system", "ca": None}, mail.channel | {"name": "pinned", "ca": "../other/ca.pem"})
    assert cluster.test("system") == ""
    assert "certificate" in cluster.test("pinned") and len(mail) == 1


def test_slack_is_paced_and_retry_after_is_obeyed(cluster):
    sent = cluster.web.requests["chat"]
    cluster.web.statuses["chat"] = 429
    cluster.configure({"name": "chat", "type": "slack", "url": f"{cluster.web.url}/chat", "events": ["flag_changed"]})
    for _ in range(3):
        cluster.create_flag()
    eventually(lambda: sent)
    cluster.web.statuses["chat"] = 200
    eventually(lambda: sum(request.status == 200 for request in sent) >= 3)
    for earlier, later in pairwise(sent):
        assert later.time - earlier.time > (RETRY_AFTER if earlier.status == 429 else 1) - PRECISION


def test_mail_of_an_organization_is_paced(cluster, mail):
    channels = f"{cluster.api}/organizations/acme/channels"
    cluster.configure(tenants={"mail": mail.account})
    body = {"kind": "email", "recipients": ["b@example.com"], "events": ["flag_changed"]}
    eventually(lambda: cluster.http.put(f"{channels}/team", json=body).ok)
    # The second event comes when the channel is idle again.
    for count in (1, 2):
        cluster.create_flag()
        eventually(lambda count=count: len(cluster.http.get(channels).json()["channels"][0]["deliveries"]) == count)
    cluster.http.change("DELETE", f"{channels}/team")
    assert mail[1]["Date"].datetime - mail[0]["Date"].datetime >= timedelta(seconds=6)


def test_guardrails_sign_in_to_prometheus(cluster, tmp_path):
    (tmp_path / "web.yml").write_text(json.dumps(PROMETHEUS_USERS))

    def guardrail(password):
        (cluster.nodes[0].folder / "password").write_text(password)
        cluster.configure(prometheus=[{"organizations": ["acme"], "url": server.url, "user": "bandera", "password_file": "password"}])
        plan = {"steps": [{"rollout_percentage": 50}], "guardrails": [{"query": "vector(7)", "threshold": 1}]}
        response = cluster.http.post(f"{cluster.create_flag()}/release", json=plan, params={"dry_run": "true"})
        return response.text

    with prometheus(tmp_path, "--web.config.file=web.yml") as server:
        eventually(lambda: "401" in guardrail("wrong"))
        eventually(lambda: "already exceeds" in guardrail("secret"))


@isolated
def test_a_legacy_time_zone_needs_no_file_of_its_own(cluster):
    command = [cluster.program, "organization", "put", "acme", "--time-zone", "Asia/Calcutta"]
    subprocess.run(command, cwd=cluster.folder, env=cluster.variables, check=True, timeout=180)
    year, flag = datetime.now().year + 1, cluster.create_flag()
    scheduled = cluster.http.patch(flag, json={"enabled": False}, params={"at": f"{year}-01-01 09:00"})
    assert f"{year}-01-01T03:30" in scheduled.text
