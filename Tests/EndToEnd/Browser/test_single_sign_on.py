"""OpenID Connect, and the new sign-in that sensitive changes ask for."""

import time

import pytest
from joserfc import jwk
from playwright.sync_api import expect

from cluster import WEB_TOKEN
from credentials import PASSWORD, accept_with_password
from provider import SITE, Provider, TrustingClient, node

ANA = "ana@acme.example"
ACME = f"{SITE}/api/v1/organizations/acme"
PRODUCTION = f"{SITE}/api/v1/environments/acme/production"
SETTINGS = f"{SITE}/panel/acme/production/settings"
operator = TrustingClient(WEB_TOKEN)
pytestmark = pytest.mark.filterwarnings("ignore:get_jwt_config")


@pytest.fixture(scope="module")
def running(tmp_path_factory):
    provider = Provider()
    TrustingClient().put(f"{provider.url}/users/ana", json={"email": ANA.title(), "email_verified": True})
    with node(provider, tmp_path_factory.mktemp("node")):
        operator.change("PUT", ACME, {})
        operator.change("PUT", PRODUCTION, {})
        yield provider
    provider.server.shutdown()


@pytest.fixture
def provider(running):
    running.claims, running.user_info, running.signer = None, {}, running.key
    operator.change("PUT", f"{ACME}/members/{ANA}", {"role": "organization_admin"})
    return running


def authorize(organization="acme", **form):
    """Signs in at the provider. Returns the client, and the address that it is sent back to."""
    client = TrustingClient()
    start = client.get(f"{SITE}/panel/sign-in/sso?organization={organization}&next={SETTINGS.removeprefix(SITE)}")
    url = start.headers["refresh"].partition("url=")[2]
    client.get(url)
    return client, client.post(url, data=form or {"sub": "ana"}, allow_redirects=False).headers["location"]


def authorize_in(page):
    page.locator("[name=sub]").fill("ana")
    page.get_by_role("button", name="Authorize").click()


def test_session_follows_the_member(provider):
    client, callback = authorize()
    assert f"member/acme/{ANA}" in client.get(callback).text
    assert all(cookie.secure for cookie in client.cookies)
    assert client.get(callback).status_code == 401
    operator.change("PUT", f"{ACME}/members/{ANA}", {"role": "viewer"})
    assert client.get(SETTINGS.replace("settings", "people")).status_code == 403
    operator.change("DELETE", f"{ACME}/members/{ANA}")
    operator.change("PUT", f"{ACME}/members/{ANA}", {"role": "viewer"})
    assert "/sign-in" in client.get(SETTINGS).url


@pytest.mark.parametrize(
    "claims, status",
    [
        ({}, 200),
        ({"email": "luis@acme.example"}, 401),
        ({"email_verified": False}, 502),
        ({"iss": "another"}, 502),
        ({"aud": "another"}, 502),
        ({"azp": "another"}, 502),
        ({"nonce": "another"}, 502),
        ({"exp": 1}, 502),
        ({"iat": 1e300}, 502),
        ({"nbf": 1e11}, 502),
        ({"padding": "x" * 300_000}, 502),
    ],
)
def test_id_token_is_validated(provider, claims, status):
    provider.claims = claims
    client, callback = authorize()
    assert client.get(callback).status_code == status
    assert ("bandera_session" in client.cookies) == (status == 200)


@pytest.mark.parametrize(
    "claims, user_info, status",
    [
        # Okta
        ({"email": None, "email_verified": None}, {}, 200),
        ({"email_verified": None}, {}, 200),
        ({"email_verified": None}, {"sub": "another"}, 502),
        ({"email_verified": None}, {"email_verified": False}, 502),
        ({"email_verified": None}, {"email": "luis@acme.example"}, 401),
        # Microsoft Entra ID
        ({"email_verified": None, "xms_edov": True}, {"email_verified": None}, 200),
        ({"email_verified": None, "xms_edov": False}, {}, 502),
        ({"email_verified": None}, {"email_verified": None}, 502),
    ],
)
def test_claims_of_common_providers(provider, claims, user_info, status):
    provider.claims, provider.user_info = claims, user_info
    client, callback = authorize()
    assert client.get(callback).status_code == status


@pytest.mark.parametrize(
    "organization, claims, status",
    [
        ("trusting", {"email_verified": None}, 200),
        ("trusting", {"email_verified": False}, 502),
        ("named", {"preferred_username": ANA.title()}, 200),
    ],
)
def test_settings_for_addresses_without_verification(provider, organization, claims, status):
    operator.change("PUT", f"{SITE}/api/v1/organizations/{organization}", {})
    operator.change("PUT", f"{SITE}/api/v1/organizations/{organization}/members/{ANA}", {"role": "viewer"})
    provider.claims, provider.user_info = claims, {"email_verified": None}
    client, callback = authorize(organization)
    assert (client.get(callback, allow_redirects=False).status_code == 502) == (status == 502)
    assert ("bandera_session" in client.cookies) == (status == 200)


