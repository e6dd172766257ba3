"""Changes that take effect together: bulk actions, proposals, schedules, promotion and clones."""

import copy
from datetime import date

import pytest
from playwright.sync_api import expect

from cluster import Client, new_name
from panel import AWKWARD

NEXT_YEAR = date.today().year + 1
RULE = {"id": "beta", "clauses": [{"operator": "segment", "values": ["testers"]}], "serve": {"variation": "on"}}


@pytest.fixture
def staging(tenant):
    """The same organization, with the addresses of a second environment."""
    staging = copy.copy(tenant)
    staging.environment = tenant.environment.replace("/production", "/staging")
    staging.flags = f"{staging.environment}/flags"
    tenant.operator.change("PUT", staging.environment, {})
    return staging


def in_staging(person):
    person.root = person.root.replace("/production", "/staging")
    return person


def schedule(person, time):
    person.review.get_by_role("radio", name="At…").check()
    person.review.get_by_label("Date and time").fill(time)


def test_a_bulk_archive_names_the_active_flags_and_is_undone_as_one(tenant, reader):
    tenant.create_flag("a")
    tenant.create_flag("b")
    tenant.create_flag("c", status="draft", enabled=False)
    ana = reader(tenant.name).open("flags")
    for key in "abc":
        ana.main.get_by_label(f"Select {key}", exact=True).check()
    ana.press("Archive")
    expect(ana.review.locator("h2")).to_have_text("Archive 3 flags; 2 are active")
    expect(ana.review.get_by_role("button", name="Archive 3 flags in production")).to_be_visible()
    ana.check("state-bulk-archive")
    ana.confirm(typed="2")
    expect(ana.main.locator(".what a")).to_have_count(0)

    ana.page.locator("#said button").click()
    expect(ana.review).to_contain_text("Undo the change")
    ana.confirm()
    expect(ana.main.locator(".what a")).to_have_count(3)
    assert [tenant.flag(key)["status"] for key in "abc"] == ["active", "active", "draft"]


def test_archived_flags_return_together_with_their_prerequisites(tenant, reader):
    tenant.create_flag("pay")
    tenant.create_flag("cart", prerequisites=[{"flag": "pay", "variations": ["on"]}])
    changes = [{"operation": "archiveFlag", "environment": f"{tenant.name}/production", "key": key} for key in ("cart", "pay")]
    tenant.operator.change("POST", f"{tenant.path}/change-sets", {"changes": changes})
    ana = reader(tenant.name).open("flags?state=archived")
    for key in ("cart", "pay"):
        ana.main.get_by_label(f"Select {key}", exact=True).check()
    ana.press("Unarchive")
    expect(ana.review.locator("h2")).to_have_text("Unarchive 2 flags")
    ana.confirm()
    expect(ana.open("flags").main.locator(".what a")).to_have_count(2)
    assert not tenant.flag("pay")["enabled"]


def test_a_reviewer_reaches_every_part_and_an_approved_set_still_waits(tenant, reader):
    tenant.operator.change("PUT", tenant.environment, {"approvals": 1})
    part = {"operation": "createFlag", "environment": f"{tenant.name}/production", "status": "active"}
    changes = [part | {"key": f"f{number}"} for number in range(1, 211)]
    terms = {"proposal": True, "at": f"{NEXT_YEAR}-03-01 09:00"}
    ana = Client(tenant.member("ana", "release_manager"))
    answer = ana.post(f"{tenant.path}/change-sets", json={"changes": changes}, params=terms, timeout=60)
    assert answer.status_code == 200, answer.text
    luis = reader(tenant.name, tenant.member("luis", "release_manager")).open("approvals")
    luis.main.get_by_role("link", name="Show all changes").click()
    for first in (1, 51, 101, 151):
        expect(luis.main.locator("#parts code").first).to_have_text(f"f{first}")
        luis.main.get_by_role("link", name="Next").click()
    expect(luis.main.locator("#parts code")).to_have_text([f"f{number}" for number in range(201, 211)])
    luis.check("change-set")

    luis.open("approvals").press("Approve")
    luis.confirm()
    expect(luis.main.locator("#decided")).to_contain_text(f"It is scheduled for Mar 1, {NEXT_YEAR}")
    luis.open("releases").press("Cancel…")
    luis.confirm()
    expect(luis.open("approvals").main.locator("#decided")).to_contain_text("It was cancelled later")


