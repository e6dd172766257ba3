"""The white label of an organization."""

import requests
from playwright.sync_api import expect

from cluster import WEB
from panel import AWKWARD

SVG = b"""<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg" width="96" height="24">
<rect width="96" height="24" fill="teal"/><script>document.documentElement.id = "ran"</script></svg>"""


def choose_logo(person, data, kind="image/svg+xml"):
    person.main.locator("[name=logo]").set_input_files({"name": "logo", "mimeType": kind, "buffer": data})


def ratios(person):
    return [float(text) for text in person.main.locator("[data-ratio]").all_inner_texts()]


def test_colour_logo_and_host(tenant, reader):
    host = f"{tenant.name}.example"
    ana = reader(tenant.name).open("branding")
    for name, value in {"name": AWKWARD, "colour": "FD0", "host": host}.items():
        ana.main.locator(f"[name={name}]").fill(value)
    painted = ratios(ana)
    choose_logo(ana, SVG)
    expect(ana.main.locator(".preview img")).to_have_count(2)
    ana.press("Review and save")
    ana.confirm()
    logo = ana.page.locator("nav .brand img")
    expect(logo).to_have_js_property("naturalWidth", 96)
    assert all(ratio >= 4.5 and abs(ratio - computed) < 0.15 for ratio, computed in zip(painted, ratios(ana)))
    ana.check("branding-own")

    link = logo.get_attribute("src")
    assert link in requests.get(f"{WEB}/panel/sign-in", headers={"Host": host}).text
    assert requests.get(WEB + link, headers={"Host": host}).content == SVG
    assert requests.get(WEB + link).status_code == 404
    tab = ana.page.context.new_page()
    tab.goto(link)
    assert tab.locator("svg").get_attribute("id") is None


def test_a_large_logo_is_scaled_down_and_other_files_are_rejected(tenant, reader):
    ana = reader(tenant.name, tenant.member("ana", "organization_admin")).open("branding")
    choose_logo(ana, b"<html><svg></svg></html>")
    ana.press("Review and save")
    expect(ana.problem).to_contain_text("The logo must be")
    choose_logo(ana, ana.page.screenshot(caret="initial"), "image/png")
    expect(ana.main.locator(".preview img")).to_have_count(2)
    ana.press("Review and save")
    expect(ana.review).to_contain_text("image/webp")
    ana.confirm()
    expect(ana.page.locator("nav .brand img")).to_be_visible()


def test_a_logo_url_works_without_javascript(tenant, reader):
    ana = reader(tenant.name, java_script_enabled=False)
    # The browser answers the request itself.
    ana.page.route("https://logo.invalid/*", lambda route: route.fulfill(body=SVG, content_type="image/svg+xml"))
    ana.open("branding").main.locator("[name=logo_url]").fill("https://logo.invalid/a.svg?b;c")
    ana.press("Review and save")
    ana.confirm()
    assert ana.open("branding").page.locator("nav .brand img").bounding_box()["width"] == 96
