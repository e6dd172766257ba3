"""A double of the client for tests. It needs no cluster, and runs the real evaluator."""

from __future__ import annotations

import json
import os
import threading
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from ._context import combine, flatten, readable
from ._evaluation.definitions import Definition, FlagDefinition, SegmentDefinition
from ._evaluation.outcomes import MISSING_PROGRAM, Outcome
from ._evaluation.ruleset import Ruleset, Update
from ._evaluation.scope import FIELD_NAMES
from ._evaluation.values import child_of, field_of, member_names, plain, plain_time, text_of
from ._files.flag_file import checked_definition, constant_flag, read_flag_file
from ._flags import Flags
from ._mistakes import Mistakes
from ._process import log
from ._store import Store, View
from ._types import Context, ContextLike, Flag, State
from ._usage.requests import Read
from ._values import as_any

__all__ = ["InMemoryFlags", "RecordedEvaluation", "RecordedEvent"]


@dataclass(frozen=True)
class RecordedEvaluation:
    """An evaluation, with its whole context. After an error, it has no value and no variant."""

    key: str
    context: Context
    value: object
    variant: str | None


@dataclass(frozen=True)
class RecordedEvent:
    """A call of `track`, with its whole context."""

    event: str
    context: Context
    flag: str | None = None
    value: float | timedelta | None = None
    variant: str | None = None
    metadata: Mapping[str, object] | None = None


class InMemoryFlags(Flags):
    """Flags that a test sets. A definition that is not valid raises `ValueError`.

    Example::

        flags = InMemoryFlags({"theme": "light"})
        flags.set("theme", "dark", where={"plan": "PREMIUM"})
    """

    def __init__(
        self,
        values: Mapping[str, object] | None = None,
        *,
        flag_file: str | os.PathLike[str] | None = None,
        environment: str | None = None,
        context: ContextLike | None = None,
    ) -> None:
        """Starts with the flags of a file, which is read once, and with values for everybody."""
        self.evaluations: list[RecordedEvaluation] = []
        """The evaluations so far, except those of `all_values`."""
        self.tracked: list[RecordedEvent] = []
        """The events so far."""
        self.time: datetime | None = None
        """The time at which the dates of flags are evaluated, instead of now."""
        self._context = None if context is None else readable(context)
        self._store = _Store(self)
        self._lock = threading.RLock()
        self._ruleset = Ruleset()
        self._publish(Update() if flag_file is None else read_flag_file(os.fspath(flag_file), environment))
        for key, value in (values or {}).items():
            self.set(key, value)

    def set(self, flag: str | Flag[object], value: object, *, where: Context | None = None) -> None:
        """Gives everybody a value, or only the contexts that have all attributes of `where`.

        `where` adds a first rule to the flag; a list in it means any of its elements, and a mapping names members of an
        attribute. If the flag does not exist, the other contexts get the default of a `Flag`, or false.
        """
        key = flag.key if isinstance(flag, Flag) else flag
        if where is None:
            self.define_flag(constant_flag(key, value))
            return
        with self._lock:
            if key in self._ruleset.flags:
                document = json.loads(self._ruleset.flags[key].text)
            elif isinstance(flag, Flag) or isinstance(value, bool):
                document = constant_flag(key, flag.default if isinstance(flag, Flag) else False)
            else:
                raise ValueError(f"set a value of '{key}' for everybody first")
            self.define_flag(_with_first_rule(document, value, where))

    def define_flag(self, definition: Mapping[str, object]) -> None:
        """Adds or replaces a flag, in the form of `bandera export -o json --compiled`."""
        flag = checked_definition(FlagDefinition, _document(definition))
        _check_programs(flag)
        self._publish(Update(flags={flag.key: flag}))

    def define_segment(self, definition: Mapping[str, object]) -> None:
        """Adds or replaces a segment, in the form of `bandera export -o json --compiled`."""
        segment = checked_definition(SegmentDefinition, _document(definition))
        _check_programs(segment)
        self._publish(Update(segments={segment.key: segment}))

    def remove(self, flag: str | Flag[object]) -> None:
        """Removes a flag, so that evaluations return their default and `FLAG_NOT_FOUND`."""
        self._publish(Update(flags={flag.key if isinstance(flag, Flag) else flag: None}))

    def set_state(self, state: State) -> None:
        """Simulates a client that has no flags, uses its last-known-good file, or has lost its connection."""
        with self._lock:
            self._store.view = View(None if state is State.NOT_READY else self._ruleset, state)
            self._store.announce_state()

    def track(
        self,
        event: str,
        context: ContextLike | None = None,
        *,
        flag: str | Flag[object] | None = None,
        value: float | timedelta | None = None,
        variant: str | None = None,
        metadata: Mapping[str, object] | None = None,
    ) -> None:
        """Adds an event to `tracked`."""
        key = flag.key if isinstance(flag, Flag) else flag
        self.tracked.append(RecordedEvent(event, flatten(combine(context, self._context)), key, value, variant, metadata))

    def _current_store(self) -> Store:
        return self._store

    def _evaluate(self, key: str, context: ContextLike | None) -> tuple[Outcome, View, Read | None]:
        outcome, view, read = super()._evaluate(key, context)
        whole = flatten(combine(context, self._context))
        self.evaluations.append(RecordedEvaluation(key, whole, as_any(outcome.value), outcome.variant))
        return outcome, view, read

    def _publish(self, update: Update) -> None:
        with self._lock:
            update.revision = self._ruleset.revision + 1
            self._ruleset = self._ruleset.apply(update)[0]
            if self.state is not State.NOT_READY:
                self._store.publish(update, self.state)