def test_session_without_auth_time_is_not_recent(provider):
    provider.claims = {"auth_time": None}
    client, callback = authorize()
    assert "after a new sign-in" in client.get(callback).text


def test_signature_of_another_key_is_refused(provider):
    provider.claims, provider.signer = {}, jwk.ECKey.generate_key("P-256")
    client, callback = authorize()
    assert client.get(callback).status_code == 502


def test_attempt_belongs_to_one_browser_and_one_provider(provider):
    other, _ = authorize()
    client, callback = authorize()
    assert other.get(callback).status_code == 401
    assert TrustingClient().get(callback).status_code == 401
    assert client.get(callback.replace("/acme?", "/globex?")).status_code == 401
    assert client.get(callback).url == SETTINGS


def test_failures_are_explained(provider):
    client, callback = authorize(action="deny")
    assert "did not grant access" in client.get(callback).text
    assert client.get(f"{SITE}/panel/sign-in/sso?organization=globex").status_code == 502
    assert client.get(f"{SITE}/panel/sign-in/sso?organization=nobody").status_code == 404


def test_invitation_is_accepted_by_single_sign_on(provider, reader):
    def link():
        return SITE + operator.change("POST", f"{ACME}/members/{ANA}/invitation")["path"]

    ana, first = reader(token=None, web=SITE, ignore_https_errors=True), link()
    ana.page.goto(first)
    ana.check("invitation-sso")
    ana.page.get_by_role("link", name="single sign-on").click()
    authorize_in(ana.page)
    ana.page.wait_for_selector("body.connected")
    assert "already used" in TrustingClient().get(first).text

    accept_with_password(ana, link())
    assert "single sign-on" not in TrustingClient().get(link()).text
    operator.change("DELETE", f"{ACME}/members/{ANA}")


def test_password_confirms_a_sensitive_change(provider, reader):
    invitation = f"{ACME}/members/{ANA}/invitation"
    ana = reader(token=None, web=SITE, ignore_https_errors=True)
    app = accept_with_password(ana, SITE + operator.change("POST", invitation)["path"])
    provider.claims = {"auth_time": int(time.time()) - 16 * 60}
    ana.page.goto(f"{SITE}/panel/sign-in/sso?organization=acme")
    authorize_in(ana.page)
    ana.page.wait_for_selector("body.connected")
    ana.open("people").press(f"Invite again {ANA}")
    with ana.page.context.expect_page() as opened:
        ana.review.get_by_role("link", name="Sign in again").click()
    for name, value in {"username": ANA, "password": PASSWORD, "otp": app.code()}.items():
        opened.value.locator(f"[name={name}]").fill(value)
    opened.value.get_by_role("button", name="Sign in with password").click()
    expect(opened.value.locator("h1")).to_have_text("Identity confirmed")
    ana.press("Back")
    ana.press(f"Invite again {ANA}")
    expect(ana.page.locator("[data-invitation]")).to_be_visible()
    operator.change("DELETE", f"{ACME}/members/{ANA}")


def test_sensitive_change_asks_again(provider, reader):
    provider.claims = {"auth_time": int(time.time()) - 16 * 60}
    ana = reader(token=None, web=SITE, ignore_https_errors=True)
    ana.page.goto(f"{ana.root}/people")
    ana.page.get_by_text("My organization has single sign-on").click()
    ana.page.get_by_label("Organization ID").fill("acme")
    ana.check("sign-in-sso")
    ana.press("Continue")
    authorize_in(ana.page)
    ana.page.wait_for_selector("body.connected")
    ana.press("Invite people…")
    ana.page.locator("[name=names]").fill("camila")
    ana.press("Review…")
    ana.review.get_by_role("button", name="Invite people").click()
    expect(ana.review).to_contain_text("Nothing was saved")
    ana.check("sign-in-renewal")

    provider.claims = None
    with ana.page.context.expect_page() as opened:
        ana.review.get_by_role("link", name="Sign in again").click()
    opened.value.get_by_role("link", name="single sign-on").click()
    authorize_in(opened.value)
    expect(opened.value.locator("h1")).to_have_text("Identity confirmed")
    assert (provider.asked["prompt"], provider.asked["max_age"]) == ("login", "0")
    opened.value.close()
    ana.confirm()
    expect(ana.main.get_by_role("rowheader", name="camila")).to_be_visible()
    assert f"member/acme/{ANA}" in operator.get(f"{ACME}/history?kind=member").text
