import os
import queue
import subprocess

import pytest

import bandera
from fakes import PATIENCE, TOKEN, FakeNode, flag


@pytest.fixture(autouse=True)
def no_variables(monkeypatch):
    """Keeps the settings of a real cluster or proxy away from the tests."""
    for name in list(os.environ):
        if name.startswith("BANDERA_") or name.lower().endswith("_proxy"):
            monkeypatch.delenv(name)


@pytest.fixture(autouse=True)
def whole_log(monkeypatch):
    """Lets a client write all its messages when it closes, also on a busy machine."""
    monkeypatch.setattr("bandera._process._FLUSH_TIMEOUT", PATIENCE)


@pytest.fixture
def node():
    node = FakeNode([flag("menu")])
    yield node
    node.stop()


@pytest.fixture(scope="session")
def certificate(tmp_path_factory):
    """A file with a self-signed certificate for 127.0.0.1, and its key."""
    path = tmp_path_factory.mktemp("tls") / "node.pem"
    options = "-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node -addext subjectAltName=IP:127.0.0.1"
    subprocess.run(["openssl", "req", *options.split(), "-keyout", path, "-out", path], check=True, capture_output=True)
    return path


@pytest.fixture
def secure_node(certificate):
    node = FakeNode([flag("menu")], certificate)
    yield node
    node.stop()


@pytest.fixture
def connect():
    """Creates clients, with their events in the queue `received`, and closes them after the test."""
    clients = []

    def connect(*nodes, **options):
        options = {"environment": "acme/production", "token": TOKEN, "report_interval": 3600} | options
        clients.append(client := bandera.Client([node.url for node in nodes], **options))
        client.received = queue.SimpleQueue()
        client.add_listener(client.received.put)
        return client

    yield connect
    for client in clients:
        client.close()
