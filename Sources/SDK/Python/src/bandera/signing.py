"""Signs contexts for web pages and apps. It needs the package `cryptography`.

Example::

    signature = ContextSigner("context-key.pem").sign({"targetingKey": "ana"}, "acme/production")
"""

from __future__ import annotations

import base64
import json
import os
from collections.abc import Iterable, Mapping

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from ._context import flatten, is_readable, readable
from ._errors import ConfigurationError
from ._evaluation.scope import FIELD_NAMES
from ._evaluation.values import field_of, json_form
from ._files.text import read_bytes
from ._settings import valid_environment
from ._types import ContextLike

__all__ = ["ContextSigner"]

_KEY_BYTES_MAX = 65_536
_SIGNATURE_BYTES_MAX = 16_384
_DEPTH_MAX = 32


class ContextSigner:
    """Signs the context of a signed-in user, so that the holder of a token cannot request another user's values."""

    def __init__(self, key_file: str | os.PathLike[str]) -> None:
        """Reads the private key that `bandera token create --context-key` writes.

        Raises:
            ConfigurationError: The file is unreadable, or has no Ed25519 key.
        """
        try:
            key = load_pem_private_key(read_bytes(os.fspath(key_file), _KEY_BYTES_MAX), password=None)
        except (TypeError, UnsupportedAlgorithm, ValueError):
            key = None
        if not isinstance(key, Ed25519PrivateKey):
            # The message leaves out the argument, which can be the key itself.
            raise ConfigurationError("key_file: name a readable file that 'bandera token create --context-key' has written")
        self._key = key

    def sign(self, context: ContextLike, environment: str, *, unsigned_attributes: Iterable[str] | None = None) -> str:
        """Returns a signature of the environment, the targeting key, company, plan, role and region.

        With `unsigned_attributes`, which can be empty, it also covers and contains all attributes except these.

        Raises:
            ConfigurationError: A field has a line break, an attribute has no JSON form, or the signature exceeds 16 KiB.
        """
        if not is_readable(context):
            raise ConfigurationError("context: a mapping, a dataclass or a model is required")
        if isinstance(unsigned_attributes, str):
            raise ConfigurationError("unsigned_attributes: a list of names is required")
        members = readable(context)
        lines = [valid_environment(environment), *(field_of(members.get(name)) or "" for name in FIELD_NAMES)]
        if any("\n" in line for line in lines):
            raise ConfigurationError("context: a signed field cannot have a line break")
        try:
            covered = [] if unsigned_attributes is None else [_encode(flatten(members), list(unsigned_attributes))]
            text = "\n".join(lines + covered).encode()
        except ValueError:
            raise ConfigurationError("context: each signed value needs a JSON form, in valid Unicode") from None
        signature = ".".join([*covered, self._key.sign(text).hex()])
        if len(signature) > _SIGNATURE_BYTES_MAX:
            raise ConfigurationError("context: the signature exceeds 16 KiB; name large attributes in unsigned_attributes")
        return signature


def _encode(context: Mapping[str, object], unsigned: list[str]) -> str:
    signed = {name: value for name, value in context.items() if name not in (*FIELD_NAMES, *unsigned) and value is not None}
    document = {"attributes": json_form(signed, _DEPTH_MAX), "unsigned": unsigned}
    text = json.dumps(document, separators=(",", ":"), sort_keys=True, ensure_ascii=False, allow_nan=False)
    return base64.urlsafe_b64encode(text.encode()).decode().rstrip("=")
