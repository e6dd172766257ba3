"""The channels and commands of Notifications.md, with real receivers."""

import base64
import hmac
import json
import re
import secrets
from datetime import datetime, timedelta, timezone
from pathlib import Path

import pytest
from standardwebhooks import Webhook

from cluster import new_name, wait_until
from operated import Cluster
from receivers import MAIL_PASSWORD, Alertmanager, mail_server, web_server

PAGE = (Path(__file__).parents[3] / "Sources/Documentation/Operations/Notifications.md").read_text()
SETTINGS, PAYLOAD = re.findall(r"```json\n(.*?)```", PAGE, re.S)
SECRET = base64.b64encode(secrets.token_bytes(32)).decode()
RELOADED = "notification channels reloaded"


def eventually(condition):
    return wait_until(condition, 90)


class NotifyingCluster(Cluster):
    def connect(self, web, mail, pager):
        """Configures the channels of the page, with these receivers."""
        self.web, self.mail, self.pager = web, mail, pager
        self.channels = {c["name"]: c for c in json.loads(f"{{{SETTINGS}}}")["notifications"]["channels"]}
        self.channels["hook"]["url"] = f"{web.url}/hook"
        self.channels["mail"] |= {"url": mail.url, "ca": "../ca.pem"}
        self.channels["pager"]["url"] = pager.url
        files = {"slack-url": f"{web.url}/chat", "sentry-url": f"{web.url}/sentry", "mail-password": MAIL_PASSWORD}
        for node, encoding in zip(self.nodes, ["utf-8", "utf-8-sig", "utf-16"]):
            for name, text in (files | {"hook-secret": SECRET, "sentry-secret": SECRET}).items():
                (node.folder / name).write_text(f"{text}\r\n", encoding)
            self.configure(node)

    def configure(self, node, *more):
        settings = json.loads(node.config.read_text())
        settings["web"]["url"] = "https://flags.example.com"
        settings["drills"] = True
        settings["notifications"] = {"health_delay_ms": 400, "channels": [*self.channels.values(), *more]}
        node.config.write_text(json.dumps(settings))

    def reload(self, node, *more):
        self.configure(node, *more)
        node.reload(RELOADED)
        sender = {"node": node.number, "channels": sorted([*self.channels, *(channel["name"] for channel in more)])}
        eventually(lambda: sender in self.state(node)["senders"])

    def state(self, node):
        return self.http.get(f"http://{node.web}/api/v1/cluster/notifications").json()

    def deliveries(self, asked, **fields):
        return [entry for entry in self.state(asked)["deliveries"] if fields.items() <= entry.items()]

    def leader_first(self):
        leader = eventually(lambda: self.http.get(f"{self.api}/cluster").json()["leader"])
        return sorted(self.nodes, key=lambda node: node.number != leader)

    def create_flag(self, organization, key):
        """Returns the URL of the flag."""
        environment = f"{self.api}/environments/{organization}/production"
        self.http.change("PUT", f"{self.api}/organizations/{organization}", {})
        self.http.change("PUT", environment, {})
        self.http.change("POST", f"{environment}/flags", {"key": key, "enabled": True, "status": "active"})
        return f"{environment}/flags/{key}"

    def roll_back(self, organization="acme", reason="test"):
        """Creates a flag, rolls it back, and returns its key."""
        key = new_name()
        self.http.post(f"{self.create_flag(organization, key)}/emergency-rollback", params={"reason": reason}).raise_for_status()
        return key

    def event(self, kind, path="hook", status=200, **data):
        """Waits for a webhook, and verifies its signature."""

        def matches(request):
            return (request.json["type"], request.status) == (kind, status) and data.items() <= request.json["data"].items()

        request = eventually(lambda: next(filter(matches, self.web.requests[path]), None))
        assert request.headers["webhook-id"] == request.json["id"]
        return Webhook(SECRET).verify(request.body, request.headers)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    folder = tmp_path_factory.mktemp("notifications")
    with NotifyingCluster(folder, 3) as cluster, web_server() as web:
        with mail_server(folder / "pki") as mail, Alertmanager(folder) as pager:
            cluster.connect(web, mail, pager)
            cluster.start()
            eventually(lambda: all("channels" in sender for sender in cluster.state(cluster.nodes[0])["senders"]))
            yield cluster


def test_the_commands_of_the_page(cluster):
    for command in re.findall(r"^\$ bandera (.*)", PAGE, re.M):
        eventually(lambda: "chat" in cluster.run(f"{command} -o table").stdout)
    for name in cluster.channels:
        assert cluster.json(f"notification test {name}")["delivery"]["result"] == "delivered"
    for verb in ("test", "log"):
        assert "no notification channel" in cluster.run(f"notification {verb} other").stderr


