"""A node behind nginx, both configured as the manual says."""

import contextlib
import json
import re
from pathlib import Path

from cluster import HOST, Client
from operated import Cluster
from proxy import Proxy, free_port

PAGE = (Path(__file__).resolve().parents[3] / "Sources/Documentation/Operations/Proxy.md").read_text()
NGINX = re.search(r"```nginx\n(.*?)```", PAGE, re.DOTALL)[1]
UPSTREAM, SERVER = re.fullmatch(r"(.*)\nserver \{\n    listen 443 ssl http2;(.*)\}\n", NGINX, re.DOTALL).groups()
WEB = json.loads("{%s}" % re.search(r"```json\n(.*?)```", PAGE, re.DOTALL)[1])["web"]


def server_of(node, prefix=""):
    """The manual's server block without gRPC, with the certificate of a node."""
    server = re.sub(r"location ~[^}]*}", "", SERVER)
    server = server.replace("/etc/nginx/fullchain.pem", f"{node.folder}/node-{node.number}.pem")
    server = server.replace("/etc/nginx/privkey.pem", f"{node.folder}/node-{node.number}-key.pem")
    return server.replace("location /", f"location {prefix}/")


class Site:
    """`url` has the prefix. The environment acme/production has the flag `night`."""

    def __init__(self, cluster, origin, prefix):
        self.cluster, self.origin, self.prefix, self.url = cluster, origin, prefix, origin + prefix
        self.ca = str(cluster.folder / "ca.pem")
        self.environment = f"{self.url}/api/v1/environments/acme/production"
        self.operator = self.client(cluster.http.token)
        self.operator.change("PUT", f"{self.url}/api/v1/organizations/acme", {})
        self.operator.change("PUT", self.environment, {})
        cluster.json("flag create night --status active --environment acme/production")

    def client(self, token=None):
        client = Client(token)
        client.trust_env, client.verify = False, self.ca
        return client

    def token(self, name, role):
        token = {"id": name, "role": role, "environment": "production"}
        return self.operator.change("POST", f"{self.url}/api/v1/organizations/acme/tokens", token)["secret"]

    def switch(self, enabled):
        change = {"enabled": enabled, "rollout_percentage": 100}
        return self.operator.change("PATCH", f"{self.environment}/flags/night", change)["revision"]


@contextlib.contextmanager
def fronted(folder, prefix):
    with Cluster(folder, 1) as cluster:
        (node,) = cluster.nodes
        port = free_port()
        proxy = Proxy(folder, re.sub(r"10\.0\.0\.\d:8080", node.web, UPSTREAM), server_of(node, prefix), port, "ssl")
        try:
            # Passkeys need a host name.
            origin = f"https://localhost:{port}"
            settings = json.loads(node.config.read_text())
            settings["web"] = WEB | {"address": node.web, "url": origin + prefix, "trusted_proxies": [HOST]}
            node.config.write_text(json.dumps(settings))
            cluster.start("--log-level", "info")
            yield Site(cluster, origin, prefix)
        finally:
            proxy.stop()
