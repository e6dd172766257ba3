"""The functions that give each unit a bucket."""

from __future__ import annotations

import hashlib
import struct
from collections.abc import Callable

from .documents import Document, member

BUCKETS = 100_000

Hashing = Callable[[str], int]

_MASK = 0xFFFF_FFFF
_CBOR_PAIR = b"\x82"
# Enough for the units that are common, such as UUIDs and e-mail addresses.
_BLOCK_READERS = [struct.Struct(f"<{count}I").unpack_from for count in range(33)]


class Murmur3:
    """MurmurHash3 x86_32 of texts with a common prefix, whose whole blocks are hashed only once."""

    __slots__ = ("_length", "_state", "_tail")

    def __init__(self, prefix: bytes = b"", seed: int = 0) -> None:
        self._length = len(prefix) & ~3
        self._state = _mix_blocks(seed & _MASK, prefix)
        self._tail = prefix[self._length :]

    def hash(self, rest: bytes) -> int:
        """Returns the hash of the prefix followed by `rest`."""
        data = self._tail + rest
        length = len(data)
        state = _mix_blocks(self._state, data)
        if length & 3:
            block = int.from_bytes(data[length & ~3 :], "little") * 0xCC9E2D51 & _MASK
            state ^= (block << 15 | block >> 17) * 0x1B873593 & _MASK
        state ^= (self._length + length) & _MASK
        state = (state ^ state >> 16) * 0x85EBCA6B & _MASK
        state = (state ^ state >> 13) * 0xC2B2AE35 & _MASK
        return state ^ state >> 16


def _mix_blocks(state: int, data: bytes) -> int:
    count = len(data) >> 2
    for block in _BLOCK_READERS[count](data) if count < len(_BLOCK_READERS) else struct.unpack_from(f"<{count}I", data):
        block = block * 0xCC9E2D51 & _MASK
        state ^= (block << 15 | block >> 17) * 0x1B873593 & _MASK
        state = (state << 13 | state >> 19) * 5 + 0xE6546B64 & _MASK
    return state


def _fnv1a(text: str) -> int:
    state = 0x811C9DC5
    for (code_unit,) in struct.iter_unpack("<H", text.encode("utf-16-le")):
        state = (state ^ code_unit) * 0x01000193 & _MASK
    return state


def _cbor_text(text: str) -> bytes:
    data = text.encode()
    if len(data) < 24:
        return bytes([0x60 + len(data)]) + data
    exponent = next(exponent for exponent in range(4) if len(data) < 1 << (8 << exponent))
    return bytes([0x78 + exponent]) + len(data).to_bytes(1 << exponent, "big") + data


def _signed_magnitude(number: int) -> int:
    return min(number, 2**32 - number)


def _sha1_60_bits(text: str) -> int:
    return int.from_bytes(hashlib.sha1(text.encode(), usedforsecurity=False).digest()[:8], "big") >> 4


def compile_hashing(document: Document | None, default_prefix: str = "") -> Hashing | None:
    """Returns the function from a unit to its bucket, or `None` if the algorithm is unknown."""
    if document is None:
        standard = Murmur3(default_prefix.encode()).hash
        return lambda unit: standard(unit.encode()) * BUCKETS >> 32

    prefix, suffix = member(document, "prefix", ""), member(document, "suffix", "")
    seed, count = member(document, "seed", 0), member(document, "positions", 0) or BUCKETS
    prefixed, whole = Murmur3(prefix.encode(), seed).hash, Murmur3(seed=seed).hash
    algorithms: dict[str, Hashing] = {
        "murmur3": lambda rest: prefixed(rest.encode()) * count >> 32,
        "murmur3_modulo": lambda rest: prefixed(rest.encode()) % count,
        "murmur3_signed": lambda rest: min(_signed_magnitude(prefixed(rest.encode())) * count // (2**31 - 1), count - 1),
        "murmur3_cbor": lambda rest: whole(_cbor_text(prefix + rest)) * count >> 32,
        "murmur3_cbor_pair": lambda rest: whole(_CBOR_PAIR + _cbor_text(prefix) + _cbor_text(rest)) * count >> 32,
        "sha1": lambda rest: _sha1_60_bits(prefix + rest) * count >> 60,
        "fnv1a": lambda rest: _fnv1a(prefix + rest) % count,
        "fnv1a_twice": lambda rest: _fnv1a(str(_fnv1a(prefix + rest))) % count,
    }
    position = algorithms.get(member(document, "algorithm", ""))
    if position is None or not 0 < count <= BUCKETS:
        return None
    return lambda unit: position(unit + suffix) * BUCKETS // count
