"""HTTP/1.1 connections that the client half closes, or keeps as a standby."""

import contextlib
import json
import socket
import ssl

import pytest

from cluster import HOST, Client, NodeClient, Organization, new_name, wait_until
from operated import Cluster
from relayed import Relay


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """The second node has TLS."""
    with Cluster(tmp_path_factory.mktemp("http1"), 2) as cluster:
        plain, secure = cluster.nodes
        settings = json.loads(secure.config.read_text())
        settings["web"] |= {"certificate": "node-2.pem", "key": "node-2-key.pem"}
        secure.config.write_text(json.dumps(settings))
        cluster.http.trust_env, cluster.http.verify = False, str(cluster.folder / "ca.pem")
        for node in cluster.nodes:
            node.start()
        wait_until(lambda: plain.is_ready() and secure.is_ready(cluster.http, "https"), 60)
        cluster.tenant = Organization(operator=NodeClient(cluster.http.token, plain.web))
        cluster.tenant.nodes = [plain.web]
        wait_until(lambda: cluster.http.get(f"https://{secure.web}{cluster.tenant.flags}?linearizable=true").ok, 60)
        yield cluster


class Connection:
    """`ending` says how the client closes its side: "plain", or with TLS "fin", "close_notify" or "both"."""

    def __init__(self, cluster, ending):
        self.token, self.ending, self.tls = cluster.http.token, ending, None
        self.socket = socket.create_connection(cluster.nodes[ending != "plain"].web.split(":"), timeout=60)
        self.incoming, self.outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        if ending != "plain":
            context = ssl.create_default_context(cafile=cluster.http.verify)
            self.tls = context.wrap_bio(self.incoming, self.outgoing, server_hostname=HOST)
            self.complete(self.tls.do_handshake)

    def flush(self):
        if self.outgoing.pending:
            self.socket.sendall(self.outgoing.read())

    def complete(self, step):
        """Repeats a step of TLS until it has all its input."""
        while True:
            try:
                return step()
            except ssl.SSLWantReadError:
                self.flush()
                assert self.incoming.write(self.socket.recv(1 << 16)), "the node sent no close_notify"

    def request(self, method, path, body=""):
        head = f"{method} {path} HTTP/1.1\r\nhost: a\r\nauthorization: Bearer {self.token}\r\ncontent-length: {len(body)}"
        (self.tls or self.outgoing).write(f"{head}\r\n\r\n{body}".encode())

    def half_close(self):
        if self.ending in ("close_notify", "both"):
            with contextlib.suppress(ssl.SSLWantReadError):
                self.tls.unwrap()
        self.flush()
        if self.ending != "close_notify":
            self.socket.shutdown(socket.SHUT_WR)

    def receive(self):
        try:
            return self.complete(lambda: self.tls.read(1 << 16)) if self.tls else self.socket.recv(1 << 16)
        except ssl.SSLZeroReturnError:
            return b""

    def rest(self):
        return b"".join(iter(self.receive, b""))


@pytest.fixture(params=["plain", "fin", "close_notify", "both"])
def connection(request, cluster):
    connection = Connection(cluster, request.param)
    with connection.socket:
        yield connection


@pytest.mark.parametrize("count", [0, 1, 3])
def test_a_half_closed_client_gets_its_responses(cluster, connection, count):
    for _ in range(count):
        connection.request("POST", cluster.tenant.flags, json.dumps({"key": new_name()}))
    connection.half_close()
    before, *responses = connection.rest().split(b"HTTP/1.1 200 OK\r\n")
    assert not before and len(responses) == count
    assert all(json.loads(response.partition(b"\r\n\r\n")[2])["revision"] for response in responses)


def test_a_long_response_is_sent_to_its_end(connection):
    connection.request("GET", "/api/v1/openapi.json")
    connection.half_close()
    assert json.loads(connection.rest().partition(b"\r\n\r\n")[2])["paths"]


def test_a_stream_ends_when_its_client_closes(cluster, connection):
    connection.request("GET", f"{cluster.tenant.environment}/events")
    connection.flush()
    connection.socket.recv(1, socket.MSG_PEEK)
    connection.half_close()
    text = b""
    for part in iter(connection.receive, b""):
        text += part
        assert text.count(b"\n\n") < 8, "the stream goes on"
    assert text.startswith(b"HTTP/1.1 200 OK\r\n")


def test_nodes_and_relays_keep_a_standby_only_for_a_known_client(cluster):
    def kept(url, token):
        return Client(token).get(url, headers={"Bandera-Standby": "1"}).headers.get("Bandera-Standby")

    with Relay(cluster, cluster.tenant, 1) as relay:
        token = (relay.folder / "token").read_text()
        for server in (cluster.nodes[0], relay):
            topology = f"http://{server.web}/api/v1/cluster/topology"
            assert kept(topology, token) == "300"
            assert "Bandera-Standby" not in Client(token).get(topology).headers
            assert not kept(topology, "unknown") and not kept(f"http://{server.web}/livez", None)
