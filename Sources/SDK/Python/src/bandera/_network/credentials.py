"""The token and the certificate authorities, both of which can change while the program runs."""

from __future__ import annotations

import ssl
from collections.abc import Callable

from .._errors import ConfigurationError, UnavailableError
from .._files.text import decode_text, read_bytes, signature_of
from .._process import unforkable
from .addresses import VISIBLE_ASCII

_TOKEN_BYTES_MAX = 8192


class TokenSource:
    """A token, a function that returns one, or a file that has one."""

    def __init__(self, token: str | Callable[[], str] | None, path: str | None) -> None:
        self._token = token
        self._path = path

    def read(self) -> str:
        """Returns the current token. No error contains it."""
        token = self._token
        if self._path is not None:
            try:
                token = decode_text(read_bytes(self._path, 4 * _TOKEN_BYTES_MAX))
            except ValueError as error:
                # The path can be a token in the wrong variable.
                raise ConfigurationError(f"token_file: cannot read the file: {error}") from None
        elif callable(token):
            try:
                token = token()
            except Exception as error:
                raise UnavailableError(f"the function that returns the token raised {type(error).__name__}") from None
        if not isinstance(token, str) or len(token) > _TOKEN_BYTES_MAX or not VISIBLE_ASCII.fullmatch(token.strip()):
            setting = "token" if self._path is None else "token_file"
            raise ConfigurationError(f"{setting}: a token is one word of up to {_TOKEN_BYTES_MAX} ASCII characters")
        return token.strip()


class Authorities:
    """The authorities that the certificates of nodes must be from: those of a file, the system's, or both."""

    def __init__(self, path: str | None, keeps_system_roots: bool) -> None:
        self._has_system_roots = path is None or keeps_system_roots
        self._path = path
        self._loaded: tuple[object, ssl.SSLContext] | None = None

    @property
    def advice(self) -> str:
        """The setting to check if a certificate is not trusted."""
        if self._path is None:
            return "name a private authority in BANDERA_CA or ca_file"
        return "check BANDERA_CA" if self._has_system_roots else "check ca_file, which replaces the system's authorities"

    def context(self) -> ssl.SSLContext:
        """Returns a TLS context. The file is read again if it has changed."""
        signature = None if self._path is None else signature_of(self._path)
        if self._loaded is None or self._loaded[0] != signature:
            with unforkable():
                self._loaded = signature, self._load()
        return self._loaded[1]

    def _load(self) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if self._has_system_roots:
            context.load_default_certs()
        if self._path is None:
            return context
        try:
            context.load_verify_locations(self._path)
        except OSError as error:
            cause = "it has no certificate in PEM format" if isinstance(error, ssl.SSLError) else error.strerror
            raise ConfigurationError(f"ca_file: cannot read {self._path}: {cause}") from None
        return context
