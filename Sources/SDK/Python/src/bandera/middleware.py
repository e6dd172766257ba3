"""Middleware that sets the context of each request, and reports its latency and its error for each flag that it reads.

Example::

    app.wsgi_app = WSGIMiddleware(app.wsgi_app, flags, lambda environ: {"targetingKey": environ.get("REMOTE_USER")})
"""

from __future__ import annotations

import logging
from collections.abc import Awaitable, Callable, Iterable, Iterator, MutableMapping, Sized
from typing import Any, Generic, TypeVar

from ._context import current_context, is_readable, readable
from ._errors import ConfigurationError
from ._evaluation.scope import Attributes
from ._flags import Flags
from ._process import log
from ._settings import valid_seconds
from ._types import ContextLike
from ._usage.requests import Request, current_request

__all__ = ["ASGIMiddleware", "WSGIMiddleware"]

_Message = MutableMapping[str, Any]
_Receive = Callable[[], Awaitable[_Message]]
_Send = Callable[[_Message], Awaitable[None]]
_App = TypeVar("_App")
_Result = TypeVar("_Result")

# gunicorn kills a worker after 30 seconds, and a report can wait for 5.
_TIMEOUT = 20
_CLIENT_CLOSED_REQUEST = 499
# The status of a WebSocket's handshake, by the message that answers it.
_HANDSHAKES = {"websocket.accept": 101, "websocket.close": 403}


def _is_server_error(status: int | None, exception: BaseException | None) -> bool:
    return exception is not None or (status is not None and status >= 500)


class _Middleware(Generic[_App, _Result]):
    def __init__(
        self,
        app: _App,
        flags: Flags,
        context: Callable[[Any], _Result],
        *,
        is_error: Callable[[int | None, BaseException | None], bool] = _is_server_error,
        timeout: float = _TIMEOUT,
    ) -> None:
        """Wraps an application.

        Args:
            app: The application.
            flags: The client whose evaluations are reported.
            context: Returns the context of a request. If it raises, the request has an empty context.
            is_error: Returns whether a request has failed, from its status and its exception. Either can be `None`.
            timeout: The seconds after which a request whose response has not begun counts as an error. It is not interrupted.

        Raises:
            ConfigurationError: An argument is invalid.
        """
        if not isinstance(flags, Flags):
            raise ConfigurationError("flags: a client is required")
        for name, function in {"context": context, "is_error": is_error}.items():
            if not callable(function):
                raise ConfigurationError(f"{name}: a function is required")
        self.app = app
        self._flags = flags
        self._context = context
        self._is_error = is_error
        self._timeout = valid_seconds("timeout", timeout, 0.001)
        self._failed_functions: set[str] = set()

    def _begin(self) -> _Exchange:
        store = self._flags._current_store()
        return _Exchange(Request(store.recorder, store.now, self._timeout) if store.recorder else None, self._judge)

    def _judge(self, status: int | None, exception: BaseException | None) -> bool:
        try:
            return bool(self._is_error(status, exception))
        except Exception:
            self._log_failure("is_error")
            return _is_server_error(status, exception)

    def _log_failure(self, function: str) -> None:
        if function not in self._failed_functions:
            self._failed_functions.add(function)
            log(logging.ERROR, "Feature flags: the middleware's function '%s' failed (logged once)", function, exc_info=True)


class _Exchange:
    """A request and its response. Inside `with`, evaluations belong to it."""

    def __init__(self, request: Request | None, judge: Callable[[int | None, BaseException | None], bool]) -> None:
        self.request = request
        self.status: int | None = None
        self._is_client_gone = False
        self._context: Attributes | None = None
        self._judge = judge

    def set_context(self, context: object) -> None:
        if context is not None and not is_readable(context):
            raise TypeError(f"a context must be a mapping, a dataclass or a model, not {type(context).__name__}")
        self._context = None if context is None else readable(context)

    def lose_client(self) -> None:
        self.set_status(self.status or _CLIENT_CLOSED_REQUEST)
        self._is_client_gone = True

    def set_status(self, status: int | None) -> None:
        # Frameworks answer a disconnection with an exception and the status 500.
        if not self._is_client_gone:
            self.status = status

    def begin_response(self) -> None:
        """Call it at the first chunk: frameworks set the status before a stream's code runs."""
        if self.request:
            self.request.begin_response()

    def end(self, exception: BaseException | None = None) -> None:
        request, self.request = self.request, None
        if request:
            request.end(is_error=self._judge(self.status, None if self._is_client_gone else exception))

    def __enter__(self) -> None:
        # It replaces the surrounding context: a server can start a request from the task of another user's request.
        self._tokens = current_context.set(self._context), current_request.set(self.request)

    def __exit__(self, *exception: object) -> None:
        current_context.reset(self._tokens[0])
        current_request.reset(self._tokens[1])


