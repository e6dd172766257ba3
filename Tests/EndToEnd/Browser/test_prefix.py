"""The panel and the shop behind the nginx of the manual, below a path prefix."""

import pytest
from playwright.sync_api import expect

from credentials import accept_with_passkey, invite, use_passkey
from fronted import fronted


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with fronted(tmp_path_factory.mktemp("proxy"), "/flags") as site:
        yield site


@pytest.fixture
def visitor(site, reader):
    """Opens browsers. The test fails if one asks for something outside the prefix."""
    addresses = []

    def open_browser():
        person = reader(token=None, web=site.origin, ignore_https_errors=True)
        person.root = site.prefix + person.root
        person.page.on("request", lambda request: addresses.append(request.url))
        return person

    yield open_browser
    assert [address for address in addresses if not address.startswith((f"{site.url}/", "data:"))] == []


def test_an_invited_person_signs_in_with_a_passkey(site, visitor):
    admin = visitor()
    admin.page.goto(site.cluster.json("panel")["link"])
    admin.page.locator("form button").first.click()
    admin.page.wait_for_selector("body.connected")
    (link,) = invite(admin, "ana")
    assert link.startswith(f"{site.url}/panel/")
    ana = accept_with_passkey(visitor(), link)
    cookies = {cookie["name"]: cookie["path"] for cookie in ana.page.context.cookies()}
    assert cookies["bandera_session"] == cookies["bandera_browser_zone"] == "/flags/panel"
    ana.page.context.clear_cookies()
    ana.page.goto(f"{ana.root}/flags")
    use_passkey(ana)
    expect(ana.page).to_have_url(f"{site.origin}{ana.root}/flags")
    site.operator.change("POST", f"{site.environment}/flags", {"key": "arrives_live"})
    expect(ana.main).to_contain_text("arrives_live")


def test_the_shop_and_its_sdk(site, visitor):
    page = visitor().page
    page.goto(f"{site.url}/shop/#token={site.token('shop', 'client_sdk')}")
    expect(page.locator("#status")).to_have_text("Live")
    assert page.locator("#panel").get_attribute("href").startswith("/flags/panel/")
