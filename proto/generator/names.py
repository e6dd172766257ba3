"""How names and comments look in C and in Swift."""

import re
import textwrap


def camel(name: str) -> str:
    """`at_least` as `atLeast`."""
    first, *others = name.lower().split("_")
    return first + "".join(part.capitalize() for part in others)


def words(name: str) -> str:
    """`WriteRequest` as `write request`."""
    return re.sub(r"(?<=[a-z])(?=[A-Z])", " ", name.rpartition(".")[2]).lower()


def lowered(name: str) -> str:
    """A message's name as protoc-c writes it in its functions."""
    parts = (re.sub(r"(?<=[a-z])(?=[A-Z])", "_", part).lower() for part in name.split("."))
    return "__".join(parts)


def c_type(name: str) -> str:
    """A message's or an enum's name as protoc-c writes it in its types."""
    return "__".join(part[:1].upper() + part[1:] for part in name.split("."))


def constant(name: str) -> str:
    """What a message's limit is called."""
    plain = name.rpartition(".")[2]
    return plain[:1].lower() + plain[1:]


def comment(doc: str) -> list[str]:
    """A documentation comment: the first sentence, a blank line, the others."""
    parts = re.split(r"(?<=[A-Za-z0-9`)%]\.)\s+", " ".join(doc.split()), maxsplit=1)
    paragraphs = ["\n".join(textwrap.wrap(part, 88)) for part in parts if part]
    return [f"/// {line}".rstrip() for line in "\n\n".join(paragraphs).splitlines()]


def deprecation() -> list[str]:
    """Deprecates a declaration for applications; Package.swift sets the condition."""
    message = "This type is not part of the SDK, and will become internal."
    return ["#if BANDERA_IS_DEPENDENCY", f'@available(*, deprecated, message: "{message}")', "#endif"]
