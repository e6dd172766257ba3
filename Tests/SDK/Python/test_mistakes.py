"""Objects as contexts, and the log and the counts of wrong calls."""

import logging
import queue
import threading
from collections import namedtuple
from dataclasses import dataclass
from types import SimpleNamespace

import attrs
import pydantic
import pytest
from werkzeug.local import LocalProxy

import bandera
from bandera.middleware import WSGIMiddleware
from bandera.testing import InMemoryFlags
from fakes import PATIENCE, flag, rule


@dataclass
class User:
    targeting_key: str = "ana"
    tier: str = "gold"

    @property
    def secret(self):
        raise AssertionError


class Aliased(pydantic.BaseModel, extra="allow"):
    level: str = pydantic.Field(alias="tier")


class Computed(pydantic.BaseModel):
    targetingKey: str = "ana"

    @pydantic.computed_field
    def tier(self) -> str:
        return "gold"


class LikeDjangoModel:
    targeting_key, tier = "ana", "gold"
    _meta = SimpleNamespace(concrete_fields=[SimpleNamespace(name="tier", attname="tier")])


class LikeQuerySet:
    def __iter__(self):
        yield "beta"

    def __len__(self):
        return 1


class LikeNumPyArray:
    def tolist(self):
        return ["beta"]

    def __str__(self):
        return "['beta']"


@pytest.mark.parametrize(
    "user",
    [
        User(),
        LocalProxy(User),
        Aliased(tier="gold", targetingKey="ana"),
        Computed(),
        LikeDjangoModel(),
        attrs.make_class("Attrs", ["targetingKey", "tier"], slots=True)("ana", "gold"),
        namedtuple("Named", "targetingKey tier")("ana", "gold"),
        SimpleNamespace(targetingKey="ana", tier="gold"),
    ],
    ids=lambda user: type(user).__name__,
)
def test_a_record_is_a_context_or_an_attribute(user, caplog):
    flags, with_default = InMemoryFlags(), InMemoryFlags(context=user)
    for each in flags, with_default:
        each.set("top", True, where={"targetingKey": "ana", "tier": "gold"})
    flags.set("nested", True, where={"user": {"tier": "gold"}})
    assert flags.is_enabled("top", user) and with_default.is_enabled("top") and flags.is_enabled("nested", {"user": user})
    with bandera.use_context(user):
        assert flags.is_enabled("top")
    assert not caplog.messages


@pytest.mark.parametrize("groups", [LikeQuerySet(), LikeNumPyArray()], ids=["queryset", "array"])
def test_a_collection_is_a_list(groups):
    flags = InMemoryFlags()
    flags.set("f", True, where={"groups": "beta"})
    assert flags.is_enabled("f", {"groups": groups})


@pytest.mark.parametrize(
    ("attribute", "context", "code", "cause"),
    [
        ("a", {"a": iter(["private"])}, None, "list_iterator"),
        ("a", {"a": [b"private"]}, None, "bytes"),
        ("/a/b", {"a": object()}, None, "type object"),
        ("/a/secret", {"a": User()}, None, "User.secret"),
        ("plan", {"plan": ["private"]}, None, "not list"),
        ("secret", User(), "INVALID_CONTEXT", "User.secret"),
        ("a", "private", "INVALID_CONTEXT", "type str"),
    ],
)
def test_unreadable_data_is_logged_once_without_its_value(attribute, context, code, cause, caplog):
    flags = InMemoryFlags()
    flags.define_flag(flag("pay", rollout_percentage=0, rules=[rule(attribute, "in", "private")]))
    assert not flags.is_enabled("pay", context) and len(caplog.messages) == 1
    assert flags.details("pay", context).error_code == code
    [message] = caplog.messages
    assert "'pay'" in message and cause in message and "private" not in message


def test_the_log_and_the_rows_of_failures_are_bounded(node, connect, caplog):
    client = connect(node)
    client.wait_until_ready(PATIENCE)
    for key in [{"targetingKey": "ana"}, "\ud800", *map(str, range(1100))]:
        client.is_enabled(key)
    client.value("menu", default="text")
    assert client.flush(PATIENCE)
    rows = node.posts["reports"][0]["failures"]
    assert [row["flag"] for row in rows[:3]] == ["(dict)", "?", "0"]
    assert rows[-1] == {"flag": "(others)", "code": "TYPE_MISMATCH", "count": 1}
    assert len(rows) <= 200 and sum(row["count"] for row in rows) == 1103
    client.close()
    assert caplog.text.count("returned the default") == 1000


def test_a_failure_counts_once_per_request_also_after_a_correct_read(node, connect):
    def app(*_):
        for key in "menu", "half":
            client.is_enabled(key)
            client.value(key, default="text")
            client.details(key, default=7)
        return []

    node.put(flag("half", rollout_percentage=50))
    client = connect(node)
    client.wait_until_ready(PATIENCE)
    for _ in range(2):
        WSGIMiddleware(app, client, lambda _: {})({}, None)
    assert client.flush(PATIENCE)
    counts = [(row["code"], row["count"]) for report in node.reports() for row in report.get("failures", [])]
    assert (node.count(), counts) == (4, [("TYPE_MISMATCH", 2), ("TARGETING_KEY_MISSING", 2)])


def test_an_evaluation_neither_waits_for_the_logger_nor_fails_with_it(node, connect, monkeypatch):
    release, messages = threading.Event(), queue.SimpleQueue()

    def broken(record):
        if "FLAG_NOT_FOUND" in record.getMessage():
            assert threading.current_thread() is not threading.main_thread() and release.wait(PATIENCE)
            messages.put(record.getMessage())
            raise OSError("the disk is full")

    client = connect(node)
    client.wait_until_ready(PATIENCE)
    monkeypatch.setattr(logging.getLogger("bandera"), "filters", [broken])
    assert not client.is_enabled("first") and not client.is_enabled("second")
    release.set()
    client.close()
    assert "'first'" in messages.get_nowait() and "'second'" in messages.get_nowait()