def test_turning_on_and_starting_a_release_is_one_proposal(tenant, reader):
    tenant.create_flag("search", status="draft", enabled=False, rollout_percentage=0)
    tenant.operator.change("PUT", tenant.environment, {"approvals": 1})
    ana = reader(tenant.name, tenant.member("ana", "release_manager")).open("releases/new?flag=search")
    luis = reader(tenant.name, tenant.member("luis", "release_manager")).open("approvals")
    ana.press("Review and start")
    expect(ana.review).to_contain_text("Request approval in production")
    ana.confirm("launch")

    proposal = luis.main.locator("#proposals li")
    expect(proposal).to_have_count(1)
    expect(proposal).to_contain_text("Start the release of search: 5")
    expect(proposal.locator("b").first).to_contain_text("Release search, starting at 5")
    proposal.get_by_text("Details").click()
    expect(proposal.locator("ins", has_text="Active")).to_be_visible()
    proposal.get_by_label("Add a comment").fill(AWKWARD)
    luis.press("Comment")
    expect(ana.open("approvals").main.locator("p.remark")).to_contain_text(AWKWARD)
    ana.check("state-proposed-set")
    luis.press("Approve")
    luis.confirm()
    expect(luis.open("releases").main.locator(".running header")).to_contain_text("Running, step 1")
    assert tenant.flag("search")["rollout_percentage"] == 5


def test_a_proposed_set_names_the_change_that_outdates_it(tenant, reader):
    tenant.create_flag("a")
    tenant.create_flag("b")
    tenant.operator.change("PUT", tenant.environment, {"approvals": 1})
    ana = reader(tenant.name, tenant.member("ana", "release_manager")).open("flags")
    for key in "ab":
        ana.main.get_by_label(f"Select {key}", exact=True).check()
    ana.main.get_by_label("Percentage").fill("30")
    ana.press("Apply")
    schedule(ana, f"{NEXT_YEAR}-03-01T09:00")
    ana.confirm()
    expect(ana.review).to_contain_text("If it is approved in time")
    proposal = ana.open("approvals").main.locator("#proposals li")
    expect(proposal).to_contain_text(f"Scheduled for Mar 1, {NEXT_YEAR}, 09:00")

    luis = reader(tenant.name, tenant.member("luis", "release_manager")).open("emergency")
    luis.main.get_by_label("Type the key").fill("b")
    luis.main.get_by_label("Reason").fill("down")
    luis.press("Turn off everywhere now")
    expect(proposal.locator(".notice")).to_contain_text("rolled back flag b")
    expect(proposal.get_by_role("button", name="Approve")).to_have_count(0)


def test_a_change_is_scheduled_in_the_time_zone_of_the_organization(tenant, reader):
    tenant.operator.change("PUT", tenant.path, {"time_zone": "America/Bogota"})
    tenant.create_flag("search", rollout_percentage=25)
    ana = reader(tenant.name, timezone_id="Asia/Tokyo").open("flags/search")
    ana.main.get_by_role("slider").fill("100")
    ana.press("Review and save")
    schedule(ana, "2020-03-01T09:00")
    ana.press("Schedule in production")
    expect(ana.review.locator("#time-problem")).to_contain_text("has passed")
    expect(ana.review.get_by_label("Date and time (America/Bogota)")).to_be_focused()
    ana.check("state-schedule")
    schedule(ana, f"{NEXT_YEAR}-03-01T09:00")
    ana.confirm("launch")
    expect(ana.review.locator("time")).to_have_attribute("datetime", f"{NEXT_YEAR}-03-01T14:00:00Z")
    assert tenant.flag("search")["rollout_percentage"] == 25

    ana.review.get_by_role("link", name="See what is coming").click()
    expect(ana.main.locator("#coming")).to_contain_text(f"Mar 1, {NEXT_YEAR}, 09:00 (America/Bogota)")
    expect(ana.main.locator("#timeline")).to_contain_text("Scheduled")
    ana.check("state-coming")
    ana.open(f"playground?flag=search&user=u&at={NEXT_YEAR}-04-01T00:00")
    expect(ana.main.locator("#explanation")).to_contain_text("does not include the changes that are scheduled")
    ana.open("flags/search")
    expect(ana.main.locator("#coming ins")).to_have_text("100 %")
    ana.check("state-flag-coming")
    ana.press("Cancel…")
    ana.confirm()
    expect(ana.main.locator("#coming")).to_have_count(0)


