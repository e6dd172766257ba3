"""The panel: signing in with a certificate, and behind a proxy."""

import re

from cluster import HOME, bandera, new_name, wait_until
from cluster import Client as Browser


def sign_in(token, **headers):
    browser = Browser()
    response = browser.post("/panel/sign-in", data={"token": token}, headers=headers)
    return browser, response


def link_code(**variables):
    return bandera("panel", **variables)["link"].partition("code=")[2]


def use_link(code):
    """Returns the session that the link opens, or `None`."""
    response = Browser().post("/panel/sign-in/link", data={"code": code}, allow_redirects=False)
    assert response.status_code in (303, 401)
    return response.cookies.get("bandera_session")


def identity(session):
    """Who a node takes the session for, or `None`."""
    page = Browser().get("/panel/acme/production/settings", cookies={"bandera_session": session})
    assert page.status_code == 200
    return None if "/sign-in" in page.url else re.search("<dd><code>([^<]+)", page.text)[1]


def test_link_ends_with_its_certificate():
    name, folder = new_name(), HOME / "certificates"
    bandera("certificates", "issue", "operator", name, "--directory", folder)
    files = {"BANDERA_CERTIFICATE": f"{folder}/operator-{name}.pem", "BANDERA_KEY": f"{folder}/operator-{name}-key.pem"}
    session, unused = use_link(link_code(**files)), link_code(**files)
    assert identity(session) == f"operator/{name}"
    bandera("certificates", "revoke", files["BANDERA_CERTIFICATE"])
    wait_until(lambda: identity(session) is None)
    assert use_link(unused) is None


def test_cookie_is_for_the_server_alone(organization):
    _, response = sign_in(organization.client("viewer").token, **{"X-Forwarded-Proto": "https"})
    cookie = response.history[0].headers["set-cookie"]
    assert {"HttpOnly", "Secure", "SameSite=Lax", "Path=/panel"} <= set(cookie.split("; "))
