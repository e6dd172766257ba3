"""The form that starts a release: its cards, its steps and saved plans."""

from playwright.sync_api import expect

from panel import AWKWARD


def steps(tenant):
    return tenant.operator.get(f"{tenant.environment}/releases").json()["releases"][0]["plan"]["steps"]


def test_a_card_shows_the_steps_that_run(tenant, reader):
    tenant.create_flag("search", rollout_percentage=60)
    tenant.create_flag("launch", start_date="2099-01-05T09:00:00Z")
    ana = reader(tenant.name).open("releases/new?flag=search")
    expect(ana.main.locator(".plans small").first).to_have_text("60 % for 2 d, 1 approval → 100 %")
    ana.press("Review and start")
    ana.confirm()
    assert steps(tenant) == [{"rollout_percentage": 60, "hold": "2d", "approvals": 1}, {"rollout_percentage": 100}]
    expect(ana.main.locator("#timeline h3")).to_have_text(["Under way", "Planned"])
    ana.check("state-planned")

    ana.open("releases/new?flag=search")
    expect(ana.main.locator(".notice")).to_contain_text("Its release has not ended")
    expect(ana.main.locator(".plans")).to_have_count(0)


def test_steps_by_role_are_saved_used_and_removed(tenant, reader):
    for key in ["search", "mail"]:
        tenant.create_flag(key, rollout_percentage=0, target_regions=["MX"])
    name = AWKWARD[:60].strip()
    ana = reader(tenant.name).open("releases/new?flag=search")
    ana.main.get_by_label("Custom").check()
    for index, role in enumerate(["ADMIN", "*"]):
        row = ana.main.locator(".stages li").nth(index)
        row.locator("summary").click()
        row.locator("[name='step.role'] + .chips input").fill(role)
        ana.page.keyboard.press("Enter")
    ana.main.get_by_text("Save these steps").click()
    ana.main.get_by_label("Name of the plan").fill(name)
    ana.check("state-steps-by-role")
    ana.press("Save the plan")
    expect(ana.main.locator(".plans label:has(:checked)")).to_contain_text(name)

    ana.open("releases/new?flag=mail").main.locator("[value^='saved:']").check()
    ana.check("state-saved-plan")
    ana.press("Review and start")
    ana.confirm()
    assert [step.get("audience") for step in steps(tenant)] == [
        {"roles": ["ADMIN"], "regions": ["MX"]},
        {"regions": ["MX"]},
        None,
    ]

    ana.open("releases/new?flag=search").press("Remove the plan")
    ana.page.locator("dialog[open]").get_by_role("button", name="Remove the plan").click()
    expect(ana.main.locator("[value^='saved:']")).to_have_count(0)
    expect(ana.open("audit?kind=release_plan").main).to_contain_text(f"removed the release plan {name}")
