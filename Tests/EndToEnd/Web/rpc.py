"""Clients of gRPC: stubs from stock protoc, and one that writes its own frames of HTTP/2."""

import atexit
import importlib
import os
import re
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
from pathlib import Path

import h2.config
import h2.connection
import h2.events
import h2.settings

# Other tests start programs; they need no gRPC in the child.
os.environ["GRPC_ENABLE_FORK_SUPPORT"] = "0"
grpc = importlib.import_module("grpc")

ROOT = Path(__file__).resolve().parents[3]
PAGE = (ROOT / "Sources/Documentation/Clients/GRPC.md").read_text()
STUBS = tempfile.mkdtemp()
atexit.register(shutil.rmtree, STUBS)
FILES = [str(path.relative_to(ROOT / "proto")) for path in (ROOT / "proto").glob("bandera/**/*.proto")]
subprocess.run(
    [sys.executable, "-m", "grpc_tools.protoc", "-I.", f"--python_out={STUBS}", f"--grpc_python_out={STUBS}", *FILES],
    cwd=ROOT / "proto",
    check=True,
)
sys.path.append(STUBS)
MODULES = {Path(file).stem: importlib.import_module(file.removesuffix(".proto").replace("/", ".") + "_pb2") for file in FILES}
api, stubs = MODULES["client"], importlib.import_module("bandera.client.v1.client_pb2_grpc")
WatchesStub = importlib.import_module("bandera.client.v1.watches_pb2_grpc").WatchesStub
WatchStep = MODULES["watches"].WatchStep
Code = grpc.StatusCode


def channel(address, *options, credentials=None):
    """A channel with a connection of its own."""
    options = [("grpc.use_local_subchannel_pool", 1), ("grpc.enable_http_proxy", 0), *options]
    return grpc.secure_channel(address, credentials, options) if credentials else grpc.insecure_channel(address, options)


def signed(token, *metadata):
    """The options of a call with a token."""
    return {"metadata": [("authorization", f"Bearer {token}"), *metadata], "timeout": 60}


def failure(call, *arguments, **options):
    """The error of a call that must fail."""
    try:
        call(*arguments, **options)
    except grpc.RpcError as error:
        return error
    raise AssertionError("the call succeeded")


def example(language):
    return re.search(rf"```{language}\n(.*?)```", PAGE, re.S)[1]


def following(events, kind):
    return next(event for event in events if event.HasField(kind))


def framed(content, compressed=0):
    return struct.pack(">BI", compressed, len(content)) + content


class RawConnection:
    """HTTP/2 with prior knowledge, for bytes that no gRPC library sends. It never returns credit for a stream."""

    def __init__(self, address, token=None, window=65535):
        self.address, self.token = address, token
        host, port = address.rsplit(":", 1)
        self.socket = socket.create_connection((host, int(port)), timeout=60)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.h2 = h2.connection.H2Connection(h2.config.H2Configuration(header_encoding="ascii"))
        self.h2.initiate_connection()
        self.h2.update_settings({h2.settings.SettingCodes.INITIAL_WINDOW_SIZE: window})
        self.h2.increment_flow_control_window(1 << 30)
        self.headers, self.bodies, self.ended, self.goaway, self.pongs = {}, {}, set(), None, 0
        self.resets = {}
        self.flush()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.socket.close()

    def flush(self):
        self.socket.sendall(self.h2.data_to_send())

    def open(self, path, **metadata):
        stream = self.h2.get_next_available_stream_id()
        fields = {":method": "POST", ":scheme": "http", ":path": path, ":authority": self.address}
        fields |= {"content-type": "application/grpc", "te": "trailers"}
        fields |= {"authorization": f"Bearer {self.token}"} if self.token else {}
        self.h2.send_headers(stream, (fields | {name.replace("_", "-"): value for name, value in metadata.items()}).items())
        return stream

    def send(self, stream, body, end=True):
        """Sends as much as the node takes before it ends the call."""
        while body and stream not in self.ended:
            if room := min(self.h2.local_flow_control_window(stream), 16384):
                self.h2.send_data(stream, body[:room])
                body = body[room:]
            else:
                self.receive()
        if end and not body:
            self.h2.end_stream(stream)

    def receive(self):
        self.flush()
        data = self.socket.recv(1 << 20)
        if not data:
            raise ConnectionResetError
        for event in self.h2.receive_data(data):
            if isinstance(event, (h2.events.ResponseReceived, h2.events.TrailersReceived)):
                self.headers.setdefault(event.stream_id, {}).update(event.headers)
            elif isinstance(event, h2.events.DataReceived):
                self.bodies[event.stream_id] = self.bodies.get(event.stream_id, b"") + event.data
            elif isinstance(event, h2.events.StreamEnded):
                self.ended.add(event.stream_id)
            elif isinstance(event, h2.events.StreamReset):
                self.resets[event.stream_id] = event.error_code
                self.ended.add(event.stream_id)
            elif isinstance(event, h2.events.PingAckReceived):
                self.pongs += 1
            elif isinstance(event, h2.events.ConnectionTerminated):
                self.goaway = event.error_code

    def until(self, condition):
        while not condition():
            self.receive()

    def ping(self):
        """Returns when the node has read everything before."""
        count = self.pongs
        self.h2.ping(b"12345678")
        self.until(lambda: self.pongs > count)

    def code(self, stream):
        self.until(lambda: stream in self.ended)
        return next(code for code in Code if code.value[0] == int(self.headers[stream]["grpc-status"]))

    def call(self, path, body, end=True, **metadata):
        stream = self.open(path, **metadata)
        self.send(stream, body, end)
        return self.code(stream)
