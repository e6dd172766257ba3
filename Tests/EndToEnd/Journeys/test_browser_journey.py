"""A release manager creates a flag in the panel and rolls it out."""

from playwright.sync_api import expect

from cluster import NODES


def test_create_a_flag_and_turn_it_on(tenant, reader):
    ana = reader(tenant.name, tenant.member("ana", "release_manager")).open("flags")
    ana.main.get_by_role("link", name="New flag").click()
    ana.page.wait_for_selector("body.connected")
    ana.main.get_by_label("Name").fill("Envío rápido")
    ana.press("Create flag")
    expect(ana.main.locator("h1")).to_have_text("envio_rapido")

    ana.main.get_by_role("switch").click()
    expect(ana.review).to_contain_text("will be on for everybody")
    assert tenant.flag("envio_rapido")["enabled"] is False
    ana.confirm("launch")
    expect(ana.main.get_by_role("switch")).to_be_checked()
    expect(ana.main.locator(".past li").first).to_contain_text("ana turned on envio_rapido (also changed percentage) “launch”")
    assert tenant.flag("envio_rapido")["rollout_percentage"] == 100


def test_a_second_browser_follows_the_slider_and_its_undo(tenant, reader):
    tenant.create_flag("search", rollout_percentage=10)
    ana = reader(tenant.name).open("flags/search")
    luis = reader(tenant.name, web=f"http://{NODES[2]}").open("flags/search")
    typed = luis.main.get_by_label("User", exact=True)
    typed.fill("half a na")

    ana.main.get_by_role("slider").fill("60")
    expect(ana.main.locator("#touch")).to_contain_text("Will also get it: about 50 % of users")
    ana.press("Review and save")
    expect(ana.review).to_be_visible()
    ana.check("state-review")
    ana.confirm()
    expect(luis.main.locator(".now")).to_contain_text("On for 60 %")
    expect(luis.main.get_by_role("slider")).to_have_value("60")
    expect(typed).to_be_focused()
    expect(typed).to_have_value("half a na")

    tenant.change_flag("search", name="kept")
    ana.page.locator("#said button").click()
    ana.confirm()
    expect(luis.main.locator(".now")).to_contain_text("On for 10 %")
    assert tenant.flag("search")["name"] == "kept"
