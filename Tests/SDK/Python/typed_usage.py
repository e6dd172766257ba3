"""The types that callers see. `check` runs mypy on this file."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Final, Literal

from typing_extensions import assert_type

import bandera
from bandera.middleware import ASGIMiddleware, WSGIMiddleware

MENU: Final[bandera.Flag[bool]] = bandera.Flag("menu", False)
SEARCH: Final[bandera.Flag[Literal["words", "semantic"]]] = bandera.Flag("search", "words")
RATIO: Final[bandera.Flag[float]] = bandera.Flag("ratio", 2.0)
LIMITS: Final[bandera.Flag[bandera.JSON]] = bandera.Flag("limits", {"seats": 5, "regions": ["MX"], "note": None})


@dataclass
class User:
    targeting_key: str


def use(flags: bandera.Flags, user: dict[str, str]) -> None:
    assert_type(flags.is_enabled(MENU, user), bool)
    assert_type(flags.value(SEARCH, user), Literal["words", "semantic"])
    assert_type(flags.value(RATIO), float)
    assert_type(flags.value(LIMITS, user), bandera.JSON)
    assert_type(flags.value("seats", user, default=5), int)
    assert_type(flags.details("theme", default="light"), bandera.Details[str])
    assert_type(flags.details("theme").value, bandera.JSON)
    flags.track("click", user, flag=SEARCH)
    flags.is_enabled(MENU, User("ana"))
    flags.is_enabled(MENU, "ana")  # type: ignore[arg-type]
    flags.is_enabled(SEARCH)  # type: ignore[arg-type]
    bandera.Client.from_environment(stale_after="long")  # type: ignore[arg-type]


def wrap(flags: bandera.Flags, asgi: Callable[..., Awaitable[None]], wsgi: Callable[..., list[bytes]]) -> None:
    async def user(scope: dict[str, str]) -> dict[str, str]:
        return {"targetingKey": scope["user"]}

    asgi = ASGIMiddleware(asgi, flags, user, is_error=lambda status, exception: status == 429)
    WSGIMiddleware(wsgi, flags, lambda environ: None, timeout=5)
    WSGIMiddleware(wsgi, flags, user)  # type: ignore[arg-type]
