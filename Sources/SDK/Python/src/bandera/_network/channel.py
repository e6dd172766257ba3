"""HTTP/1.1 connections to nodes."""

from __future__ import annotations

import json
import math
import socket
import ssl
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Any, NamedTuple

from .._age import Instant
from .._errors import CertificateError, CutOffError, Error, NotFoundError, RefusedError, UnauthorizedError, UnavailableError
from .._evaluation.definitions import LEVEL
from .._names import subscriber_headers
from .._process import unforkable
from .._threads import new_lock, unpatched
from .._version import VERSION
from .addresses import Proxy, parse_url
from .credentials import Authorities
from .messages import Incoming, MessageError, encode_request
from .transport import Transport

if TYPE_CHECKING:
    from .._settings import ClusterSettings

_CONNECT_TIMEOUT = 3.0
_REQUEST_TIMEOUT = 10.0
_RETRY_AFTER_MAX = 30
_BODY_BYTES_MAX = 1 << 20
_ERRORS: dict[int, type[Error]] = {401: UnauthorizedError, 403: UnauthorizedError, 404: NotFoundError, 503: CutOffError}
_Socket: type[socket.socket] = unpatched("socket", "socket")
_resolve = unpatched("socket", "getaddrinfo")


class Response(NamedTuple):
    """A complete response."""

    status: int
    document: dict[str, Any]
    """The body if it is a JSON object, and otherwise empty."""
    headers: Mapping[str, str]
    seconds: float
    """The time from the request to the response, without that of connecting."""

    @property
    def is_temporary(self) -> bool:
        """Whether the same request can succeed later."""
        return self.status in (408, 429) or self.status >= 500

    @property
    def retry_after(self) -> float:
        """The seconds for which the node wants no repetition."""
        return min(self.number("retry-after"), _RETRY_AFTER_MAX)

    def number(self, header: str) -> int:
        """Returns the value of a header if it is a natural number, and otherwise 0."""
        text = self.headers.get(header, "")
        return int(text) if text.isascii() and text.isdigit() and len(text) < 10 else 0

    def error(self) -> Error:
        """Returns the error that a status other than 2xx stands for."""
        kind = _ERRORS.get(self.status, UnavailableError if self.is_temporary else RefusedError)
        detail = self.document.get("detail")
        return kind(f"status {self.status}" + (f": {detail[:500]}" if isinstance(detail, str) else ""))


class Network:
    """The sockets of one session."""

    def __init__(self, settings: ClusterSettings, parent: Network | None = None) -> None:
        self.settings = settings
        self.subscriber = subscriber_headers(settings.application, settings.region)
        """The headers that name this session."""
        self.authorities: Authorities = (
            parent.authorities if parent else Authorities(settings.ca_file, settings.keeps_system_roots)
        )
        if not parent and settings.ca_file and any(url.startswith("https:") for url in settings.urls):
            self.authorities.context()
        self._sockets: set[socket.socket] = set()
        # A socket must not be shut down while another thread closes it, because its number can be reused at once.
        self._lock = new_lock()
        self._is_closed = False

    def connect(self, host: str, port: int) -> socket.socket:
        """Returns a socket that is connected to the first address of a host that answers."""
        with unforkable():
            addresses = _resolve(host, port, type=socket.SOCK_STREAM)
        for family, kind, protocol, _, address in addresses[:-1]:
            with suppress(OSError):
                return self._connect(family, kind, protocol, address)
        family, kind, protocol, _, address = addresses[-1]
        return self._connect(family, kind, protocol, address)

    def release(self, connection: socket.socket) -> None:
        """Closes a socket."""
        with unforkable(), self._lock:
            self._sockets.discard(connection)
            connection.close()

    def interrupt(self, connection: socket.socket) -> None:
        """Ends the connection of a socket that another thread is using."""
        with self._lock, suppress(OSError):
            connection.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        """Ends all connections, and refuses new ones."""
        with self._lock:
            self._is_closed = True
            connections = list(self._sockets)
        for connection in connections:
            self.interrupt(connection)

    def abandon(self) -> None:
        """Closes a child's copies of the sockets. A shutdown would end the parent's connections too."""
        self._is_closed = True
        for connection in list(self._sockets):
            with suppress(OSError):
                connection.close()

    def _connect(self, family: int, kind: int, protocol: int, address: Any) -> socket.socket:
        with unforkable(), self._lock:
            if self._is_closed:
                raise ConnectionAbortedError("the client is closed")
            connection = _Socket(family, kind, protocol)
            self._sockets.add(connection)
        try:
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            connection.settimeout(_CONNECT_TIMEOUT)
            connection.connect(address)
        except BaseException:
            self.release(connection)
            raise
        return connection


