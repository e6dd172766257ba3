"""A JSON file of flags, for development and tests."""

from __future__ import annotations

import json
from typing import Any, NoReturn, TypeVar

from .._errors import ConfigurationError
from .._evaluation.definitions import FlagDefinition, SegmentDefinition
from .._evaluation.documents import Document, DocumentError, elements, member, optional
from .._evaluation.outcomes import UnsupportedError
from .._evaluation.ruleset import Update
from .._evaluation.serving import Variations
from .text import decode_text, read_bytes

_BYTES_MAX = 256 << 20
_NESTING_MAX = 64
_STATUSES = ("draft", "active", "paused", "completed", "rolled_back")
_MEMBERS = {"flags", "segments", "values", "environment"}
_EXPORTED_MEMBERS = {"exported", "organization", "organizations", "environments", "plans", "companies", "ignore", "$schema"}

_D = TypeVar("_D", FlagDefinition, SegmentDefinition)


def read_flag_file(path: str, environment: str | None) -> Update:
    """Reads `values`, and `flags` and `segments` as `bandera export -o json --compiled` writes them.

    Raises:
        ConfigurationError: The file cannot be used. The message names the cause.
    """
    try:
        return _snapshot(_parse(decode_text(read_bytes(path, _BYTES_MAX))), environment)
    except (RecursionError, ValueError) as error:
        cause = "it is nested too deeply" if isinstance(error, RecursionError) else error
        raise ConfigurationError(f"flag_file: cannot use the flags in {path}: {cause}") from None


def constant_flag(key: str, value: Any) -> dict[str, Any]:
    """Returns the definition of a flag that gives everybody one value."""
    variations = [{"name": "value", "value": value}]
    return {"key": key, "enabled": True, "status": "active", "rollout_percentage": 100, "variations": variations}


def checked_definition(kind: type[_D], document: Document) -> _D:
    """Compiles a definition that no node has validated. Raises `ValueError` if it could never give a value."""
    definition = kind(document)
    if not definition.is_supported:
        return definition
    try:
        definition.compiled()
    except UnsupportedError as error:
        raise DocumentError(str(error)) from None
    if kind is FlagDefinition:
        if member(document, "status", "draft") not in _STATUSES:
            raise DocumentError(f"the status of the flag '{definition.key}' must be one of {', '.join(_STATUSES)}")
        if not Variations(document).is_complete:
            raise DocumentError(f"the flag '{definition.key}' lacks its on or off variation")
        for variation in elements(document, "variations", dict):
            if variation.get("value") is None or _is_nested_deeper(variation["value"], _NESTING_MAX):
                raise DocumentError(f"a value of the flag '{definition.key}' is null or nested too deeply")
    return definition


def _is_nested_deeper(value: Any, levels: int) -> bool:
    children = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return any(levels == 0 or _is_nested_deeper(child, levels - 1) for child in children)


def _parse(text: str) -> Document:
    if not text.lstrip().startswith("{"):
        raise DocumentError("it is not a JSON object; write one, for example with 'bandera export -o json --compiled'")
    try:
        document: Document = json.loads(text, object_pairs_hook=_object, parse_constant=_reject_constant)
    except json.JSONDecodeError as error:
        raise DocumentError(f"it is not valid JSON at line {error.lineno}, column {error.colno}: {error.msg}") from None
    if unknown := document.keys() - _MEMBERS - _EXPORTED_MEMBERS:
        raise DocumentError(f"the member '{min(unknown)}' is unknown; flags belong in 'values' or 'flags'")
    return document


def _object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    members: dict[str, Any] = {}
    for name, value in pairs:
        if name in members:
            raise DocumentError(f"the member '{name}' is there twice")
        members[name] = value
    return members


def _reject_constant(name: str) -> NoReturn:
    raise DocumentError(f"{name} is not a number in JSON")


def _snapshot(document: Document, wanted: str | None) -> Update:
    own = optional(document, "environment", str)
    environment = wanted or own
    flags, segments = elements(document, "flags", dict), elements(document, "segments", dict)
    places = {optional(each, "environment", str) or own for each in flags}
    listed = {optional(each, "id", str) for each in elements(document, "environments", dict)}
    if places and not {None, environment} & places and environment not in listed:
        names = ", ".join(sorted(map(str, places)))
        raise DocumentError(f"its flags belong to {names}, and the client's environment is {environment or 'not set'}")

    def definitions(kind: type[_D], documents: list[dict[str, Any]]) -> dict[str, _D | None]:
        by_key: dict[str, _D | None] = {}
        for each in documents:
            if (each.get("environment") or own) in (None, environment):
                definition = checked_definition(kind, each)
                if by_key.setdefault(definition.key, definition) is not definition:
                    raise DocumentError(f"the {kind.kind} '{definition.key}' is there twice")
        return by_key

    update = Update(definitions(FlagDefinition, flags), definitions(SegmentDefinition, segments), is_snapshot=True)
    for key, value in member(document, "values", dict[str, Any]()).items():
        update.flags[key] = checked_definition(FlagDefinition, constant_flag(key, value))
    return update
