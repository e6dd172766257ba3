"""Releases, approvals, rights, and the emergency rollback."""

import os
import signal

from playwright.sync_api import expect

from cluster import HOME, NODES, kill_node, leader, start_dead_nodes


def test_a_staged_release_runs_to_its_end(tenant, reader):
    tenant.create_flag("search", status="draft", enabled=False, rollout_percentage=0)
    ana = reader(tenant.name, tenant.member("ana", "release_manager")).open("releases/new?flag=search")
    luis = reader(tenant.name, tenant.member("luis", "release_manager")).open("releases")
    ana.main.get_by_label("Custom").check()
    ana.main.get_by_label("Then wait").nth(1).fill("")
    ana.main.get_by_label("Approvals").nth(1).fill("1")
    ana.check("state-custom-release")
    ana.press("Review and start")
    ana.confirm()
    for button, state in [("Pause", "Paused, step 1"), ("Resume", "Running, step 1"), ("Advance", "Running, step 2")]:
        ana.press(button)
        ana.confirm()
        expect(luis.main.locator(".running header")).to_contain_text(state)

    expect(ana.main.get_by_role("button", name="Approve")).to_be_disabled()
    luis.press("Approve")
    luis.confirm()
    expect(ana.main.locator(".said-of")).to_contain_text("Completed, 100 %")
    assert tenant.flag("search")["rollout_percentage"] == 100


def test_a_change_waits_for_approval(tenant, reader):
    tenant.create_flag("search")
    tenant.operator.change("PUT", tenant.environment, {"approvals": 1})
    ana = reader(tenant.name, tenant.member("ana", "release_manager")).open("flags")
    luis = reader(tenant.name, tenant.member("luis", "release_manager")).open("approvals")
    ana.main.get_by_role("switch").click()
    expect(ana.review).to_contain_text("Request approval in production")
    ana.confirm("too slow")
    expect(luis.main.locator("#proposals")).to_contain_text("too slow")
    assert tenant.flag("search")["enabled"] is True
    luis.check("state-proposal")
    luis.press("Approve")
    luis.confirm()
    assert tenant.flag("search")["enabled"] is False


def test_emergency_rollback_takes_the_name_of_a_flag(tenant, reader):
    tenant.create_flag("search", name="Búsqueda nueva")
    tenant.create_flag("other", name="Búsqueda nueva 2")
    ana = reader(tenant.name).open("emergency")
    expect(ana.main.get_by_label("Type the key")).to_be_focused()
    form = {"key": "busqueda nueva", "_reason": "it fails"}
    assert ana.page.request.post(f"{ana.root}/do/emergency-rollback", form=form).ok
    assert [tenant.flag(key)["status"] for key in ("search", "other")] == ["rolled_back", "active"]


def test_emergency_rollback_while_the_leader_is_killed(tenant, reader):
    tenant.create_flag("search")
    doomed = leader()
    web = f"http://{NODES[doomed % 3]}"
    ana = reader(tenant.name, web=web).open("segments")
    subscriber = tenant.client().get(f"{web}{tenant.environment}/events", stream=True)
    assert subscriber.status_code == 200, subscriber.text
    ana.press("Emergency rollback")
    ana.page.get_by_label("Type the key").fill("search")
    ana.page.get_by_label("Reason").fill("payments fail")
    ana.check("state-emergency")

    def freeze_the_leader(route):
        # The rollback is then on its way to a leader that will never answer.
        os.kill(int((HOME / f"node-{doomed}.pid").read_text()), signal.SIGSTOP)
        route.continue_()

    ana.page.route("**/do/emergency-rollback", freeze_the_leader)
    try:
        ana.press("Turn off everywhere now")
        ana.page.wait_for_selector("body.busy, .delivery")
    finally:
        kill_node(doomed)
    try:
        expect(ana.main.locator(".regions .done")).to_have_count(2)
        expect(ana.main).to_contain_text("1 of 1 subscribers have confirmed")
        expect(ana.main).to_contain_text("unreachable")
        ana.check("state-rollback")
    finally:
        subscriber.close()
        start_dead_nodes()
    assert tenant.flag("search")["status"] == "rolled_back"


def test_a_rolled_back_flag_is_restored(tenant, reader):
    tenant.create_flag("search", rollout_percentage=40)
    ana = reader(tenant.name).open("emergency")
    ana.main.get_by_label("Type the key").fill("serch")
    ana.main.get_by_label("Reason").fill("typo")
    ana.press("Turn off everywhere now")
    expect(ana.problem).to_contain_text("Did you mean search?")
    ana.main.get_by_label("Type the key").fill("search")
    ana.press("Turn off everywhere now")
    expect(ana.main).to_contain_text("No application is connected")
    ana.press("Acknowledge")
    expect(ana.main).to_contain_text("Acknowledged by")
    ana.open("flags/search").press("Restore")
    ana.confirm()
    expect(ana.main.locator(".now")).to_contain_text("On for 40 %")


def test_a_forbidden_button_says_who_may(tenant, reader):
    tenant.create_flag("search")
    tenant.member("ana", "release_manager")
    eva = reader(tenant.name, tenant.member("eva", "developer")).open("flags")
    eva.main.get_by_role("switch").click(force=True)
    expect(eva.page.locator("#said")).to_have_text("Requires the role Release manager. Ask ana.")
    for action in ["emergency-rollback", "flag-edit"]:
        assert eva.page.request.post(f"{eva.root}/do/{action}", form={"key": "search", "rollout": "0"}).status == 403
    expect(reader(tenant.name).open("audit?show=rejected").main.locator("table, .entries")).to_contain_text("eva")
    assert tenant.flag("search")["rollout_percentage"] == 100


def test_a_release_by_region_begins_in_one_region(tenant, reader):
    tenant.create_flag("search", rollout_percentage=10, target_regions=["AR", "CO", "MX"])
    ana = reader(tenant.name).open("releases/new?flag=search")
    ana.main.get_by_label("By region").check()
    ana.main.locator("[data-if=regions] .chips input").press_sequentially("CO\nMX\n")
    for button, regions in [("Review and start", ["CO"]), ("Advance", ["CO", "MX"])]:
        ana.press(button)
        ana.confirm()
        assert tenant.flag("search")["target_regions"] == regions


def test_turning_a_flag_off_warns_of_its_release(reader):
    ana = reader().open("flags/new_search")
    ana.main.get_by_role("switch").click()
    expect(ana.review).to_contain_text("of flag new_search: when the flag is on again, resume the release")


def test_a_stalled_rollback_says_so_and_can_be_repeated(tenant, reader):
    tenant.create_flag("search")
    ana = reader(tenant.name).open("emergency")
    # Only the form's request stalls: the page makes others, whenever its stream ends.
    ana.page.evaluate("""() => {
        const real = fetch
        window.fetch = (address, options) =>
            address.includes('/do/') ? new Promise(() => { window.fetch = real }) : real(address, options)
    }""")
    ana.main.get_by_label("Type the key").fill("search")
    ana.main.get_by_label("Reason").fill("down")
    ana.press("Turn off everywhere now")
    expect(ana.page.locator("#said")).to_contain_text("Not confirmed yet")
    ana.press("Turn off everywhere now")
    expect(ana.main).to_contain_text("No application is connected")
