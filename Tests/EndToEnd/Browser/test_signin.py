"""The sign-in page, the people page and the settings page."""

from playwright.sync_api import expect

from cluster import PORT_BASE, Client, bandera
from panel import AWKWARD

PHONE = {"viewport": {"width": 360, "height": 740}, "locale": "es-MX", "color_scheme": "dark"}


def test_token_leads_to_the_page_that_was_asked_for(tenant, reader):
    ana = reader(tenant.name, None)
    ana.page.goto(f"{ana.root}/people?q=ana")
    ana.check("sign-in")
    ana.page.get_by_text("I have a token").click()
    for token in ("wrong", tenant.member("ana", "organization_admin")):
        ana.page.get_by_label("Token").fill(token)
        ana.press("Sign in")
    expect(ana.page).to_have_url(f"{ana.root}/people?q=ana")


def test_link_works_once(reader):
    link = bandera("panel")["link"]
    operator = reader(token=None, **PHONE)
    operator.page.goto(link)
    operator.check("sign-in-link")
    operator.press("Entrar")
    expect(operator.open("settings").main).to_contain_text("Certificado")
    operator.check("settings-phone")
    operator.page.goto(link)
    expect(operator.page.get_by_role("alert")).to_contain_text("ya se usó")
    operator.check("sign-in-link-used")


def test_own_host_shows_the_brand(tenant, reader):
    host = f"{tenant.name}.localhost"
    tenant.operator.change("PUT", tenant.path, {"name": AWKWARD, "branding": {"host": host, "primary_color": "#0a7d3c"}})
    visitor = reader(token=None, web=f"http://{host}:{PORT_BASE + 201}")
    visitor.page.goto("/panel")
    expect(visitor.page.locator("h1")).to_have_text(f"Sign in to {AWKWARD}")
    expect(visitor.page.locator("html")).to_have_css("--brand", "#0a7d3c")
    visitor.check("sign-in-branded")


def test_member_gets_a_token_and_loses_it(tenant, reader):
    admin = reader(tenant.name, permissions=["clipboard-read", "clipboard-write"]).open("people")
    admin.check("people-empty")
    admin.press("Invite people…")
    admin.page.locator("[name=names]").fill(AWKWARD)
    admin.press("Review…")
    expect(admin.problem).to_be_visible()
    admin.page.locator("[name=names]").fill("luis\n-sofia")
    admin.press("Review…")
    admin.confirm()
    admin.press("Continue")
    assert "'-sofia,viewer" in admin.page.request.get(f"{admin.root}/people?download=members").text()

    admin.press("New token…")
    admin.page.locator("dialog [name=token]").fill("laptop")
    admin.page.locator("dialog [name=member]").fill("luis")
    admin.check("people-new-token")
    admin.press("Review…")
    admin.confirm()
    admin.press("Copy")
    expect(admin.review).to_contain_text("Copied")
    secret = admin.page.evaluate("navigator.clipboard.readText()")
    admin.check("people-secret")
    admin.press("Continue")
    expect(admin.page.locator("body")).not_to_contain_text(secret)

    luis = reader(tenant.name, secret).open("settings")
    admin.press("Revoke… laptop")
    admin.confirm()
    expect(luis.page.locator("h1")).to_have_text("Sign in")
    admin.press("Remove… luis")
    admin.confirm()
    expect(admin.main.get_by_role("rowheader", name="luis")).to_have_count(0)


def test_roles_merge_with_the_changes_of_others(tenant, reader):
    tenant.operator.change("PUT", tenant.environment.replace("production", "staging"), {})
    luis = Client(tenant.member("luis@acme.example", "release_manager"))
    sofia = Client(tenant.member("sofia@acme.example", "developer"))
    tenant.client()
    ana = reader(tenant.name, tenant.member("ana@acme.example", "organization_admin")).open("people")
    ana.page.get_by_label("luis@acme.example, production").select_option("viewer")
    tenant.operator.change("PUT", f"{tenant.path}/members/sofia@acme.example", {"role": "viewer"})
    ana.press("Review and save…")
    ana.confirm()
    assert luis.post(tenant.flags, json={"key": "draft"}).status_code == 403
    assert sofia.get("/api/v1/identity").json()["role"] == "viewer"
    ana.open("people").check("people")
    reader(tenant.name, **PHONE).open("people").check("people-phone")

    plain = reader(tenant.name, java_script_enabled=False).open("people")
    plain.page.get_by_label("luis@acme.example, production").select_option("")
    plain.press("Review and save…")
    plain.confirm()
    assert luis.post(tenant.flags, json={"key": "draft"}).status_code == 200


def test_preferences_are_kept(tenant, reader):
    luis = reader(tenant.name, tenant.member("luis", "developer")).open("settings")
    luis.main.get_by_label("Time zone").fill(AWKWARD)
    luis.press("Save in this browser")
    expect(luis.main).to_contain_text("This time zone is unknown")
    luis.check("settings")
    luis.main.get_by_label("Time zone").fill("America/Bogota")
    luis.main.get_by_label("Language").select_option("es")
    luis.main.get_by_label("Theme").select_option("dark")
    luis.press("Save in this browser")
    expect(luis.main).to_contain_text("Hora actual en America/Bogota")
    expect(luis.page.locator("html")).to_have_attribute("data-theme", "dark")
    luis.press("Salir")
    expect(luis.page.locator("h1")).to_have_text("Entrar")
