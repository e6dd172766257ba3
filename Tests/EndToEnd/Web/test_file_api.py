"""Exports and applies files over HTTP. The logic is in Tests/Server/DeclarativeTests."""

import pytest
import yaml

from cluster import Organization

FILE = "segments: [{key: s}]\nflags:\n- {key: a, status: paused}\n- {key: b, description: 'ñ'}\n"
CHAIN = "a0: &a0 [x]\n" + "".join(f"a{n}: &a{n} [*a{n - 1}]\n" for n in range(1, 50_000))


class Shop(Organization):
    def apply(self, text, status=200, **query):
        response = self.operator.post(f"{self.environment}/apply", params=query, data=text.encode(), timeout=120)
        assert response.status_code == status, response.text
        return response.json()

    def export(self, **query):
        self.catch_up()
        return self.operator.get(f"{self.environment}/export", params=query)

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


@pytest.mark.parametrize(
    "text, message",
    [
        ("[" * 100_000, "nest"),
        ("- " * 100_000, "nested too deeply"),
        (CHAIN, "nested too deeply"),
    ],
    ids=lambda text: repr(text[:20]),
)
def test_deep_nesting_does_not_overflow_the_stack_of_a_node(shop, text, message):
    refusal = shop.apply(text, 400)
    assert refusal["code"] == "invalid_file" and message in refusal["detail"]
