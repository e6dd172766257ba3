"""Clusters of Bandera and of etcd with a node in each region. Clients use HTTP, at the node of their region."""

import base64
import contextlib
import hashlib
import http.client
import itertools
import json
import os
import secrets
import subprocess
import tempfile
import time
from pathlib import Path

from network import ROUND_TRIPS_MS, address

REGIONS = ["MX", "CO", "AR"]
HTTP_PORT = 8080


class Refused(Exception):
    """A node has answered with an error."""


FAILURES = (OSError, http.client.HTTPException, Refused)


def wait_until(condition, seconds=60):
    """Returns the first result of `condition` that is true. A failed request counts as false."""
    deadline = time.monotonic() + seconds
    while True:
        failure = None
        try:
            if result := condition():
                return result
        except FAILURES as error:
            failure = error
        assert time.monotonic() < deadline, f"timed out after {seconds} s: {failure!r}"
        time.sleep(0.05)


class Cluster(contextlib.AbstractContextManager):
    """The processes of a cluster. Subclasses have `command`, `view`, `transfer`, `write` and `changes`."""

    headers = {}

    def __init__(self, network):
        self.network = network
        self.folder = Path(tempfile.mkdtemp())
        self.processes = {}
        self.numbers = itertools.count(1)

    def __enter__(self):
        for region in REGIONS:
            self.start(region)
        self.settle()
        return self

    def __exit__(self, *_):
        for region in REGIONS:
            self.kill(region)

    def start(self, region):
        with self.network.on(region), open(self.folder / f"{region}.log", "a") as log:
            self.processes[region] = subprocess.Popen(self.command(region), cwd=self.folder, env={}, stdout=log, stderr=log)

    def kill(self, region):
        self.processes[region].kill()
        self.processes[region].wait()

    def open(self, region, method, path, body=None, timeout=30):
        """Sends a request, and returns the response before its body has arrived."""
        connection = http.client.HTTPConnection("127.0.0.1", HTTP_PORT, timeout=timeout)
        with self.network.on(region):
            connection.connect()
        headers = self.headers | {"Content-Type": "application/json", "Connection": "close"}
        connection.request(method, path, None if body is None else json.dumps(body).encode(), headers)
        response = connection.getresponse()
        if response.status != 200:
            with response:
                raise Refused(response.status, response.read())
        return response

    def call(self, *request, **options):
        with self.open(*request, **options) as response:
            return json.load(response)

    def agreement(self, regions=REGIONS):
        """The leader's region and the term, if the nodes of these regions agree on a leader among them."""
        views = {self.view(region) for region in regions}
        return views.pop() if len(views) == 1 and next(iter(views))[0] in regions else None

    def settle(self, leader=None):
        """Waits until all nodes follow one leader, in this region if one is given. Returns its region and term."""

        def is_settled():
            view = self.agreement()
            if view and leader not in (None, view[0]):
                self.transfer(view[0], leader)
                return None
            return view

        return wait_until(is_settled)


