"""The flags and segments of an environment at one revision."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, TypeVar

from .definitions import Definition, FlagDefinition, Name, SegmentDefinition
from .documents import Document, elements

_D = TypeVar("_D", FlagDefinition, SegmentDefinition)


@dataclass(slots=True)
class Update:
    """Changes that take effect together. `None` removes a flag or a segment."""

    flags: dict[str, FlagDefinition | None] = field(default_factory=dict)
    segments: dict[str, SegmentDefinition | None] = field(default_factory=dict)
    is_snapshot: bool = False
    """Whether all other flags and segments are removed."""
    is_urgent: bool = False
    revision: int = 0
    event_id: str | None = None

    def add_all(self, document: Document) -> None:
        """Adds the `flags` and `segments` of a JSON object."""
        self.flags.update((flag.key, flag) for flag in map(FlagDefinition, elements(document, "flags", dict)))
        self.segments.update((each.key, each) for each in map(SegmentDefinition, elements(document, "segments", dict)))


@dataclass(frozen=True, slots=True, repr=False)
class Ruleset:
    """Flags and segments that never change, so that evaluations need no lock."""

    flags: Mapping[str, FlagDefinition] = field(default_factory=dict)
    segments: Mapping[str, SegmentDefinition] = field(default_factory=dict)
    revision: int = 0
    event_id: str | None = None
    """The place in the stream at which to resume."""
    measured: frozenset[str] = frozenset()
    """The keys of the flags that have a phase."""
    unsupported: frozenset[Name] = frozenset()
    """The definitions of a later level."""
    uncompiled: frozenset[Name] = frozenset()
    """The definitions that have a pattern without a program."""
    dependents: Mapping[Name, frozenset[Name]] = field(default_factory=dict)

    def apply(self, update: Update) -> tuple[Ruleset, list[str]]:
        """Returns the ruleset after an update, and the sorted keys of the flags whose values can have changed."""
        flags, old_flags, new_flags = _merge(self.flags, update.flags, update.is_snapshot)
        segments, old_segments, new_segments = _merge(self.segments, update.segments, update.is_snapshot)
        old: list[Definition[Any]] = [*old_flags, *old_segments]
        new: list[Definition[Any]] = [*new_flags, *new_segments]
        ruleset = Ruleset(
            flags,
            segments,
            update.revision,
            update.event_id,
            measured=self.measured - {flag.key for flag in old_flags} | {flag.key for flag in new_flags if flag.has_phase},
            unsupported=self.unsupported - _names(old) | _names(each for each in new if not each.is_supported),
            uncompiled=self.uncompiled - _names(old) | _names(each for each in new if each.lacks_program),
            dependents=_relink(self.dependents, old, new),
        )
        return ruleset, ruleset._affected_flags(_names(old + new))

    def _affected_flags(self, changed: set[Name]) -> list[str]:
        pending = list(changed)
        while pending:
            for dependent in self.dependents.get(pending.pop(), ()):
                if dependent not in changed:
                    changed.add(dependent)
                    pending.append(dependent)
        return sorted(key for kind, key in changed if kind == "flag")


def _names(definitions: Iterable[Definition[Any]]) -> set[Name]:
    return {(definition.kind, definition.key) for definition in definitions}


def _merge(
    current: Mapping[str, _D], changes: Mapping[str, _D | None], is_snapshot: bool
) -> tuple[Mapping[str, _D], list[_D], list[_D]]:
    """Returns the merged definitions, those that are gone or replaced, and those that are new."""
    old = [definition for key, definition in current.items() if key not in changes] if is_snapshot else []
    new = []
    for key, after in changes.items():
        before = current.get(key)
        # An equal definition stays, because it may be compiled already.
        if before and after and before.text == after.text:
            continue
        if before:
            old.append(before)
        if after:
            new.append(after)
    if not old and not new:
        return current, old, new
    merged = dict(current)
    for definition in old:
        if changes.get(definition.key) is None:
            del merged[definition.key]
    merged.update((definition.key, definition) for definition in new)
    return merged, old, new


def _relink(
    dependents: Mapping[Name, frozenset[Name]], old: list[Definition[Any]], new: list[Definition[Any]]
) -> Mapping[Name, frozenset[Name]]:
    removed, added = _links(old), _links(new)
    if removed == added:
        return dependents
    relinked = dict(dependents)
    for name in removed.keys() | added.keys():
        if names := relinked.pop(name, frozenset()) - removed[name] | added[name]:
            relinked[name] = names
    return relinked


def _links(definitions: list[Definition[Any]]) -> defaultdict[Name, set[Name]]:
    links = defaultdict(set)
    for definition in definitions:
        for dependency in definition.dependencies:
            links[dependency].add((definition.kind, definition.key))
    return links
