"""A driven client, and a node that sends what a test says."""

import json
import os
import queue
import select
import signal
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from cluster import wait_until

PATIENCE = float(os.environ.get("BANDERA_PATIENCE", 60))
ANA = {"targetingKey": "ana", "plan": "PREMIUM"}
LUIS = {"targetingKey": "luis", "plan": "BASIC"}


class App:
    def __init__(self, command, **options):
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        defaults = {"environment": "acme/production", "token": "bandera_client_sdk_test", "context": ANA, "timeout": 60000}
        self.created = self("create", **defaults | options)

    def __call__(self, call, **arguments):
        print(json.dumps({"call": call} | arguments), file=self.process.stdin, flush=True)
        assert select.select([self.process.stdout], [], [], PATIENCE)[0], f"{call} does not return"
        return json.loads(self.process.stdout.readline())

    def value(self, key="menu"):
        return self("details", key=key)["value"]

    def until(self, status, value):
        wait_until(lambda: (self("status"), self.value()) == (status, value), PATIENCE)

    def suspend(self, seconds):
        """Lets the client's time pass without CPU time: on Linux, URLSession spins while a request is open."""
        self.process.send_signal(signal.SIGSTOP)
        time.sleep(seconds)
        self.process.send_signal(signal.SIGCONT)

    def kill(self):
        self.process.kill()
        self.process.wait()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.near.wait()
        self.answer(200, {})

    def do_POST(self):
        self.body = json.loads(self.rfile.read(int(self.headers["content-length"])))
        path = self.path.removeprefix("/api/v1/environments/acme/production/")
        if path == "events":
            self.done = threading.Event()
            self.server.streams.put(self)
            self.done.wait()
            return
        status, body = self.server.answers[path]
        if path == "usage":
            self.server.reports.append((status, self.body))
        self.answer(status, body)

    def answer(self, status, body=None, **headers):
        self.send_response(status)
        self.send_header("content-type", "text/event-stream" if body is None else "application/json")
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        if body is not None:
            self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_):
        pass


def evaluations(flags):
    """Expands {key: value} to a node's list. An object in place of a value gives the fields."""
    usual = {"value": None, "variant": "v", "reason": "DEFAULT", "error_code": None}
    return [usual | {"key": key} | (flag if isinstance(flag, dict) else {"value": flag}) for key, flag in flags.items()]


class ScriptedNode(ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.streams, self.reports = queue.Queue(), []
        self.answers = {"usage": (200, {}), "evaluation": (503, {})}
        self.near = threading.Event()
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def hold(self):
        """Takes the next request for events, and does not answer yet."""
        self.stream = self.streams.get(timeout=PATIENCE)
        # A client that has ended may have left a request.
        if select.select([self.stream.connection], [], [], 0)[0]:
            self.close()
            self.hold()

    def accept(self, flags=None, body=None, **message):
        self.hold()
        assert body in (None, self.stream.body)
        self.stream.answer(200)
        if flags is not None:
            self.push(flags, snapshot=True, **message)

    def refuse(self, status, detail="no", **headers):
        self.hold()
        self.stream.answer(status, {"detail": detail}, **headers)
        self.close()

    def push(self, flags, revision=10, epoch="a", **fields):
        message = {"revision": revision, "snapshot": False, "partial": False, "flags": evaluations(flags)} | fields
        place = "" if message["partial"] else f"id: {revision}-{epoch}\n"
        self.write(f"{place}event: values\ndata: {json.dumps(message, ensure_ascii=False)}\n\n")

    def write(self, text):
        self.stream.wfile.write(text.encode())

    def close(self):
        self.stream.done.set()

    def left(self):
        """Waits until the client has closed the stream."""
        assert select.select([self.stream.connection], [], [], PATIENCE)[0]

    def answer(self, path, status=200, flags=None, revision=10):
        self.answers[path] = (status, {"revision": revision, "flags": evaluations(flags or {})})

    def usage(self):
        """The counts and events of the accepted reports. A repeated report must not differ."""
        first, usage = {}, {}
        for status, report in self.reports:
            assert first.setdefault(report["id"], report) == report
            if status != 200:
                continue
            user = report["context"]["targetingKey"]
            for row in report["flags"]:
                for name, count in row["counts"].items():
                    name = f"{user} {row['key']} {row['variant']} {name}"
                    usage[name] = usage.get(name, 0) + count
            for event in report.get("events", []):
                usage.setdefault(user, []).append(event)
        return usage

    def report_ids(self):
        return len({report["id"] for _, report in self.reports})