def test_a_week_is_planned_on_a_flag_that_is_off_today(tenant, reader):
    tenant.create_flag("search", enabled=False, rollout_percentage=50)
    ana = reader(tenant.name).open("flags/search")
    ana.main.get_by_role("switch").click()
    schedule(ana, f"{NEXT_YEAR}-03-01T09:00")
    ana.confirm()
    ana.open("flags/search").press("Turn off later…")
    expect(ana.review.get_by_role("radio", name="At…")).to_be_checked()
    expect(ana.review).to_contain_text("Will lose it")
    ana.review.get_by_label("Date and time").fill(f"{NEXT_YEAR}-03-03T09:00")
    ana.confirm()
    expect(ana.open("flags/search").main.locator("#coming ins")).to_have_text(["yes", "no"])
    expect(ana.main.locator("#coming li").last).to_contain_text("If the changes that are scheduled earlier run")
    # An "off" needs no earlier schedule, unlike a new share.
    later = {"on": True, "rollout_percentage": 80, "at": f"{NEXT_YEAR}-03-02 09:00"}
    tenant.operator.change("POST", f"{tenant.flags}/search/switch", later)
    ana.open("flags/search").main.get_by_role("button", name="Cancel…").first.click()
    expect(ana.review).to_contain_text("was planned with this change of flag search")


def test_a_scheduled_change_that_cannot_run_raises_an_alert(tenant, reader):
    tenant.create_flag("search", status="draft", enabled=False, rollout_percentage=0)
    ana = reader(tenant.name).open("releases/new?flag=search")
    ana.main.get_by_role("radio", name="At…").check()
    ana.main.get_by_label("Date and time").fill(f"{NEXT_YEAR}-03-01T09:00")
    ana.press("Review and start")
    ana.confirm()
    expect(ana.review).to_contain_text("Change scheduled")

    ana.open("flags/search").main.get_by_role("switch").click()
    expect(ana.review).to_contain_text("This stops change set")
    ana.confirm()
    expect(ana.open("alerts").main).to_contain_text("A scheduled change of search did not run")
    luis = reader(tenant.name, locale="es-MX").open("alerts")
    expect(luis.main).to_contain_text("Un cambio programado de search no se ejecutó")
    luis.check("state-schedule-alert")


def test_a_start_date_is_no_scheduled_change(tenant, reader):
    tenant.create_flag("draft", status="draft", enabled=False)
    tenant.create_flag("live")
    for key, warning in [("live", f"turns it off until Mar 1, {NEXT_YEAR}"), ("draft", "until you turn it on")]:
        ana = reader(tenant.name).open(f"flags/{key}/edit?step=1")
        ana.main.get_by_label("Available from").fill(f"{NEXT_YEAR}-03-01T09:00")
        ana.press("Review and save")
        expect(ana.review.locator(".notice")).to_have_count(1)
        expect(ana.review.locator(".notice")).to_contain_text(warning)
    ana.confirm()
    expect(ana.main.locator("#notices")).to_contain_text("until you turn it on")


