"""A client for each protocol. Each sends a request in one piece, so that counts repeat."""

import http.client
import json
import socket
import struct
import time
from abc import ABC, abstractmethod

from nodes import CLIENT, ORGANIZATION, WEB, Cluster, path_of, port
from processes import PATIENCE_SECONDS


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def packed(fields: dict[int, int | str | bytes]) -> bytes:
    """A protobuf message, from the values of its fields by their numbers in proto/."""
    message = b""
    for number, value in fields.items():
        if isinstance(value, int):
            message += varint(number << 3) + varint(value)
        else:
            content = value.encode() if isinstance(value, str) else value
            message += varint(number << 3 | 2) + varint(len(content)) + content
    return message


class Door(ABC):
    """A connection to the leader. The response to a request is read separately, with `confirm`."""

    def __init__(self, cluster: Cluster, environment: str, token: str) -> None:
        self.environment, self.token = environment, token
        self.stream = -1
        self.socket = self.dial(cluster)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")
        self.greet()

    def dial(self, cluster: Cluster, kind: int = WEB) -> socket.socket:
        return socket.create_connection(("127.0.0.1", port(kind, cluster.leader)), PATIENCE_SECONDS)

    def greet(self) -> None:
        pass

    def keep_alive(self) -> None:
        pass

    def close(self) -> None:
        self.input.close()
        self.socket.close()

    @abstractmethod
    def send(self, method: str, path: str, body: bytes) -> None: ...

    @abstractmethod
    def receive(self) -> bytes:
        """The body of a response, or the next part of a stream."""

    @abstractmethod
    def write(self, key: str, percent: int) -> None: ...

    @abstractmethod
    def evaluate(self, key: str, user: str) -> None: ...

    @abstractmethod
    def confirm(self) -> None: ...

    @abstractmethod
    def watch(self) -> None:
        """Subscribes, and waits for the snapshot."""

    @abstractmethod
    def await_push(self) -> None: ...


class JSONCalls(Door):
    content_type = "application/json"

    def write(self, key: str, percent: int) -> None:
        self.expected = b'"revision"'
        self.send("PATCH", f"{path_of(self.environment)}/flags/{key}", json.dumps({"rollout_percentage": percent}).encode())

    def evaluate(self, key: str, user: str) -> None:
        self.expected = b'"SPLIT"'
        context = {"targetingKey": user, "plan": "PREMIUM", "role": "ADMIN", "region": "MX"}
        self.send("POST", f"/ofrep/v1/evaluate/flags/{key}".rstrip("/"), json.dumps({"context": context}).encode())

    def confirm(self) -> None:
        body = self.receive()
        assert self.expected in body, body

    def watch(self) -> None:
        self.send("GET", f"{path_of(self.environment)}/events", b"")
        while b"event: snapshot" not in self.receive():
            pass

    def await_push(self) -> None:
        while b"event: change" not in self.receive():
            pass


class ProtobufCalls(Door):
    content_type = "application/grpc"
    session, sequence = b"", 0

    @property
    def place(self) -> bytes:
        return packed({1: ORGANIZATION, 2: self.environment})

    def call(self, method: str, request: bytes) -> None:
        self.send("POST", f"/bandera.v1.Flags/{method}", request)

    def write(self, key: str, percent: int) -> None:
        if not self.session:
            self.call("Write", packed({3: b""}))
            # The revision of the response and the session of a request are both field 1.
            self.session = self.receive()
        self.sequence += 1
        update = packed({1: self.place, 2: key, 3: packed({5: percent * 1000})})
        self.call("Write", self.session + packed({2: self.sequence, 9: update}))

    def evaluate(self, key: str, user: str) -> None:
        self.call("Evaluate", packed({1: self.place, 2: key, 3: packed({1: user, 3: "PREMIUM", 4: "ADMIN", 5: "MX"})}))

    def confirm(self) -> None:
        assert self.receive(), "the call failed"

    def watch(self) -> None:
        self.call("Watch", packed({1: self.place}))
        self.confirm()

    def await_push(self) -> None:
        # Field 2 of WatchEvent has the changes.
        while self.receive()[0] >> 3 != 2:
            pass