def test_a_rollback_reaches_every_receiver_as_text(cluster):
    foreign = cluster.roll_back("globex")
    reason = "<!channel> @here [a](b) & ñ\nBcc: x@example.com\n.\nend"
    key = cluster.roll_back(reason=reason)

    event, example = cluster.event("emergency_rollback", flag=key, reason=reason), json.loads(PAYLOAD)
    assert (event.keys(), event["data"].keys()) == (example.keys(), example["data"].keys())
    assert event["url"] == example["url"].replace("57", str(event["data"]["revision"]))

    chat = eventually(lambda: [r.json["text"] for r in cluster.web.requests["chat"] if key in r.json["text"]])[0]
    assert chat.startswith(f"[acme-flags] Rollback de emergencia: {key} en acme/production\n")
    assert "Motivo: &lt;!channel&gt; @\u200bhere [a]\u200b(b) &amp; ñ Bcc" in chat

    mail = eventually(lambda: [mail for mail in cluster.mail if key in mail["Subject"]])[0]
    assert mail["Subject"] == f"[acme-flags] {event['summary']}" and "Bcc" not in mail and mail["Date"].datetime
    assert reason.replace("\n", " ") in mail.get_content()
    assert not any(foreign in mail["Subject"] for mail in cluster.mail)

    eventually(lambda: cluster.pager.firing(alertname="BanderaEmergencyRollback", flag=key, severity="critical"))

    def changes(flag):
        return {c["change_id"]: c["action"] for r in cluster.web.requests["sentry"] for c in r.json["data"] if c["flag"] == flag}

    eventually(lambda: list(changes(key).values()) == ["created", "updated"])
    assert not changes(foreign)
    for request in cluster.web.requests["sentry"]:
        assert request.headers["X-Sentry-Signature"] == hmac.new(SECRET.encode(), request.body, "sha256").hexdigest()


def test_mail_needs_tls_a_trusted_server_and_the_password(cluster):
    node, good = cluster.nodes[0], cluster.channels["mail"]
    with mail_server() as plain:
        changes = {
            "no-tls": {"url": plain.url},
            "untrusted": {"ca": None},
            "password": {"password_file": "hook-secret"},
            "relay": {"url": plain.url, "allow_plaintext": True, "user": None, "password_file": None},
        }
        cluster.reload(node, *(good | change | {"name": name} for name, change in changes.items()))
        results = [cluster.run(f"notification test {name} --endpoint {node.client}") for name in changes]
        assert [result.returncode for result in results] == [1, 1, 1, 0] and len(plain) == 1
        assert "SMTP 535" in results[2].stderr
        cluster.reload(node)


def test_an_invalid_reload_keeps_the_channels(cluster):
    node = cluster.nodes[0]
    cluster.configure(node, cluster.channels["hook"] | {"name": "new", "secret_file": "absent"})
    assert "cannot read node-1/absent" in cluster.run("node --config node-1/node.json --check").stderr
    node.reload("notification channels not reloaded")
    cluster.json(f"notification test hook --endpoint {node.client}")
    cluster.configure(node)


def test_a_follower_sends_what_the_leader_lacks_and_reports_drops(cluster):
    leader, follower, _ = cluster.leader_first()
    cluster.web.statuses |= {"silent": None, "picky": 400}
    names = ["silent", "picky", "working"]
    hooks = [cluster.channels["hook"] | {"name": n, "url": f"{cluster.web.url}/{n}", "events": ["alerts"]} for n in names]
    cluster.reload(follower, *hooks, cluster.channels["mail"] | {"name": "spam", "to": ["filtered@example.com"]})
    event = cluster.event("emergency_rollback", "working", flag=cluster.roll_back())
    for error in ("HTTP 400", "SMTP 554"):
        eventually(lambda: cluster.deliveries(leader, id=event["id"], result="dropped", error=error))
    metrics = cluster.http.get(f"http://{follower.web}/metrics").text
    assert 'bandera_notifications_total{channel="picky",result="dropped"} 1' in metrics
    eventually(lambda: leader.logged("other nodes have notification channels that this node lacks"))
    cluster.reload(follower)


