"""The list of flags, and the way from a new organization to its first evaluation."""

from datetime import datetime, timedelta, timezone

from playwright.sync_api import expect

from cluster import Client, bandera, wait_until

LONG = "billing_enable_multi_currency_ledger_reconciliation_for_enterprise_customers_in_mexico"


def evaluate(token, key):
    """Repeats the request until the node knows the token."""
    body = {"context": {"targetingKey": "ana"}}
    wait_until(lambda: Client(token).post(f"/ofrep/v1/evaluate/flags/{key}", json=body).ok, 60)


def test_the_list_says_what_users_get_now(tenant, reader):
    start = (datetime.now(timezone.utc) + timedelta(days=3)).replace(hour=9, minute=0)
    tenant.create_flag("later", start_date=start.strftime("%Y-%m-%dT%H:%M:00Z"))
    tenant.create_flag("base", rollout_percentage=0)
    tenant.create_flag("needy", prerequisites=[{"flag": "base", "variations": ["on"]}])
    tenant.create_flag("halves", weights=[{"variation": name, "weight": 50} for name in ("on", "off")])
    tenant.create_flag("limit", 1000, 10, tags=["billing"], target_plans=["PREMIUM", "ENTERPRISE"])
    tenant.create_flag(LONG, status="draft", enabled=False, owner="Ximena Villaseñor de la Garza y Peñalosa " * 2)
    ana = reader(tenant.name).open("flags")
    expect(ana.main.locator("#flag-later .st")).to_have_text(f"Scheduled{start:%a} 09:00")
    served = {
        "later": "0 %then 100 %",
        "needy": "~0 %",
        "halves": "50/50",
        "limit": "100 %Number: 1000",
        LONG: "0 %100 % when on",
    }
    for key, text in served.items():
        expect(ana.main.locator(f"#flag-{key} .ro")).to_have_text(text)
    expect(ana.main.locator("#flag-limit .who")).to_have_text("Users where plan in PREMIUM, ENTERPRISE")
    expect(ana.main.locator("#flag-needy .who")).to_have_text("Nobody")
    assert ana.main.locator(".what > a, td.who").evaluate_all("all => all.every((one) => one.scrollWidth <= one.clientWidth)")
    ana.check("list")
    reader(tenant.name, viewport={"width": 390, "height": 844}, locale="es-MX").open("flags").check("list-390")
    ana.main.get_by_role("link", name="billing", exact=True).click()
    expect(ana.main.locator(".what > a")).to_have_text(["limit"])


def test_all_stale_flags_are_archived_together(tenant, reader):
    part = {"operation": "createFlag", "environment": f"{tenant.name}/production"}
    overdue = part | {"status": "active", "enabled": True, "temporary_until": "2020-01-01T00:00:00Z"}
    changes = [overdue | {"key": f"old{number}"} for number in range(52)] + [part | {"key": "needed"}]
    assert tenant.operator.post(f"{tenant.path}/change-sets", json={"changes": changes}, timeout=60).ok
    ana = reader(tenant.name).open("flags?state=stale")
    expect(ana.main.locator("td.cause").first).to_have_text("Needed until Jan 1, 2020")
    ana.main.locator("thead .pick input").check()
    ana.main.get_by_label("Select all 52 that match").check()
    ana.check("list-stale")
    ana.press("Archive")
    expect(ana.review.locator("h2")).to_have_text("Archive 52 flags; 52 are active")
    ana.confirm(typed="52")
    expect(ana.open("flags").main.locator(".what > a")).to_have_text(["needed"])


def test_a_new_organization_is_led_to_its_first_evaluation(tenant, reader):
    ana = reader(tenant.name).open("flags")
    expect(ana.main.locator("#first-steps h2")).to_contain_text("1 of 6 done")
    ana.check("first-steps")
    tenant.create_flag("search")
    expect(ana.open().main.locator("#first-steps h2")).to_contain_text("2 of 6 done")

    expect(ana.open("flags/search").main.locator("#connect[open]")).to_contain_text("Waiting for the first evaluation")
    ana.check("connect")
    ana.press("Create an SDK token")
    ana.confirm()
    ana.check("connect-token")
    evaluate(ana.review.locator(".secret code").inner_text(), "search")
    expect(ana.review.locator("live-arrival")).to_have_text("First evaluation arrived", timeout=60_000)
    expect(ana.main.locator("#arrival")).to_contain_text("First evaluation arrived")
    expect(ana.open("flags/search").main.locator("#connect:not([open])")).to_be_visible()
    expect(ana.open().main.locator("#first-steps")).to_have_count(0)


def test_a_token_shows_its_last_use_and_is_renewed(tenant, reader):
    tenant.create_flag("search")
    used, unused = tenant.client(), tenant.client()
    evaluate(used.token, "search")
    ana = reader(tenant.name).open("people")
    expect(ana.main.locator(f"[id='token:{used.token_id}'] [data-l='Last used'] time")).to_be_visible(timeout=60_000)
    tenant.catch_up()
    listed = bandera("token", "list", "--organization", tenant.name)["tokens"]
    assert {token["id"]: "last_used_at" in token for token in listed} == {used.token_id: True, unused.token_id: False}
    assert "last_used_at" in tenant.operator.get(f"{tenant.path}/tokens/{used.token_id}").json()
    ana.check("tokens")

    ana.press(f"Renew… {used.token_id}")
    ana.confirm()
    evaluate(ana.review.locator(".secret code").inner_text(), "search")
    evaluate(used.token, "search")


def test_the_manual_opens_in_the_readers_language(reader):
    ana = reader(locale="es-MX").open("flags")
    ana.page.goto(ana.page.get_by_role("link", name="Manual de esta página").get_attribute("href"))
    expect(ana.main.get_by_role("heading", name="Cambiar un flag")).to_be_visible()
    ana.check("manual")


def test_a_file_becomes_a_segment_of_its_name(tenant, reader):
    ana = reader(tenant.name).open("segments")
    ana.page.locator("[commandfor=new-list][command=show-modal]").first.click()
    file = {"name": "Campaña 2027.csv", "mimeType": "text/csv", "buffer": b"id\nana\nluis\n"}
    ana.page.locator("#new-list [type=file]").set_input_files(file)
    expect(ana.review).to_contain_text("the new segment campana_2027 will have 2 IDs")
    ana.confirm()
    ana.page.wait_for_url("**/segments/campana_2027*")


def test_a_file_waits_for_its_action(tenant, reader):
    tenant.operator.change("PUT", f"{tenant.environment}/segments/beta", {"included": ["old"]})
    ana = reader(tenant.name).open("segments/beta")
    ana.page.locator("[commandfor=list][command=show-modal]").first.click()
    ana.page.locator("#list [type=file]").set_input_files({"name": "new.csv", "mimeType": "text/csv", "buffer": b"id\nana\n"})
    ana.page.locator("#list [name=mode]").select_option("only")
    ana.page.locator("#list .go").click()
    expect(ana.review).to_contain_text("1 removed")
