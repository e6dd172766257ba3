"""The channels of organizations. Every receiver is a server of the test on the loopback interface."""

import base64
import json
import secrets

import pytest
from standardwebhooks import Webhook

from cluster import new_name, wait_until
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
        return (
            self.http.get(f"http://{node.web}/api/v1/organizations/{organization}/channels", params=query)
            .json()
            .get("revision", 0)
        )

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


def test_a_name_that_resolves_to_a_local_address_is_refused(running):
    cluster = running
    cluster.configure()
    owner = cluster.organization()
    cluster.http.change(
        "PUT", cluster.path(owner, "chat"), {"kind": "slack", "url": f"https://localhost:{cluster.web.server_port}/hidden"}
    )
    tested = cluster.http.post(f"{cluster.path(owner, 'chat')}/test").json()
    assert tested["delivery"]["error"] == "the address is not allowed"


def test_a_channel_gets_its_events_while_another_is_stuck(cluster):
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


def test_real_receivers_accept_mail_and_a_generated_secret(cluster):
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
