"""Nodes of BANDERA_BINARY, with flags that have an audience and a rollout."""

import contextlib
import hashlib
import http.client
import json
import os
import secrets
import ssl
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from processes import PATIENCE_SECONDS, Server, attempts

ORGANIZATION = "acme"
# The second environment keeps raw events.
PLAIN, KEEPING = "plain", "keeping"
FLAGS = 20
CLIENT, PEER, WEB = 0, 100, 200


def port(kind: int, node: int) -> int:
    return int(os.environ["BANDERA_PORT_BASE"]) + kind + node


def path_of(environment: str) -> str:
    return f"/api/v1/environments/{ORGANIZATION}/{environment}"


class Cluster:
    def __init__(self, folder: Path, nodes: int) -> None:
        self.regions = dict(enumerate(("MX", "CO", "AR")[:nodes], 1))
        self.folder, self.program = folder, os.environ["BANDERA_BINARY"]
        self.operator = secrets.token_hex()
        self.servers: dict[int, Server] = {}
        self.leader = 1
        self.manager = ""
        self.applications: dict[str, str] = {}
        self.certify("init", "--cluster", "counts")
        self.tls = ssl.create_default_context(cafile=folder / "ca.pem")
        self.tls.set_alpn_protocols(["bandera/1"])

    def certify(self, *words: str) -> None:
        subprocess.run([self.program, "certificates", *words, "--directory", self.folder], check=True, stdout=subprocess.DEVNULL)

    def start(self, node: int, callgrind: bool) -> None:
        self.certify("issue", "node", str(node), "--host", "127.0.0.1")
        # Rare heartbeats, and no election because the machine is busy.
        election = 10_000 if callgrind else 2_000
        configuration = {
            "cluster": "counts",
            "node": node,
            "data": f"data-{node}",
            "members": [
                {"id": n, "region": region, "peer": f"127.0.0.1:{port(PEER, n)}", "client": f"127.0.0.1:{port(CLIENT, n)}"}
                for n, region in self.regions.items()
            ],
            "tls": {"ca": "ca.pem", "certificate": f"node-{node}.pem", "key": f"node-{node}-key.pem"},
            "tokens": [{"sha256": hashlib.sha256(self.operator.encode()).hexdigest(), "identity": "spiffe://counts/operator/a"}],
            "web": {"address": f"127.0.0.1:{port(WEB, node)}"},
            "client_threads": 1,
            "timing": {"heartbeat_ms": 250, "election_ms_min": election, "election_ms_max": election + 1_000},
        }
        path = self.folder / f"node-{node}.json"
        path.write_text(json.dumps(configuration))
        (self.folder / f"data-{node}").mkdir(0o700)
        command = [self.program, "node", "--config", str(path), "--initialize"]
        self.servers[node] = Server(command, path.with_suffix(""), callgrind)

    def call(self, method: str, path: str, body: object = None) -> bytes:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port(WEB, self.leader), PATIENCE_SECONDS)) as connection:
            headers = {"Authorization": f"Bearer {self.operator}", "Content-Type": "application/json"}
            connection.request(method, path, None if body is None else json.dumps(body), headers)
            response = connection.getresponse()
            content = response.read()
        if response.status >= 300:
            raise ConnectionError(f"{method} {path}: {response.status} {content!r}")
        return content

    def find_leader(self) -> None:
        for _ in attempts("a leader", 0.05):
            for server in self.servers.values():
                assert server.process.poll() is None, f"a node has stopped:\n{server.log.read_text()}"
            with contextlib.suppress(ConnectionError):
                if b"\nbandera_raft_is_leader 1" in self.call("GET", "/metrics"):
                    self.call("GET", "/readyz")
                    return
            self.leader = self.leader % len(self.regions) + 1

    def token(self, name: str, **fields: str) -> str:
        return str(json.loads(self.call("POST", f"/api/v1/organizations/{ORGANIZATION}/tokens", {"id": name} | fields))["secret"])

    def fill(self) -> None:
        self.call("PUT", f"/api/v1/organizations/{ORGANIZATION}", {})
        self.manager = self.token("manager", role="release_manager")
        flag = {"enabled": True, "status": "active", "rollout_percentage": 50, "target_roles": ["ADMIN"]}
        for environment, flags in (PLAIN, FLAGS), (KEEPING, 1):
            self.call("PUT", path_of(environment), {})
            self.applications[environment] = self.token(environment, role="server_sdk", environment=environment)
            for number in range(flags):
                self.call("POST", f"{path_of(environment)}/flags", flag | {"key": f"flag-{number}"})
        self.call("PUT", f"{path_of(KEEPING)}/event-settings", {"days": 1})


@contextlib.contextmanager
def running(callgrind: bool = False, nodes: int = 3) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory() as folder:
        cluster = Cluster(Path(folder), nodes)
        try:
            for node in cluster.regions:
                cluster.start(node, callgrind)
            cluster.find_leader()
            cluster.fill()
            yield cluster
        finally:
            for server in cluster.servers.values():
                server.stop()
