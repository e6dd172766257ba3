"""A private cluster for tests that replace certificates, send signals and read logs."""

import hashlib
import json
import os
import secrets
import shutil
import signal
import subprocess

import requests
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization

from cluster import HOST, PORT_BASE, Client, wait_until

# The settings of nodes that keep their leader through a stall of the machine. An election would fail the writes in flight.
STEADY = {"timing": {"heartbeat_ms": 100, "election_ms_min": 3000, "election_ms_max": 4000}}


class Node:
    """A node with its own copies of the certificate files. It logs JSON."""

    def __init__(self, folder, number):
        self.number = number
        self.folder = folder / f"node-{number}"
        self.config = self.folder / "node.json"
        self.client, self.peer, self.web = (f"{HOST}:{PORT_BASE + offset + number}" for offset in (60, 160, 260))
        self.process = None
        self.folder.mkdir()

    def install(self, pki):
        for name in (f"node-{self.number}-key.pem", f"node-{self.number}.pem"):
            shutil.copy(pki / name, self.folder)

    def start(self, *options, program="bandera"):
        with open(self.folder / "log", "w") as log:
            command = [program, "node", "--config", self.config, "--initialize", "--log-format", "json", *options]
            self.process = subprocess.Popen(command, stderr=log)

    def kill(self):
        self.process.kill()
        self.process.wait()

    def stop(self):
        self.process.terminate()
        self.process.wait()

    def is_ready(self, client=None, scheme="http"):
        try:
            return (client or Client()).get(f"{scheme}://{self.web}/readyz").ok
        except requests.ConnectionError:
            return False

    def logged(self, message, **fields):
        """The log events with this message and these fields."""
        events = map(json.loads, (self.folder / "log").read_text().split("\n")[:-1])
        return [event for event in events if event["message"] == message and fields.items() <= event.items()]

    def reload(self, message="certificate reloaded"):
        """Sends SIGHUP, and returns the log event that follows."""
        count = len(self.logged(message))
        self.process.send_signal(signal.SIGHUP)
        return wait_until(lambda: self.logged(message)[count:], 30)[-1]


class Cluster:
    def __init__(self, folder, size, **more_settings):
        self.folder = folder
        self.nodes = [Node(folder, number) for number in range(1, size + 1)]
        self.http = Client(secrets.token_hex(24))
        self.api = f"http://{self.nodes[0].web}/api/v1"
        self.variables = {name: value for name, value in os.environ.items() if not name.startswith("BANDERA_")} | {
            "BANDERA_ENDPOINTS": ",".join(node.client for node in self.nodes),
            "BANDERA_CLUSTER": "acme-flags",
            "BANDERA_CA": "ca.pem",
            "BANDERA_CERTIFICATE": "pki/operator-ana.pem",
            "BANDERA_KEY": "pki/operator-ana-key.pem",
        }
        self.json("certificates init --cluster acme-flags --directory pki")
        self.json("certificates issue operator ana --directory pki")
        self.trust("pki")
        token = {"sha256": hashlib.sha256(self.http.token.encode()).hexdigest(), "identity": "spiffe://acme-flags/operator/web"}
        for node in self.nodes:
            self.json(f"certificates issue node {node.number} --host {HOST} --host localhost --host ::1 --directory pki")
            node.install(folder / "pki")
            settings = {
                "cluster": "acme-flags",
                "node": node.number,
                "data": "data",
                "members": [{"id": n.number, "region": "MX", "peer": n.peer, "client": n.client} for n in self.nodes],
                "tls": {"ca": "../ca.pem", "certificate": f"node-{node.number}.pem", "key": f"node-{node.number}-key.pem"},
                "web": {"address": node.web},
                "tokens": [token],
            }
            node.config.write_text(json.dumps(settings | more_settings))

    def set_validity(self, node, start, end, *extensions):
        """Replaces the certificate of a node with one that has these dates, and these extensions in place of its own."""
        path = node.folder / f"node-{node.number}.pem"
        old = x509.load_pem_x509_certificate(path.read_bytes())
        key = serialization.load_pem_private_key((self.folder / "pki/ca-key.pem").read_bytes(), None)
        builder = x509.CertificateBuilder().issuer_name(old.issuer).subject_name(old.subject).public_key(old.public_key())
        builder = builder.serial_number(1).not_valid_before(start).not_valid_after(end)
        for extension in old.extensions:
            value = next((new for new in extensions if new.oid == extension.oid), extension.value)
            builder = builder.add_extension(value, extension.critical)
        path.write_bytes(builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM))

    def trust(self, *folders):
        """Replaces the CA file of all nodes and clients."""
        draft = self.folder / "ca.draft"
        draft.write_text("".join((self.folder / name / "ca.pem").read_text() for name in folders))
        draft.replace(self.folder / "ca.pem")

    def run(self, command, seconds=180):
        arguments = ["bandera", *command.split()]
        return subprocess.run(arguments, cwd=self.folder, env=self.variables, capture_output=True, text=True, timeout=seconds)

    def json(self, command, seconds=180):
        result = self.run(f"{command} -o json", seconds)
        assert result.returncode == 0, result.stderr
        return json.loads(result.stdout)

    def start(self, *options):
        for node in self.nodes:
            node.start(*options)
        wait_until(lambda: all(node.logged("node serves") for node in self.nodes), 60)
        self.wait_until_healthy()

    def wait_for_leader(self):
        """Returns its ID."""
        return wait_until(lambda: self.http.get(f"{self.api}/cluster").json().get("leader"), 60)

    def wait_until_healthy(self, seconds=60):
        def is_healthy():
            status = self.http.get(f"{self.api}/cluster").json()
            if not status.get("leader") or any(node["health"] != "healthy" for node in status["nodes"]):
                return False
            # A healthy node may still be applying the entries from before its start.
            members = {int(node["id"]) for node in status["nodes"]}
            scheme = self.api.partition(":")[0]
            return all(node.is_ready(self.http, scheme) for node in self.nodes if node.number in members)

        wait_until(is_healthy, seconds)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for node in self.nodes:
            if node.process:
                node.kill()
