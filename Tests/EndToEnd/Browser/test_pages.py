"""What must hold on every page."""

import re
from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from browser_fixtures import readers_of
from observations import user
from panel import AWKWARD, EXAMPLE_PAGES, SECTIONS

LOOKS = {
    "light": {},
    "dark-es": {"color_scheme": "dark", "locale": "es-MX"},
    "360": {"viewport": {"width": 360, "height": 740}, "locale": "es-CO"},
}


def shot_name(path):
    return path.split("?")[0].replace("/", "-") or "overview"


@pytest.mark.parametrize("look", LOOKS, scope="class")
class TestEveryPage:
    @pytest.fixture(scope="class")
    @classmethod
    def ana(cls, browser, look):
        with readers_of(browser) as reader:
            yield reader(**LOOKS[look])

    @pytest.mark.parametrize("path", EXAMPLE_PAGES, ids=shot_name)
    def test_accessible_and_fits(self, ana, path, look):
        ana.open(path).check(f"page-{shot_name(path)}-{look}")


def test_the_check_finds_faults(reader):
    ana = reader().open("plans")
    ana.main.evaluate("""(main) => {
        main.innerHTML += '<img data-injected><p id=faint>Faint</p>'
        Object.assign(faint.style, { color: '#eee' })
        document.body.style.width = '200vw'
    }""")
    with pytest.raises(AssertionError, match="color-contrast.*image-alt.*became markup.*too wide"):
        ana.check("faults")


def test_first_day(tenant, reader):
    ana = reader(tenant.name)
    for path in SECTIONS:
        ana.open(path).check(f"empty-{shot_name(path)}")


def test_readable_without_javascript(reader):
    ana = reader(java_script_enabled=False)
    for path in EXAMPLE_PAGES:
        expect(ana.open(path).main.locator("h1")).to_be_visible()


def test_a_first_visit_is_small(reader):
    ana = reader()
    ana.devtools.send("Network.enable")
    ana.devtools.send("Network.setCacheDisabled", {"cacheDisabled": True})
    for path in EXAMPLE_PAGES:
        # The lower bound shows that the style, the fonts and the scripts were loaded again.
        assert 50_000 < ana.open(path).weight()["bytes"] < 100_000, path


def test_nothing_is_left_in_english(tenant, reader):
    """No text of this organization is English, so English words can only come from the panel."""
    fill(tenant, "Ejemplo")
    english = re.compile(r"\b(the|of|and|is|are|to|for|with|from|by|not|all|new|save|users?|name)\b")
    ana = reader(tenant.name, locale="es-MX")
    for path in FILLED_PAGES:
        html = ana.page.request.get(f"{ana.root}/{path}", headers={"Accept-Language": "es"}).text()
        html = re.sub(r"<(pre|code)\b.*?</\1>", "", html, flags=re.S)
        texts = re.findall(r">([^<]+)<", html) + re.findall(r'(?:title|aria-label|placeholder)="([^"]+)"', html)
        assert [text for text in texts if english.search(text.lower())] == [], path


def test_texts_of_tenants_stay_text(tenant, reader):
    fill(tenant, AWKWARD)
    ana = reader(tenant.name)
    for path in FILLED_PAGES:
        ana.open(path)
        assert ana.page.locator("[data-injected]").count() == 0, path
        for link in ana.main.locator("a.csv, .menu a[download]").all():
            download = ana.page.request.get(link.get_attribute("href"))
            assert download.ok and not re.search(r'(^|,)"?=1', download.text(), re.M), path
    expect(ana.open("flags/uno").main.locator(".now")).to_contain_text(AWKWARD)


def test_a_tenant_sees_nothing_of_another(tenant, reader):
    ana = reader(tenant.name, tenant.member("ana", "organization_admin"))
    get = ana.page.request.get
    for path in EXAMPLE_PAGES:
        foreign, missing = get(f"/panel/acme/production/{path}"), get(f"/panel/nobody/production/{path}")
        # The page offers to sign in to the organization of its address, whether or not that exists.
        assert (foreign.status, foreign.text()) == (403, missing.text().replace("nobody", "acme")), path
    for path in SECTIONS + ["search?q=c"]:
        assert not re.search("/acme|>Acme|crm_advanced", get(f"{ana.root}/{path}").text()), path
    form = {"key": "crm_advanced_features"}
    assert ana.page.request.post("/panel/acme/production/do/emergency-rollback", form=form).status == 403


def test_language_and_theme_are_remembered(reader):
    ana = reader().open("flags?q=crm")
    ana.page.get_by_title("Dark").click()
    ana.page.get_by_role("link", name="Español").click()
    expect(ana.main.get_by_label("Buscar flags")).to_have_value("crm")
    html = ana.open("releases").page.locator("html")
    assert (html.get_attribute("lang"), html.get_attribute("data-theme")) == ("es", "dark")


FILLED_PAGES = SECTIONS + [
    "flags/uno", "flags/uno/edit", "flags/uno/history", "companies/firma", "search?q=1", "playground?flag=uno&user=sara",
    "events/breakdown?flag=uno&by=company",
]


def fill(tenant, text):
    """Puts a text into every field that takes one."""
    change, names = tenant.operator.change, {"name": text, "description": text}
    clauses = [{"attribute": text, "operator": "in", "values": [text]}]
    change("PUT", tenant.path, {"name": text})
    change("PUT", tenant.environment, {"name": text})
    change("PUT", f"{tenant.path}/plans/ORO", names)
    change("PUT", f"{tenant.path}/companies/firma", {"name": text, "plan": "ORO", "attributes": {text: text}})
    change("PUT", f"{tenant.environment}/segments/grupo", names | {"included": [text], "rules": [{"clauses": clauses}]})
    for key in ["uno", "dos"]:
        tenant.create_flag(
            key, **names, owner=text, target_roles=[text], target_regions=[text],
            variations=[{"name": text, "value": text}, {"name": "off", "value": ""}],
            targets=[{"variation": text, "values": [text]}],
            overrides=[{"level": "user", "subject": text, "variation": text}],
            rules=[{"id": "r", "description": text, "clauses": clauses, "serve": {"variation": text}}],
        )
    steps = [{"rollout_percentage": 5, "hold": "1h", "regions": [text]}, {"rollout_percentage": 100}]
    change("POST", f"{tenant.flags}/uno/release?reason={quote(text)}", {"steps": steps})
    change("POST", f"{tenant.flags}/dos/emergency-rollback?reason={quote(text)}")
    change("PUT", f"{tenant.path}/saved-metrics/ventas", {"definition": "conversion", "description": text})
    change("PUT", f"{tenant.environment}/event-settings", {})
    unit = user(text, "uno", text, company=text, plan=text) | {"events": [{"name": "compra", "metadata": {text: text}}]}
    tenant.client().change("POST", f"{tenant.environment}/observations", {"units": [unit], "wait_for_commit": True})
