"""The panel: signing in, and what its pages show to whom."""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest

from cluster import HOME, NODES, WEB, Organization, bandera, kill_node, new_name, start_dead_nodes, wait_until
from cluster import Client as Browser

HOSTILE = "\"><script>alert(1)</script>'&"


@pytest.fixture(scope="module")
def flag(organization):
    organization.create_flag("theme", "blue", "green")
    organization.change_flag("theme", name=HOSTILE, owner=HOSTILE, tags=["checkout"])
    return f"/panel/{organization.name}/production/flags/theme"


def sign_in(token, **headers):
    browser = Browser()
    response = browser.post("/panel/sign-in", data={"token": token}, headers=headers)
    return browser, response


def link_code(**variables):
    return bandera("panel", **variables)["link"].partition("code=")[2]


def use_link(code, node=NODES[0]):
    """Returns the session that the link opens, or `None`."""
    response = Browser().post(f"http://{node}/panel/sign-in/link", data={"code": code}, allow_redirects=False)
    assert response.status_code in (303, 401)
    return response.cookies.get("bandera_session")


def identity(session, node=NODES[0], organization="acme"):
    """Who a node takes the session for, or `None`."""
    page = Browser().get(f"http://{node}/panel/{organization}/production/settings", cookies={"bandera_session": session})
    assert page.status_code == 200
    return None if "/sign-in" in page.url else re.search("<dd><code>([^<]+)", page.text)[1]


@pytest.fixture(scope="module")
def viewer(organization):
    return sign_in(organization.client("viewer").token)[0]


def test_person_signs_in_and_out(organization):
    browser, home = sign_in(organization.client("viewer").token)
    # The token is good for one environment, and the overview is about all.
    assert (home.status_code, home.url.partition("/panel")[2]) == (
        200,
        f"/{organization.name}/production/flags",
    )
    assert browser.post("/panel/sign-out").url.endswith("/panel/sign-in")
    assert browser.get("/panel").url.endswith("/panel/sign-in")


def test_link_opens_one_session_in_the_cluster():
    code = link_code()
    for node in NODES:
        assert "operator/dev" in Browser().get(f"http://{node}/panel/sign-in/link?code={code}").text
    assert identity(code) is None
    with ThreadPoolExecutor(6) as pool:
        (session,) = filter(None, pool.map(use_link, [code] * 6, NODES * 2))
    assert [identity(session, node) for node in NODES] == ["operator/dev"] * 3
    assert use_link(session) is None


def test_session_outlives_a_restart_and_ends_on_all_nodes():
    session = use_link(link_code())
    kill_node(3)
    start_dead_nodes()
    assert identity(session, NODES[2]) == "operator/dev"
    bandera("cluster", "verify")
    Browser().post("/panel/sign-out", cookies={"bandera_session": session})
    wait_until(lambda: not any(identity(session, node) for node in NODES))


def test_link_ends_with_its_certificate():
    name, folder = new_name(), HOME / "certificates"
    bandera("certificates", "issue", "operator", name, "--directory", folder)
    files = {"BANDERA_CERTIFICATE": f"{folder}/operator-{name}.pem", "BANDERA_KEY": f"{folder}/operator-{name}-key.pem"}
    session, unused = use_link(link_code(**files)), link_code(**files)
    assert identity(session) == f"operator/{name}"
    bandera("certificates", "revoke", files["BANDERA_CERTIFICATE"])
    wait_until(lambda: identity(session) is None)
    assert use_link(unused) is None


def test_link_has_the_identity_of_its_token(organization):
    client = organization.client("viewer")
    code = link_code(BANDERA_TOKEN=client.token, BANDERA_CERTIFICATE=None, BANDERA_KEY=None)
    assert identity(use_link(code), organization=organization.name) == f"token/{organization.name}/{client.token_id}"


@pytest.mark.parametrize("session", ["", ".", "1.a", f"{2**64 - 1}.a", f"{2**64}.a"])
def test_unknown_session_is_refused(session):
    assert identity(session) is None


