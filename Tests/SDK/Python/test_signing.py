"""Python's types in signed contexts. The conformance suite has the vectors."""

import base64
import json
import subprocess
from datetime import date
from types import SimpleNamespace

import pytest

import bandera
from bandera.signing import ContextSigner


@pytest.fixture(scope="module")
def signer(tmp_path_factory):
    path = tmp_path_factory.mktemp("signing") / "key.pem"
    subprocess.run(["openssl", "genpkey", "-algorithm", "ed25519", "-out", path], check=True)
    return ContextSigner(path)


def test_a_record_is_signed_in_its_json_form(signer):
    signature = signer.sign(SimpleNamespace(targeting_key="ana", since=date(2026, 1, 2)), "a/b", unsigned_attributes=[])
    assert signature == signer.sign({"targetingKey": "ana", "since": "2026-01-02"}, "a/b", unsigned_attributes=[])
    assert json.loads(base64.urlsafe_b64decode(signature.partition(".")[0] + "=="))["attributes"] == {"since": "2026-01-02"}


@pytest.mark.parametrize("context", ["ana", {"a": object()}, {"a": "x" * 16_384}, {"plan": "\ud800"}], ids=range(4))
def test_an_invalid_context_is_not_signed(signer, context):
    with pytest.raises(bandera.ConfigurationError, match="^context: "):
        signer.sign(context, "a/b", unsigned_attributes=[])


def test_only_an_ed25519_key_signs(certificate):
    for path in certificate, __file__, "missing":
        with pytest.raises(bandera.ConfigurationError, match="^key_file: "):
            ContextSigner(path)
