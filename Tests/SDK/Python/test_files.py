"""Files of flags, and the last-known-good file."""

import json
import os
import queue
from random import Random

import pytest

import bandera
from bandera._files.last_known_good import decode, encode, foreign_cause
from bandera.testing import InMemoryFlags
from driver import ruleset_of
from fakes import PATIENCE, flag

EXPORT = {"environment": "acme/production", "flags": [flag("a"), flag("b"), flag("a", enabled=False, environment="acme/staging")]}


@pytest.fixture
def path(tmp_path):
    return tmp_path / "flags.json"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"])
def test_reads_the_encodings_of_editors(path, encoding):
    path.write_bytes('\r\n{"values": {"city": "Bogotá"}}\r\n'.encode(encoding))
    assert InMemoryFlags(flag_file=path).value("city") == "Bogotá"


def test_values_have_priority_over_an_environment_of_the_export(path):
    path.write_text(json.dumps(EXPORT | {"values": {"b": 1}}))
    assert InMemoryFlags(flag_file=path).all_values() == {"a": True, "b": 1}
    assert InMemoryFlags(flag_file=path, environment="acme/staging").all_values() == {"a": False, "b": 1}
    with pytest.raises(bandera.ConfigurationError, match="belong to acme/production, acme/staging"):
        InMemoryFlags(flag_file=path, environment="acme/test")


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        (b"", "not a JSON object"),
        (b"values:\n  a: true", "not a JSON object"),
        (b'{"values": {}}\nx', "line 2, column 1"),
        (b'{"values": {"a": "\xe1"}}', "UTF-8"),
        (b'{"a": true}', "'a' is unknown"),
        (b'{"values": {"a": 1, "a": 2}}', "twice"),
        (b'{"values": {"a": NaN}}', "NaN"),
        (b'{"values": {"a": null}}', "null"),
        (b'{"values": []}', "'values' must be an object"),
        (b'{"values": ' + b"[" * 100_000, "nested too deeply"),
        (b'{"flags": [{"key": "a"}, {"key": "a"}]}', "twice"),
        (b'{"flags": [{"key": "a", "status": "Active"}]}', "status of the flag 'a'"),
        (b'{"flags": [{"key": "a", "rollout_percentage": "5"}]}', "'a' is not valid: 'rollout_percentage'"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_an_invalid_file_names_the_cause(path, content, cause):
    path.write_bytes(content)
    with pytest.raises(bandera.ConfigurationError, match=f"flags.json: .*{cause}"):
        bandera.Client(flag_file=path)


def test_a_later_level_is_an_error_only_for_its_flag(path):
    path.write_text(json.dumps({"flags": [flag("a"), flag("b", level=3), flag("c", archived=True)]}))
    flags = json.loads(InMemoryFlags(flag_file=path).all_values().json)["flags"]
    assert [each.get("errorCode") or each["value"] for each in flags] == [True, "GENERAL"]


def test_follows_a_file_and_keeps_its_last_flags(path):
    def write(text):
        path.with_suffix(".new").write_text(text)
        path.with_suffix(".new").replace(path)

    write('{"values": {"a": 1, "b": 1}}')
    events = queue.SimpleQueue()
    with bandera.Client(flag_file=path) as client:
        client.add_listener(events.put)
        assert events.get(timeout=PATIENCE).kind == "ready"
        write("{")
        assert (events.get(timeout=PATIENCE).kind, client.value("a")) == ("error", 1)
        write('{"values": {"a": 2, "b": 1}}')
        assert (events.get(timeout=PATIENCE).flags, client.value("a")) == (("a",), 2)
        assert events.get(timeout=PATIENCE).kind == "ready"


def test_no_damage_goes_unnoticed():
    data, random = encode(ruleset_of({"flags": [flag("a")]}), "acme/production"), Random(1)
    assert list(decode(data).update.flags) == ["a"] and json.loads(data)
    for position in range(len(data) - 1):
        assert foreign_cause(data[:position], "acme/production") is None
        for damaged in (
            data[:position],
            data[:position] + bytes([data[position] ^ 1 << random.randrange(8)]) + data[position + 1 :],
        ):
            with pytest.raises(ValueError):
                decode(damaged)


def test_a_client_starts_from_the_file_of_an_earlier_one(node, connect, path):
    with connect(node, cache_file=path) as client:
        client.wait_until_ready(PATIENCE)
    assert path.stat().st_mode & 0o777 == 0o600 and os.listdir(path.parent) == [path.name]
    client = connect(node, cache_file=path, token="revoked", stale_after=3600)
    assert (client.wait_until_ready(PATIENCE), client.details("menu").reason) == ("cached", "CACHED")


def test_a_pipe_is_neither_read_nor_replaced(node, connect, path):
    os.mkfifo(path)
    with connect(node, cache_file=path) as client:
        client.wait_until_ready(PATIENCE)
    assert path.is_fifo()
