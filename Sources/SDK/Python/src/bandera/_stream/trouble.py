"""Explains why the cluster cannot be reached. Performs no I/O."""

from __future__ import annotations

from collections.abc import Iterable

from .._errors import ConfigurationError, Error, NotFoundError, RefusedError, UnauthorizedError, UnavailableError

_REFUSALS = (ConfigurationError, NotFoundError, RefusedError, UnauthorizedError)
_CAUSES_MAX = 3


class Trouble:
    """The failures of all attempts since the flags were last current."""

    def __init__(self) -> None:
        self._failures: dict[str, str] = {}
        self.refusal: Error | None = None
        """The first failure that the same attempt would repeat. It says more than any unreachable node."""

    def add(self, url: str, error: Error) -> None:
        """Notes a failed attempt."""
        self._failures[url] = f"{url}: {error}"
        if self.refusal is None and isinstance(error, _REFUSALS):
            self.refusal = type(error)(self._failures[url])

    @property
    def causes(self) -> str:
        """The last failures of a few nodes."""
        return "; ".join(sorted(self._failures.values())[:_CAUSES_MAX])

    def have_all_failed(self, urls: Iterable[str]) -> bool:
        """Returns whether every node was tried."""
        return all(url in self._failures for url in urls)

    def problem(self, urls: Iterable[str]) -> Error | None:
        """Returns the problem to tell: a refusal at once, and other failures when every node was tried."""
        if self.refusal is None and self.have_all_failed(urls):
            return UnavailableError(f"no up-to-date node can be reached: {self.causes}")
        return self.refusal
