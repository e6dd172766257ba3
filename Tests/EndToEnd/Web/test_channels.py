"""The channels of organizations. Every receiver is a server of the test on the loopback interface."""

import base64
import json
import secrets

import pytest
from standardwebhooks import Webhook

from cluster import Client, new_name, wait_until
from operated import Cluster
from receivers import mail_server, web_server

SECRET = base64.b64encode(secrets.token_bytes(32)).decode()


def eventually(condition):
    return wait_until(condition, 90)


class TenantCluster(Cluster):
    def configure(self, **tenants):
        for node in self.nodes:
            settings = json.loads(node.config.read_text()) | {"notifications": {"tenants": tenants}}
            node.config.write_text(json.dumps(settings))
            node.reload("notification channels reloaded")

    def organization(self):
        name = new_name()
        self.http.change("PUT", f"{self.api}/organizations/{name}", {})
        for environment in ("production", "staging"):
            self.http.change("PUT", f"{self.api}/environments/{name}/{environment}", {})
        return name

    def path(self, organization, name=""):
        return f"{self.api}/organizations/{organization}/channels/{name}".rstrip("/")

    def hook(self, organization, name, **fields):
        """Saves a webhook, and returns the requests that it gets."""
        body = {"kind": "webhook", "url": f"{self.web.url}/{organization}-{name}", "secret": SECRET} | fields
        self.http.change("PUT", self.path(organization, name), body)
        return self.web.requests[f"{organization}-{name}"]

    def revision(self, node, organization, **query):
        return self.http.get(f"http://{node.web}/api/v1/organizations/{organization}/channels", params=query).json().get("revision", 0)

    def log(self, organization, name):
        channels = self.http.get(self.path(organization)).json()["channels"]
        return next(channel["deliveries"] for channel in channels if channel["name"] == name)

    def roll_back(self, organization, environment="production"):
        key, flags = new_name(), f"{self.api}/environments/{organization}/{environment}/flags"
        self.http.change("POST", flags, {"key": key, "enabled": True, "status": "active"})
        self.http.post(f"{flags}/{key}/emergency-rollback", params={"reason": "test"}).raise_for_status()
        return key


def flags(requests):
    return [request.json["data"]["flag"] for request in requests if request.status == 200]


@pytest.fixture(scope="module")
def running(tmp_path_factory):
    with TenantCluster(tmp_path_factory.mktemp("channels"), 3) as cluster, web_server() as cluster.web:
        cluster.start()
        eventually(lambda: cluster.http.put(cluster.path(cluster.organization(), "a"), json={"kind": "email"}).status_code == 400)
        yield cluster


@pytest.fixture
def cluster(running):
    running.configure(allow=[running.web.server_address[0]])
    return running


def test_a_local_receiver_is_refused_by_default(running):
    cluster = running
    cluster.configure(contact="platform@example.com")
    owner = cluster.organization()
    refused = cluster.http.put(cluster.path(owner, "chat"), json={"kind": "slack", "url": f"{cluster.web.url}/hidden"})
    assert refused.status_code == 400 and "platform@example.com" in refused.text and "hidden" not in refused.text
    refused = cluster.http.put(cluster.path(owner, "mail"), json={"kind": "email", "recipients": ["a@example.com"]})
    assert "no mail server" in refused.text

    # A name is judged by the address that it resolves to.
    cluster.http.change("PUT", cluster.path(owner, "chat"), {"kind": "slack", "url": f"https://localhost:{cluster.web.server_port}/hidden"})
    tested = cluster.http.post(f"{cluster.path(owner, 'chat')}/test").json()
    assert tested["delivery"]["error"] == "the address is not allowed"
    answers = [cluster.http.post(f"{cluster.path(owner, 'chat')}/test").status_code for _ in range(20)]
    assert 429 in answers