def test_health_and_pruning_warn_of_a_failing_channel(cluster):
    prune = "history prune --older-than 1s --organization acme --dry-run"
    cluster.web.statuses["hook"] = 502
    try:
        cluster.roll_back()
        eventually(lambda: "channel hook: HTTP 502" in cluster.run("cluster health").stdout)
        eventually(lambda: "channel hook may not have sent" in cluster.run(prune).stderr)
    finally:
        cluster.web.statuses["hook"] = 200
    eventually(lambda: "channel hook" not in cluster.run("cluster health").stdout + cluster.run(prune).stderr)


def test_failing_backups_are_an_incident(cluster):
    node, folder = cluster.nodes[2], cluster.folder / "backups"
    folder.mkdir()
    node.config.write_text(
        json.dumps(json.loads(node.config.read_text()) | {"backup": {"interval": "1s", "folder": str(folder)}})
    )
    node.process.terminate()
    node.process.wait(60)
    node.start()
    eventually(lambda: node.logged("node serves"))
    folder.rename(cluster.folder / "unmounted")
    cluster.event("backup_failing", node=3)
    folder.mkdir()
    cluster.event("backup_recovered", node=3)
    cluster.wait_until_healthy()
    # Later tests must not see the events of this restart.
    eventually(lambda: not cluster.state(node).get("incidents"))
    cluster.web.requests["hook"].clear()


def test_an_expiring_certificate_is_reported_until_it_is_renewed(cluster):
    node, now = cluster.nodes[1], datetime.now(timezone.utc)
    cluster.set_validity(node, now - timedelta(days=90), now + timedelta(days=5))
    node.reload()
    cluster.event("certificate_expiring", node=2, certificate="node", cause="7_days")
    node.install(cluster.folder / "pki")
    node.reload()
    cluster.event("certificate_renewed", node=2)


def test_an_incident_is_marked_while_a_drill_runs(cluster):
    node, now = cluster.nodes[0], datetime.now(timezone.utc)
    start = int(now.timestamp() * 1000)
    drill = "drill-" + "".join("0123456789abcdefghijklmnopqrstuvwxyz"[start // 36**n % 36] for n in range(8, -1, -1))
    cluster.http.change("PUT", f"{cluster.api}/organizations/{drill}", {})
    assert "bandera_drill_running 1\n" in cluster.http.get(f"http://{node.web}/metrics").text
    cluster.set_validity(node, now - timedelta(days=90), now + timedelta(days=5))
    node.reload()
    assert cluster.event("certificate_expiring", node=1)["drill"] == drill
    eventually(lambda: cluster.pager.firing(drill=drill))
    cluster.web.requests["hook"].clear()
    cluster.http.delete(f"{cluster.api}/organizations/{drill}", params={"confirm": drill}).raise_for_status()
    eventually(lambda: any("drill" not in r.json and r.json["data"].get("node") == 1 for r in cluster.web.requests["hook"]))
    node.install(cluster.folder / "pki")
    node.reload()
    cluster.event("certificate_renewed", node=1)


def test_notifications_survive_the_loss_of_the_leader_and_of_the_majority(cluster):
    leader, second, last = cluster.leader_first()
    cluster.web.statuses["hook"] = 503
    key = cluster.roll_back()
    failed = eventually(lambda: cluster.deliveries(last, channel="hook", error="HTTP 503"))[0]
    leader.process.kill()
    leader.process.wait()
    cluster.web.statuses["hook"] = 200
    cluster.event("emergency_rollback", flag=key)
    done = eventually(lambda: cluster.deliveries(last, channel="hook", id=failed["id"], result="delivered"))[0]
    assert done["node"] != leader.number and done["attempts"] > 1
    cluster.event("node_unhealthy", node=leader.number)
    labels = {"alertname": "BanderaNodeUnhealthy", "node_id": str(leader.number)}
    eventually(lambda: cluster.pager.firing(**labels))

    second.process.kill()
    second.process.wait()
    cluster.event("no_leader", node=last.number)
    leader.start()
    second.start()
    cluster.event("leader_elected", node=last.number)
    cluster.event("node_recovered", node=leader.number)
    eventually(lambda: cluster.pager.firing(**labels) == [])
    eventually(lambda: cluster.run("cluster verify").returncode == 0)


def test_a_node_stops_during_a_delivery_and_has_stored_no_secret(cluster):
    node = cluster.leader_first()[0]
    cluster.web.statuses["hook"] = None
    cluster.roll_back()
    eventually(lambda: any(request.status is None for request in cluster.web.requests["hook"]))
    node.process.terminate()
    assert node.process.wait(60) == 0
    for path in filter(Path.is_file, [node.folder / "log", *(node.folder / "data").rglob("*")]):
        content = path.read_bytes()
        assert not any(text.encode() in content for text in (SECRET, MAIL_PASSWORD, cluster.web.url))
