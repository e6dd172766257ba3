"""Three nodes with a store, and organizations that keep their events there."""

import contextlib
import json
import re
import tempfile
import time
from pathlib import Path
from urllib.parse import urljoin

import requests

from cluster import NodeClient, Organization, new_name, wait_until
from model import EVENTS, FLAG, FLAGS, METRICS, as_rows, check_breakdown, check_rows, observations, seeded, units_of_query
from operated import Cluster

# A million events take their time on a busy machine.
PATIENCE = 180 + EVENTS // 2000
# The statuses after which a client repeats its request.
TRANSIENT = (429, 503, 504)


def eventually(condition):
    """`wait_until` for a condition that is expensive to ask."""
    return wait_until(lambda: condition() or time.sleep(0.3), PATIENCE)


class Operator(NodeClient):
    """Uses the first node that runs, and repeats a change during an election."""

    def __init__(self, cluster):
        super().__init__(cluster.http.token, None, timeout=180)
        self.cluster = cluster
        # A kept connection would outlive its node.
        self.headers["Connection"] = "close"

    def request(self, method, url, **options):
        self.node = self.cluster.running()[0].web
        return super().request(method, url, **options)

    def change(self, method, path, body=None):
        def attempt():
            response = self.request(method, path, json=body)
            assert response.ok or response.status_code in TRANSIENT, response.text
            return response

        return eventually(attempt).json()


class Deployment(Cluster):
    def __init__(self, folder, engine):
        super().__init__(folder, 3)
        self.use(engine)

    def use(self, engine):
        """Configures the store for the next start of the nodes."""
        self.engine = engine
        events = {"bytes_max": 1 << 40, "organization_events_per_day": 1 << 40} | engine.settings
        for node in self.nodes:
            node.config.write_text(json.dumps(json.loads(node.config.read_text()) | {"events": events}))

    def running(self):
        return [node for node in self.nodes if node.process and node.process.poll() is None]

    def health(self):
        """The message of the check `events` if it fails."""
        checks = json.loads(self.run("cluster health -o json").stdout)["checks"]
        return "".join(check["message"] for check in checks if check["name"] == "events" and check["status"] != "ok")

    def logged(self, message):
        return [event for node in self.nodes for event in node.logged(message)]

    def await_failure(self, text):
        """Waits until the log and the health say that the engine is unusable."""
        eventually(lambda: text in str(self.logged("cannot deliver raw events; they wait on this node")))
        eventually(self.health)

    def client(self, token, node=0):
        """A client of the node with this index."""
        return NodeClient(token, self.nodes[node].web, timeout=180)

    def metric(self, name):
        """The sum of a metric of raw events, for each node that runs."""
        texts = [self.http.get(f"http://{node.web}/metrics").text for node in self.running()]
        return [sum(map(float, re.findall(rf"^bandera_raw_events_{name}(?:{{.*}})? (\S+)$", text, re.M))) for text in texts]

    def is_whole(self):
        return self.running() == self.nodes and self.engine.answers()

    def revive(self, *nodes, program="bandera"):
        """Starts these nodes, or restarts them."""
        for node in set(nodes) & set(self.running()):
            node.stop()
        for node in nodes:
            node.start(program=program)
        eventually(lambda: all(node.logged("node serves") for node in nodes))
        self.wait_until_healthy(PATIENCE)

    def __exit__(self, *_):
        super().__exit__()
        # pytest shows this after a failure.
        for log in sorted(self.folder.glob("node-*/log")):
            lines = [line[:700] for line in log.read_text().splitlines() if re.search('"message":"[^"]*event', line)]
            print(*(f"{log.parent.name}: {line}\n" for line in lines[-4:]), sep="", end="")


@contextlib.contextmanager
def deployed(kind):
    with tempfile.TemporaryDirectory() as folder, kind() as engine, Deployment(Path(folder), engine) as cluster:
        engine.start()
        cluster.start()
        yield cluster


def loaded(cluster, size=1000):
    """Starts the nodes, and returns a tenant with its rows."""
    cluster.start()
    tenant, rows = Tenant(cluster, FLAGS), seeded(size)
    tenant.spread(rows)
    tenant.settle()
    return tenant, rows


class Tenant(Organization):
    """An organization whose environment keeps events."""

    def __init__(self, cluster, flags=(), **settings):
        super().__init__(operator=Operator(cluster))
        self.cluster = cluster
        self.keep(**{"days": 30} | settings)
        token = {"id": new_name(), "role": "server_sdk", "environment": "production"}
        self.token = self.operator.change("POST", f"{self.path}/tokens", token)["secret"]
        for flag in flags:
            self.create_flag(flag)
        self.catch_up()

    def catch_up(self):
        super().catch_up([node.web for node in self.cluster.running()])

    def keep(self, **settings):
        self.operator.change("PUT", f"{self.environment}/event-settings", settings)

    def erase(self, **subjects):
        return self.operator.change("POST", f"{self.path}/event-erasures", subjects)

    def stored(self, condition="1 = 1"):
        """Its rows in the engine; a row counts in full when all replicas have it."""
        engine = self.cluster.engine
        return sum(engine.counts(f"organization = '{self.name}' AND {condition}")) / engine.copies

    def ask(self, path, node=0, **query):
        return self.operator.get(f"http://{self.cluster.nodes[node].web}{self.environment}/{path}", params=query)

    def get(self, path, node=0, **query):
        response = self.ask(path, node, **query)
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
                    assert response.ok or response.status_code in TRANSIENT, response.text
                    return response

        wait_until(attempt, PATIENCE)
        if path == "reports":
            # This route cannot wait for the commit, but a node keeps the order.
            self.send("usage", {}, node)

    def spread(self, rows):
        """Sends each node a third of the rows."""
        for node in range(3):
            self.send("observations", observations(rows[node::3]), node)

    def check(self, rows, node=0):
        """The list, the export and two breakdowns have exactly these rows, and declare no gap."""
        check_rows(as_rows(self.events(node=node)), rows)
        check_rows(as_rows(map(json.loads, self.export().splitlines())), rows)
        for query in ({"by": "company"}, {"by": "plan", "flag": FLAG}):
            check_breakdown(self.get("breakdown", node, metrics=",".join(METRICS), **query), units_of_query(rows, **query), METRICS)

    def incidents(self):
        return [incident["cause"] for incident in self.get("usage-events", limit=1)["gaps"].get("incidents", [])]

    def settle(self, *accepted):
        """Waits until queries see all events that were confirmed, except for these kinds of gaps."""
        self.catch_up()

        def is_complete():
            response = self.operator.get(f"{self.environment}/usage-events", params={"limit": 1})
            return response.ok and not any(gap for kind, gap in response.json()["gaps"].items() if kind not in accepted)

        eventually(is_complete)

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
