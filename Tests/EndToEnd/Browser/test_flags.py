"""Creating, finding and changing flags."""

import csv
import re

from playwright.sync_api import expect

from panel import AWKWARD


def test_a_completion_names_its_losses_and_can_be_undone(tenant, reader):
    tenant.create_flag("pay")
    tenant.create_flag("wallet", prerequisites=[{"flag": "pay", "variations": ["on"]}])
    ana = reader(tenant.name, locale="es-MX").open("flags/pay")
    ana.main.locator(".more summary").click()
    ana.press("Retirar…")
    expect(ana.review.locator("[data-impact=loss]")).to_have_text(
        ["Todos los usuarios pierden el flag pay.", "Todos los usuarios pierden el flag wallet, porque usa el flag pay."]
    )
    ana.confirm(typed="pay")

    ana.open("flags/pay/history").press("Restaurar…")
    expect(ana.review.locator("[data-impact=gain]")).to_have_count(2)
    ana.confirm()
    assert tenant.flag("pay")["status"] == "active"


def test_a_conflict_is_merged_by_choice(tenant, reader):
    tenant.create_flag("search", rollout_percentage=10)
    ana = reader(tenant.name).open("flags/search/edit")
    ana.main.locator("[name=rollout]").fill("50")
    ana.main.get_by_text("Name, owner, tags").click()
    ana.main.get_by_label("Owner").fill("ana")
    tenant.change_flag("search", rollout_percentage=30, owner="luis", target_regions=["MX"])
    expect(ana.main.locator("[data-outdated]")).to_be_visible()

    ana.press("Review and save")
    ana.review.get_by_role("radio", name=re.compile(r"You\s*50")).check()
    ana.review.get_by_role("radio", name="luis").check()
    ana.check("state-conflict")
    ana.press("Review the merged version")
    ana.confirm()
    flag = tenant.flag("search")
    assert (flag["rollout_percentage"], flag["owner"], flag["target_regions"]) == (50, "luis", ["MX"])


def test_only_the_difference_that_was_seen_is_saved(tenant, reader):
    tenant.create_flag("search", enabled=False)
    ana = reader(tenant.name).open("flags")
    ana.main.get_by_role("switch").click()
    expect(ana.review).to_be_visible()
    tenant.change_flag("search", status="paused")
    ana.press("Turn on in production")
    expect(ana.review).to_contain_text("Nothing was saved")
    assert tenant.flag("search")["enabled"] is False


def test_rules_are_added_moved_and_discarded(tenant, reader):
    first = {"id": "mx", "clauses": [{"attribute": "region", "operator": "in", "values": ["MX"]}], "serve": {"variation": "off"}}
    tenant.create_flag("search", rules=[first])
    ana = reader(tenant.name).open("flags/search/edit")
    rules = ana.main.locator(".ruleset > li")
    add = ana.main.get_by_role("button", name="Rule", exact=True)
    add.click()
    ana.press("Discard")
    expect(rules).to_have_count(1)

    add.click()
    rules.last.get_by_label("Attribute").fill("company")
    rules.last.locator(".chips input").fill("682, globex")
    rules.last.locator(".chips input").press("Enter")
    rules.last.locator("[name=serve]").select_option(label="a split")
    rules.last.get_by_role("spinbutton").first.fill("30")
    rules.last.get_by_label("Move up").click()
    expect(rules.first.locator("summary").first).to_have_text("company is 682, globex on 30 % off 70 %")
    ana.check("state-editing")
    ana.press("Review and save")
    ana.confirm()
    saved = tenant.flag("search")["rules"]
    assert saved[0]["clauses"][0]["values"] == ["682", "globex"]
    assert saved[1] == first


def test_the_editor_keeps_what_nobody_touched(tenant, reader):
    tenant.create_flag("base")
    weights = [{"variation": "off", "weight": 33.333}, {"variation": "on", "weight": 66.667}]
    clauses = [
        {"attribute": "seats", "operator": "in", "values": [5, "5", True, "true", " a ", '"q"', AWKWARD], "negate": True},
        {"attribute": "company", "operator": "in", "values": [682, "7"]},
        {"attribute": "/a/b", "operator": "matches", "values": ["^a{1,2}$"], "ignore_case": True},
        {"attribute": "beta", "operator": "exists"},
    ]
    tenant.create_flag(
        "search", on="two\nlines", off="", name=AWKWARD, description="\nfirst\nsecond ", tags=["a", "b"],
        rollout_percentage=12.345, start_date="2020-01-01T10:00:07.123Z", target_roles=["B", "A"], weights=weights,
        prerequisites=[{"flag": "base", "variations": ["on"]}], overrides=[{"level": "user", "subject": "u", "variation": "on"}],
        targets=[{"variation": "off", "attribute": "email", "values": ["x@y", "1"]}],
        rules=[{"id": "r", "description": AWKWARD, "clauses": clauses, "serve": {"weights": weights, "bucket_by": "company"}}],
    )
    ana = reader(tenant.name, timezone_id="America/Bogota").open("flags/search/edit")
    expect(ana.main.locator("[name=start_date]")).to_have_value("2020-01-01T05:00")
    ana.main.locator("[name=rollout]").fill("12.345")
    ana.press("Review and save")
    expect(ana.review).to_contain_text("This would change nothing.")