def test_proposals_of_other_environments_are_approved_in_one_place(tenant, staging, reader):
    staging.create_flag("search")
    tenant.operator.change("PUT", staging.environment, {"approvals": 1})
    ana = in_staging(reader(tenant.name, tenant.member("ana", "release_manager"))).open("flags")
    luis = reader(tenant.name, tenant.member("luis", "release_manager")).open("approvals")
    ana.main.get_by_role("switch").click()
    ana.confirm("too slow")
    expect(luis.main.locator("#inbox")).to_contain_text("too slow")
    luis.check("state-inbox")
    luis.press("Approve")
    expect(luis.review).to_contain_text("Approve in staging")
    luis.confirm()
    assert staging.flag("search")["enabled"] is False


def test_the_environment_switch_offers_to_promote_a_missing_flag(tenant, staging, reader):
    tenant.operator.change("PUT", f"{staging.environment}/segments/testers", {"included": ["ana"]})
    staging.create_flag("search", name=AWKWARD, rules=[RULE])
    ana = in_staging(reader(tenant.name)).open("flags/search")
    ana.page.locator(".where summary").click()
    ana.page.locator(".where").get_by_role("link", name="production").click()
    ana.page.wait_for_selector("body.production.connected")
    expect(ana.main).to_contain_text("search does not exist in production")
    ana.press("Promote from staging")
    expect(ana.review.locator(".deltas b")).to_have_text(["testers", "search"])
    ana.confirm()
    expect(ana.main.locator("h1")).to_have_text("search")
    assert (tenant.flag("search")["rules"][0]["id"], tenant.flag("search")["status"]) == ("beta", "draft")

    ana.open("flags/search").main.get_by_role("link", name="Environments").click()
    expect(ana.main.locator("#field-status")).to_contain_text("differs")
    expect(ana.main.locator("#field-rules")).not_to_contain_text("differs")
    ana.check("flag-environments")
    phone = reader(tenant.name, locale="es-MX", viewport={"width": 390, "height": 800})
    phone.open("flags/search/environments").check("flag-environments-phone")
    ana.open("flags/search/environments")
    for box in ana.main.locator("[name=include]").all():
        box.check()
    ana.press("Promote to production")
    ana.confirm()
    assert tenant.flag("search")["status"] == "active"


def test_a_flag_is_created_and_cloned_in_all_environments(tenant, staging, reader):
    ana = reader(tenant.name).open("new-flag")
    ana.main.get_by_label("Name").fill("Search")
    ana.main.get_by_label("All environments").check()
    ana.press("Create flag")
    expect(ana.review.locator(".deltas b")).to_have_text(["search", "staging: search"])
    ana.confirm()
    expect(ana.main.locator("h1")).to_have_text("search")

    ana.open("flags/search").main.locator(".more summary").click()
    ana.press("Clone…")
    ana.page.get_by_label("Key of the copy").fill("search_2")
    ana.page.get_by_label("In every environment").check()
    ana.check("state-clone")
    ana.press("Review…")
    ana.confirm()
    expect(ana.main.locator("h1")).to_have_text("search_2")
    assert [place.flag("search_2")["status"] for place in (tenant, staging)] == ["draft", "draft"]


def test_a_token_of_one_environment_sees_only_its_part_of_a_scheduled_set(tenant, staging, reader):
    ana = reader(tenant.name).open("new-flag")
    ana.main.get_by_label("Name").fill("Search")
    ana.main.get_by_label("All environments").check()
    ana.press("Create flag")
    schedule(ana, f"{NEXT_YEAR}-03-01T09:00")
    ana.confirm()
    expect(ana.open("releases").main.locator("#coming code")).to_have_text(["search", "staging: search"])

    tenant.member("eva", "viewer")
    token = tenant.create_token({"id": new_name(), "role": "viewer", "member": "eva", "environment": "production"})
    eva = reader(tenant.name, token).open("releases")
    expect(eva.main.locator("#coming code")).to_have_text(["search"])
    expect(eva.main.get_by_role("button", name="Cancel…")).to_be_disabled()
