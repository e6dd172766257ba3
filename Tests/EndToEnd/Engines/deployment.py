"""Three nodes with a store, and organizations that keep their events there."""

import contextlib
import json
import re
import tempfile
from pathlib import Path
from urllib.parse import urljoin

import requests

from cluster import NodeClient, Organization, new_name, wait_until
from model import EVENTS
from operated import Cluster

# A million events take their time on a busy machine.
PATIENCE = 60 + EVENTS // 2000


class Deployment(Cluster):
    def __init__(self, folder, engine):
        super().__init__(folder, 3)
        self.engine = engine
        quotas = {"bytes_max": 1 << 40, "organization_events_per_day": 1 << 40}
        for node in self.nodes:
            node.config.write_text(json.dumps(json.loads(node.config.read_text()) | {"events": quotas | engine.settings}))

    def client(self, token, node=0):
        """A client of the node with this index."""
        return NodeClient(token, self.nodes[node].web, timeout=180)

    def metric(self, name):
        """The sum of a metric of raw events, for each node that runs."""
        texts = [self.http.get(f"http://{node.web}/metrics").text for node in self.nodes if node.process.poll() is None]
        return [sum(map(float, re.findall(rf"^bandera_raw_events_{name}(?:{{.*}})? (\S+)$", text, re.M))) for text in texts]

    def is_whole(self):
        return all(node.process.poll() is None for node in self.nodes) and self.engine.answers()

    def revive(self, node):
        node.start()
        wait_until(lambda: node.logged("node serves"), 60)
        self.wait_until_healthy()


@contextlib.contextmanager
def deployed(kind):
    with tempfile.TemporaryDirectory() as folder, kind() as engine, Deployment(Path(folder), engine) as cluster:
        engine.start()
        cluster.start()
        yield cluster


class Tenant(Organization):
    """An organization whose environment keeps events."""

    def __init__(self, cluster, **settings):
        super().__init__(operator=cluster.client(cluster.http.token))
        self.cluster = cluster
        self.keep(days=30, **settings)
        token = {"id": new_name(), "role": "server_sdk", "environment": "production"}
        self.token = self.operator.change("POST", f"{self.path}/tokens", token)["secret"]
        self.catch_up()

    def catch_up(self):
        super().catch_up([node.web for node in self.cluster.nodes])

    def keep(self, **settings):
        self.operator.change("PUT", f"{self.environment}/event-settings", settings)

    def get(self, path, node=0, **query):
        response = self.operator.get(f"http://{self.cluster.nodes[node].web}{self.environment}/{path}", params=query)
        assert response.ok, response.text
        return response.json()

    def send(self, path, body, node=0):
        """Sends until a node confirms, each time with the same ID to the next node."""
        body = {"id": new_name() + new_name(), "wait_for_commit": True} | body
        nodes = iter(range(node, 1 << 30))

        def attempt():
            with self.cluster.client(self.token, next(nodes) % 3) as client:
                with contextlib.suppress(requests.ConnectionError):
                    response = client.post(f"{self.environment}/{path}", json=body)
                    assert response.ok or response.status_code in (429, 503, 504), response.text
                    return response

        wait_until(attempt, PATIENCE)
        if path == "reports":
            # This route cannot wait for the commit, but a node keeps the order.
            self.send("usage", {}, node)

    def settle(self):
        """Waits until queries see all events that were confirmed."""
        self.catch_up()

        def is_complete():
            response = self.operator.get(f"{self.environment}/usage-events", params={"limit": 1})
            return response.ok and not any(response.json()["gaps"].values())

        wait_until(is_complete, PATIENCE)

    def events(self, **query):
        """All pages of the list."""
        page = self.get("usage-events", **{"limit": 10_000} | query)
        events = page["events"]
        while page.get("next"):
            page = self.get("usage-events", **{"limit": 10_000} | query | {"after": page["next"]})
            events += page["events"]
        return events

    def export(self, **query):
        response = self.operator.get(f"{self.environment}/usage-events/export", params=query)
        parts = []
        while True:
            assert response.ok, response.text
            parts.append(response.content.decode())
            if "next" not in response.links:
                return "".join(parts)
            response = self.operator.get(urljoin(response.url, response.links["next"]["url"]))
