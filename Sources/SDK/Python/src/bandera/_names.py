"""The names by which the cluster lists a client."""

from __future__ import annotations

import socket
from random import SystemRandom
from urllib.parse import quote

NAME_BYTES_MAX = 128


def shortened(name: str) -> str:
    """Returns a name as valid Unicode, cut at a character to the size that nodes keep."""
    return name[:NAME_BYTES_MAX].encode(errors="replace")[:NAME_BYTES_MAX].decode(errors="ignore")


def subscriber_headers(application: str, region: str) -> dict[str, str]:
    """Returns the headers of a new subscriber, for all its streams."""
    names = {
        "Bandera-Subscriber": f"{SystemRandom().randrange(1, 2**64):016x}",
        "Bandera-Application": application,
        "Bandera-Host": socket.gethostname(),
        "Bandera-Region": region,
    }
    return {header: quote(shortened(name), safe="") for header, name in names.items() if name}
