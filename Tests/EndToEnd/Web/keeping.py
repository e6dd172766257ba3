"""An organization that keeps raw events."""

import json
import os
import shlex
import subprocess
from datetime import datetime, timedelta, timezone

from cluster import NODES, WEB_TOKEN, NodeClient, Organization, new_name


def ago(**period):
    return (datetime.now(timezone.utc) - timedelta(**period)).isoformat(timespec="milliseconds")


def unit(key, name="order", context=None, **event):
    """A user with one event."""
    return {"context": {"targetingKey": key} | (context or {}), "events": [{"name": name} | event]}


class Keeper(Organization):
    """Its environment has the flag shop, and keeps events. `cluster` is a private one."""

    def __init__(self, cluster=None, **settings):
        self.nodes = [node.web for node in cluster.nodes] if cluster else NODES
        self.folder, self.variables = (cluster.folder, cluster.variables) if cluster else (None, os.environ)
        super().__init__(operator=NodeClient(cluster.http.token if cluster else WEB_TOKEN, self.nodes[0]))
        self.revision = self.create_flag("shop")
        self.sdk = self.client()
        self.keep(**settings)

    def client(self, role="server_sdk"):
        token = {"id": new_name(), "role": role, "environment": "production"}
        secret = self.operator.change("POST", f"{self.path}/tokens", token)["secret"]
        self.catch_up(self.nodes)
        return NodeClient(secret, self.nodes[0])

    def keep(self, **settings):
        self.operator.change("PUT", f"{self.environment}/event-settings", settings)
        self.catch_up(self.nodes)

    def post(self, node=0, address="observations", **body):
        """Sends a report to the node with this index, and waits for its commit."""
        return self.sdk.post(f"http://{self.nodes[node]}{self.environment}/{address}", json=body | {"wait_for_commit": True})

    def commit(self, node=0, address="observations", **body):
        response = self.post(node, address, **body)
        assert response.status_code == 200, response.text
        return response.json()

    def spread(self, units):
        """Sends a part of the units to each node."""
        for node in range(len(self.nodes)):
            self.commit(node, units=units[node :: len(self.nodes)])

    def get(self, address, **query):
        return self.operator.get(f"{self.environment}/{address}", params=query)

    def read(self, address="usage-events", **query):
        response = self.get(address, **query)
        assert response.status_code == 200, response.text
        return response.json()

    def events(self, **query):
        return self.read(limit=10_000, **query)["events"]

    def users(self, **query):
        return sorted(event["user"] for event in self.events(**query))

    def command(self, command):
        """The arguments of `subprocess.Popen` for a command in the environment."""
        variables = self.variables | {"BANDERA_ENVIRONMENT": f"{self.name}/production"}
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
        return {"args": ["bandera", *shlex.split(command)], "env": variables, "cwd": self.folder} | pipes

    def run(self, command, status=0):
        result = subprocess.run(**self.command(command), timeout=60)
        assert result.returncode == status, result.stderr
        return result

    def json(self, command):
        return json.loads(self.run(f"{command} -o json").stdout)