class Bandera(Cluster):
    """Nodes with the default timing."""

    program = os.environ["BANDERA_BINARY"]
    environment = "/api/v1/environments/acme/production"

    def __init__(self, network):
        super().__init__(network)
        token = secrets.token_hex(32)
        self.headers = {"Authorization": f"Bearer {token}"}
        self.certificates("init", "--cluster", "distance")
        self.certificates("issue", "operator", "ana")
        members = [
            {"id": number, "region": region, "peer": f"{address(region)}:7101", "client": f"{address(region)}:7001"}
            for number, region in enumerate(REGIONS, 1)
        ]
        for number, region in enumerate(REGIONS, 1):
            self.certificates("issue", "node", str(number), "--host", address(region))
            configuration = {
                "cluster": "distance",
                "node": number,
                "data": region,
                "members": members,
                "tls": {"ca": "ca.pem", "certificate": f"node-{number}.pem", "key": f"node-{number}-key.pem"},
                "tokens": [{"sha256": hashlib.sha256(token.encode()).hexdigest(), "identity": "spiffe://distance/operator/ana"}],
                "web": {"address": f"127.0.0.1:{HTTP_PORT}"},
            }
            (self.folder / f"{region}.json").write_text(json.dumps(configuration))

    def __enter__(self):
        super().__enter__()
        for path in ("/api/v1/organizations/acme", self.environment):
            wait_until(lambda: self.call("MX", "PUT", path, {}))
        for region in REGIONS:
            wait_until(lambda: self.call(region, "GET", self.environment))
        return self

    def certificates(self, *arguments):
        subprocess.check_output([self.program, "certificates", *arguments, "--directory", self.folder])

    def command(self, region):
        first = [] if region in self.processes else ["--initialize"]
        return [self.program, "node", "--config", self.folder / f"{region}.json", *first]

    def run(self, host, *arguments):
        """Runs the command line on a host, with MX as the first endpoint, and returns its JSON."""
        variables = {
            "BANDERA_ENDPOINTS": ",".join(f"{address(region)}:7001" for region in REGIONS),
            "BANDERA_CA": "ca.pem",
            "BANDERA_CERTIFICATE": "operator-ana.pem",
            "BANDERA_KEY": "operator-ana-key.pem",
            "BANDERA_ENVIRONMENT": "acme/production",
            "HOME": self.folder,
        }
        with self.network.on(host):
            return json.loads(subprocess.check_output([self.program, *arguments, "-o", "json"], cwd=self.folder, env=variables))

    def view(self, region):
        status = self.call(region, "GET", "/api/v1/cluster")
        nodes = {node["id"]: node for node in status["nodes"]}
        return nodes.get(status["leader"], {}).get("region"), nodes[status["answered_by"]]["term"]

    def transfer(self, leader, successor):
        self.call(leader, "POST", "/api/v1/cluster/transfer", {"to": REGIONS.index(successor) + 1})

    def write(self, region, **options):
        """Creates a flag, and returns its key."""
        key = f"flag-{next(self.numbers)}"
        self.call(region, "POST", f"{self.environment}/flags", {"key": key}, **options)
        return key

    def changes(self, region):
        """Yields the key of each change."""
        for line in self.open(region, "GET", f"{self.environment}/events"):
            if line.startswith(b"data:"):
                yield json.loads(line[5:]).get("key")


class Etcd(Cluster):
    """Nodes with the timing of etcd's page "Tuning": a heartbeat of one round trip, and an election timeout of ten."""

    heartbeat_ms = ROUND_TRIPS_MS["MX AR"]

    def __init__(self, network):
        super().__init__(network)
        self.regions = {}

    def command(self, region):
        peers = {name: f"https://{address(name)}:2380" for name in REGIONS}
        options = {
            "name": region,
            "listen-client-urls": f"http://127.0.0.1:{HTTP_PORT}",
            "advertise-client-urls": f"http://127.0.0.1:{HTTP_PORT}",
            "listen-peer-urls": peers[region],
            "initial-advertise-peer-urls": peers[region],
            "initial-cluster": ",".join(f"{name}={url}" for name, url in peers.items()),
            "peer-auto-tls": "true",
            "heartbeat-interval": self.heartbeat_ms,
            "election-timeout": 10 * self.heartbeat_ms,
        }
        return ["/usr/bin/etcd", *(f"--{name}={value}" for name, value in options.items())]

    def view(self, region):
        status = self.call(region, "POST", "/v3/maintenance/status", {})
        self.regions[status["header"]["member_id"]] = region
        return self.regions.get(status.get("leader")), int(status["raftTerm"])

    def transfer(self, leader, successor):
        [member] = (member for member, region in self.regions.items() if region == successor)
        self.call(leader, "POST", "/v3/maintenance/transfer-leadership", {"targetID": member})

    def write(self, region, **options):
        key = encoded(f"flag-{next(self.numbers)}")
        self.call(region, "POST", "/v3/kv/put", {"key": key, "value": encoded("x" * 200)}, **options)
        return key

    def changes(self, region):
        watch = {"create_request": {"key": encoded("flag-"), "range_end": encoded("flag.")}}
        for line in self.open(region, "POST", "/v3/watch", watch):
            for event in json.loads(line).get("result", {}).get("events", [{"kv": {}}]):
                yield event["kv"].get("key")


def encoded(text):
    return base64.b64encode(text.encode()).decode()
