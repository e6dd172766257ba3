"""The settings of a client, and their validation."""

from __future__ import annotations

import math
import os
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlencode

from ._errors import ConfigurationError
from ._names import shortened
from ._network.addresses import Proxy, parse_url
from ._network.credentials import TokenSource

PathLike = str | os.PathLike[str]

VARIABLES = {
    "urls": "BANDERA_WEB",
    "token": "BANDERA_SDK_TOKEN",
    "token_file": "BANDERA_SDK_TOKEN_FILE",
    "environment": "BANDERA_ENVIRONMENT",
    "region": "BANDERA_REGION",
    "ca_file": "BANDERA_CA",
    "cache_file": "BANDERA_CACHE_FILE",
    "flag_file": "BANDERA_FLAG_FILE",
}

_ENVIRONMENT = re.compile(r"[\w-][\w.-]*/[\w-][\w.-]*", re.ASCII)


class AdditionalRoots(str):
    """The path in `BANDERA_CA`. The command line reads it too, so the system's authorities must stay trusted."""


@dataclass(frozen=True)
class ClusterSettings:
    """The valid settings of a client that connects to a cluster."""

    urls: tuple[str, ...]
    environment: str
    token: TokenSource = field(repr=False)
    application: str = ""
    region: str = ""
    ca_file: str | None = None
    keeps_system_roots: bool = False
    cache_file: str | None = None
    proxy: Proxy | None = None
    discover: bool = True
    usage: bool = True
    report_interval: float = 5
    stale_after: float = 15
    home_stable_for: float = 5

    def path(self, name: str) -> str:
        """Returns the path of one of the environment's endpoints."""
        return f"/api/v1/environments/{self.environment}/{name}"

    @property
    def topology_path(self) -> str:
        """The path that lists the nodes, and the relays of the client's region."""
        query = "?" + urlencode({"environment": self.environment, "region": self.region}) if self.region else ""
        return f"/api/v1/cluster/topology{query}"


@dataclass(frozen=True)
class FileSettings:
    """The valid settings of a client that reads a file of flags."""

    path: str
    environment: str | None


def arguments_from(variables: Mapping[str, str]) -> dict[str, Any]:
    """Returns the arguments of a client that environment variables set. An empty variable is not set."""
    arguments = {setting: variables[name].strip() for setting, name in VARIABLES.items() if variables.get(name, "").strip()}
    if "token_file" in arguments:
        arguments.pop("token", None)
    if "ca_file" in arguments:
        arguments["ca_file"] = AdditionalRoots(arguments["ca_file"])
    # A BANDERA_WEB outside the list is a relay or another cluster, whose token must not go to these nodes.
    nodes = [url.strip() for url in variables.get("BANDERA_NODE_URLS", "").split(",")]
    if arguments.get("urls") in nodes:
        arguments["urls"] = ",".join([arguments["urls"], *nodes])
    return arguments


def application_name(application: str | None, variables: Mapping[str, str]) -> str:
    """Returns the given name, or else that of the environment variables, which can be empty."""
    names = (str(application or ""), variables.get("BANDERA_APPLICATION", ""), variables.get("OTEL_SERVICE_NAME", ""))
    return shortened(next(filter(None, map(str.strip, names)), ""))


def valid_urls(urls: str | Sequence[str]) -> tuple[str, ...]:
    """Returns distinct base URLs without a final slash."""
    texts = urls.split(",") if isinstance(urls, str) else urls or ()
    try:
        valid = tuple(dict.fromkeys(parse_url(text.strip()).url for text in texts if text.strip()))
    except (AttributeError, TypeError, ValueError):
        # The message leaves out the URL, which can contain a password.
        raise ConfigurationError("urls: a URL must have the form http[s]://host[:port][/path]") from None
    if not valid:
        raise ConfigurationError("urls: the URL of at least one node is required")
    return valid


def valid_environment(environment: str | None) -> str:
    """Returns the name of an environment."""
    if not isinstance(environment, str) or not _ENVIRONMENT.fullmatch(environment):
        raise ConfigurationError("environment: a name such as acme/production is required")
    return environment


def valid_token(token: str | Callable[[], str] | None, token_file: PathLike | None) -> TokenSource:
    """Returns the source of the token."""
    if token is not None and token_file is not None:
        raise ConfigurationError("token_file: a client has either a token or a token file")
    if token is None and token_file is None:
        raise ConfigurationError("token: a token with the role server_sdk is required")
    source = TokenSource(token, valid_path("token_file", token_file))
    # A function can be slow, so only background threads call it.
    if not callable(token):
        source.read()
    return source


def valid_path(setting: str, path: PathLike | None) -> str | None:
    """Returns an absolute path, which stays right if the program changes its directory."""
    if path is None:
        return None
    if not isinstance(path, str | os.PathLike) or not os.fspath(path) or "\0" in os.fspath(path):
        raise ConfigurationError(f"{setting}: this is not a path")
    return os.path.abspath(path)


def valid_seconds(setting: str, seconds: float, minimum: float = 0) -> float:
    """Returns a duration."""
    if not isinstance(seconds, int | float) or not minimum <= seconds < math.inf:
        raise ConfigurationError(f"{setting}: a number of seconds from {minimum} is required")
    return seconds


def valid_proxy(proxy: str | None, urls: Sequence[str], variables: Mapping[str, str]) -> Proxy | None:
    """Returns the proxy for HTTPS: the given one, or else that of the environment variables."""
    setting = "proxy"
    if proxy is None:
        setting, proxy = "HTTPS_PROXY", variables.get("HTTPS_PROXY") or variables.get("https_proxy")
    exceptions = variables.get("NO_PROXY") or variables.get("no_proxy") or ""
    if not proxy or not any(url.startswith("https:") for url in urls):
        return None
    try:
        return Proxy.parse(proxy, exceptions)
    except ValueError:
        raise ConfigurationError(f"{setting}: the URL must have the form http://[user:password@]host:port") from None
