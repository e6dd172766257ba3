"""Writes samples of messages on the wire: what the fuzzers begin with.

Each has something in every field. Of a oneof and of an enum the samples of a message have one member after
the other, and so have the elements of a list.
"""

import struct
from collections.abc import Callable
from pathlib import Path

from contract import Choice, Field, Kind, Method
from properties import Contract

FIXED64: dict[int, Callable[[int], bytes]] = {
    Kind.TYPE_DOUBLE: lambda number: struct.pack("<d", number),
    Kind.TYPE_FIXED64: lambda number: struct.pack("<Q", number),
}


class Samples:
    """Makes samples of the messages of a contract."""

    def __init__(self, contract: Contract):
        self.contract = contract

    def all(self, name: str) -> list[bytes]:
        """One sample for each member of the largest oneof of a message."""
        return [self.message(name, turn, ()) for turn in range(self.turns(name))]

    def turns(self, name: str) -> int:
        """How many samples show every member of the message's oneofs."""
        return max([1, *(len(choice.members) for choice in self.contract.messages[name].choices)])

    def message(self, name: str, turn: int, around: tuple[str, ...]) -> bytes:
        """A message inside of those `around` it."""
        message = self.contract.messages[name]
        chosen = [self.member(choice, turn, (*around, name)) for choice in message.choices]
        fields = [item for item in message.fields if item.choice is None] + [item for item in chosen if item]
        fields.sort(key=lambda item: item.number)
        return b"".join(self.field(item, turn, (*around, name)) for item in fields)

    def member(self, choice: Choice, turn: int, around: tuple[str, ...]) -> Field | None:
        """The member of a oneof whose turn it is; a value in a value has no more values in it, nor a write writes."""
        members = choice.members
        if around[-1] in around[:-1]:
            members = [item for item in members if item.kind != Kind.TYPE_MESSAGE] or members[:1]
        return members[turn % len(members)] if members else None

    def field(self, item: Field, turn: int, around: tuple[str, ...]) -> bytes:
        """A field with its number."""
        if item.kind in (Kind.TYPE_MESSAGE, Kind.TYPE_STRING, Kind.TYPE_BYTES):
            turns = range(self.turns(item.type_name)) if item.is_list and item.type_name else [turn]
            contents = [self.contents(item, one, around) for one in turns]
            return b"".join(varint(item.number << 3 | 2) + varint(len(one)) + one for one in contents)
        numbers = [int(text) for text in item.options.get("sample", "1").split()]
        number = numbers[turn % len(numbers)]
        if item.is_list:
            packed = b"".join(map(FIXED64.get(item.kind, varint), numbers))
            return varint(item.number << 3 | 2) + varint(len(packed)) + packed
        if item.kind in FIXED64:
            return varint(item.number << 3 | 1) + FIXED64[item.kind](number)
        if item.kind == Kind.TYPE_ENUM:
            values = [number for _, number, _ in self.contract.enums[item.type_name].values if number]
            return varint(item.number << 3) + varint(values[turn % len(values)])
        return varint(item.number << 3) + varint(2 * number if item.kind == Kind.TYPE_SINT64 else number)

    def contents(self, item: Field, turn: int, around: tuple[str, ...]) -> bytes:
        """What a field holds that says how long it is."""
        if item.kind == Kind.TYPE_MESSAGE:
            return self.message(item.type_name, turn, around)
        # Names in a list must differ.
        return b"{}" if item.options.get("text") == 2 else bytes([ord("a") + turn % 26])


def place(name: str) -> bytes:
    """What chooses a message for the fuzzers: the FNV-1a hash of its Swift name, as in MessageFuzz."""
    found = 0x811C9DC5
    for byte in name.encode():
        found = (found ^ byte) * 0x01000193 & 0xFFFFFFFF
    return struct.pack(">H", found & 0xFFFF)


def write(contract: Contract, methods: list[Method], folder: Path) -> None:
    """Writes the samples of the methods, and of what else has a target of its own."""
    samples = Samples(contract)
    messages = {
        "client-request": [*(one.request for one in methods), "bandera.v1.WatchAcknowledgement"],
        "client-response": [one.answer for one in methods],
        "watch-event": ["bandera.v1.WatchEvent"],
        "log-command": ["bandera.peer.v1.LogCommand"],
    }
    for target, names in messages.items():
        (folder / target).mkdir(parents=True)
        for name in names:
            type = contract.swift_type(name)
            choice = place(type) if len(names) > 1 else b""
            for number, sample in enumerate(samples.all(name)):
                (folder / target / f"sample-{type}-{number}").write_bytes(choice + sample)


def varint(number: int) -> bytes:
    """A number as protobuf writes it."""
    found = bytearray()
    while number >= 128:
        found.append(number & 127 | 128)
        number >>= 7
    return bytes([*found, number])
