"""The addresses of nodes and proxies."""

from __future__ import annotations

import base64
import ipaddress
import re
from dataclasses import dataclass, field
from typing import NamedTuple
from urllib.parse import unquote_to_bytes, urlsplit

VISIBLE_ASCII = re.compile(r"[!-~]+")


class Address(NamedTuple):
    """The base URL of a node, and its parts."""

    url: str
    is_secure: bool
    host: str
    port: int
    authority: str
    path: str


def parse_url(text: str) -> Address:
    """Parses a base URL.

    Raises:
        ValueError: The URL is not one of HTTP, or has credentials, a query or a fragment.
    """
    parts = urlsplit(text)
    if not VISIBLE_ASCII.fullmatch(text) or parts.scheme not in ("http", "https") or not parts.hostname:
        raise ValueError("not a URL of HTTP")
    if "@" in parts.netloc or parts.query or parts.fragment:
        raise ValueError("not a base URL")
    is_secure, authority, path = parts.scheme == "https", parts.netloc.lower(), parts.path.rstrip("/")
    port = parts.port if parts.port is not None else 443 if is_secure else 80
    return Address(f"{parts.scheme}://{authority}{path}", is_secure, parts.hostname, port, authority, path)


@dataclass(frozen=True)
class Proxy:
    """An HTTP proxy that opens tunnels with CONNECT."""

    host: str
    port: int
    authorization: str | None = field(repr=False)
    exceptions: tuple[str, ...]

    @classmethod
    def parse(cls, url: str, exceptions: str) -> Proxy:
        """Parses the forms of `HTTPS_PROXY` and `NO_PROXY`. Raises `ValueError` for an invalid URL."""
        parts = urlsplit(url if "://" in url else f"http://{url}")
        if parts.scheme != "http" or not parts.hostname:
            raise ValueError("not the URL of an HTTP proxy")
        credentials = unquote_to_bytes(f"{parts.username}:{parts.password or ''}")
        authorization = f"Basic {base64.b64encode(credentials).decode()}" if parts.username else None
        names = (name.strip().lower().removeprefix("*.").lstrip(".") for name in exceptions.split(","))
        return cls(parts.hostname, parts.port or 80, authorization, tuple(name for name in names if name))

    def serves(self, address: Address) -> bool:
        """Returns whether connections to a node go through the proxy."""
        return address.is_secure and not any(_covers(exception, address) for exception in self.exceptions)


def _covers(exception: str, address: Address) -> bool:
    """Matches an entry of `NO_PROXY`. A range applies only to a host that is written as an IP address."""
    try:
        return ipaddress.ip_address(address.host) in ipaddress.ip_network(exception, strict=False)
    except ValueError:
        return exception in ("*", address.host, address.authority) or address.host.endswith(f".{exception}")
