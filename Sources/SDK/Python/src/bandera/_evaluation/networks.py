"""IP addresses and networks."""

from __future__ import annotations

import re
from ipaddress import IPv4Address, IPv6Address
from typing import Any, NamedTuple

_NETWORK = re.compile(r"([0-9A-Fa-f:.]{2,45})(?:/([0-9]{1,3}))?")


class Network(NamedTuple):
    """The addresses of `width` bits that start with `prefix`. A single address has no host bits."""

    width: int
    host_bits: int
    prefix: int

    def contains(self, address: Network) -> bool:
        """Returns whether an address is in the network."""
        return address.width == self.width and address.prefix >> self.host_bits == self.prefix


def address_of(value: Any) -> Network | None:
    """Returns the address that a plain string names."""
    return network_of(value) if type(value) is str and "/" not in value else None


def network_of(value: Any) -> Network | None:
    """Returns the network that a plain string names."""
    match = _NETWORK.fullmatch(value) if type(value) is str else None
    if match is None:
        return None
    try:
        address = IPv6Address(match[1]) if ":" in match[1] else IPv4Address(match[1])
    except ValueError:
        return None
    host_bits = address.max_prefixlen - int(match[2] or address.max_prefixlen)
    if isinstance(address, IPv6Address) and address.ipv4_mapped is not None:
        address = address.ipv4_mapped
    if not 0 <= host_bits <= address.max_prefixlen:
        return None
    return Network(address.max_prefixlen, host_bits, int(address) >> host_bits)
