"""A node that sends what a test tells it to."""

import contextlib
import json
import queue
import select
import socket
import threading
import time
import zlib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from programs import HOST, PATIENCE

ENVIRONMENT = "acme/production"
TOKEN = "secret-0123456789abcdef"


def event(name, id=None, **data):
    return (f"id: {id}\n" if id else "") + f"event: {name}\ndata: {json.dumps(data)}\n\n"


def now():
    return time.time_ns() // 10**6


def hello(node=1, region="MX"):
    return event("hello", stream="s1", node=node, region=region, time_ms=now(), stale=False)


def flag(key, value="kept", **members):
    """A flag that gives everybody a string."""
    variations = [{"name": "on", "value": value}, {"name": "off", "value": "off"}]
    return {"key": key, "enabled": True, "status": "active", "rollout_percentage": 100, "variations": variations} | members


def snapshot(*flags, environment=ENVIRONMENT):
    return event("snapshot", "1-01", revision=1, environment=environment, first=True, last=True, flags=flags, segments=[])


def change(revision, flag):
    return event("change", f"{revision}-01", revision=revision, key=flag["key"], flag=flag | {"revision": revision})


@contextlib.contextmanager
def dead_url():
    """A URL whose port refuses connections."""
    with socket.socket() as reserved:
        reserved.bind((HOST, 0))
        yield f"http://{HOST}:{reserved.getsockname()[1]}"


class Stream:
    """A client's request for events. Writing to a client that has left does nothing."""

    def __init__(self, connection, headers):
        self.connection = connection
        self.headers = headers
        self.lock = threading.RLock()
        self.compressor = None
        self.is_between_events = False
        # How far the time in heartbeats is behind.
        self.lag_ms = 0
        self.ended = threading.Event()

    def write(self, data):
        with self.lock, contextlib.suppress(OSError):
            self.connection.sendall(data)

    def refuse(self, status, headers=""):
        self.write(f"HTTP/1.1 {status} Refused\r\n{headers}Content-Length: 0\r\nConnection: close\r\n\r\n".encode())
        self.shut_down()

    def open(self, gzip=False):
        headers = ["Content-Type: text/event-stream", "Transfer-Encoding: chunked", "Connection: close"]
        if gzip:
            assert "gzip" in self.headers.get("Accept-Encoding", ""), "the client does not accept gzip"
            self.compressor = zlib.compressobj(wbits=31)
            headers.append("Content-Encoding: gzip")
        self.write("\r\n".join(["HTTP/1.1 200 OK", *headers, "", ""]).encode())
        return self

    def encode(self, data):
        """The bytes on the wire. With gzip, they do not depend on earlier ones, and can be repeated."""
        return self.compressor.compress(data) + self.compressor.flush(zlib.Z_FULL_FLUSH) if self.compressor else data

    def send_chunk(self, data):
        self.write(b"%x\r\n%b\r\n" % (len(data), data))

    def send(self, text, chunk_bytes=1 << 20):
        data = text.encode()
        with self.lock:
            for start in range(0, len(data), chunk_bytes):
                self.send_chunk(self.encode(data[start : start + chunk_bytes]))
            self.is_between_events = text.endswith("\n\n")

    def close(self):
        with self.lock:
            if self.compressor:
                self.send_chunk(self.compressor.flush())
            self.send_chunk(b"")
            self.shut_down()

    def shut_down(self):
        with self.lock, contextlib.suppress(OSError):
            self.is_between_events = False
            self.connection.shutdown(socket.SHUT_WR)

    def serve(self):
        """Returns when the client has left. Sends heartbeats, so that a slow test does not look like a silent node."""
        poll = select.poll()
        poll.register(self.connection, select.POLLIN)
        # Only heartbeats that are over a second apart can set a clock back.
        while not poll.poll(1100):
            with self.lock:
                if self.is_between_events:
                    self.beat()
        self.ended.set()

    def beat(self):
        self.send(event("heartbeat", time_ms=now() - self.lag_ms, stale=False))

    def wait_until_left(self):
        assert self.ended.wait(PATIENCE), "the client keeps the stream"


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        if self.path.partition("?")[0].endswith("/topology") and self.server.topology:
            return self.answer(200, json.dumps(self.server.topology).encode())
        if not self.path.endswith("/events"):
            return self.answer(404)
        stream = Stream(self.connection, self.headers)
        self.server.streams.put(stream)
        stream.serve()
        self.close_connection = True

    def do_POST(self):
        size = int(self.headers["Content-Length"])
        body = self.rfile.read(size)
        if not self.path.endswith("/reports") or len(body) < size:
            return self.answer(204)
        status = self.server.report_status
        self.server.reports.append((status, body))
        self.answer(status, b'{"dropped": 0}')

    def answer(self, status, body=b"", headers=()):
        self.send_response(status)
        for name, value in headers:
            self.send_header(name, value)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def handle(self):
        with contextlib.suppress(ConnectionError):
            super().handle()

    def log_message(self, *_):
        pass


class Listener(ThreadingHTTPServer):
    """An HTTP server on a free port."""

    request_queue_size = 64

    def __init__(self, handler):
        super().__init__((HOST, 0), handler)
        self.url = f"http://{HOST}:{self.server_port}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self):
        # Wakes the thread that accepts connections.
        self.socket.shutdown(socket.SHUT_RDWR)
        self.shutdown()
        self.server_close()

    def __exit__(self, *_):
        self.stop()


class ScriptedNode(Listener):
    def __init__(self):
        super().__init__(Handler)
        self.settings = {"urls": [self.url], "environment": ENVIRONMENT, "token": TOKEN, "discover": False}
        self.streams = queue.SimpleQueue()
        self.topology = None
        self.report_status = 200
        # The status and the body of each request.
        self.reports = []

    def accept(self):
        """The next request for events whose client still waits."""
        try:
            while (stream := self.streams.get(timeout=PATIENCE)).ended.is_set():
                pass
        except queue.Empty:
            raise AssertionError(f"the client opened no stream in {PATIENCE} s") from None
        return stream

    def serve(self, sdk, *flags, **settings):
        """Starts a client, and returns its stream once it has these flags, at revision 1."""
        settings = self.settings | settings
        sdk.start(**{name: value for name, value in settings.items() if value is not None})
        stream = self.accept().open()
        stream.send(hello() + snapshot(*flags, environment=settings["environment"]))
        assert sdk.ready() == "live"
        return stream

    def accepted_reports(self):
        """The reports that a cluster would count. Those with one ID may differ only in `wait_for_commit`."""
        seen, accepted = {}, {}
        for status, body in list(self.reports):
            report = json.loads(body.decode())
            report.pop("wait_for_commit", None)
            assert seen.setdefault(report["id"], report) == report
            if status == 200:
                accepted[report["id"]] = report
        return list(accepted.values())
