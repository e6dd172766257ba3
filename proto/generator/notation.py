"""Reads the declarations of JSON that is written by hand: the files in proto/http. Its README has the notation."""

import json
import re
import sys
from dataclasses import dataclass, field
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[1] / "http"
HEADING = re.compile(r"(object|enum|operation|example) (\w+)(?: = (\w+))?(?: ([A-Z]+) (/\S*))?(?: +# (.*))?")
MEMBERS = re.compile(r"((?:\.\.\.)?[$\w-]+\??(?:, [$\w-]+\??)*)(?:: ([^#]+?))?(?: +# (.*))?")


@dataclass
class Member:
    """A member of an object, a parameter of an operation, or a value of an enum."""

    name: str
    isRequired: bool
    # Empty for that of the message's field with this name; likewise `doc`.
    type: str
    doc: str


@dataclass
class Block:
    """A heading, and the indented lines below it."""

    name: str
    # The message that has the types and descriptions which the lines omit.
    source: str
    verb: str
    path: str
    doc: str
    # The file and line, for errors.
    place: str
    lines: list[str] = field(default_factory=list)

    @property
    def members(self) -> list[Member]:
        """What the lines declare, in order."""
        found = []
        for line in self.lines:
            if not (match := MEMBERS.fullmatch(line)):
                sys.exit(f"{self.place}: {self.name}: expected `name, name?: type  # description`, not `{line}`")
            names, type, doc = match.groups("")
            found += [Member(name.rstrip("?"), not name.endswith("?"), type, doc) for name in names.split(", ")]
        return found

    @property
    def value(self) -> object:
        """The JSON of an example."""
        return json.loads(" ".join(self.lines))


def load() -> dict[str, dict[str, Block]]:
    """All blocks, by their kind and name."""
    blocks: dict[str, dict[str, Block]] = {"object": {}, "enum": {}, "operation": {}, "example": {}}
    for path in sorted(FOLDER.glob("*.txt")):
        for number, line in enumerate(path.read_text().splitlines(), 1):
            place = f"proto/http/{path.name}:{number}"
            if not line or line.startswith("#"):
                continue
            if match := HEADING.fullmatch(line):
                kind, name, source, verb, address, doc = match.groups("")
                if name in blocks[kind]:
                    sys.exit(f"{place}: {name} is already declared at {blocks[kind][name].place}")
                block = blocks[kind][name] = Block(name, source, verb, address, doc, place)
            elif not line.startswith("  "):
                sys.exit(f"{place}: expected a heading such as `object Name`, or an indented line")
            elif not line.lstrip().startswith("# "):
                block.lines.append(line.strip())
            elif block.lines:
                block.lines[-1] += line.strip().removeprefix("#")
            else:
                block.doc += line.strip().removeprefix("#")
    return blocks