class Binary(ProtobufCalls):
    SETTINGS, REQUEST, DATA, END, PING, PONG = 1, 2, 3, 4, 7, 8
    HEAD = struct.Struct(">IBBxxI")

    def dial(self, cluster: Cluster, kind: int = CLIENT) -> socket.socket:
        return cluster.tls.wrap_socket(super().dial(cluster, kind), server_hostname="127.0.0.1")

    def send_frame(self, kind: int, payload: bytes, stream: int = 0, is_last: bool = False) -> None:
        self.socket.sendall(self.HEAD.pack(len(payload), kind, is_last, stream) + payload)
        self.sent_at = time.monotonic()

    def keep_alive(self) -> None:
        """Nobody answers pings between requests. Any frame makes them unnecessary."""
        if time.monotonic() - self.sent_at > 5:
            self.send_frame(self.PONG, bytes(8))

    def greet(self) -> None:
        self.send_frame(self.SETTINGS, packed({1: 1, 9: self.token}))

    def send(self, method: str, path: str, body: bytes) -> None:
        self.stream += 2
        is_unary = not path.endswith("Watch")
        timeout_or_credit = packed({2: PATIENCE_SECONDS * 1000} if is_unary else {4: 1 << 20})
        self.send_frame(self.REQUEST, packed({1: path[1:], 5: body}) + timeout_or_credit, self.stream, is_unary)

    def receive(self) -> bytes:
        while True:
            length, kind, _, _ = self.HEAD.unpack(self.input.read(self.HEAD.size))
            payload = self.input.read(length)
            if kind == self.PING:
                self.send_frame(self.PONG, payload)
            elif kind == self.DATA:
                return payload
            elif kind == self.END:
                # After a success, End begins with the body, its field 4.
                assert payload[0] >> 3 == 4, payload
                return payload[2 : 2 + payload[1]] if payload[1] < 128 else payload[3:]


class HTTP1(JSONCalls):
    is_streaming = False

    def send(self, method: str, path: str, body: bytes) -> None:
        head = f"{method} {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer {self.token}\r\n"
        self.socket.sendall(f"{head}Content-Type: {self.content_type}\r\nContent-Length: {len(body)}\r\n\r\n".encode() + body)

    def receive(self) -> bytes:
        line = self.input.readline()
        assert line, "the node closed the connection"
        if self.is_streaming:
            return line
        length = http.client.parse_headers(self.input)["content-length"]
        self.is_streaming = length is None
        body = self.input.read(int(length or 0))
        assert line.split()[1] == b"200", (line, body)
        return body


class HTTP2Frames(Door):
    DATA, HEADERS, SETTINGS, PING, GOAWAY, WINDOW_UPDATE = 0, 1, 4, 6, 7, 8
    END_OR_ACK, END_HEADERS = 1, 4
    HEAD = struct.Struct(">xHBBI")
    content_type: str

    def frame(self, kind: int, flags: int, payload: bytes, stream: int = 0) -> bytes:
        return self.HEAD.pack(len(payload), kind, flags, stream) + payload

    def greet(self) -> None:
        self.table: list[tuple[str, str]] = []
        window = struct.pack(">I", 1 << 30)
        frames = self.frame(self.SETTINGS, 0, b"\0\4" + window) + self.frame(self.WINDOW_UPDATE, 0, window)
        self.socket.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frames)

    def header(self, field: tuple[str, str]) -> bytes:
        """HPACK for a few short fields: a literal the first time, and then its index."""
        if field in self.table:
            return bytes([0x80 | 62 + self.table.index(field)])
        self.table.insert(0, field)
        return b"\x40" + b"".join(bytes([len(text)]) + text.encode() for text in field)

    def send(self, method: str, path: str, body: bytes) -> None:
        self.stream += 2
        self.is_streaming = path.endswith(("Watch", "events"))
        fields = {":method": method, ":scheme": "http", ":authority": "127.0.0.1", ":path": path, "te": "trailers"}
        fields |= {"content-type": self.content_type, "authorization": f"Bearer {self.token}"}
        head = self.frame(self.HEADERS, self.END_HEADERS, b"".join(map(self.header, fields.items())), self.stream)
        self.socket.sendall(head + self.frame(self.DATA, self.END_OR_ACK, body, self.stream))

    def receive(self) -> bytes:
        body = b""
        while True:
            length, kind, flags, _ = self.HEAD.unpack(self.input.read(self.HEAD.size))
            payload = self.input.read(length)
            assert kind != self.GOAWAY, payload
            if kind in (self.SETTINGS, self.PING) and not flags & self.END_OR_ACK:
                self.socket.sendall(self.frame(kind, self.END_OR_ACK, payload if kind == self.PING else b""))
            if kind == self.DATA:
                body += payload
            if kind in (self.DATA, self.HEADERS) and flags & self.END_OR_ACK or body and self.is_streaming:
                return body


class HTTP2(HTTP2Frames, JSONCalls):
    pass


class GRPC(HTTP2Frames, ProtobufCalls):
    PREFIX = struct.Struct(">xI")
    unread = b""

    def send(self, method: str, path: str, body: bytes) -> None:
        super().send(method, path, self.PREFIX.pack(len(body)) + body)

    def take(self, count: int) -> bytes:
        while len(self.unread) < count:
            more = super().receive()
            assert more, "the call failed"
            self.unread += more
        taken, self.unread = self.unread[:count], self.unread[count:]
        return taken

    def receive(self) -> bytes:
        return self.take(*self.PREFIX.unpack(self.take(self.PREFIX.size)))


DOORS: dict[str, type[Door]] = {"binary": Binary, "http1": HTTP1, "http2": HTTP2, "grpc": GRPC}
