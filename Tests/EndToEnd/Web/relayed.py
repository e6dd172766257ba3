"""Relays of a private cluster."""

import contextlib
import json
import subprocess

import requests

from cluster import HOST, PORT_BASE, NodeClient, new_name, wait_until
from operated import Cluster, Node


@contextlib.contextmanager
def cluster_for_relays(folder, size, **settings):
    """A running private cluster at the newest format level, which lists relays and keeps events."""
    with Cluster(folder, size, **settings) as cluster:
        cluster.start()
        environment = f"{cluster.api}/environments/acme/production"
        cluster.http.change("PUT", f"{cluster.api}/organizations/acme", {})
        cluster.http.change("PUT", environment, {})
        wait_until(lambda: cluster.http.put(f"{environment}/event-settings", json={}).ok, 60)
        yield cluster


class Relay(Node):
    """A relay of an organization's environment production: a sidecar, or with a region one that SDKs find."""

    def __init__(self, cluster, tenant, number, region=None, upstream=None):
        self.name, self.cluster, self.tenant = new_name(), cluster, tenant
        self.folder = cluster.folder / self.name
        self.folder.mkdir()
        self.client, self.web = (f"{HOST}:{PORT_BASE + offset + number}" for offset in (80, 280))
        self.config, self.process = self.folder / "relay.json", None
        self.token_id = new_name()
        token = {"id": self.token_id, "role": "server_sdk", "environment": "production"}
        (self.folder / "token").write_text(tenant.operator.change("POST", f"{tenant.path}/tokens", token)["secret"])
        tenant.catch_up(tenant.nodes)
        self.settings = {
            "name": self.name,
            "data": "data",
            "ca": "../ca.pem",
            "endpoints": [server.client for server in upstream or cluster.nodes],
            "environments": [{"environment": f"{tenant.name}/production", "token_file": "token"}],
            "web": {"address": self.web},
        }
        if region:
            cluster.json(f"certificates issue relay {self.name} --host {HOST} --directory pki")
            tls = {"certificate": f"../pki/relay-{self.name}.pem", "key": f"../pki/relay-{self.name}-key.pem"}
            self.settings |= {"region": region, "client": self.client, "tls": tls}

    def start(self, state="ok"):
        """Returns when `/readyz` says `state`."""
        self.config.write_text(json.dumps(self.settings))
        with open(self.folder / "log", "w") as log:
            self.process = subprocess.Popen(["bandera", "relay", "--config", self.config, "--log-format", "json"], stderr=log)
        wait_until(lambda: self.logged("relay serves") or self.process.poll() is not None, 30)
        assert self.process.poll() is None, (self.folder / "log").read_text()
        wait_until(lambda: state in self.state, 30)
        return self

    @property
    def state(self):
        return requests.get(f"http://{self.web}/readyz", timeout=10).text.strip()

    def as_client(self, client=None):
        """A client of this relay, with the token of `client`."""
        return NodeClient((client or self.tenant.sdk).token, self.web)

    def evaluate(self, key="shop", client=None, user="ana"):
        return self.as_client(client).post(f"/ofrep/v1/evaluate/flags/{key}", json={"context": {"targetingKey": user}})

    def __enter__(self):
        return self.start()

    def __exit__(self, *_):
        self.kill()
