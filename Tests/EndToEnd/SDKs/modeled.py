"""The servers of a scenario. Unlike a scripted node, they answer by themselves, however often a client connects."""

import contextlib
import itertools
import json
import socket
import threading
import time

from scripted import ENVIRONMENT, Handler, Listener, Stream, event, flag, now

HEALTHY = {"streams": 200, "acknowledgements": 204, "reports": 200, "commits": 200}
HEALTHY |= {"stale": False, "silent": False, "delay_ms": 0}
DEFAULTS = HEALTHY | {"region": "MX", "configured": True, "relay": False, "standby": None, "keep_events": False}


class ModeledCluster:
    """The flags that the servers share, and the requests that they have received."""

    def __init__(self, servers, region_map):
        # Guards the whole model, and announces new settings.
        self.lock = threading.Condition()
        self.revision = self.changed_at = 1
        self.value, self.is_urgent = "old", False
        self.region_map = region_map
        self.requests = []
        self.streams = {}
        self.numbers = itertools.count(1)
        self.servers = {name: Server(self, name, settings) for name, settings in servers.items()}

    def write(self, value, is_urgent):
        """Changes the flag `a`, or with `None` something in another environment."""
        with self.lock:
            self.revision += 1
            if value is not None:
                self.value, self.is_urgent, self.changed_at = value, is_urgent, self.revision
            self.push()

    def configure(self, name, settings):
        assert settings.keys() <= DEFAULTS.keys(), settings
        with self.lock:
            self.servers[name].settings |= settings
            self.lock.notify_all()

    def push(self):
        for stream in self.streams.values():
            if not (stream.server.settings["silent"] or stream.server.settings["stale"]):
                stream.catch_up()

    def topology(self, server):
        nodes = [
            {"id": each.id, "health": "healthy", "web_url": each.url} | {key: each.settings[key] for key in ("region", "relay")}
            for each in sorted(self.servers.values(), key=lambda each: not each.settings["relay"])
        ]
        return {"answered_by": server.id, "nodes": nodes, "region_map": self.region_map}

    def heal(self):
        for name in self.servers:
            self.configure(name, HEALTHY)

    def close(self):
        for server in self.servers.values():
            server.stop()
            server.cut()


class Server(Listener):
    def __init__(self, cluster, name, settings):
        assert settings.keys() <= DEFAULTS.keys(), settings
        self.cluster, self.name, self.id = cluster, name, next(cluster.numbers)
        self.settings = DEFAULTS | settings
        self.connections = []
        super().__init__(ModeledHandler)

    def cut(self):
        for connection in list(self.connections):
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)


class ModeledStream(Stream):
    def __init__(self, server, connection, headers):
        super().__init__(connection, headers)
        self.server, self.cluster = server, server.cluster
        self.id = f"{server.id}-{next(self.cluster.numbers)}"
        self.revision = int(headers.get("Last-Event-ID", "0").partition("-")[0])
        self.wanted = 0

    def begin(self):
        region, stale = self.server.settings["region"], self.server.settings["stale"]
        self.open().send(event("hello", stream=self.id, node=self.server.id, region=region, time_ms=now(), stale=stale))
        self.catch_up(is_first=True)

    def catch_up(self, is_first=False):
        cluster = self.cluster
        current = flag("a", cluster.value, revision=cluster.changed_at)
        if not self.revision:
            released = flag("released", revision=1, release=1, phase={"id": 1, "experiment": 1, "events": ["evaluation"]})
            flags = [current, flag("halved", rollout_percentage=50), released, flag("textual")]
            self.advance("snapshot", cluster.revision, environment=ENVIRONMENT, first=True, last=True, flags=flags, segments=[])
        elif self.revision < cluster.changed_at:
            self.advance("change", cluster.changed_at, key="a", flag=current, urgent=cluster.is_urgent)
        elif is_first:
            self.advance("bookmark", self.revision)
        if self.revision < self.wanted <= cluster.revision:
            self.advance("bookmark", cluster.revision)

    def advance(self, name, revision, **data):
        self.revision = revision
        self.send(event(name, f"{revision}-01", revision=revision, **data))

    def beat(self):
        if not self.server.settings["silent"]:
            self.send(event("heartbeat", time_ms=now(), stale=self.server.settings["stale"]))


class ModeledHandler(Handler):
    def setup(self):
        super().setup()
        self.cluster, self.settings = self.server.cluster, self.server.settings
        self.number = next(self.cluster.numbers)
        self.server.connections.append(self.connection)

    def record(self, kind, **members):
        headers = {name.lower(): value for name, value in self.headers.items()}
        request = {"kind": kind, "server": self.server.name, "connection": self.number, "time": time.monotonic()}
        self.cluster.requests.append(request | {"headers": headers} | members)

    def status(self, setting):
        """Waits while the server holds such requests."""
        with self.cluster.lock:
            if self.settings[setting] == "hold":
                self.record("held")
            self.cluster.lock.wait_for(lambda: self.settings[setting] != "hold")
            return self.settings[setting]

    def do_GET(self):
        time.sleep(self.settings["delay_ms"] / 1000)
        status = self.status("streams")
        if self.path.endswith("/events"):
            self.serve_stream(503 if self.settings["stale"] and self.headers["Last-Event-ID"] else status)
        else:
            self.serve_topology(503 if self.settings["stale"] else status)

    def serve_topology(self, status):
        self.record("topology", status=status)
        if status != 200:
            return self.answer(status)
        seconds = self.headers["Bandera-Standby"] and self.settings["standby"]
        body = json.dumps(self.cluster.topology(self.server)).encode()
        self.answer(200, body, [("Bandera-Standby", seconds)] if seconds else [])

    def serve_stream(self, status):
        self.record("stream", status=status)
        if status != 200:
            return self.answer(status)
        stream = ModeledStream(self.server, self.connection, self.headers)
        with self.cluster.lock:
            self.cluster.streams[stream.id] = stream
            stream.begin()
        stream.serve()
        with self.cluster.lock:
            del self.cluster.streams[stream.id]
        self.close_connection = True

    def do_POST(self):
        size = int(self.headers["Content-Length"])
        if len(body := self.rfile.read(size)) < size:
            return
        if self.path.endswith("/reports"):
            status, report = self.status("reports"), json.loads(body)
            if status == 200 and report.get("wait_for_commit"):
                status = self.status("commits")
            self.record("report", status=status, body=report)
            self.answer(status, json.dumps({"dropped": 0, "keep_events": self.settings["keep_events"]}).encode())
        else:
            self.answer(self.acknowledge(json.loads(body)))

    def acknowledge(self, body):
        status = self.status("acknowledgements")
        with self.cluster.lock:
            stream = self.cluster.streams.get(body["stream"])
            status = status if stream else 404
            self.record("acknowledgement", status=status, body=body)
            if status == 204:
                stream.wanted = body.get("wanted", stream.wanted)
                self.cluster.push()
        return status