class Channel:
    """Requests to one node, one after another, over a connection that is opened when necessary.

    Its methods raise only subclasses of `Error`. Redirects are not followed.
    """

    def __init__(self, network: Network, url: str, token: str | None = None) -> None:
        self.url = url
        self.token = token or ""
        """The token of the connection: the given one, or else the one that was current when it was opened."""
        self.sent_at = Instant.now()
        """The time of the last request, after any handshake."""
        self._renews_token = token is None
        self._network = network
        self._address = parse_url(url)
        self._transport: Transport | None = None

    def request(self, method: str, path: str, body: bytes | None = None, headers: Mapping[str, str] | None = None) -> Response:
        """Sends a request that is safe to repeat, and returns the response."""
        with self._translated_errors():
            return self._complete(self._exchange(method, path, headers or {}, body))

    def open_stream(self, path: str, headers: Mapping[str, str]) -> Incoming | Response:
        """Returns a response with the status 200 for `chunks`, or any other response completely."""
        with self._translated_errors():
            response = self._exchange("GET", path, headers, None)
            return response if response.status == 200 else self._complete(response)

    def chunks(self, response: Incoming) -> Iterator[bytes]:
        """Yields the body of a stream as it arrives."""
        with self._translated_errors():
            yield from response.pieces()

    def renew_token(self) -> None:
        """Reads the token again, if the connection is already open."""
        if self._transport is not None:
            self.token = self._network.settings.token.read()

    def is_idle(self) -> bool:
        """Returns whether the connection is open, and ready for a request."""
        return self._transport is not None and self._transport.is_idle()

    def lift_deadline(self) -> None:
        """Lets a stream last for as long as the node is not silent."""
        if self._transport is not None:
            self._transport.deadline = math.inf

    def interrupt(self) -> None:
        """Makes the thread that reads from the connection stop."""
        if transport := self._transport:
            self._network.interrupt(transport.socket)

    def close(self) -> None:
        """Closes the connection. The next request opens another one."""
        transport, self._transport = self._transport, None
        if transport:
            self._network.release(transport.socket)

    def _open(self) -> Transport:
        settings, address = self._network.settings, self._address
        if self._renews_token:
            self.token = settings.token.read()
        proxy = settings.proxy if settings.proxy and settings.proxy.serves(address) else None
        transport = self._open_tunnel(proxy) if proxy else self._connect(address.host, address.port)
        if address.is_secure:
            transport.start_tls(self._network.authorities.context(), address.host)
        return transport

    def _connect(self, host: str, port: int) -> Transport:
        self._transport = Transport(self._network.connect(host, port), time.monotonic() + _REQUEST_TIMEOUT)
        return self._transport

    def _open_tunnel(self, proxy: Proxy) -> Transport:
        host, port = self._address.host, self._address.port
        target = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
        headers = {"Host": target} | ({"Proxy-Authorization": proxy.authorization} if proxy.authorization else {})
        try:
            transport = self._connect(proxy.host, proxy.port)
            transport.send(encode_request("CONNECT", target, headers))
            status = Incoming(transport.reader()).status
        except (MessageError, OSError) as error:
            raise UnavailableError(
                f"the proxy {proxy.host}:{proxy.port} failed: {error}; check HTTPS_PROXY and NO_PROXY"
            ) from None
        if status != 200:
            raise (RefusedError if status in (403, 407) else UnavailableError)(f"the proxy answered with status {status}")
        return transport

    def _exchange(self, method: str, path: str, headers: Mapping[str, str], body: bytes | None) -> Incoming:
        if self.is_idle():
            # The node may be closing the connection at this moment.
            with suppress(ConnectionError):
                return self._send(method, path, headers, body)
        self.close()
        return self._send(method, path, headers, body)

    def _send(self, method: str, path: str, headers: Mapping[str, str], body: bytes | None) -> Incoming:
        transport = self._transport or self._open()
        self.sent_at = Instant.now()
        transport.deadline = self.sent_at.monotonic + _REQUEST_TIMEOUT
        all_headers = {
            "Host": self._address.authority,
            "Authorization": f"Bearer {self.token}",
            "User-Agent": f"bandera-python/{VERSION}",
            "Bandera-SDK": f"python/{VERSION}",
            "Bandera-Level": str(LEVEL),
            **headers,
        }
        if body is not None:
            all_headers |= {"Content-Type": "application/json", "Content-Length": str(len(body))}
        transport.send(encode_request(method, self._address.path + path, all_headers, body or b""))
        return Incoming(transport.reader())

    def _complete(self, response: Incoming) -> Response:
        body = response.read(_BODY_BYTES_MAX)
        seconds = time.monotonic() - self.sent_at.monotonic
        if not response.is_reusable or response.status >= 300:
            self.close()
        try:
            document = json.loads(body)
        except (RecursionError, ValueError):
            document = None
        if not isinstance(document, dict):
            document = {}
        if isinstance(document.get("detail"), str):
            document["detail"] = document["detail"].replace(self.token, "[token]")
        return Response(response.status, document, response.headers, seconds)

    @contextmanager
    def _translated_errors(self) -> Iterator[None]:
        try:
            yield
        except (Error, OSError, ValueError) as error:
            self.close()
            if isinstance(error, Error):
                raise
            if isinstance(error, ssl.SSLCertVerificationError):
                advice = self._network.authorities.advice
                raise CertificateError(f"the node's certificate is not trusted: {error.verify_message}; {advice}") from None
            if isinstance(error, OSError):
                raise UnavailableError(error.strerror or str(error)) from error
            cause = error if isinstance(error, MessageError) else type(error).__name__
            raise UnavailableError(f"the response is not valid HTTP: {cause}") from None
