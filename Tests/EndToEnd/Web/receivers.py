"""Servers on the loopback interface that receive notifications."""

import asyncio
import email
import email.policy
import json
import ssl
import subprocess
import threading
import time
from collections import defaultdict, namedtuple
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import requests
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

from cluster import HOST, PORT_BASE, wait_until
from monitoring import FILES

Request = namedtuple("Request", "headers body json status time")
MAIL_PASSWORD = "contraseña 1"
RETRY_AFTER = 3


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        name = self.path[1:]
        body = self.rfile.read(int(self.headers["Content-Length"]))
        status = self.server.statuses.get(name, 200)
        document = json.loads(body) if "json" in self.headers["Content-Type"] else None
        self.server.requests[name].append(Request(dict(self.headers), body, document, status, time.time()))
        if status is None:
            self.rfile.read()
        else:
            self.send_response(status)
            if status == 429:
                self.send_header("Retry-After", RETRY_AFTER)
            self.end_headers()

    def log_message(self, *_):
        pass


@contextmanager
def web_server():
    """Keeps `requests` by path. `statuses` sets the answer of a path; `None` never answers."""
    with ThreadingHTTPServer((HOST, 0), Handler) as server:
        server.requests, server.statuses = defaultdict(list), {}
        server.url = f"http://{HOST}:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
        yield server
        server.shutdown()


class Mailbox(list):
    """Keeps the messages, and the last EHLO name. It replies to a message after `delay` seconds."""

    delay, greeted_as = 0, None

    async def handle_DATA(self, server, session, envelope):
        if envelope.rcpt_tos == ["filtered@example.com"]:
            return "554 spam"
        self.greeted_as = session.host_name
        self.append(email.message_from_bytes(envelope.content, policy=email.policy.strict))
        await asyncio.sleep(self.delay)
        return "250 OK"


@contextmanager
def mail_server(pki=None):
    """With the certificates in `pki`, it requires STARTTLS and a password. Otherwise it offers neither."""
    options = {}
    if pki:
        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        tls.load_cert_chain(pki / "node-1.pem", pki / "node-1-key.pem")

        def authenticate(server, session, envelope, mechanism, login):
            return AuthResult(success=tuple(login) == (b"bandera", MAIL_PASSWORD.encode()), handled=False)

        options = {"tls_context": tls, "require_starttls": True, "auth_required": True, "authenticator": authenticate}
    mailbox = Mailbox()
    server = Controller(mailbox, HOST, PORT_BASE + (371 if pki else 372), ready_timeout=60, server_hostname="mail", **options)
    mailbox.url = f"smtp://{HOST}:{server.port}"
    server.start()
    try:
        yield mailbox
    finally:
        server.stop()


class Alertmanager:
    """Runs with the configuration in cluster/observability."""

    def __init__(self, folder):
        address = f"{HOST}:{PORT_BASE + 373}"
        self.url = f"http://{address}"
        options = [f"--config.file={FILES / 'alertmanager.yml'}", "--storage.path=alerts", "--cluster.listen-address="]
        self.process = subprocess.Popen(["prometheus-alertmanager", f"--web.listen-address={address}", *options], cwd=folder)

    def firing(self, **labels):
        """The active alerts with these labels; `None` while Alertmanager starts."""
        try:
            alerts = requests.get(f"{self.url}/api/v2/alerts", timeout=30).json()
        except requests.ConnectionError:
            return None
        return [alert for alert in alerts if labels.items() <= alert["labels"].items()]

    def post(self, alerts):
        requests.post(f"{self.url}/api/v2/alerts", json=alerts, timeout=30).raise_for_status()

    def __enter__(self):
        wait_until(lambda: self.firing() == [], 60)
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
