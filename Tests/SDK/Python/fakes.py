"""Definitions, events and a node for tests."""

import json
import queue
import ssl
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

# The seconds after which a test gives up. Only a test that fails waits so long.
PATIENCE = 120
TOKEN = "bandera_server_sdk_secret"


def flag(key, **members):
    """An active Boolean flag that is on for everybody."""
    return {"key": key, "enabled": True, "status": "active", "rollout_percentage": 100} | members


def rule(attribute, operator, *values, variation="on", **members):
    clause = {"attribute": attribute, "operator": operator, "values": list(values)} | members
    return {"clauses": [clause], "serve": {"variation": variation}}


def event(name, event_id=None, **data):
    """The bytes of a server-sent event."""
    head = "" if event_id is None else f"id: {event_id}\n"
    return f"{head}event: {name}\ndata: {json.dumps(data)}\n\n".encode()


class FakeNode(ThreadingHTTPServer):
    """Serves one environment on a free port of the loopback interface, and keeps what it receives."""

    request_queue_size = 64

    def __init__(self, flags, certificate=None):
        super().__init__(("127.0.0.1", 0), Handler)
        self.tls = None
        if certificate:
            self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            self.tls.load_cert_chain(certificate)
        self.url = f"{'https' if certificate else 'http'}://127.0.0.1:{self.server_port}"
        self.flags = {each["key"]: each for each in flags}
        self.revision = 1
        self.hello = {}
        self.neighbors = []
        self.token = TOKEN
        self.streams = []
        self.stream_headers = []
        self.has_lost_client = threading.Event()
        self.posts = {"reports": [], "acknowledgements": []}
        self.statuses = {"reports": [], "acknowledgements": []}
        self.raw_status = 200
        self.receipt = {}
        self.changed = threading.Condition()
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def finish_request(self, request, address):
        try:
            if self.tls is None:
                super().finish_request(request, address)
            else:
                with self.tls.wrap_socket(request, server_side=True) as secured:
                    super().finish_request(secured, address)
        except OSError:
            self.has_lost_client.set()

    def send(self, data):
        """Sends bytes on all streams. `None` ends them."""
        with self.changed:
            for stream in self.streams:
                stream.put(data)

    def put(self, definition, **members):
        """Changes a flag, and returns the revision."""
        with self.changed:
            self.revision += 1
            self.flags[definition["key"]] = definition
            self.send(event("change", self.revision, revision=self.revision, key=definition["key"], flag=definition, **members))
            return self.revision

    def wait(self, predicate):
        with self.changed:
            assert self.changed.wait_for(predicate, PATIENCE)

    def reports(self):
        """The distinct reports. A flush repeats the periodic ones, and a cluster counts each ID once."""
        return {report["id"]: report for report in self.posts["reports"]}.values()

    def count(self, name="evaluations"):
        """The sum of a count over all distinct reports."""
        return sum(row["counts"].get(name, 0) for report in self.reports() for row in report.get("usage", []))

    def acknowledgements(self, member):
        """The acknowledgements that have a member."""
        return [each for each in self.posts["acknowledgements"] if member in each]

    def subscriber_of(self, stream):
        return self.stream_headers[int(stream[1:] or 0)]["Bandera-Subscriber"]

    def raw_events(self):
        return [row for report in self.posts["reports"] for row in report.get("events", [])]

    def stop(self):
        self.send(None)
        self.shutdown()
        self.server_close()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def answer(self, status, document):
        body = json.dumps(document).encode()
        self.wfile.write(f"HTTP/1.1 {status} Status\r\nContent-Length: {len(body)}\r\n\r\n".encode() + body)

    def is_authorized(self):
        if self.headers["Authorization"] == f"Bearer {self.server.token}":
            return True
        self.answer(401, {"detail": f"unknown: {self.headers['Authorization']}"})
        return False

    def do_POST(self):
        node, name = self.server, self.path.rpartition("/")[2]
        document = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.is_authorized():
            with node.changed:
                node.posts[name].append(document)
                status = node.statuses[name].pop(0) if node.statuses[name] else 200
                node.changed.notify_all()
            self.answer(node.raw_status if "events" in document else status, node.receipt)

    def do_GET(self):
        if not self.is_authorized():
            return
        if self.path.endswith("/topology"):
            is_refused = self.server.hello.get("stale") and not self.headers.get("Bandera-Stream", "").startswith("s")
            self.answer(503 if is_refused else 200, {"nodes": self.server.neighbors})
            return
        node, stream = self.server, queue.SimpleQueue()
        with node.changed:
            stream.put(event("hello", stream=f"s{len(node.streams) or ''}", node=1, **node.hello))
            flags = list(node.flags.values())
            stream.put(event("snapshot", node.revision, revision=node.revision, first=True, last=True, flags=flags))
            node.streams.append(stream)
            node.stream_headers.append(self.headers)
            node.changed.notify_all()
        self.close_connection = True
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n")
        while True:
            try:
                data = stream.get(timeout=1)
            except queue.Empty:
                data = event("heartbeat", stale=node.hello.get("stale", False))
            if data is None:
                return
            self.wfile.write(b"%x\r\n%s\r\n" % (len(data), data))
