"""Flags and segments as a ruleset stores them."""

from __future__ import annotations

import json
from typing import ClassVar, Generic, TypeVar

from .clauses import CompiledSegment, lacks_program, segment_keys
from .documents import Document, elements, member, required
from .flags import CompiledFlag
from .outcomes import UnsupportedError

LEVEL = 2
"""The evaluation level that this SDK implements."""

# The kind and the key of a definition, such as `("segment", "pilots")`.
Name = tuple[str, str]

_Compiled = TypeVar("_Compiled", CompiledFlag, CompiledSegment)
_encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode


class Definition(Generic[_Compiled]):
    """A flag or a segment, which is compiled when an evaluation first needs it.

    It is kept as JSON text, which takes a fraction of the memory of dictionaries, and no time of the garbage collector.
    """

    __slots__ = ("_compiled", "dependencies", "is_supported", "key", "lacks_program", "revision", "text")
    kind: ClassVar[str]

    def __init__(self, document: Document) -> None:
        self.key = required(document, "key", str)
        self.revision = member(document, "revision", 0)
        self.is_supported = member(document, "level", 1) <= LEVEL
        # The members of a later level can have any form.
        self.dependencies, self.lacks_program = _survey(document) if self.is_supported else ((), False)
        self.text = _encode(document)
        self._compiled: _Compiled | str | None = None

    def compiled(self) -> _Compiled:
        """Returns the compiled form.

        Raises:
            UnsupportedError: The definition is invalid, or of a later level.
        """
        if self._compiled is None:
            self._compiled = self._compiled_or_problem()
        if isinstance(self._compiled, str):
            raise UnsupportedError(self._compiled)
        return self._compiled

    def _compiled_or_problem(self) -> _Compiled | str:
        if not self.is_supported:
            return f"the {self.kind} '{self.key}' needs a later version of the SDK"
        try:
            return self._compile(json.loads(self.text))
        except ValueError as error:
            return f"the {self.kind} '{self.key}' is not valid: {error}"

    def _compile(self, document: Document) -> _Compiled:
        raise NotImplementedError


class FlagDefinition(Definition[CompiledFlag]):
    """A flag."""

    __slots__ = ("has_phase", "is_client_side")
    kind = "flag"

    def __init__(self, document: Document) -> None:
        if document.get("archived") is True:
            # It is not found, whatever its level.
            document = {name: document.get(name) for name in ("key", "revision", "archived")}
        super().__init__(document)
        self.has_phase = self.is_supported and document.get("phase") is not None
        is_hidden = document.get("archived") or document.get("status") in (None, "draft")
        self.is_client_side = document.get("client_side") is not False and not is_hidden

    def _compile(self, document: Document) -> CompiledFlag:
        return CompiledFlag(document)


class SegmentDefinition(Definition[CompiledSegment]):
    """A segment."""

    __slots__ = ()
    kind = "segment"

    def _compile(self, document: Document) -> CompiledSegment:
        return CompiledSegment(document)


def _survey(document: Document) -> tuple[tuple[Name, ...], bool]:
    """Returns the dependencies of a definition, and whether one of its patterns has no program."""
    is_lacking = False
    names = {("flag", member(prerequisite, "flag", "")) for prerequisite in elements(document, "prerequisites", dict)}
    for rule in elements(document, "rules", dict):
        for clause in elements(rule, "clauses", dict):
            is_lacking = is_lacking or lacks_program(clause)
            for key in segment_keys(clause):
                names.add(("segment", key))
    return tuple(names), is_lacking