class _Store(Store):
    """A store whose time a test can set, and that logs at once."""

    def __init__(self, flags: InMemoryFlags) -> None:
        super().__init__(View(Ruleset(), State.LIVE))
        self._flags = flags
        # A test reads the log right after its call.
        self.mistakes = Mistakes(log)

    def now(self) -> int:
        return super().now() if self._flags.time is None else int(plain_time(self._flags.time))


def _document(definition: Mapping[str, object]) -> dict[str, Any]:
    def convert(value: object) -> object:
        converted = dict(value) if isinstance(value, Mapping) else plain(value)
        if converted is value:
            raise ValueError(f"a {type(value).__name__} is not a JSON value")
        return converted

    document: dict[str, Any] = json.loads(json.dumps(definition, default=convert, allow_nan=False))
    return document


def _check_programs(definition: Definition[Any]) -> None:
    if definition.lacks_program:
        raise ValueError(f"in the {definition.kind} '{definition.key}', {MISSING_PROGRAM}")


def _clauses(attribute: str, wanted: object) -> Iterator[dict[str, object]]:
    wanted = plain(wanted)
    if attribute not in FIELD_NAMES and (names := member_names(wanted)):
        path = attribute if attribute.startswith("/") else _step(attribute)
        for name in names:
            yield from _clauses(path + _step(name), child_of(wanted, name))
        return
    convert = field_of if attribute in FIELD_NAMES else plain
    values = [convert(each) for each in (wanted if isinstance(wanted, list) else [wanted])]
    if not values or any(text_of(value) is None for value in values):
        raise ValueError(f"no context can match '{attribute}': give a string, a number, a Boolean or a list of them")
    yield {"attribute": attribute, "operator": "in", "values": values}


def _step(name: object) -> str:
    if not isinstance(name, str):
        raise ValueError(f"no context can match the name {name!r}: give a string")
    return "/" + name.replace("~", "~0").replace("/", "~1")


def _with_first_rule(flag: dict[str, Any], value: object, where: Context) -> dict[str, Any]:
    variations = flag.get("variations") or [{"name": "on", "value": True}, {"name": "off", "value": False}]
    name = f"value-{len(variations) + 1}"
    clauses = [clause for attribute in where for clause in _clauses(attribute, where[attribute])]
    return flag | {
        "off_variation": flag.get("off_variation") or variations[-1]["name"],
        "variations": [*variations, {"name": name, "value": value}],
        "rules": [{"clauses": clauses, "serve": {"variation": name}}, *(flag.get("rules") or [])],
    }
