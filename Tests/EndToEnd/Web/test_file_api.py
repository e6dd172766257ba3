"""Exports and applies files over HTTP."""

import json
from datetime import datetime, timedelta, timezone

import pytest
import yaml

from cluster import Organization

FILE = "segments: [{key: s}]\nflags:\n- {key: a, status: paused}\n- {key: b, description: 'ñ'}\n"
LAUGHS = "a0: &a0 [x, x]\n" + "".join(f"a{n}: &a{n} [*a{n - 1}, *a{n - 1}]\n" for n in range(1, 40))
CHAIN = "a0: &a0 [x]\n" + "".join(f"a{n}: &a{n} [*a{n - 1}]\n" for n in range(1, 50_000))


class Shop(Organization):
    def apply(self, text, status=200, by=None, **query):
        response = (by or self.operator).post(f"{self.environment}/apply", params=query, data=text.encode(), timeout=120)
        assert response.status_code == status, response.text
        return response.json()

    def export(self, by=None, **query):
        self.catch_up()
        return (by or self.operator).get(f"{self.environment}/export", params=query)

    def keys(self):
        return [flag["key"] for flag in self.export().json().get("flags", [])]


@pytest.fixture
def shop():
    shop = Shop()
    yield shop
    shop.remove()


def test_a_plan_is_applied_and_its_export_changes_nothing(shop):
    plan = shop.apply(FILE, dry_run=True)
    assert (plan["state"], [one["subject"] for one in plan["changes"]], shop.keys()) == ("planned", ["s", "a", "b"], [])
    shop.apply(FILE + "- {key: c}", 412, digest=plan["digest"])
    made = shop.apply(FILE, digest=plan["digest"], reason="r")
    assert made["state"] == "applied" and made["changes"][-1]["revision"] == made["revision"]
    for name in "yaml", "json":
        exported = shop.export(format=name)
        assert exported.headers["content-type"] == f"application/{name}"
        assert shop.apply(exported.content.decode())["state"] == "unchanged"
    assert [flag["key"] for flag in yaml.safe_load(shop.export(format="yaml", flags="b").content)["flags"]] == ["b"]
    assert shop.export(all=True).json()["organizations"][0]["id"] == shop.name
    shop.apply("flags: [{key: b}]", prune=True)
    assert shop.keys() == ["b"]


def test_a_file_is_proposed_or_scheduled(shop):
    manager = shop.client("release_manager")
    time = (datetime.now(timezone.utc) + timedelta(days=2)).strftime("%Y-%m-%d %H:%M")
    assert shop.apply("flags: [{key: later}]", by=manager, at=time)["state"] == "scheduled"
    assert shop.apply(FILE, by=manager, proposal=True)["state"] == "proposed"
    assert shop.keys() == []


def test_the_rights_are_those_of_the_caller(shop):
    viewer, other = shop.client("viewer"), Shop()
    shop.apply(FILE, 403, by=viewer)
    assert len(shop.apply(FILE, by=viewer, compare=True)["changes"]) == 3
    shop.apply(FILE, 403, by=shop.client("client_sdk"), compare=True)
    other.apply(FILE, 403, by=viewer, compare=True)
    shop.apply("plans: [{id: PRO}]", 403, by=viewer, compare=True)
    staging = f"environment: {shop.name}/production\nflags: [{{key: a, environment: {shop.name}/staging}}]"
    shop.apply(staging, 403, by=viewer, compare=True)
    assert "one organization" in shop.apply(f"organizations: [{{id: {other.name}}}]", 400)["detail"]
    assert (shop.export(viewer, all=True).status_code, other.export(viewer).status_code) == (403, 403)
    assert "exported" not in shop.export(shop.client()).json()
    other.remove()


def test_later_changes_of_others_are_kept(shop):
    manager = shop.client("release_manager")
    shop.create_flag("pay")
    exported = shop.export(manager).json()
    shop.change_flag("pay", enabled=False)
    refusal = shop.apply(json.dumps(exported), 409, by=manager)
    assert refusal["code"] == "file_conflict" and ": enabled" in refusal["detail"]


@pytest.mark.parametrize(
    "text, message",
    [
        ("", "empty"),
        ("flags:\n- {key: a}\n- {key: b, colour: red}", "body:3: "),
        ("flags: [a", "not valid YAML"),
        ("flags: *none", "undefined alias"),
        ("flags: !include other.yaml", "expected a list"),
        ("[" * 100, "nested too deeply"),
        ("[" * 100_000, "nest"),
        ("- " * 100_000, "nested too deeply"),
        (LAUGHS, "too many values"),
        (CHAIN, "nested too deeply"),
        ("a: &a [x]\n*a : 1", "names must be strings"),
        (f"a: &a {'x' * 1_000_000}\nb: [{'*a, ' * 100}]", "too large"),
        ("".join(f"%TAG !t{n}! x\n" for n in range(1_000)) + "---\na: 1", "directives"),
        ("flags:\n" + "- {key: a, colour: red}\n" * 1_000, "body:2: "),
    ],
    ids=lambda text: repr(text[:20]),
)
def test_an_invalid_file_is_refused(shop, text, message):
    refusal = shop.apply(text, 400)
    assert refusal["code"] == "invalid_file" and message in refusal["detail"]
