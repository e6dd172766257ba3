"""Python's types in contexts, and the combination of contexts."""

import asyncio
import contextvars
import enum
import ipaddress
import uuid
from collections import ChainMap, UserString, defaultdict, deque
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from fractions import Fraction
from types import MappingProxyType

import pytest
from werkzeug.local import LocalProxy

import bandera
from bandera.testing import InMemoryFlags
from fakes import flag, rule


class Plan(str, enum.Enum):
    PREMIUM = "premium"


class Level(enum.IntEnum):
    HIGH = 3


class Markup(str):
    def __str__(self):
        return self


def flags_with(*arguments, **members):
    flags = InMemoryFlags()
    flags.define_flag(flag("f", rollout_percentage=0, rules=[rule(*arguments, **members)]))
    return flags


def lazy(value):
    return LocalProxy(lambda: value)


@pytest.mark.parametrize(
    ("value", "equal"),
    [
        (uuid.UUID(int=1), "00000000-0000-0000-0000-000000000001"),
        (ipaddress.ip_address("10.0.0.1"), "10.0.0.1"),
        (Plan.PREMIUM, "premium"),
        (Level.HIGH, 3),
        (Markup("a"), "a"),
        (UserString("ab"), "ab"),
        (Decimal("1.50"), 1.5),
        (Decimal("9007199254740993"), "9007199254740993"),
        (Fraction(1, 4), 0.25),
        (10**5000, "1" + "0" * 5000),
        (date(1970, 1, 2), "1970-01-02"),
        (datetime(1970, 1, 1, 1, 0, 0, 1999, timezone(timedelta(hours=1))), "1970-01-01T00:00:00.001Z"),
        (datetime.fromtimestamp(86_400), "1970-01-02T00:00:00.000Z"),
        (("a", "b"), "b"),
        ({Plan.PREMIUM}, "premium"),
        (frozenset([1]), 1),
        (deque(["a"]), "a"),
        ({"a": 1}.keys(), "a"),
        (lazy("ab"), "ab"),
        (lazy(7), 7),
        (lazy(1.5), 1.5),
        (lazy(True), True),
        (lazy(["a"]), "a"),
        (lazy(date(1970, 1, 1)), "1970-01-01"),
        (lazy(datetime(1970, 1, 1, tzinfo=timezone.utc)), "1970-01-01T00:00:00.000Z"),
    ],
    ids=lambda value: type(value).__name__,
)
def test_converts_native_values(value, equal):
    assert flags_with("a", "in", equal).is_enabled("f", {"a": value})


@pytest.mark.parametrize(
    ("value", "operator", "operand"),
    [
        (True, "in", 1),
        (1, "in", True),
        (0.0, "in", False),
        (True, "number_equal", 1),
        (True, "after", 0),
        (datetime(2026, 1, 1), "number_greater", 10),
        (b"a", "in", "a"),
        (object(), "contains", "object"),
        (lazy(None), "exists", ""),
        (Decimal("sNaN"), "number_less", 1),
        (Decimal("1e999999999"), "number_greater", 1),
        ("1.0.0\n", "semver_equal", "1.0.0"),
        ("١.0.0", "semver_equal", "1.0.0"),
        ("2024-01-01\n", "after", 0),
        ("٢٠٢٤-01-01", "after", 0),
        ("10.0.0.1\n", "cidr", "10.0.0.0/8"),
        ("fe80::1%eth0", "cidr", "fe80::/10"),
        ("9_007_199_254_740_993", "number_greater", 1),
        ("9" * 5000, "number_greater", 1),
    ],
    ids=lambda value: type(value).__name__,
)
def test_is_stricter_than_python(value, operator, operand):
    details = flags_with("a", operator, operand).details("f", {"a": value})
    assert (details.value, details.error_code) == (False, None)


@pytest.mark.parametrize("text", ["1_0", " 10", "10\n", "١٠", "inf", "nan"])
def test_lenient_numbers_are_stricter_than_float(text):
    assert not flags_with("a", "number_greater", 1, lenient=True).is_enabled("f", {"a": text})


@pytest.mark.parametrize("wrap", [MappingProxyType, ChainMap, lazy, lambda members: defaultdict(list, members)])
def test_accepts_any_mapping(wrap):
    context = wrap({"org": wrap({"tier": "gold"})})
    assert flags_with("/org/tier", "in", "gold").is_enabled("f", context)
    assert len(context) == 1


def test_reads_only_the_names_that_it_needs():
    class Endless(Mapping):
        def __getitem__(self, name):
            return {"a": "yes", "unused": "\ud800"}[name]

        def __iter__(self):
            raise AssertionError

        __len__ = __iter__

    flags = flags_with("a", "in", "yes")
    with bandera.use_context(Endless()):
        assert flags.all_values(Endless()) == {"f": True}


def test_cycles_do_no_harm():
    context = {"a": []}
    context["a"] += [context["a"], context, "yes"]
    context["company"] = context
    assert flags_with("a", "in", "yes").is_enabled("f", context)


@pytest.mark.parametrize("context", [{"a": "\ud800"}, {"a": ["\udfff"]}, {"a": LocalProxy(lambda: 1 / 0)}, "ana"])
def test_a_context_that_cannot_be_read_is_an_error(context):
    details = flags_with("a", "in", "yes").details("f", context, default=True)
    assert (details.value, details.error_code) == (True, "INVALID_CONTEXT")


def test_the_call_comes_before_the_client_and_the_block():
    flags = InMemoryFlags(context={"a": "client", "b": "client"})
    with bandera.use_context({"b": "outer", "c": "outer", "d": "outer"}), bandera.use_context({"c": "inner"}):
        flags.set("f", True, where={"a": "call", "b": "client", "c": "inner", "d": "outer"})
        assert flags.is_enabled("f", {"a": "call", "d": None})
    assert not flags.is_enabled("f", {"a": "call"})


def test_a_block_can_end_in_another_context():
    """FastAPI runs each half of a synchronous dependency in its own copy of the context."""
    flags = InMemoryFlags()
    block = bandera.use_context({"targetingKey": "ana"})
    contextvars.copy_context().run(block.__enter__)
    with bandera.use_context({"targetingKey": "luis"}):
        block.__exit__(None, None, None)
        flags.track("order")
    assert [event.context for event in flags.tracked] == [{"targetingKey": "luis"}]


def test_each_task_has_its_own_context():
    flags = InMemoryFlags()
    flags.set("f", True, where={"targetingKey": "ana"})

    async def handle(user):
        with bandera.use_context({"targetingKey": user}):
            await asyncio.sleep(0)
            return flags.is_enabled("f")

    async def serve():
        return await asyncio.gather(handle("ana"), handle("luis"))

    assert asyncio.run(serve()) == [True, False]


def test_paths_lead_into_dataclasses():
    @dataclass
    class Account:
        since: object

    for since in (datetime(2026, 1, 2), [datetime(2026, 1, 2)], date(2026, 1, 2)):
        assert flags_with("/a/since", "after", "2025-01-01").is_enabled("f", {"a": Account(since)})
        assert flags_with("/a/since", "starts_with", "2026").is_enabled("f", {"a": Account(since)})
    assert not flags_with("/a/__doc__", "exists", "").is_enabled("f", {"a": Account(1)})


def test_an_empty_field_does_not_hide_the_default_context():
    flags = InMemoryFlags(context={"plan": "PREMIUM", "note": "a"})
    flags.set("f", True, where={"plan": "PREMIUM", "note": ""})
    assert flags.is_enabled("f", {"plan": "", "note": ""})
    assert flags.evaluations[0].context == {"plan": "PREMIUM", "note": ""}
