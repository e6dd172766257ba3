"""The client."""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, TypedDict

from . import _process, _settings
from ._context import is_readable, readable
from ._errors import ConfigurationError
from ._flags import Flags
from ._session import Session, open_session
from ._settings import ClusterSettings, FileSettings, PathLike
from ._store import Store
from ._types import ContextLike, Node
from ._uvicorn import close_with_uvicorn

if TYPE_CHECKING:
    from typing_extensions import Unpack


class Options(TypedDict, total=False):
    """The arguments of `Client`, for `Client.from_environment`."""

    urls: str | Sequence[str]
    environment: str | None
    token: str | Callable[[], str] | None
    token_file: PathLike | None
    application: str | None
    region: str | None
    ca_file: PathLike | None
    cache_file: PathLike | None
    flag_file: PathLike | None
    context: ContextLike | None
    proxy: str | None
    discover: bool
    usage: bool
    report_interval: float
    stale_after: float
    home_stable_for: float


class Client(Flags):
    """The flags of one environment, which background threads keep current.

    Create one client for the whole program. It reconnects in the child after a fork, and sends its last report at exit.
    """

    def __init__(
        self,
        urls: str | Sequence[str] = (),
        *,
        environment: str | None = None,
        token: str | Callable[[], str] | None = None,
        token_file: PathLike | None = None,
        application: str | None = None,
        region: str | None = None,
        ca_file: PathLike | None = None,
        cache_file: PathLike | None = None,
        flag_file: PathLike | None = None,
        context: ContextLike | None = None,
        proxy: str | None = None,
        discover: bool = True,
        usage: bool = True,
        report_interval: float = 5,
        stale_after: float = 15,
        home_stable_for: float = 5,
    ) -> None:
        """Starts to connect, and returns at once.

        Args:
            urls: The web addresses of some nodes, or of a load balancer.
            environment: The environment, such as `acme/production`.
            token: A token with the role `server_sdk`, or a function that a background thread calls for each connection.
            token_file: A file with the token, which is read again for each connection.
            application: The name in lists of subscribers. The default is `BANDERA_APPLICATION`, or `OTEL_SERVICE_NAME`.
            region: The region whose nodes the client prefers. Without one, it uses the nearest node.
            ca_file: The certificate authorities for HTTPS, instead of the system's.
            cache_file: The last-known-good file, from which the client starts while no node answers.
            flag_file: A JSON file with flags. The client then connects to nothing, and needs no other argument.
            context: The attributes of all evaluations, such as the program's version.
            proxy: The HTTP proxy for HTTPS. The default is `HTTPS_PROXY`, and an empty string is none.
            discover: Whether to use the other nodes of the cluster too, and not only `urls`.
            usage: Whether to count and report evaluations and events.
            report_interval: The seconds between reports of usage.
            stale_after: The seconds without an up-to-date node after which the flags are stale.
            home_stable_for: The seconds for which a node in `region` must be healthy before the client returns to it.

        Raises:
            ConfigurationError: An argument is invalid. An unreachable cluster is no error.
        """
        if context is not None and not is_readable(context):
            raise ConfigurationError("context: a mapping, a dataclass or a model is required")
        self._context = None if context is None else readable(context)
        self._settings: ClusterSettings | FileSettings
        if path := _settings.valid_path("flag_file", flag_file):
            self._settings = FileSettings(path, None if environment is None else _settings.valid_environment(environment))
        else:
            urls = _settings.valid_urls(urls)
            self._settings = ClusterSettings(
                urls=urls,
                environment=_settings.valid_environment(environment),
                token=_settings.valid_token(token, token_file),
                application=_settings.application_name(application, os.environ),
                region=str(region or ""),
                ca_file=_settings.valid_path("ca_file", ca_file),
                keeps_system_roots=isinstance(ca_file, _settings.AdditionalRoots),
                cache_file=_settings.valid_path("cache_file", cache_file),
                proxy=_settings.valid_proxy(proxy, urls, os.environ),
                discover=discover,
                usage=usage,
                report_interval=_settings.valid_seconds("report_interval", report_interval, 0.01),
                stale_after=_settings.valid_seconds("stale_after", stale_after),
                home_stable_for=_settings.valid_seconds("home_stable_for", home_stable_for),
            )
        self._sessions = _Sessions(open_session(self._settings))

    @classmethod
    def from_environment(cls, **options: Unpack[Options]) -> Client:
        """Creates a client from environment variables. Arguments of `Client` have priority over them.

        The variables are `BANDERA_WEB` (URLs with commas), `BANDERA_ENVIRONMENT`, and `BANDERA_SDK_TOKEN_FILE` or else
        `BANDERA_SDK_TOKEN`; optionally `BANDERA_REGION`, `BANDERA_CA` and `BANDERA_CACHE_FILE`. With `BANDERA_FLAG_FILE`, no
        other is needed. If `BANDERA_WEB` is one of the URLs in `BANDERA_NODE_URLS`, the client uses all of them.
        Unlike `ca_file`, `BANDERA_CA` adds to the system's authorities.

        Raises:
            ConfigurationError: A variable is missing or invalid.
        """
        arguments = _settings.arguments_from(os.environ)
        if "token" in options or "token_file" in options:
            arguments |= {"token": None, "token_file": None}
        arguments.update(options)
        try:
            return cls(**arguments)
        except ConfigurationError as error:
            setting, _, problem = str(error).partition(": ")
            if setting in options or setting not in _settings.VARIABLES:
                raise
            raise ConfigurationError(f"{_settings.VARIABLES[setting]}: {problem}") from None

    @property
    def node(self) -> Node | None:
        """The node whose changes the client receives, while there is one."""
        return self._sessions.current().node

    @property
    def dropped(self) -> int:
        """The number of evaluations, events and user keys that this process could not report."""
        recorder = self._current_store().recorder
        return 0 if recorder is None else recorder.dropped

    def flush(self, timeout: float | None = 5) -> bool:
        """Reports the counts so far, and returns whether the cluster has committed them in time. The client keeps trying."""
        return self._sessions.current().flush(timeout)

    def close(self) -> None:
        """Stops receiving changes, and waits at most a second for the last report. Evaluations keep the last flags.

        Flushing the log can take one more second.
        """
        self._sessions.close()
        _process.flush_log()

    def _current_store(self) -> Store:
        return self._sessions.current().store

    def __repr__(self) -> str:
        return f"<bandera.Client {self._settings.environment or 'file'} {self.state} at revision {self.revision}>"


class _Sessions:
    """The session of a client in whichever process uses it."""

    def __init__(self, session: Session) -> None:
        self._session = session
        _process.register(self)
        close_with_uvicorn()
        session.start()

    def current(self) -> Session:
        # A server in C can fork without running Python's hooks, and the flags would then freeze silently.
        if self._session.process_id != os.getpid():
            self.restart_after_fork()
        return self._session

    def restart_after_fork(self) -> None:
        with _process.restart_lock():
            if self._session.process_id == os.getpid():
                return
            session = self._session = self._session.for_child()
        session.start()

    def close(self) -> None:
        _process.unregister(self)
        # A child that never used the client has nothing to report, and the parent's session is not its to close.
        if self._session.process_id == os.getpid():
            self._session.close()
        else:
            self._session.store.is_closed = True
