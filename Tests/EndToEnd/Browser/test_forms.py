"""Errors at their fields, dialogs, and flags of every type."""

import re

from playwright.sync_api import expect

PHONE = {"width": 390, "height": 640}


def expect_refused(field, text):
    expect(field).to_have_attribute("aria-invalid", "true")
    expect(field).to_have_accessible_description(re.compile(text))
    expect(field).to_be_focused()


def test_errors_stand_at_their_fields(tenant, reader):
    tenant.create_flag("taken")
    ana = reader(tenant.name).open("new-flag")
    key, on = ana.main.locator("[name=key]"), ana.main.locator("[name=on]")
    key.fill("a b")
    ana.main.get_by_text("Number", exact=True).click()
    on.fill("ten")
    ana.main.locator("[name=off]").fill("1")
    ana.press("Create flag")
    expect_refused(on, "“ten” is not a number")
    expect(ana.review).to_have_count(0)
    ana.check("state-refused")
    on.fill("10")
    expect(ana.problem).to_have_count(0)
    ana.press("Create flag")
    expect_refused(key, "a b")
    key.fill("taken")
    ana.press("Create flag")
    expect_refused(key, "taken")

    key.fill("limit")
    ana.main.get_by_text("Advanced").click()
    ana.main.get_by_label("Split by").fill("company")
    ana.press("Create flag")
    ana.review.get_by_label("Reason").fill("kept")
    ana.press("Back")
    ana.press("Create flag")
    expect(ana.review.get_by_label("Reason")).to_have_value("kept")
    ana.confirm()
    assert tenant.flag("limit")["bucket_by"] == "company"


def test_dialogs_keep_their_errors_and_their_buttons(tenant, reader):
    tenant.create_flag("taken")
    tenant.create_flag("search", description="Long. " * 90, target_regions=[f"region {n}" for n in range(40)])
    ana = reader(tenant.name, viewport=PHONE).open("flags/search")
    ana.main.locator(".more summary").click()
    ana.press("Clone…")
    copy = ana.main.get_by_label("Key of the copy")
    copy.fill("taken")
    ana.press("Review…")
    expect_refused(copy, "taken")
    expect(ana.page.locator("dialog[open]")).to_have_count(1)
    copy.fill("fresh")
    ana.press("Review…")
    expect(ana.review.get_by_role("button", name="Clone in production")).to_be_in_viewport(ratio=1)
    ana.check("state-long-review")


def test_values_show_and_a_new_variation_is_served_at_once(tenant, reader):
    tenant.operator.change("PUT", f"{tenant.path}/companies/globex", {})
    tenant.create_flag("limit", 1000, 10)
    ana = reader(tenant.name).open("flags/limit")
    expect(ana.main.locator("#values")).to_contain_text("Number (integer)")
    expect(ana.main.locator("#values dd")).to_have_text(["1000", "10"])
    ana.open("flags/limit/edit").main.locator("[name=value]").first.fill("1")
    expect(ana.main.locator("#effect [data-result] code")).to_have_text(["1000", "1"])
    ana.main.get_by_role("button", name="Variation", exact=True).click()
    ana.page.keyboard.type("one")
    ana.main.locator("[name=value]").last.fill("50")
    ana.main.locator("[name=rest]").select_option("one")
    expect(ana.main.locator("[name=rest] option")).to_have_text(["on", "off", "one", "a split"])
    ana.press("Review and save")
    ana.confirm()
    expect(ana.main.locator("#step-7")).to_contain_text("get one (50)")


def test_json_is_checked_while_typing(tenant, reader):
    schema = {"type": "object", "properties": {"sizes": {"items": {"type": "integer"}}}}
    tenant.create_flag("layout", {"sizes": [1, 2], "title": "a"}, {}, schema=schema)
    ana = reader(tenant.name).open("flags/layout/edit")
    value = ana.main.locator("[name=value]").first
    value.fill('{\n"sizes": [1,, 2]}')
    expect_refused(value, "line 2, column 13")
    value.fill('{"sizes": [1, "2"]}')
    expect_refused(value, "/sizes/1")
    ana.check("state-json")
    value.fill('{"sizes":[1,3],"title":"a"}')
    expect(ana.problem).to_have_count(0)
    ana.main.get_by_role("button", name="Format").first.click()
    expect(value).to_have_value('{\n  "sizes": [\n    1,\n    3\n  ],\n  "title": "a"\n}')
    ana.press("Review and save")
    expect(ana.review.locator("del, ins")).to_have_text(["on/sizes/1 = 2", "on/sizes/1 = 3"])
    ana.confirm()
    expect(ana.main.locator("#values")).to_contain_text("JSON")
    ana.check("flag-json")


def test_the_page_of_a_draft_and_its_start(tenant, reader):
    rule = {"id": "mx", "clauses": [{"attribute": "region", "operator": "in", "values": ["MX"]}], "serve": {"variation": "off"}}
    tenant.create_flag("pay", status="draft", enabled=False, rules=[rule], temporary_until="2020-01-01T00:00:00Z")
    tenant.create_flag("wallet", prerequisites=[{"flag": "pay", "variations": ["on"]}])
    ana = reader(tenant.name).open("flags/pay")
    expect(ana.main.locator("#step-6 .rules li")).to_be_visible()
    expect(ana.main.locator("#dependents a")).to_have_text(["wallet"])
    expect(ana.main.locator("#notices")).to_contain_text("Overdue")
    expect(ana.main.locator(".ladder")).not_to_contain_text("None")
    ana.check("flag-draft")
    ana.open("flags/pay/edit?step=1").main.get_by_label("Available from").fill("2099-03-01T09:00")
    ana.main.get_by_label("Turn it on in the same save").check()
    ana.check("state-start")
    ana.press("Review and save")
    ana.confirm()
    flag = tenant.flag("pay")
    assert (flag["enabled"], flag["status"]) == (True, "active")


def test_a_refusal_comes_before_the_form(tenant, reader):
    tenant.create_flag("search", rollout_percentage=10, target_regions=["MX"])
    vera = reader(tenant.name, tenant.member("vera", "viewer")).open("flags/search")
    edit = vera.main.locator(".now").get_by_role("link", name="Edit")
    expect(edit).to_have_attribute("aria-disabled", "true")
    expect(edit).to_have_attribute("title", re.compile("release.manager", re.I))

    dev = reader(tenant.name, tenant.member("dev", "developer")).open("flags/search/edit")
    expect(dev.main.locator("[name=rollout]")).to_be_disabled()
    dev.main.get_by_text("Name, owner, tags").click()
    dev.main.get_by_label("Owner").fill("dev")
    dev.press("Review and save")
    dev.confirm()
    flag = tenant.flag("search")
    assert (flag["owner"], flag["rollout_percentage"], flag["target_regions"]) == ("dev", 10, ["MX"])
