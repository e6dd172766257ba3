"""Named release plans on the command line and over HTTP."""

import pytest

from test_experiment_commands import Shop

STEPS = {"steps": [{"rollout_percentage": 10, "hold": "1h"}, {"rollout_percentage": 100}]}


@pytest.fixture
def shop(tmp_path):
    """An organization whose flag is at 20 %."""
    shop = Shop(tmp_path)
    yield shop
    shop.remove()


def test_a_saved_plan_keeps_its_conditions_on_a_flag_that_has_passed_them(shop):
    saved = shop.text("release plan save 'Día a día' --steps '5%:2h, 10%:1h:approvals=1, 100%' --guardrail 'error_rate max=2%'")
    assert "saved release plan Día a día" in saved
    assert "5%:2h, 10%:1h:approvals=1, 100% error_rate max=2%" in shop.text("release plan list")
    assert "lose" in shop.text("release start shop --steps '5%:2h, 100%' --dry-run")
    shop.run("release start shop --plan quick --steps 100%", status=2)
    shop.run("release start shop --plan 'DÍA A DÍA'")
    plan = shop.json("release show shop")["plan"]
    assert plan["steps"] == [{"rollout_percentage": 20, "hold": "2h", "approvals": 1}, {"rollout_percentage": 100}]
    assert len(plan["guardrails"]) == 1
    shop.run("release plan remove 'Día a día'")
    assert [plan["name"] for plan in shop.json("release plan list")["release_plans"]] == ["careful", "quick"]


def test_plans_over_http(shop):
    plans, client = f"{shop.path}/release-plans", shop.operator
    client.change("PUT", f"{plans}/slow", {"plan": STEPS})
    assert client.delete(f"{plans}/slow?dry_run").json()["dry_run"]
    fitted = client.get(f"{shop.flags}/shop/release-plans/slow").json()
    assert fitted["plan"]["steps"][0] == {"rollout_percentage": 20, "hold": "1h"}
    started = client.post(f"{shop.flags}/shop/release", json=fitted["plan"], headers={"If-Match": str(fitted["flag_revision"])})
    assert started.status_code == 200, started.text

    shop.create_flag("done")
    assert "no step left" in client.get(f"{shop.flags}/done/release-plans/slow").text
    late = {"steps": [{"rollout_percentage": 100, "approvals": 1}]}
    for name, plan in [("Careful", STEPS), ("x" * 61, STEPS), ("empty", {"steps": []}), ("late", late)]:
        assert client.put(f"{plans}/{name}", json={"plan": plan}).status_code == 400, name
    for number in range(49):
        client.change("PUT", f"{plans}/p{number}", {"plan": STEPS})
    assert "at most 50" in client.put(f"{plans}/more", json={"plan": STEPS}).text
    client.change("PUT", f"{plans}/SLOW", {"plan": STEPS})


def test_the_preview_over_http_is_that_of_the_command_line(shop):
    client, address = shop.operator, f"{shop.flags}/shop/release-preview"
    # A start in the future makes the times independent of the clocks.
    client.change("PATCH", f"{shop.flags}/shop", {"start_date": "2099-01-01T00:00:00Z"})
    shop.catch_up()
    preview = client.post(address, json=STEPS).json()
    assert preview == shop.json("release preview shop --steps '10%:1h, 100%'")
    assert [(step["step"], step["earliest_start"][:13]) for step in preview["steps"]] == [(1, "2099-01-01T00"), (2, "2099-01-01T01")]
    assert client.post(address, json={"steps": []}).status_code == 400
    assert client.post(f"{shop.flags}/missing/release-preview", json=STEPS).status_code == 404
