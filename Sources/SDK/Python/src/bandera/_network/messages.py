"""The messages of HTTP/1.1 (RFC 9112), as a client needs them. Performs no I/O of its own.

`http.client` would need an `SSLSocket`, which is not safe across a fork, and which gevent ties to its event loop.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from io import BufferedIOBase

_HEAD_BYTES_MAX = 65_536
_HEADS_MAX = 8
_PIECE_BYTES = 65_536
_STATUS_LINE = re.compile(r"HTTP/1\.([01]) ([1-9][0-9]{2})(?: .*)?")
_CHUNK_LINE = re.compile(r"([0-9A-Fa-f]{1,15})[ \t]*(?:;.*)?")
_LENGTH = re.compile(r"[0-9]{1,18}")


class MessageError(ValueError):
    """A response is malformed or too large. The text has none of its bytes."""


def encode_request(method: str, target: str, headers: Mapping[str, str], body: bytes = b"") -> bytes:
    """Returns the bytes of a request."""
    lines = [f"{method} {target} HTTP/1.1", *(f"{name}: {value}" for name, value in headers.items()), "", ""]
    return "\r\n".join(lines).encode("ascii") + body


class Incoming:
    """A response whose head has been read. Reading raises `MessageError`, or `ConnectionError` if it is cut off."""

    def __init__(self, reader: BufferedIOBase) -> None:
        self._reader = reader
        for _ in range(_HEADS_MAX):
            if not (line := _STATUS_LINE.fullmatch(self._line())):
                raise MessageError("it has no status line")
            self.status = int(line[2])
            self.headers = self._fields()
            """The headers, by their names in lowercase."""
            if self.status >= 200:
                break
        else:
            raise MessageError("it has too many interim responses")
        self._keeps_alive = line[1] == "1" and "close" not in self.headers.get("connection", "").lower()
        self.is_reusable = False
        """Whether the whole body was read, and the connection takes another request."""

    def pieces(self) -> Iterator[bytes]:
        """Yields the body as it arrives."""
        coding, length = self.headers.get("transfer-encoding"), self.headers.get("content-length")
        if self.status in (204, 304):
            coding, length = None, "0"
        if coding is not None:
            if coding.lower() != "chunked":
                raise MessageError("its Transfer-Encoding is not supported")
            yield from self._chunks()
        elif length is not None:
            if not _LENGTH.fullmatch(length):
                raise MessageError("its Content-Length is invalid")
            yield from self._exactly(int(length))
        else:
            yield from iter(lambda: self._reader.read1(_PIECE_BYTES), b"")
            return
        self.is_reusable = self._keeps_alive

    def read(self, bytes_max: int) -> bytes:
        """Returns the body, or its start if it is longer."""
        body = bytearray()
        for piece in self.pieces():
            body += piece
            if len(body) > bytes_max:
                break
        return bytes(body[:bytes_max])

    def _chunks(self) -> Iterator[bytes]:
        while line := _CHUNK_LINE.fullmatch(self._line()):
            if not (size := int(line[1], 16)):
                self._fields()
                return
            yield from self._exactly(size)
            if self._line():
                break
        raise MessageError("a chunk has a wrong size")

    def _exactly(self, size: int) -> Iterator[bytes]:
        while size:
            if not (piece := self._reader.read1(min(size, _PIECE_BYTES))):
                raise ConnectionResetError("the connection was closed")
            size -= len(piece)
            yield piece

    def _fields(self) -> dict[str, str]:
        fields: dict[str, str] = {}
        name, size = "", 0
        while line := self._line():
            if (size := size + len(line)) > _HEAD_BYTES_MAX:
                raise MessageError("its headers are too large")
            if name and line[0] in " \t":
                fields[name] += f" {line.strip()}"
                continue
            name, colon, value = line.partition(":")
            if not colon:
                raise MessageError("a header has no value")
            name, value = name.lower(), value.strip()
            fields[name] = value if fields.get(name, value) == value else f"{fields[name]}, {value}"
        return fields

    def _line(self) -> str:
        line = self._reader.readline(_HEAD_BYTES_MAX)
        if line.endswith(b"\n"):
            return line.rstrip(b"\r\n").decode("latin-1")
        if len(line) == _HEAD_BYTES_MAX:
            raise MessageError("a line is too long")
        raise ConnectionResetError("the connection was closed")