def test_a_channel_gets_only_its_own_later_events(cluster):
    owner, other = cluster.organization(), cluster.organization()
    cluster.roll_back(owner)
    stuck = cluster.hook(other, "stuck")
    cluster.web.statuses[f"{other}-stuck"] = None
    received = cluster.hook(owner, "hook", environments=["production"])
    cluster.roll_back(other)
    eventually(lambda: stuck)
    cluster.roll_back(owner, "staging")
    key = cluster.roll_back(owner)
    eventually(lambda: cluster.log(owner, "hook"))
    assert flags(received) == [key]
    Webhook(SECRET).verify(received[0].body, received[0].headers)
    cluster.http.change("DELETE", cluster.path(other, "stuck"))

    cluster.hook(owner, "hook", disabled=True)
    cluster.roll_back(owner)
    cluster.http.change("PUT", cluster.path(owner, "hook"), {"kind": "webhook"})
    later = cluster.roll_back(owner, "staging")
    eventually(lambda: len(cluster.log(owner, "hook")) > 1)
    assert flags(received) == [key, later]

    def audit():
        return cluster.run(f"audit --organization {owner} -o json").stdout

    eventually(lambda: "notification_channel" in audit())
    shown = cluster.http.get(cluster.path(owner)).text + audit()
    assert SECRET not in shown and f"{owner}-hook" not in shown

    cluster.http.change("DELETE", cluster.path(owner, "hook"))
    cluster.hook(owner, "hook")
    assert cluster.log(owner, "hook") == []


def test_a_new_leader_continues(cluster):
    owner = cluster.organization()
    received = cluster.hook(owner, "hook")
    keys = [cluster.roll_back(owner)]
    eventually(lambda: cluster.log(owner, "hook"))
    cluster.web.statuses[f"{owner}-hook"] = 503
    keys += [cluster.roll_back(owner), cluster.roll_back(owner)]
    eventually(lambda: cluster.log(owner, "hook")[0].get("error") == "HTTP 503")
    first = cluster.log(owner, "hook")[0]["node"]
    cluster.run("cluster transfer")
    eventually(lambda: cluster.log(owner, "hook")[0]["node"] != first)
    cluster.web.statuses[f"{owner}-hook"] = 200
    eventually(lambda: [entry["result"] for entry in cluster.log(owner, "hook")] == ["delivered"] * 3)
    assert list(dict.fromkeys(flags(received))) == keys and flags(received).count(keys[0]) == 1


def test_commands_and_mail(cluster):
    owner = cluster.organization()

    def channel(command):
        # Any node can answer a command.
        revision = max(cluster.revision(node, owner) for node in cluster.nodes)
        for node in cluster.nodes:
            cluster.revision(node, owner, at_least=revision)
        return cluster.json(f"notification channel {command} --organization {owner}")

    with mail_server() as mail:
        server = {"url": mail.url, "from": "flags@example.com", "allow_plaintext": True}
        cluster.configure(allow=[cluster.web.server_address[0]], mail=server)
        channel("put mail --kind email --to ana@example.com,luis@example.com --language es")
        assert channel("test mail")["delivery"]["result"] == "delivered"
        assert "Mensaje de prueba" in mail[0]["Subject"] and "luis@example.com" in mail[0]["To"]
    channel("remove mail")

    secret = channel(f"put hook --kind webhook --url {cluster.web.url}/{owner}")["secret"]
    assert "secret" not in channel("put hook --events flag_changed")
    channel("test hook")
    request = cluster.web.requests[owner][0]
    Webhook(secret).verify(request.body, request.headers)
    eventually(lambda: channel("log hook")["deliveries"])

    assert [(one["name"], one["events"]) for one in channel("list")["channels"]] == [("hook", ["flag_changed"])]
    assert cluster.http.delete(cluster.path(owner, "hook"), params={"dry_run": "true"}).json()["dry_run"]
    assert cluster.http.delete(cluster.path(owner, "hook"), headers={"If-Match": '"1"'}).status_code == 412

    def caller(role):
        return Client(cluster.http.change("POST", f"{cluster.api}/organizations/{owner}/tokens", {"id": role, "role": role})["secret"])

    assert caller("release_manager").get(cluster.path(owner)).status_code == 403
    assert cluster.log(owner, "hook")
    assert caller("organization_admin").put(cluster.path(owner, "hook"), json={"kind": "webhook"}).status_code == 200
