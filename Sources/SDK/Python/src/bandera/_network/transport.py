"""A TCP connection, with or without TLS."""

from __future__ import annotations

import io
import math
import socket
import ssl
import time
from collections.abc import Callable
from typing import Any, TypeVar

from .._age import SILENCE_MAX
from .._process import unforkable

_RECEIVE_BYTES = 65_536
_T = TypeVar("_T")


class Transport:
    """The bytes of a connection.

    TLS runs over memory buffers and not over an `SSLSocket`, so that no thread waits for the network inside OpenSSL, where it
    would delay a fork. Closing sends nothing, so a child can close its copy of the socket without harm to the parent.
    """

    def __init__(self, connection: socket.socket, deadline: float) -> None:
        self.socket = connection
        self.deadline = deadline
        """The monotonic time after which reads and writes fail, however often the peer sends a byte."""
        self._tls: ssl.SSLObject | None = None
        self._incoming, self._outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()

    def start_tls(self, context: ssl.SSLContext, host: str) -> None:
        """Makes the handshake, and verifies the certificate."""
        with unforkable():
            self._tls = context.wrap_bio(self._incoming, self._outgoing, server_hostname=host)
        self._drive_tls(self._tls.do_handshake)

    def send(self, data: bytes) -> None:
        """Sends all of `data`."""
        if (tls := self._tls) is None:
            self._send_raw(data)
        else:
            self._drive_tls(lambda: tls.write(data))

    def receive(self, size: int) -> bytes:
        """Returns up to `size` bytes as soon as there are any, and none at the end."""
        if (tls := self._tls) is None:
            return self._receive_raw(size)
        try:
            return self._drive_tls(lambda: tls.read(size))
        except (ssl.SSLEOFError, ssl.SSLZeroReturnError):
            return b""

    def reader(self) -> io.BufferedReader:
        """Returns a reader for one response."""
        return io.BufferedReader(_Reader(self), _RECEIVE_BYTES)

    def is_idle(self) -> bool:
        """Returns whether the peer has neither closed the connection nor sent anything. Does not wait."""
        try:
            self.socket.settimeout(0)
            self.socket.recv(1, socket.MSG_PEEK)
        except OSError as error:
            return isinstance(error, BlockingIOError)
        return False

    def _drive_tls(self, operation: Callable[[], _T]) -> _T:
        while True:
            try:
                with unforkable():
                    result = operation()
            except ssl.SSLWantReadError:
                self._send_raw(self._outgoing.read())
                if data := self._receive_raw(_RECEIVE_BYTES):
                    self._incoming.write(data)
                else:
                    self._incoming.write_eof()
            else:
                self._send_raw(self._outgoing.read())
                return result

    def _send_raw(self, data: bytes) -> None:
        if data:
            self._limit_wait(math.inf)
            self.socket.sendall(data)

    def _receive_raw(self, size: int) -> bytes:
        self._limit_wait(SILENCE_MAX)
        return self.socket.recv(size)

    def _limit_wait(self, seconds: float) -> None:
        remaining = self.deadline - time.monotonic()
        if remaining <= 0:
            raise TimeoutError("timed out")
        timeout = min(seconds, remaining)
        self.socket.settimeout(SILENCE_MAX if timeout == math.inf else timeout)


class _Reader(io.RawIOBase):
    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any, /) -> int:
        data = self._transport.receive(len(buffer))
        buffer[: len(data)] = data
        return len(data)
