"""Servers on the loopback interface that receive notifications."""

import email
import email.policy
import json
import ssl
import subprocess
import threading
from collections import defaultdict, namedtuple
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import requests
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

from cluster import HOST, PORT_BASE, wait_until

Request = namedtuple("Request", "headers body json status")
MAIL_PASSWORD = "contraseña 1"


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        name = self.path[1:]
        body = self.rfile.read(int(self.headers["Content-Length"]))
        status = self.server.statuses.get(name, 200)
        document = json.loads(body) if "json" in self.headers["Content-Type"] else None
        self.server.requests[name].append(Request(dict(self.headers), body, document, status))
        if status is None:
            self.rfile.read()
        else:
            self.send_response(status)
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
    async def handle_DATA(self, server, session, envelope):
        if envelope.rcpt_tos == ["filtered@example.com"]:
            return "554 spam"
        self.append(email.message_from_bytes(envelope.content, policy=email.policy.strict))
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
    def __init__(self, folder):
        address = f"{HOST}:{PORT_BASE + 373}"
        self.url = f"http://{address}"
        (folder / "routes.yml").write_text("{route: {receiver: none}, receivers: [{name: none}]}")
        options = ["--config.file=routes.yml", "--storage.path=alerts", "--cluster.listen-address="]
        self.process = subprocess.Popen(["prometheus-alertmanager", f"--web.listen-address={address}", *options], cwd=folder)

    def firing(self, **labels):
        """The active alerts with these labels; `None` while Alertmanager starts."""
        try:
            alerts = requests.get(f"{self.url}/api/v2/alerts", timeout=30).json()
        except requests.ConnectionError:
            return None
        return [alert for alert in alerts if labels.items() <= alert["labels"].items()]

    def __enter__(self):
        wait_until(lambda: self.firing() == [], 60)
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
