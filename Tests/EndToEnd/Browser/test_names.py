"""Suggestions, names in place of IDs, and the playground's users."""

import pytest
from playwright.sync_api import expect

from panel import AWKWARD


@pytest.fixture
def customers(tenant):
    records = {
        "plans/PREMIUM": {"name": "Premium"},
        "companies/c1": {"name": "Peñalosa & Hijos", "plan": "PREMIUM", "region": "CO"},
        "companies/c2": {"name": "Globex", "plan": "PREMIUM", "region": "MX", "attributes": {"seats": 40}},
        "companies/c3": {"name": AWKWARD},
    }
    for path, fields in records.items():
        tenant.operator.change("PUT", f"{tenant.path}/{path}", fields)
    return tenant


def test_members_are_picked_typed_and_corrected(customers, reader):
    ana = reader(customers.name).open("segments?new=1")
    ana.main.locator("input[name=attribute]").fill("company")
    ana.main.get_by_label("Key").fill("pilots")
    members = ana.main.get_by_role("combobox", name="Members", exact=True)
    members.fill("c")
    expect(ana.page.locator("#suggestions b")).to_have_count(3)
    ana.check("state-suggestions")
    members.fill("PENAL")
    expect(ana.page.locator("#suggestions b")).to_have_text(["Peñalosa & Hijos"])
    members.press("ArrowDown")
    members.press("Enter")
    members.fill("Globx")
    members.press("Enter")
    expect(ana.main.locator("#touch")).to_contain_text("no company with the ID 'Globx'; did you mean 'c2'?")
    ana.check("state-unknown-name")
    ana.press("Did you mean Globex")
    expect(ana.main.locator(".chip span")).to_have_text(["Peñalosa & Hijos", "Globex"])
    ana.press("Review and save")
    expect(ana.review).to_contain_text("Peñalosa & Hijos")
    ana.confirm()
    ana.check("segment")
    assert customers.operator.get(f"{customers.environment}/segments/pilots").json()["included"] == ["c1", "c2"]


def test_the_server_resolves_new_names_and_keeps_saved_values(customers, reader):
    customers.create_flag("search", target_regions=["Peru"])
    ana = reader(customers.name, java_script_enabled=False).open("flags/search/edit?step=5")
    ana.main.locator("[name=target_regions]").fill('Peru\nColombia\nAlemania\n"Chile"')
    ana.main.locator("[name=target_plans]").fill("premium")
    ana.main.locator("[name=target_companies]").fill("penalosa & hijos\nc1")
    ana.press("Review and save")
    expect(ana.review).to_contain_text("did you mean 'PE'?")
    ana.confirm()
    flag = customers.flag("search")
    assert sorted(flag["target_regions"]) == ["CO", "Chile", "DE", "Peru"]
    assert (flag["target_plans"], flag["target_companies"]) == (["PREMIUM"], ["c1"])


def test_a_rollback_finds_a_long_key(tenant, reader):
    stem = "billing_enable_multi_currency_ledger_for_enterprise_customers_in_"
    for end in ["mexico", "peru"]:
        tenant.create_flag(stem + end)
    ana = reader(tenant.name, viewport={"width": 390, "height": 800}).open("flags")
    ana.page.locator(".top .stop").click()
    key = ana.page.get_by_label("Type the key")
    key.fill("ledger")
    expect(ana.page.locator("#suggestions b")).to_have_text([stem + "mexico", stem + "peru"])
    ana.check("state-emergency-search")
    key.press("Escape")
    key.press("ArrowDown")
    ana.page.get_by_role("option", name="peru").click()
    ana.page.get_by_label("Reason").fill("down")
    ana.press("Turn off everywhere now")
    expect(ana.main).to_contain_text("No application is connected")
    assert tenant.flag(stem + "peru")["status"] == "rolled_back"


def test_the_playground_and_the_editor_assume_the_same(customers, reader):
    customers.create_flag("limit", 1000, 10, rollout_percentage=0)
    customers.create_flag("search")
    ana = reader(customers.name).open("playground?user=sara&company=globex")
    expect(ana.main.locator(".verdict")).to_have_text("sara now gets 1 of 2 flags")
    ana.press("Save sara as a test user")
    expect(ana.main.locator("#test-users li")).to_contain_text("Globex, Premium, Mexico")
    ana.check("playground-all")

    ana.open("flags/limit/edit").main.get_by_role("button", name="Rule", exact=True).click()
    ana.main.get_by_label("Attribute").fill("sea")
    ana.page.get_by_role("option", name="seats").click()
    ana.main.get_by_label("Operator").select_option("number_greater")
    ana.main.get_by_label("Values").last.fill("30")
    ana.page.keyboard.press("Enter")
    expect(ana.main.locator(".testers [data-result] code")).to_have_text(["10", "1000"])
    expect(ana.main.locator("#effect")).to_contain_text("takes seats from your companies")
    ana.check("state-test-users")
    ana.press("Review and save")
    ana.confirm()

    ana.open("playground?flag=limit&user=sara&company=c2")
    expect(ana.main.locator(".verdict")).to_have_text("sara gets on 1000")
    expect(ana.main.locator(".decides")).to_contain_text("6RulesRule 1 matches")
    expect(ana.main.locator(".answer")).to_contain_text("seats: 40. Your application must send")
    ana.check("playground-steps")


def test_the_first_import_creates_its_plans(tenant, reader):
    tenant.create_flag("search")
    ana = reader(tenant.name, viewport={"width": 390, "height": 800}).open("companies")
    ana.page.locator("[commandfor=import][command=show-modal]").click()
    rows = "id,plan\na,Enterprise\nb,Básico\nc,Premium\nd,premium\n".encode()
    ana.page.locator("[name=file]").set_input_files({"name": "a.csv", "mimeType": "text/csv", "buffer": rows})
    for choice, counts in [("skip", ["0", "0", "0", "4"]), ("create", ["4", "0", "0", "0"])]:
        ana.review.get_by_label("These plans do not exist yet").select_option(choice)
        expect(ana.review.locator(".totals b")).to_have_text(counts)
    ana.check("import-plans")
    ana.confirm()
    columns = ana.open("plans").main.locator(".matrix thead b")
    expect(columns).to_have_text(["Básico", "Premium", "Enterprise"])
    expect(columns.nth(1)).to_be_in_viewport(ratio=1)
    ana.check("plans-narrow")
