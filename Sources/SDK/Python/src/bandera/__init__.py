"""Bandera's server SDK: feature flags that are evaluated in memory, with every change pushed.

Example::

    flags = bandera.Client.from_environment()
    flags.wait_until_ready()
    if flags.is_enabled("new_menu", {"targetingKey": "ana"}):
        ...
"""

from pkgutil import extend_path as _extend_path

from ._client import Client
from ._context import use_context
from ._errors import (
    CacheError,
    ClosedError,
    ConfigurationError,
    Error,
    ExpiringError,
    NotFoundError,
    ProtocolError,
    RefusedError,
    TimedOutError,
    UnauthorizedError,
    UnavailableError,
    UnsupportedLevelError,
    UnsupportedPatternError,
    UsageError,
)
from ._flags import Flags
from ._types import JSON, Context, ContextLike, Details, ErrorCode, Event, EventKind, Flag, Node, Reason, State
from ._values import Values
from ._version import VERSION

__version__ = VERSION
# The code that protoc generates for gRPC is also in a package `bandera`, in another folder.
__path__ = _extend_path(__path__, __name__)

__all__ = [
    "JSON",
    "CacheError",
    "Client",
    "ClosedError",
    "ConfigurationError",
    "Context",
    "ContextLike",
    "Details",
    "Error",
    "ErrorCode",
    "Event",
    "EventKind",
    "ExpiringError",
    "Flag",
    "Flags",
    "Node",
    "NotFoundError",
    "ProtocolError",
    "Reason",
    "RefusedError",
    "State",
    "TimedOutError",
    "UnauthorizedError",
    "UnavailableError",
    "UnsupportedLevelError",
    "UnsupportedPatternError",
    "UsageError",
    "Values",
    "use_context",
]
