"""The nodes of the cluster under test, and their failures."""

import contextlib
import os
import signal

import cluster
from cluster import HOME, NODES, WEB_TOKEN, Client, kill_node, start_dead_nodes
from programs import PATIENCE, eventually

URLS = [f"http://{node}" for node in NODES]
# The node that fails. Tests write through the first.
VICTIM, VICTIM_REGION, VICTIM_URL = 3, "AR", URLS[2]


class PatientClient(Client):
    """Repeats requests during an election, which a failed node or a busy machine can cause at any time."""

    def request(self, method, url, **options):
        responses = []

        def attempt():
            responses.append(Client.request(self, method, url, **{"timeout": PATIENCE} | options))
            return responses[-1].status_code not in (500, 503)

        eventually(attempt)
        if method != "GET" and len(responses) > 1 and responses[-1].status_code in (404, 409):
            # An earlier attempt took effect. This answer has a revision that includes it.
            return self.post("/api/v1/environments/acme/production/evaluation", json={"context": {}, "linearizable": True})
        return responses[-1]


class Organization(cluster.Organization):
    """An organization whose changes survive elections."""

    def __init__(self):
        super().__init__(operator=PatientClient(WEB_TOKEN))

    def client(self, role="server_sdk"):
        def attempt():
            # The secret of a token is lost with the answer.
            with contextlib.suppress(KeyError):
                return cluster.Organization.client(self, role)

        client = eventually(attempt)
        return PatientClient(client.token, client.token_id)


def settings(organization, client, **others):
    """The driver's settings for a client that knows the first node."""
    return {"urls": URLS[:1], "environment": f"{organization.name}/production", "token": client.token} | others


@contextlib.contextmanager
def killed():
    kill_node(VICTIM)
    try:
        yield
    finally:
        start_dead_nodes()


@contextlib.contextmanager
def frozen():
    process = int((HOME / f"node-{VICTIM}.pid").read_text())
    os.kill(process, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(process, signal.SIGCONT)
