"""Invitations, passkeys and passwords in the browser."""

import unicodedata

from playwright.sync_api import expect

from cluster import bandera
from credentials import (
    LOCALHOST,
    PASSWORD,
    accept_with_passkey,
    accept_with_password,
    add_authenticator,
    invite,
    shown_links,
    use_passkey,
)
from panel import AWKWARD

PHONE = {"viewport": {"width": 390, "height": 740}, "locale": "es-MX", "color_scheme": "dark"}
# Some password managers return plain objects, without methods.
PASSWORD_MANAGER = """
for (const name of navigator.credentials ? ['create', 'get'] : []) {
  const original = navigator.credentials[name].bind(navigator.credentials)
  navigator.credentials[name] = async (options) => {
    const { rawId, response } = await original(options)
    const { clientDataJSON, attestationObject, authenticatorData, signature, userHandle } = response
    return { rawId, response: { clientDataJSON, attestationObject, authenticatorData, signature, userHandle } }
  }
}
"""


def test_passkey_is_made_used_and_replaced(tenant, reader):
    admin = reader(tenant.name, web=LOCALHOST)
    link, unused = invite(admin, "ana@nube.example", "luis@nube.example")
    ana = reader(tenant.name, None, LOCALHOST)
    ana.page.goto(link)
    ana.check("invitation")
    accept_with_passkey(ana, link).open("settings").press("Sign out")
    ana.check("sign-in-passkey")
    use_passkey(ana)
    expect(admin.main.get_by_role("row", name="ana@nube")).to_contain_text("1 passkey")
    expect(admin.main.get_by_role("row", name="luis@nube")).to_contain_text("invited until")
    admin.check("people-invited")

    admin.press("Withdraw luis")
    expect(admin.main.get_by_role("row", name="luis@nube")).to_contain_text("needs an invitation")
    other = reader(tenant.name, None, LOCALHOST, **PHONE)
    for dead, words in ((link, "ya se usó"), (unused, "se retiró")):
        other.page.goto(dead)
        expect(other.page.get_by_role("alert")).to_contain_text(words)

    admin.press("Invite again ana")
    expect(admin.review).to_contain_text("replaces the passkeys")
    admin.check("people-invitation-link")
    accept_with_password(other, *shown_links(admin))
    expect(ana.page.locator("h1")).to_have_text("Sign in")
    ana.page.wait_for_load_state()
    ana.press("Use a passkey")
    expect(ana.page.get_by_role("alert")).to_contain_text("not accepted")
    expect(admin.open("audit").main).to_contain_text("used an invitation to replace the credentials of")


def test_passkey_of_a_password_manager(tenant, reader):
    (link,) = invite(reader(tenant.name, web=LOCALHOST), "marta")
    marta = reader(tenant.name, None, LOCALHOST)
    marta.page.add_init_script(PASSWORD_MANAGER)
    accept_with_passkey(marta, link).open("settings").press("Sign out")
    expect(marta.page.locator("h1")).to_have_text("Sign in")
    use_passkey(marta)


def test_password_serves_where_passkeys_cannot(tenant, reader):
    (link,) = invite(reader(tenant.name), "vera", role="viewer")
    vera = reader(tenant.name, None, **PHONE)
    vera.page.goto(link)
    expect(vera.main).to_contain_text("no funcionan con una dirección IP")
    vera.check("invitation-password")
    app = accept_with_password(vera, link, "the first password of vera")

    vera.open("settings").main.get_by_role("link", name="Cambiar la contraseña").click()
    vera.page.get_by_label("Contraseña actual").fill("the first password of vera")
    vera.page.get_by_label("Contraseña nueva").fill(PASSWORD)
    vera.page.get_by_label("Repite").fill(PASSWORD)
    vera.check("password-change")
    vera.press("Cambiar la contraseña")
    vera.page.wait_for_selector("body.connected")
    vera.check("settings-password")
    vera.press("Salir")

    vera.page.get_by_label("Nombre o correo").fill("vera")
    vera.page.get_by_label("Contraseña").fill(unicodedata.normalize("NFD", PASSWORD))
    vera.page.get_by_label("Código").fill(app.code())
    vera.press("Entrar con contraseña")
    vera.page.wait_for_selector("body.connected")


def test_operator_needs_only_the_first_link(reader):
    operator = reader(token=None, web=LOCALHOST)
    add_authenticator(operator)
    operator.page.goto(bandera("panel", "--url", LOCALHOST)["link"])
    operator.press("Set up a passkey")
    operator.page.get_by_label("Name of the passkey").fill(AWKWARD)
    use_passkey(operator)
    operator.open("settings").press("Sign out")
    use_passkey(operator)
    expect(operator.open("settings").page.locator("#credentials")).to_contain_text("valid until")
    operator.check("settings-passkey")
    operator.press(f"Remove… {AWKWARD}")
    operator.page.locator("dialog[open] .stop").click()
    expect(operator.page.locator("h1")).to_have_text("Sign in")
