"""Invitations, passkeys and passwords, as people use them in either language."""

import re

from playwright.sync_api import expect

from authenticators import App
from cluster import PORT_BASE

# Passkeys need a host name: open readers with `web=LOCALHOST`.
LOCALHOST = f"http://localhost:{PORT_BASE + 201}"
PASSWORD = "peñalosa rides a quiet horse"


def invite(admin, *names, role="release_manager"):
    """Adds members on the page People, and returns their links in order."""
    admin.open("people").press(re.compile("Invite people|Invitar personas"))
    dialog = admin.page.locator("dialog#add-members")
    dialog.locator("[name=names]").fill("\n".join(names))
    dialog.locator("[name=role]").select_option(role)
    dialog.locator(".acts button").last.click()
    admin.confirm()
    return shown_links(admin, len(names))


def shown_links(admin, count=1):
    """The invitations in the open dialog, which is then closed."""
    links = admin.page.locator("[data-invitation]")
    expect(links).to_have_count(count)
    found = links.all_inner_texts()
    admin.press(re.compile("Continue|Continuar"))
    return found


def add_authenticator(person):
    """Gives the reader's tab Chromium's virtual authenticator, which confirms everything."""
    person.devtools.send("WebAuthn.enable")
    options = {"protocol": "ctap2", "transport": "internal"}
    options |= dict.fromkeys(["hasResidentKey", "hasUserVerification", "isUserVerified"], True)
    person.devtools.send("WebAuthn.addVirtualAuthenticator", {"options": options})


def use_passkey(person):
    """Presses the passkey button of the open page, which creates one or signs in, and waits for the panel."""
    person.page.wait_for_load_state()
    person.page.locator("[data-passkey] button").click()
    person.page.wait_for_selector("body.connected")


def accept_with_passkey(person, link):
    add_authenticator(person)
    person.page.goto(link)
    use_passkey(person)
    return person


def accept_with_password(person, link, password=PASSWORD):
    """Returns the person's authenticator app."""
    page = person.page
    page.goto(link)
    if not page.locator("[data-key]").is_visible():
        page.locator("[data-fallback] summary").click()
    app = App(page.locator("[data-key]").inner_text())
    for name, value in {"new_password": password, "repeated": password, "otp": app.code()}.items():
        page.locator(f"[name={name}]").fill(value)
    page.locator("[data-fallback] button").click()
    page.wait_for_selector("body.connected")
    return app