class ASGIMiddleware(_Middleware[Callable[..., Awaitable[None]], ContextLike | Awaitable[ContextLike | None] | None]):
    """For FastAPI, Starlette, Django and other ASGI applications. `context` takes the scope, and can be `async`."""

    async def __call__(self, scope: _Message, receive: _Receive, send: _Send) -> None:
        """Handles a request or a WebSocket."""
        if scope["type"] not in ("http", "websocket"):
            return await self.app(scope, receive, send)
        exchange = self._begin()
        try:
            context: object = self._context(scope)
            exchange.set_context(await context if isinstance(context, Awaitable) else context)
        except Exception:
            self._log_failure("context")

        async def watch_receive() -> _Message:
            message = await receive()
            if message.get("type") in ("http.disconnect", "websocket.disconnect"):
                exchange.lose_client()
            return message

        async def watch_send(message: _Message) -> None:
            kind = message.get("type", "")
            if kind.endswith("http.response.start"):
                exchange.set_status(message.get("status"))
            elif status := exchange.status or _HANDSHAKES.get(kind):
                exchange.set_status(status)
                exchange.begin_response()
            try:
                await send(message)
            except OSError:
                exchange.lose_client()
                raise
            # Background tasks run after the response, inside the application's call.
            if kind.endswith("http.response.body") and not message.get("more_body"):
                exchange.end()

        try:
            with exchange:
                await self.app(scope, watch_receive, watch_send)
        except BaseException as error:
            # An outer timeout cancels the application, and `CancelledError` is no `Exception`.
            exchange.end(error)
            raise
        # The server answers for an application that has not.
        exchange.set_status(exchange.status or 500)
        exchange.end()


class WSGIMiddleware(_Middleware[Callable[..., Iterable[bytes]], ContextLike | None]):
    """For Flask, Django and other WSGI applications. `context` takes the environ."""

    def __call__(self, environ: dict[str, Any], start_response: Callable[..., Any]) -> Iterable[bytes]:
        """Handles a request."""
        exchange = self._begin()
        try:
            exchange.set_context(self._context(environ))
        except Exception:
            self._log_failure("context")
        if environ.get("HTTP_UPGRADE", "").lower() == "websocket":
            # Its handler takes over the socket, so neither its response nor its end is visible here.
            exchange.request = None

        def watch_start(status: str, *arguments: Any, **keywords: Any) -> Any:
            write = start_response(status, *arguments, **keywords)
            exchange.set_status(int(status[:3]) if status[:3].isdecimal() else None)

            def watch_write(chunk: bytes) -> Any:
                exchange.begin_response()
                return write(chunk)

            return watch_write

        body = _run(exchange, lambda: self.app(environ, watch_start))
        # Servers use the length of a list for Content-Length, and recognize their file wrapper for sendfile.
        if isinstance(body, Sized) or type(body) is environ.get("wsgi.file_wrapper"):
            exchange.end()
            return body
        return _Body(body, exchange)


class _Body:
    """A WSGI response whose code runs as a part of its request."""

    def __init__(self, body: Iterable[bytes], exchange: _Exchange) -> None:
        self._body = body
        self._exchange = exchange

    def __iter__(self) -> Iterator[bytes]:
        chunks = _run(self._exchange, lambda: iter(self._body))
        while (chunk := _run(self._exchange, lambda: next(chunks, None))) is not None:
            self._exchange.begin_response()
            yield chunk
        self._exchange.end()

    def close(self) -> None:
        _run(self._exchange, getattr(self._body, "close", lambda: None))
        self._exchange.end()


def _run(exchange: _Exchange, code: Callable[[], _Result]) -> _Result:
    """Runs code of a WSGI application."""
    try:
        with exchange:
            return code()
    except BaseException as error:
        # gunicorn ends a worker that hangs with `SystemExit`, and gevent's `Timeout` is no `Exception` either.
        exchange.end(error)
        raise
