"""Explains why the cluster cannot be reached. Performs no I/O."""

from __future__ import annotations

from collections.abc import Collection

from .._errors import (
    ConfigurationError,
    CutOffError,
    Error,
    NotFoundError,
    RefusedError,
    UnauthorizedError,
    UnavailableError,
    is_token_refused,
)
from .._store import Absence

_REFUSALS = (ConfigurationError, NotFoundError, RefusedError, UnauthorizedError)
_CAUSES_MAX = 3


class Trouble:
    """The last failure of each node since the flags were last current."""

    def __init__(self) -> None:
        self._failures: dict[str, Error] = {}
        self._tried_at: dict[str, float] = {}
        self.refusal: Error | None = None
        """The first failure that the same attempt would repeat. It says more than any unreachable node."""

    def add(self, url: str, error: Error, began_at: float) -> None:
        """Notes a failed attempt."""
        self._failures[url] = type(error)(f"{url}: {error}")
        self._tried_at[url] = max(began_at, self._tried_at.get(url, began_at))
        if self.refusal is None and isinstance(error, _REFUSALS):
            self.refusal = self._failures[url]

    def is_token_refused(self, urls: Collection[str]) -> bool:
        """Returns whether every node refuses the token."""
        return all(is_token_refused(self._failures.get(url)) for url in urls)

    def problem(self, urls: Collection[str]) -> Error | None:
        """Returns the problem to tell: a refusal at once, and other failures when every node was tried."""
        if self.refusal is None and self._have_all_failed(urls):
            return UnavailableError(f"no up-to-date node can be reached: {self._causes()}")
        return self.refusal

    def absence(self, urls: Collection[str]) -> Absence:
        """Returns the explanation for those who wait."""
        if not self._have_all_failed(urls):
            return Absence(self._causes())
        errors = [self._failures[url] for url in urls]
        return Absence(
            self._causes(),
            refusal=next((error for error in errors if isinstance(error, _REFUSALS)), None),
            is_hopeless=any(isinstance(error, (CutOffError, *_REFUSALS)) for error in errors),
            tried_at=min(self._tried_at[url] for url in urls),
        )

    def _causes(self) -> str:
        return "; ".join(sorted(map(str, self._failures.values()))[:_CAUSES_MAX])

    def _have_all_failed(self, urls: Collection[str]) -> bool:
        return all(url in self._failures for url in urls)
