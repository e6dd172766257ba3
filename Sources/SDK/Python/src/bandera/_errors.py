"""The errors that a client raises, or sends to its listeners. Evaluations raise none."""

from typing import ClassVar


class Error(Exception):
    """The base of all errors of this package. Messages never contain a token or a context."""

    code: ClassVar[str] = "error"
    """A stable name of the kind of error, for logs and metrics."""


class ConfigurationError(Error, ValueError):
    """A setting cannot work. The message starts with its name."""

    code = "invalid_configuration"


class UnauthorizedError(Error):
    """The cluster rejected the token or its access to the environment, or the client a node's certificate."""

    code = "unauthorized"


class CertificateError(UnauthorizedError):
    """The client rejected a node's certificate."""


class NotFoundError(Error):
    """The environment does not exist."""

    code = "not_found"


class RefusedError(Error):
    """The server rejected a request for another reason."""

    code = "refused"


class UnavailableError(Error):
    """No node could be reached, or none is up to date. The client keeps trying."""

    code = "unavailable"


class CutOffError(UnavailableError):
    """A node says that it is not up to date, in its stream or with the status 503."""


class ProtocolError(Error):
    """A node sent something invalid. The client keeps its flags and tries another node."""

    code = "protocol_violation"


class UnsupportedLevelError(Error):
    """Some flags or segments need a later version of this SDK. The others keep working."""

    code = "unsupported_level"


class UnsupportedPatternError(Error):
    """Some flags or segments have a regular expression without a program. The others keep working."""

    code = "unsupported_pattern"


class ExpiringError(Error):
    """The token expires within 14 days. Nothing has failed yet."""

    code = "expiring"


class CacheError(Error):
    """The last-known-good file cannot be read or written."""

    code = "cache_file"


class UsageError(Error):
    """Counts or events were dropped."""

    code = "usage_dropped"


class TimedOutError(Error, TimeoutError):
    """A timeout passed. The message names the cause if it is known."""

    code = "timed_out"


class ClosedError(Error):
    """The client was closed."""

    code = "shut_down"


def is_token_refused(error: Error | None) -> bool:
    """Returns whether an error stands for the status 401 or 403."""
    return isinstance(error, UnauthorizedError) and not isinstance(error, CertificateError)
