"""The types of values, and the double for tests."""

import enum
import json
from datetime import datetime, timezone
from pathlib import Path

import pytest

import bandera
from bandera.testing import InMemoryFlags, RecordedEvaluation, RecordedEvent
from fakes import flag, rule

VALUES = {"boolean": True, "string": "dark", "whole": 2.0, "one": 1, "fraction": 1.5, "object": {"a": [1]}, "list": []}


@pytest.mark.parametrize(
    ("kind", "default", "accepted"),
    [
        ("boolean", False, {"boolean": True}),
        ("string", "", {"string": "dark"}),
        ("integer", 0, {"whole": 2, "one": 1}),
        ("number", 0.0, {"whole": 2.0, "one": 1.0, "fraction": 1.5}),
        ("object", {}, {"object": {"a": [1]}, "list": []}),
    ],
)
def test_a_getter_accepts_only_its_type(kind, default, accepted):
    flags = InMemoryFlags(VALUES)
    for key in VALUES:
        details = getattr(flags, f"{kind}_details")(key, default=default)
        assert details == flags.details(bandera.Flag(key, default))
        assert details.error_code == (None if key in accepted else "TYPE_MISMATCH")
        for value in details.value, getattr(flags, f"{kind}_value")(key, default=default), flags.value(key, default=default):
            assert repr(value) == repr(accepted.get(key, default))


def test_is_enabled_needs_true():
    flags = InMemoryFlags(VALUES)
    assert [key for key in [*VALUES, "missing", None, []] if flags.is_enabled(key)] == ["boolean"]
    assert flags.is_enabled(bandera.Flag("missing", True))


def test_an_enum_selects_its_members():
    theme = enum.Enum("Theme", {"LIGHT": "light", "DARK": "dark"})
    flags = InMemoryFlags({"theme": theme.DARK, "other": "blue"})
    assert flags.value("theme", default=theme.LIGHT) is theme.DARK
    assert flags.details("other", default=theme.LIGHT).error_code == "TYPE_MISMATCH"


def test_a_caller_cannot_change_a_value():
    flags = InMemoryFlags(VALUES)
    for value in flags.value("object"), flags.details("object", default={}).value, flags.all_values()["object"]:
        value["a"].append(2)
    flags.details("object").flag_metadata["owner"] = "nobody"
    assert (flags.value("object"), flags.details("object").flag_metadata) == ({"a": [1]}, {})


def test_details_have_metadata():
    flags = InMemoryFlags()
    flags.define_flag(flag("f", owner="ana", tags=["a", "b"], revision=7, name=""))
    assert flags.details("f").flag_metadata == {"owner": "ana", "tags": "a,b", "revision": 7}


def test_all_values_are_those_for_a_page():
    flags = InMemoryFlags({"text": "</script>\u2028"})
    for definition in flag("draft", status="draft"), flag("secret", client_side=False), flag("half", rollout_percentage=50):
        flags.define_flag(definition)
    values = flags.all_values()
    assert values == {"text": "</script>\u2028"}
    assert "<" not in values.json and values.json.isascii()
    assert json.loads(values.json)["flags"] == [
        {"key": "half", "errorCode": "TARGETING_KEY_MISSING"},
        {"key": "text", "value": "</script>\u2028", "reason": "STATIC", "variant": "value"},
    ]
    assert flags.evaluations == []


def test_the_double_sets_values_for_some_users_and_records():
    theme = bandera.Flag("theme", "light")
    flags = InMemoryFlags(context={"region": "MX"})
    flags.set(theme, "dark", where={"company": [42, 43], "region": "MX"})
    assert [flags.value(theme, {"company": company}) for company in (42, 1)] == ["dark", "light"]
    flags.track("click", flag=theme)
    assert flags.evaluations[1] == RecordedEvaluation("theme", {"company": 1, "region": "MX"}, "light", "value")
    assert flags.tracked == [RecordedEvent("click", {"region": "MX"}, "theme")]
    flags.remove(theme)
    assert flags.details(theme).error_code == "FLAG_NOT_FOUND"


def test_the_double_simulates_states_and_time():
    flags = InMemoryFlags()
    flags.define_flag(flag("f", end_date="2020-01-01"))
    flags.time = datetime(2019, 1, 1, tzinfo=timezone.utc)
    flags.set_state(bandera.State.NOT_READY)
    flags.set("g", True)
    assert flags.details("f").error_code == "PROVIDER_NOT_READY"
    flags.set_state(bandera.State.CACHED)
    assert (flags.details("f").reason, flags.is_enabled("f"), flags.is_enabled("g")) == ("CACHED", True, True)


@pytest.mark.parametrize("members", [{"on_variation": "other"}, {"enabled": "yes"}, {"start_date": "soon"}, {"rules": [1]}])
def test_the_double_rejects_invalid_flags(members):
    with pytest.raises(ValueError):
        InMemoryFlags().define_flag(flag("f", **members))


def test_a_pattern_without_a_program_says_what_to_do():
    flags = InMemoryFlags()
    with pytest.raises(ValueError, match=r"flag 'f'.*--compiled"):
        flags.define_flag(flag("f", rules=[rule("a", "matches", "^a")]))


def test_where_matches_nested_values():
    flags = InMemoryFlags()
    flags.set("f", True, where={"o/rg": {"tier": ["g", "h"]}})
    assert [flags.is_enabled("f", {"o/rg": {"tier": tier, "more": 1}}) for tier in "gx"] == [True, False]


@pytest.mark.parametrize("where", [{"a": None}, {"a": []}, {"a": {}}, {"a": [{"b": 1}]}, {"plan": ""}, {"plan": {"a": 1}}])
def test_where_refuses_what_cannot_match(where):
    with pytest.raises(ValueError, match="no context can match"):
        InMemoryFlags().set("f", True, where=where)


def test_the_package_has_the_version_of_the_module():
    assert f'version = "{bandera.__version__}"' in (Path(bandera.__file__).parents[2] / "pyproject.toml").read_text()
