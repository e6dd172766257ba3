"""The cluster under test, and organizations that tests create in it."""

import contextlib
import json
import os
import secrets
import signal
import subprocess
import time
from pathlib import Path
from urllib.parse import urljoin, urlsplit

import requests

WEB = os.environ["BANDERA_WEB"]
WEB_TOKEN = os.environ["BANDERA_WEB_TOKEN"]
HOME = Path(os.environ["BANDERA_HOME"])

HOST = urlsplit(WEB).hostname
# Node N serves HTTP at the port base + 200 + N.
PORT_BASE = urlsplit(WEB).port - 201
NODES = [f"{HOST}:{PORT_BASE + 200 + number}" for number in (1, 2, 3)]


def cpu_seconds_of_commands():
    times = os.times()
    return times.children_user + times.children_system


def wait_until(condition, seconds=10):
    """Returns the first result of `condition` that is true. Asks less often if it runs commands."""
    deadline, spent = time.monotonic() + seconds, cpu_seconds_of_commands()
    while not (result := condition()):
        assert time.monotonic() < deadline, f"timed out after {seconds} s"
        before, spent = spent, cpu_seconds_of_commands()
        time.sleep(min(0.02 + 3 * (spent - before), 0.4))
    return result


class Client(requests.Session):
    """An HTTP client with a token. Paths without a host go to the first node."""

    # Functions that see every response of every client.
    checks = []

    def __init__(self, token=None, token_id=None):
        super().__init__()
        self.hooks["response"] = self.checks
        self.token = token
        self.token_id = token_id
        if token:
            self.headers["Authorization"] = f"Bearer {token}"

    def request(self, method, url, **options):
        options.setdefault("timeout", 10)
        return super().request(method, urljoin(WEB, url), **options)

    def change(self, method, path, body=None):
        """Sends a change that must succeed, and returns the answer."""
        response = self.request(method, path, json=body)
        assert response.status_code == 200, response.text
        return response.json()


class NodeClient(Client):
    """Paths without a host go to this node."""

    def __init__(self, token, node, timeout=60):
        super().__init__(token)
        self.node, self.timeout = node, timeout

    def request(self, method, url, **options):
        return super().request(method, urljoin(f"http://{self.node}", url), **{"timeout": self.timeout} | options)


class Organization:
    """A new organization with the environment production."""

    def __init__(self, name=None, operator=None):
        self.name = name or new_name()
        self.path = f"/api/v1/organizations/{self.name}"
        self.environment = f"/api/v1/environments/{self.name}/production"
        self.flags = f"{self.environment}/flags"
        self.operator = operator or Client(WEB_TOKEN)
        self.operator.change("PUT", self.path, {})
        self.operator.change("PUT", self.environment, {})

    def catch_up(self, nodes=NODES):
        """Waits until these nodes have all changes so far."""
        for node in nodes:
            wait_until(lambda: self.operator.get(f"http://{node}{self.flags}?linearizable=true").ok, 60)

    def create_flag(self, key, on=True, off=False, **fields):
        """Creates a flag. Everybody gets the value `on`, unless `fields` change that."""
        flag = {
            "key": key,
            "enabled": True,
            "status": "active",
            "rollout_percentage": 100,
            "variations": [{"name": "on", "value": on}, {"name": "off", "value": off}],
        }
        return self.operator.change("POST", self.flags, flag | fields)["revision"]

    def change_flag(self, key, **fields):
        return self.operator.change("PATCH", f"{self.flags}/{key}", fields)["revision"]

    def client(self, role="server_sdk"):
        """Creates a token for the environment, and returns a client that sends it."""
        token = {"id": new_name(), "role": role, "environment": "production"}
        return Client(self.create_token(token), token["id"])

    def create_token(self, token):
        """Returns the secret when every running node has applied the token. Until then, a node rejects it."""
        answer = self.operator.change("POST", f"{self.path}/tokens", token)
        for node in NODES:
            with contextlib.suppress(requests.ConnectionError):
                self.operator.get(f"http://{node}/api/v1/environments/acme/production/flags?at_least={answer['revision']}")
        return answer["secret"]

    def revoke(self, client):
        self.operator.change("DELETE", f"{self.path}/tokens/{client.token_id}")

    def remove(self):
        """Removes the organization. Retries while its write quota is used up."""
        wait_until(lambda: self.operator.delete(self.path, params={"confirm": self.name}).status_code == 200)


def new_name():
    return f"web-{secrets.token_hex(4)}"


def bandera(*arguments, **variables):
    """Runs a command as the operator, and returns its JSON. A variable that is `None` is removed."""
    environment = {name: value for name, value in (os.environ | variables).items() if value is not None}
    return json.loads(subprocess.check_output(["bandera", *arguments, "-o", "json"], env=environment, timeout=60))


def leader():
    """The ID of the leader. Waits for the end of an election."""
    return wait_until(lambda: Client(WEB_TOKEN).get("/api/v1/cluster").json().get("leader"), 60)


def kill_node(number):
    os.kill(int((HOME / f"node-{number}.pid").read_text()), signal.SIGKILL)


def start_dead_nodes():
    """Starts the nodes that do not run, and waits until all nodes are ready. Returns the output."""
    up = Path(__file__).resolve().parents[3] / "cluster" / "up"
    environment = os.environ | {"BANDERA_PORT_BASE": str(PORT_BASE)}
    output = subprocess.check_output([up], env=environment, text=True, timeout=300)
    # A healthy node may still be applying the entries from before its start.
    wait_until(lambda: all(Client().get(f"http://{node}/readyz").ok for node in NODES), 60)
    return output
