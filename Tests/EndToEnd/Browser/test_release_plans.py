"""The form that starts a release: its cards, its steps and saved plans."""

from playwright.sync_api import expect

from panel import AWKWARD


def steps(tenant):
    return tenant.operator.get(f"{tenant.environment}/releases").json()["releases"][0]["plan"]["steps"]


def test_a_card_shows_the_steps_that_run(tenant, reader):
    tenant.create_flag("search", rollout_percentage=60)
    tenant.create_flag("launch", start_date="2099-01-05T09:00:00Z")
    ana = reader(tenant.name).open("releases/new?flag=search")
    ana.main.get_by_label("Careful").check()
    expect(ana.main.locator(".plans label:has(:checked) small")).to_have_text("60 % for 2 d, 1 approval → 100 %")
    ana.press("Review and start")
    ana.confirm()
    assert steps(tenant) == [{"rollout_percentage": 60, "hold": "2d", "approvals": 1}, {"rollout_percentage": 100}]
    expect(ana.main.locator("#timeline h3")).to_have_text(["Under way", "Planned"])
    ana.check("state-planned")

    ana.open("releases/new?flag=search")
    expect(ana.main.locator(".notice")).to_contain_text("Its release has not ended")
    expect(ana.main.locator(".plans")).to_have_count(0)


def test_the_guardrails_of_the_default_plan_are_edited_as_sentences(tenant, reader):
    tenant.create_flag("search", rollout_percentage=0)
    ana = reader(tenant.name).open("releases/new?flag=search")
    guards = ana.main.locator(".guards:visible")
    expect(guards.get_by_label("Errors above")).to_have_value("2")
    guards.get_by_label("Errors above").fill("3")
    guards.get_by_label("If only one company").first.check()
    guards.get_by_label("Slowest 5 % of requests above").fill("500")
    guards.locator("[name=breach]").nth(1).select_option("pause")
    guards.locator("summary").click()
    guards.get_by_label("Wait for proof").check()
    ana.check("state-guardrail-form")
    ana.press("Review and start")
    ana.confirm()
    plan = tenant.operator.get(f"{tenant.environment}/releases").json()["releases"][0]["plan"]
    errors, slow = plan["guardrails"]
    assert (errors["threshold"], errors["off_for_company"], plan["require_proof"]) == (0.03, True, True)
    assert (slow["threshold"], slow["metric"]["quantile"], slow["action"]) == (500, 0.95, "pause")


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
