"""The public value types."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from types import SimpleNamespace
from typing import Any, ClassVar, Generic, Protocol, TypeAlias, TypeVar

from ._errors import Error

JSON: TypeAlias = bool | int | float | str | Sequence["JSON"] | Mapping[str, "JSON"] | None
"""The value of a flag. Lists and objects are a `list` and a `dict` that belong to the caller."""

Context: TypeAlias = Mapping[str, object]
"""The user that a flag is evaluated for: `targetingKey`, `company`, `plan`, `role`, `region` and any attributes."""


class _Dataclass(Protocol):
    __dataclass_fields__: ClassVar[dict[str, Any]]


class _AttrsClass(Protocol):
    __attrs_attrs__: ClassVar[Any]


class _NamedTuple(Protocol):
    def _asdict(self) -> Any: ...


class _PydanticModel(Protocol):
    def model_dump(self) -> Any: ...


class _DjangoModel(Protocol):
    def get_deferred_fields(self) -> Any: ...


ContextLike: TypeAlias = Context | SimpleNamespace | _Dataclass | _AttrsClass | _NamedTuple | _PydanticModel | _DjangoModel
"""A context, or an object whose fields are one."""

_T_co = TypeVar("_T_co", covariant=True)


class _StringEnum(str, Enum):
    """`enum.StrEnum`, which Python 3.10 lacks."""

    def __str__(self) -> str:
        return str(self.value)


class Reason(_StringEnum):
    """The reason for the result of an evaluation, in the terms of OpenFeature."""

    STATIC = "STATIC"
    TARGETING_MATCH = "TARGETING_MATCH"
    SPLIT = "SPLIT"
    DEFAULT = "DEFAULT"
    DISABLED = "DISABLED"
    PREREQUISITE_FAILED = "PREREQUISITE_FAILED"
    CACHED = "CACHED"
    STALE = "STALE"
    ERROR = "ERROR"


class ErrorCode(_StringEnum):
    """The reason why an evaluation returned the caller's default."""

    FLAG_NOT_FOUND = "FLAG_NOT_FOUND"
    TYPE_MISMATCH = "TYPE_MISMATCH"
    TARGETING_KEY_MISSING = "TARGETING_KEY_MISSING"
    INVALID_CONTEXT = "INVALID_CONTEXT"
    PROVIDER_NOT_READY = "PROVIDER_NOT_READY"
    GENERAL = "GENERAL"


class State(_StringEnum):
    """The freshness of a client's flags."""

    NOT_READY = "not_ready"
    """The client has no flags."""
    LIVE = "live"
    """The flags are current."""
    CACHED = "cached"
    """The flags are from the last-known-good file."""
    STALE = "stale"
    """The flags are older than `stale_after` or from a cut-off node, the token is refused, or the client is closed."""


class EventKind(_StringEnum):
    """The kind of an `Event`."""

    READY = "ready"
    """The flags are current, for the first time or again."""
    CHANGED = "changed"
    STALE = "stale"
    ERROR = "error"


@dataclass(frozen=True)
class Flag(Generic[_T_co]):
    """The key of a flag, and its default. The type of the default selects the type of the value.

    Example::

        SEATS = bandera.Flag("seats", 5)
        seats = flags.value(SEATS, user)
    """

    key: str
    default: _T_co


@dataclass(frozen=True)
class Details(Generic[_T_co]):
    """The result of an evaluation. After an error, `value` is the caller's default and there is no variant."""

    key: str
    value: _T_co
    variant: str | None
    reason: Reason
    error_code: ErrorCode | None = None
    error_message: str | None = None
    revision: int = 0
    """The revision of the environment at which the flag was evaluated."""
    flag_metadata: Mapping[str, str | int] = field(default_factory=dict)
    """The flag's `name`, `owner`, `tags` (with commas), `temporary_until` and `revision`, where it has them."""


@dataclass(frozen=True)
class Event:
    """A change of a client's flags or state."""

    kind: EventKind
    revision: int
    flags: tuple[str, ...] = ()
    """The keys of the flags whose values can have changed, also through segments and prerequisites.

    A `changed` event without keys replaces events that a slow listener missed: any flag can have changed.
    """
    error: Error | None = None


@dataclass(frozen=True)
class Node:
    """A node of the cluster. Its ID and region are known once it, or another node, has answered."""

    url: str
    id: int | None = None
    region: str = ""