def test_filters_survive_a_reload_and_apply_to_the_download(tenant, reader):
    tenant.create_flag("search", name="=Búsqueda")
    tenant.create_flag("checkout")
    ana = reader(tenant.name).open("flags")
    ana.page.keyboard.press("/")
    ana.page.keyboard.type("BUSQ")
    expect(ana.main.locator(".what a")).to_have_text(["search"])
    ana.page.reload()
    expect(ana.main.locator(".what a")).to_have_text(["search"])
    with ana.page.expect_download() as download:
        ana.main.get_by_text("Download CSV").click()
    with open(download.value.path(), encoding="utf-8-sig") as file:
        assert [(row["key"], row["name"]) for row in csv.DictReader(file)] == [("search", "'=Búsqueda")]


def test_selected_flags_change_together_and_rows_stay_in_place(tenant, reader):
    for key in "abc":
        tenant.create_flag(key)
    ana = reader(tenant.name).open("flags")
    for key in "ab":
        ana.main.get_by_label(f"Select {key}", exact=True).check()
    ana.main.get_by_label("Percentage").fill("12,5")
    ana.check("state-selected")
    ana.press("Apply")
    ana.confirm()
    expect(ana.main.locator("td.ro")).to_have_text(["100 %", "12.5 %", "12.5 %"])
    ana.main.get_by_label("Select c", exact=True).check()
    ana.press("Archive")
    ana.confirm(typed="1")
    expect(ana.page.locator("[data-go=f] .count")).to_have_text("2")


def test_the_playground_says_how_to_write_an_attribute(tenant, reader):
    clause = {"attribute": "app", "operator": "semver_greater", "values": ["2.0.0"]}
    tenant.create_flag("search", rules=[{"id": "new", "clauses": [clause], "serve": {"variation": "off"}}])
    ana = reader(tenant.name, locale="es-MX").open("playground?flag=search&attributes=app%3Dv2.1")
    expect(ana.main.locator(".answer .notice")).to_contain_text('sin prefijo, como "2.1.0"')
    expect(ana.main).to_contain_text("La regla 1 falla")
    ana.check("playground")


def test_a_number_flag_declares_its_type(tenant, reader):
    tenant.create_flag("limit", 30, 10)
    ana = reader(tenant.name).open("flags/limit/edit")
    ana.main.get_by_label("Number type").select_option("float")
    ana.press("Review and save")
    expect(ana.review).to_contain_text("from integers to floats")
    ana.confirm()
    assert tenant.operator.get(f"{tenant.flags}/limit").json()["number_type"] == "float"


def test_the_editor_keeps_hashings_and_lenient_clauses(tenant, reader):
    hashing = {"algorithm": "murmur3_modulo", "prefix": 'a, "b":', "positions": 100}
    weights = [{"variation": "on", "weight": 50}, {"variation": "off", "weight": 50}]
    clauses = [
        {"attribute": "company", "operator": "position", "values": [{"hashing": hashing, "to": 30}]},
        {"attribute": "app", "operator": "semver_greater", "values": ["v2", 1.5], "lenient": True},
    ]
    rule = {"id": "r", "clauses": clauses, "serve": {"weights": weights, "hashing": hashing}}
    kept = {"hashing": hashing, "weights_hashing": hashing, "weights": weights, "rules": [rule]}
    tenant.create_flag("imported", rollout_percentage=30, **kept)
    ana = reader(tenant.name).open("flags/imported/edit")
    expect(ana.main).to_contain_text("company is in the range 0–30 % murmur3_modulo(")
    ana.main.locator("[name=rollout]").fill("40")
    ana.press("Review and save")
    ana.confirm()
    flag = tenant.operator.get(f"{tenant.flags}/imported").json()
    assert {name: flag[name] for name in kept} == kept
    assert flag["rollout_percentage"] == 40


def test_a_segment_and_an_override_show_in_the_playground(tenant, reader):
    ana = reader(tenant.name).open("segments?new=1")
    ana.main.locator("input[name=attribute]").fill("company")
    ana.main.get_by_label("Key").fill("pilots")
    ana.main.locator(".chips input").first.fill("globex")
    ana.press("Review and save")
    ana.confirm()
    rule = {"id": "pilot", "clauses": [{"operator": "segment", "values": ["pilots"]}], "serve": {"variation": "on"}}
    tenant.create_flag("search", rollout_percentage=0.001, rules=[rule])
    expect(ana.main).to_contain_text("A change affects 1 flag.")

    ana.open("playground?flag=search&user=sara&company=globex")
    expect(ana.main.locator(".verdict")).to_have_text("sara gets on")
    ana.main.get_by_label("Company").fill("other")
    ana.press("Explain")
    expect(ana.main.locator(".verdict")).to_have_text("sara gets off")
    least = float(re.search(r"Raise the percentage to ([\d.]+)", ana.main.inner_text())[1])
    tenant.change_flag("search", rollout_percentage=least)
    expect(ana.main.locator(".verdict")).to_have_text("sara gets on")
    tenant.change_flag("search", rollout_percentage=round(least - 0.001, 3))
    expect(ana.main.locator(".verdict")).to_have_text("sara gets off")

    ana.open("flags/search?user=sara&company=other")
    ana.press("Add an override")
    ana.main.locator("#override [name=subject]").fill("other")
    ana.press("Review")
    ana.confirm()
    expect(ana.main.locator(".answer")).to_contain_text("An override decides")