@pytest.mark.parametrize("token", ["", "wrong", "é" * 20_000], ids=["none", "wrong", "long"])
def test_wrong_token_is_refused(token):
    browser, response = sign_in(token)
    assert response.status_code == 401
    assert "role=\"alert\"" in response.text
    assert not browser.cookies


@pytest.mark.parametrize("role", ["server_sdk", "client_sdk"])
def test_token_of_an_application_is_refused(organization, role):
    assert sign_in(organization.client(role).token)[1].status_code == 401


@pytest.mark.parametrize("headers", [{"Sec-Fetch-Site": "same-site"}, {"Origin": f"http://{NODES[1]}"}, {"Origin": "null"}])
def test_form_of_another_site_is_refused(organization, headers):
    token = organization.client("viewer").token
    browser, response = sign_in(token, **headers)
    assert response.status_code == 403
    assert not browser.cookies
    assert sign_in(token, Origin=WEB)[0].cookies


def test_session_ends_with_its_token(organization, flag):
    client = organization.client("viewer")
    browser, _ = sign_in(client.token)
    assert browser.get(flag).status_code == 200
    organization.revoke(client)
    assert "/panel/sign-in?next=" in browser.get(flag).url


def test_cookie_is_for_the_server_alone(organization):
    _, response = sign_in(organization.client("viewer").token, **{"X-Forwarded-Proto": "https"})
    cookie = response.history[0].headers["set-cookie"]
    assert {"HttpOnly", "Secure", "SameSite=Lax", "Path=/panel"} <= set(cookie.split("; "))


@pytest.mark.parametrize("page", ["", "/flags", "/flags/theme", "/cluster"])
def test_pages_of_other_organizations_are_hidden(viewer, page):
    other = Organization()
    other.create_flag("theme")
    response = viewer.get(f"/panel/{other.name}/production{page}")
    unknown = viewer.get(f"/panel/{new_name()}/production{page}")
    other.remove()
    assert (response.status_code, unknown.status_code) == (403, 403)
    assert "theme</" not in response.text


def test_texts_stay_texts(viewer, organization, flag):
    for page in (viewer.get(flag), viewer.get(flag.rpartition("/")[0])):
        assert "&lt;script&gt;" in page.text and "<script>" not in page.text
        assert "default-src 'none'" in page.headers["content-security-policy"]


def test_flags_are_filtered(viewer, flag):
    flags = flag.rpartition("/")[0]
    assert "theme</a>" in viewer.get(f"{flags}?q=CHECKOUT").text
    assert "theme</a>" not in viewer.get(f"{flags}?q=nothing").text
    assert "theme</a>" not in viewer.get(f"{flags}?state=paused").text


def test_language_is_remembered(organization, flag):
    browser, _ = sign_in(organization.client("viewer").token)
    assert "Who gets it" in browser.get(flag).text
    spanish = browser.get(flag, headers={"Accept-Language": "es-MX,es;q=0.9,en;q=0.8"})
    assert "Quién lo recibe" in spanish.text
    assert "Quién lo recibe" in browser.get(f"{flag}?lang=es").text
    assert "Quién lo recibe" in browser.get(flag).text


@pytest.mark.parametrize("node", NODES)
def test_leaders_refusal_is_translated_on_every_node(node: str) -> None:
    response = Browser().post(
        f"http://{node}/panel/acme/production/do/cluster-transfer",
        data={"to": "99"},
        cookies={"bandera_session": use_link(link_code(), node)},
        headers={"Accept-Language": "es"},
    )
    assert "El nodo 99 no pertenece a este clúster" in response.text


def test_files_never_change(viewer, flag):
    links = re.findall(r'(?:href|src)="(/panel/_assets/[^"#]+)', viewer.get(flag).text)
    assert len(set(links)) >= 3
    for link in set(links):
        response = Browser().get(link)
        assert response.status_code == 200
        assert response.headers["cache-control"] == "public, max-age=31536000, immutable"
