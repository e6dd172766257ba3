"""Turns the bytes of a response into server-sent events. Performs no I/O."""

from __future__ import annotations

import codecs
import zlib
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from .._errors import ProtocolError

EVENT_BYTES_MAX = 64 << 20

_EXPANSION_BYTES_MAX = 1 << 18
_GZIP_WINDOW = 16 + zlib.MAX_WBITS


class ServerSentEvent(NamedTuple):
    """One event. Unlike in browsers, `id` is not inherited from earlier events."""

    name: str
    data: bytes
    id: str | None = None


def decompress(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Yields the content of a gzip stream, in pieces of bounded size."""
    decompressor = zlib.decompressobj(_GZIP_WINDOW)
    for chunk in chunks:
        while True:
            try:
                piece = decompressor.decompress(chunk, _EXPANSION_BYTES_MAX)
            except zlib.error:
                raise ProtocolError("the stream is not valid gzip") from None
            yield piece
            chunk = decompressor.unconsumed_tail
            if decompressor.eof:
                chunk, decompressor = decompressor.unused_data, zlib.decompressobj(_GZIP_WINDOW)
            if not chunk and len(piece) < _EXPANSION_BYTES_MAX:
                break


def parse_events(chunks: Iterable[bytes], bytes_max: int = EVENT_BYTES_MAX) -> Iterator[ServerSentEvent]:
    """Yields each complete event. An event that the end of the stream cuts off is discarded."""
    name, event_id, data = "", None, bytearray()
    for line in _lines(chunks, bytes_max + len(b"data: \r\n")):
        if not line:
            if data:
                yield ServerSentEvent(name, bytes(data[:-1]), event_id)
            name, event_id, data = "", None, bytearray()
            continue
        field, _, value = line.partition(b":")
        value = value.removeprefix(b" ")
        if field == b"data":
            if len(data) + len(value) > bytes_max:
                raise ProtocolError("an event is too large")
            data += value
            data += b"\n"
        elif field == b"event":
            name = value.decode(errors="replace")
        elif field == b"id":
            event_id = value.decode(errors="replace") or None


def _lines(chunks: Iterable[bytes], bytes_max: int) -> Iterator[bytes]:
    partial = bytearray()
    is_first, follows_return = True, False
    for chunk in filter(None, chunks):
        # A chunk can end between the two bytes of CRLF.
        lines = (chunk.removeprefix(b"\n") if follows_return else chunk).splitlines(keepends=True)
        follows_return = chunk.endswith(b"\r")
        for line in lines:
            if len(partial) + len(line) > bytes_max:
                raise ProtocolError("an event is too large")
            partial += line.rstrip(b"\r\n")
            if line.endswith((b"\n", b"\r")):
                complete, partial = bytes(partial), bytearray()
                yield complete.removeprefix(codecs.BOM_UTF8) if is_first else complete
                is_first = False