def test_keyboard_only(tenant, reader):
    tenant.create_flag("search", rollout_percentage=10)
    ana = reader(tenant.name).open()
    keys = ana.page.keyboard
    keys.press("Control+k")
    keys.type("sear")
    expect(ana.page.locator("#palette a").first).to_contain_text("search")
    ana.check("state-palette")
    keys.press("Enter")
    ana.page.wait_for_selector("body.connected .ladder")
    for _ in range(60):
        keys.press("Tab")
        if ana.main.locator("[type=range]:focus").count():
            break
    for key in ["ArrowRight", "Tab", "Enter"]:
        keys.press(key)
    expect(ana.review.locator("[name=_reason]")).to_be_focused()
    keys.press("Enter")
    expect(ana.main.locator(".now")).to_contain_text("On for 11 %")
    expect(ana.review).to_have_count(0)
    for key in ["Shift+Tab", "g", "r"]:
        keys.press(key)
    expect(ana.main.locator("h1")).to_have_text("Releases")


def test_without_javascript(tenant, reader):
    tenant.create_flag("search", rollout_percentage=10)
    tenant.create_flag("checkout")
    ana = reader(tenant.name, java_script_enabled=False).open("flags")
    ana.main.get_by_label("Search flags").fill("sea")
    ana.press("Filter")
    expect(ana.main.locator(".what a")).to_have_text(["search"])
    ana.main.locator(".what a").click()
    ana.main.locator("#rollout").fill("20")
    ana.press("Review and save")
    ana.confirm()
    assert tenant.flag("search")["rollout_percentage"] == 20


def test_estimates_follow_prerequisites_and_plans_with_any_token(tenant, reader):
    tenant.operator.change("PUT", f"{tenant.path}/plans/PRO", {})
    tenant.operator.change("PUT", f"{tenant.path}/companies/globex", {"plan": "PRO"})
    tenant.create_flag("base", target_roles=["ADMIN"])
    tenant.create_flag(
        "search", rollout_percentage=0, prerequisites=[{"flag": "base", "variations": ["on"]}],
        overrides=[{"level": "plan", "subject": "PRO", "variation": "on"}],
    )
    ana = reader(tenant.name, tenant.client("release_manager").token).open("flags/search")
    ana.main.get_by_role("switch").click()
    expect(ana.review).to_contain_text("Will lose it: about 50 % of users.")
    expect(ana.review).not_to_contain_text("globex")


def test_numbers_are_never_changed_silently(tenant, reader):
    tenant.create_flag("search")
    ana = reader(tenant.name).open("flags/search/edit")
    ana.main.get_by_role("button", name="Rule", exact=True).click()
    ana.main.get_by_label("Operator").select_option("number_greater")
    ana.main.locator(".clauses .chips input").fill("1,500")
    ana.page.keyboard.press("Enter")
    expect(ana.main.locator("#effect")).to_contain_text("“1,500” is not a number")
    for kind in ["number", "json"]:
        form = {"key": "big", "type": kind, "on": "9007199254740993", "off": "0", "on.json": "[9007199254740993]", "off.json": "[]"}
        assert ana.page.request.post(f"{ana.root}/do/flag-create", form=form).status == 400


def test_a_point_before_three_digits_is_ambiguous_in_spanish(tenant, reader):
    ana = reader(tenant.name, locale="es-CO").open("flags")
    form = {"key": "limit", "type": "number", "on": "1.500", "off": "0"}
    answer = ana.page.request.post(f"{ana.root}/do/flag-create", form=form, headers={"Accept-Language": "es"})
    assert answer.status == 400 and "escribe 1500 o 1.5" in answer.text()


def test_the_save_bar_leaves_the_slider_visible(tenant, reader):
    tenant.create_flag("search", rollout_percentage=10)
    ana = reader(tenant.name).open("flags/search")
    slider, bar = ana.main.get_by_role("slider"), ana.main.locator(".savebar")
    box = slider.bounding_box()
    ana.page.set_viewport_size({**ana.page.viewport_size, "height": int(box["y"] + box["height"] + 8)})
    ana.page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    expect(bar).to_be_in_viewport(ratio=0.95)
    assert slider.bounding_box()["y"] + box["height"] <= bar.bounding_box()["y"]


def test_a_later_loss_names_its_date_in_words(tenant, reader):
    tenant.create_flag("pay", end_date="2099-03-05T12:00:00Z", rollout_percentage=50)
    ana = reader(tenant.name, locale="es-MX").open("flags/pay")
    ana.main.locator(".more summary").click()
    ana.press("Retirar…")
    expect(ana.review.locator("[data-impact=loss]")).to_contain_text(["hasta 5 "])
