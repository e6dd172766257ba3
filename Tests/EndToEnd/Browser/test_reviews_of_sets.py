"""The warnings, approvers and history that the panel shows around change sets."""

from datetime import date

from playwright.sync_api import expect

from cluster import Client, new_name

MARCH = f"{date.today().year + 1}-03-01"
RULE = {"id": "beta", "clauses": [{"operator": "segment", "values": ["testers"]}], "serve": {"variation": "on"}}


def submit(tenant, client, changes, **terms):
    changes = [{"environment": f"{tenant.name}/production"} | change for change in changes]
    answer = client.post(f"{tenant.path}/change-sets", json={"changes": changes}, params=terms, timeout=60)
    assert answer.status_code == 200, answer.text
    tenant.catch_up()
    return answer.json()


def rollout(key, percentage):
    return {"operation": "updateFlag", "key": key, "rollout_percentage": percentage}


def test_warnings_are_those_of_the_chosen_time(tenant, reader):
    tenant.operator.change("PUT", tenant.path, {"time_zone": "America/Bogota"})
    tenant.create_flag("search", rollout_percentage=25)
    submit(tenant, tenant.operator, [rollout("search", 50)], at=f"{MARCH} 09:00")
    ana = reader(tenant.name).open("flags/search")
    ana.main.get_by_role("slider").fill("10")
    ana.press("Review and save")
    expect(ana.review).to_contain_text("This stops change set")
    expect(ana.review).to_contain_text("09:00 (America/Bogota)")
    expect(ana.review).not_to_contain_text("operator/")
    ana.review.get_by_role("radio", name="At…").check()
    expect(ana.review).not_to_contain_text("This stops")
    ana.review.get_by_label("Date and time").fill(f"{MARCH}T12:00")
    ana.confirm()
    expect(ana.review).to_contain_text("Change scheduled")


def test_an_approval_shows_its_consequences_and_the_log_finds_the_sets(tenant, reader):
    tenant.create_flag("search", rollout_percentage=25)
    tenant.create_flag("pay")
    submit(tenant, tenant.operator, [rollout("search", 50)], at=f"{MARCH} 09:00")
    tenant.operator.change("PUT", tenant.environment, {"approvals": 1})
    token = tenant.member("ana", "release_manager")
    luis = reader(tenant.name, tenant.member("luis", "release_manager"))
    ana = reader(tenant.name, token).open("flags/search")
    ana.main.get_by_role("slider").fill("10")
    ana.press("Review and save")
    expect(ana.review).to_contain_text("Can approve: luis.")
    ana.confirm("slower")
    later = submit(tenant, Client(token), [rollout("pay", 5)], proposal=True, at=f"{MARCH} 09:00")["id"]

    luis.open("approvals").main.locator(f"#proposal-{later}").get_by_role("button", name="Approve").click()
    expect(luis.review).to_contain_text("Will lose it")
    luis.check("state-approve-scheduled")
    ana.open("approvals").main.locator(f"#proposal-{later}").get_by_role("button", name="Withdraw").click()
    ana.confirm()
    expect(luis.open("approvals").main.locator("#decided")).to_contain_text("ana withdrew the proposal for pay")
    expect(luis.main.locator("#proposals")).to_contain_text("Once approved, this stops change set")
    luis.check("state-approval-stops")
    luis.press("Approve")
    expect(luis.review).to_contain_text("This stops change set")
    luis.confirm()

    entries = luis.main.locator(".entries section > ol > li > details > summary .sentence")
    luis.open("audit?subject=pay")
    expect(entries).to_contain_text(["withdrew the proposal to change pay", "requested approval for a change of pay"])
    luis.open("audit?q=SEARC")
    expect(entries).to_contain_text(["“slower” approved by luis", "requested approval", "scheduled a change of search"])
    luis.open("audit").main.get_by_text("Any date").click()
    luis.check("audit-of-sets")


def test_a_proposal_that_nobody_can_approve_is_warned_about(tenant, reader):
    tenant.create_flag("search")
    tenant.operator.change("PUT", tenant.environment, {"approvals": 1})
    token = tenant.member("ana", "organization_admin")
    admin = Client(token)
    tenant.operator.change("PUT", f"{tenant.path}/members/luis", {"role": "release_manager"})
    made = admin.change("POST", f"{tenant.path}/tokens", {"id": new_name(), "role": "release_manager", "member": "luis"})
    ana = reader(tenant.name, token).open("flags")
    ana.main.get_by_role("switch").click()
    expect(ana.review).to_contain_text("No member can approve this change: the approval of luis does not count")
    ana.check("state-no-approver")
    assert "no member can approve" in str(submit(tenant, admin, [rollout("search", 5)], proposal=True)["warnings"])
    tenant.catch_up()
    luis = reader(tenant.name, made["secret"]).open("approvals")
    expect(luis.main.get_by_role("button", name="Approve")).to_be_disabled()
    expect(luis.main).to_contain_text("You and ana count as one person")


def test_a_segment_shows_where_it_differs_and_what_is_coming(tenant, reader):
    staging = tenant.environment.replace("/production", "/staging")
    tenant.operator.change("PUT", staging, {})
    for place, members in [(staging, ["ana", "eva"]), (tenant.environment, ["ana", "luis"])]:
        tenant.operator.change("PUT", f"{place}/segments/testers", {"included": members})
        tenant.operator.change("POST", f"{place}/flags", {"key": "search", "rules": [RULE]})
    segment = {"operation": "putSegment", "key": "testers", "included": ["ana", "sol"]}
    submit(tenant, tenant.operator, [segment], at=f"{MARCH} 09:00")
    ana = reader(tenant.name, viewport={"width": 375, "height": 800})
    for page in ["flags/search", "segments/testers", "releases"]:
        expect(ana.open(page).main.locator("#coming")).to_contain_text("Changes the segment testers")
    ana.check("state-coming-segment")
    expect(ana.open("flags/search/environments").main.locator("#segment-testers")).to_contain_text("eva")
    assert ana.main.locator(".scroll").evaluate("table => table.scrollWidth <= table.clientWidth")
    ana.check("flag-environments-segment")
    ana.press("Promote from staging")
    expect(ana.review).to_contain_text("The segment testers differs")


def test_an_import_is_named_and_undone_in_its_organization(tenant, reader):
    ana = reader(tenant.name).open("companies")
    ana.page.locator("[commandfor=import][command=show-modal]").click()
    file = {"name": "companies.csv", "mimeType": "text/csv", "buffer": b"id,name\nc1,One\nc2,Two\n"}
    ana.page.locator("[type=file]").set_input_files(file)
    expect(ana.review).to_contain_text("Import 2 companies")
    ana.confirm()
    ana.press("Undo")
    expect(ana.review.get_by_role("button", name=f"Undo in {tenant.name}")).to_be_visible()
    dev = reader(tenant.name, tenant.member("eva", "developer")).open("audit")
    dev.main.get_by_text("imported 2 companies").click()
    expect(dev.main.get_by_role("button", name="Undo")).to_be_disabled()
