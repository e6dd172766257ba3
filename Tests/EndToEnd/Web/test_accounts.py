"""Invitations, passkeys and passwords, with bad input."""

import base64
import hashlib
import html
import json
import re
import secrets

import pytest
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from authenticators import App
from cluster import PORT_BASE, WEB_TOKEN, Client, Organization, bandera, new_name, wait_until

SITES = [f"http://localhost:{PORT_BASE + 200 + number}" for number in (1, 2)]
PASSWORD = "a quiet horse in the morning"


@pytest.fixture
def team():
    organization = Organization()
    yield organization
    organization.remove()


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def invite(team, name, role="release_manager"):
    """Returns the code of a new invitation."""
    team.operator.change("PUT", f"{team.path}/members/{name}", {"role": role})
    return team.operator.change("POST", f"{team.path}/members/{name}/invitation")["path"].partition("code=")[2]


class Browser(Client):
    def __init__(self, site=SITES[0]):
        super().__init__()
        self.site = site
        # An address of its own, as a proxy would name it.
        self.headers["X-Forwarded-For"] = f"2001:db8:{secrets.token_hex(2)}:{secrets.token_hex(2)}::1"

    def step(self, path, **fields):
        return self.post(f"{self.site}/panel/sign-in/{path}", data=fields, allow_redirects=False)

    def setup(self, code):
        return self.get(f"{self.site}/panel/sign-in/setup", params={"code": code})

    def set_password(self, code, password=PASSWORD):
        """Returns the status, and the authenticator app."""
        page = self.setup(code).text
        app = App(re.search("data-key>(.*?)<", page)[1])
        fields = {"seed": encode(app.seed), "new_password": password, "repeated": password, "otp": app.code()}
        return self.step("setup/password", code=code, **fields).status_code, app

    def act(self, team, action, **fields):
        """Posts a form of the panel, and confirms its review."""
        address = f"{self.site}/panel/{team.name}/production/do/{action}"
        review = self.post(address, data=fields)
        hidden = re.findall(r'type="hidden" name="(_\w+)" value="(.*?)"', review.text)
        return self.post(address, data={name: html.unescape(value) for name, value in hidden}) if hidden else review


class Passkey:
    def __init__(self):
        self.key = ec.generate_private_key(ec.SECP256R1())
        self.id = secrets.token_bytes(16)
        self.counter = 0
        self.handle = ""

    def response(self, client, host="localhost", flags=0x05, rest=b""):
        self.counter += 1
        data = hashlib.sha256(host.encode()).digest() + bytes([flags]) + self.counter.to_bytes(4, "big") + rest
        text = json.dumps(client).encode()
        signature = self.key.sign(data + hashlib.sha256(text).digest(), ec.ECDSA(hashes.SHA256()))
        return {"client_data": encode(text), "authenticator_data": encode(data), "proof": encode(signature)}

    def register(self, browser, code=""):
        options = browser.step("setup/options", code=code).json()
        self.handle = options["user"]["id"]
        client = {"type": "webauthn.create", "challenge": options["challenge"], "origin": browser.site}
        fields = self.response(client, flags=0x45, rest=bytes(16) + b"\0\x10" + self.id + b"\xa0")
        key = self.key.public_key().public_bytes(serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo)
        return browser.step("setup/passkey", code=code, **fields | {"proof": encode(key)})

    def assertion(self, client=None, **options):
        """For the second node, with a challenge of the first."""
        challenge = Browser().step("options").json()["challenge"]
        client = {"type": "webauthn.get", "challenge": challenge, "origin": SITES[1]} | (client or {})
        return self.response(client, **options) | {"id": encode(self.id), "handle": self.handle}


def test_only_a_complete_fresh_assertion_signs_in(team):
    passkey = Passkey()
    assert passkey.register(Browser(), invite(team, "ana")).status_code == 303

    def status(fields):
        return Browser(SITES[1]).step("passkey", **fields).status_code

    for client in ({"type": "webauthn.create"}, {"origin": SITES[0]}, {"challenge": encode(bytes(60))}, {"crossOrigin": True}):
        assert status(passkey.assertion(client)) == 401, client
    for options in ({"host": "example.com"}, {"flags": 0x01}, {"flags": 0x04}):
        assert status(passkey.assertion(**options)) == 401, options
    for name in ("proof", "id", "handle", "authenticator_data", "client_data"):
        assert status(passkey.assertion() | {name: "AAAA"}) == 401, name
    assert status(passkey.assertion() | {"proof": passkey.assertion()["proof"]}) == 401

    challenge = {"challenge": Browser().step("options").json()["challenge"]}
    good = passkey.assertion(challenge)
    assert [status(good), status(good), status(passkey.assertion(challenge))] == [303, 401, 401]
    passkey.counter = 1
    assert status(passkey.assertion()) == 401


def test_invitation_works_once_and_can_be_replaced(team):
    replaced, code = invite(team, "ana"), invite(team, "ana")
    address = f"{team.path}/members/ana/invitation"
    assert team.operator.post(address, params={"dry_run": "true"}).json()["path"] == ""
    assert Client(team.create_token({"id": "luis", "role": "release_manager"})).post(address).status_code == 403
    assert team.operator.post(f"{team.path}/members/nobody/invitation").status_code == 404
    assert [Browser().setup(one).status_code for one in (replaced, code, code)] == [410, 200, 200]
    assert [Browser().set_password(code, weak)[0] for weak in ("short one", "a" * 20, "abcde" * 60, "bandera" * 3)] == [400] * 4
    assert Browser().set_password(code)[0] == 303
    assert "already used" in Browser().setup(code).text
    assert team.operator.delete(address).status_code == 404

    arguments = ("member", "invite", "ana", "--organization", team.name)
    link = bandera(*arguments)["link"]
    bandera(*arguments, "--withdraw")
    assert "was withdrawn" in Client().get(link).text
    team.catch_up()
    (account,) = bandera("member", "accounts", "--organization", team.name)["accounts"]
    assert (account["password"], account["invitation"]) == (True, "withdrawn")
    history = team.operator.get(f"{team.path}/history", params={"kind": "member"}).text
    assert "withdrawn" in history and hashlib.sha256(code.encode()).hexdigest() not in history


def test_invitation_ends_with_the_access_of_its_creator(team):
    invite(team, "ana")
    eva = f"{team.path}/members/eva"

    def ends_after(*changes):
        team.operator.change("PUT", eva, {"role": "organization_admin"})
        name = new_name()
        admin = Client(team.create_token({"id": name, "role": "organization_admin", "member": "eva"}))
        code = admin.change("POST", f"{team.path}/members/ana/invitation")["path"].partition("code=")[2]
        assert Browser().setup(code).status_code == 200
        assert Browser().step("setup/change", code=code).status_code in (303, 404)
        for method, path, body in changes:
            team.operator.change(method, path.format(name), body)
        return "was withdrawn" in Browser().setup(code).text

    assert not ends_after()
    assert ends_after(("DELETE", f"{team.path}/tokens/{{}}", None))
    assert ends_after(("PUT", eva, {"role": "release_manager"}))
    assert ends_after(("DELETE", eva, None), ("PUT", eva, {"role": "organization_admin"}))
    assert team.operator.get(f"{team.path}/accounts").json()["accounts"][0]["invitation"] == "withdrawn"


def test_member_who_cannot_sign_in_is_no_approver(team):
    team.create_flag("a")
    team.operator.change("PUT", team.environment, {"approvals": 1})

    def is_warned():
        change = {"operation": "updateFlag", "environment": f"{team.name}/production", "key": "a", "enabled": False}
        terms = {"proposal": True, "dry_run": True}
        answer = team.operator.post(f"{team.path}/change-sets", json={"changes": [change]}, params=terms)
        assert answer.ok, answer.text
        return "no member can approve" in answer.text

    invite(team, "ana")
    assert not is_warned()
    team.operator.change("DELETE", f"{team.path}/members/ana/invitation")
    assert is_warned()


def test_token_adds_no_credential_and_a_reset_ends_its_session(team):
    code = invite(team, "ana")
    browser = Browser()
    token = team.create_token({"id": "laptop", "role": "viewer", "member": "ana"})
    browser.post(f"{browser.site}/panel/sign-in", data={"token": token})
    assert browser.step("setup/options").status_code == 403
    Passkey().register(Browser(), code)
    assert browser.get(f"{browser.site}/panel/{team.name}/production", allow_redirects=False).status_code == 303


def test_credential_of_an_operator_ends_with_their_token():
    operator, name = Client(WEB_TOKEN), new_name()
    made = operator.change("POST", "/api/v1/tokens", {"id": name, "role": "super_admin"})
    browser, passkey = Browser(), Passkey()
    browser.post(f"{browser.site}/panel/sign-in", data={"token": made["secret"]})
    assert passkey.register(browser).status_code == 303
    assert Browser(SITES[1]).step("passkey", **passkey.assertion()).status_code == 303
    assert len(browser.step("setup/options").json()["excludeCredentials"]) == 1
    operator.change("DELETE", f"/api/v1/tokens/{name}")
    assert "was revoked" in Browser(SITES[1]).step("passkey", **passkey.assertion()).text
    assert browser.get(f"{browser.site}/panel", allow_redirects=False).headers["location"].startswith("/panel/sign-in")


def test_passkey_works_behind_a_proxy_that_changes_the_host(team):
    browser = Browser()
    browser.headers.update({"Host": "node-1.internal:8080", "Origin": browser.site, "Sec-Fetch-Site": "same-origin"})
    assert Passkey().register(browser, invite(team, "ana")).status_code == 303


def test_guesses_are_delayed_but_do_not_lock_the_owner_out(team):
    own = Browser()
    _, app = own.set_password(invite(team, "ana"))

    def attempt(browser, name="ana", password="not the password", otp="000000"):
        return browser.step("password", organization=team.name, username=name, password=password, otp=otp)

    known, unknown = attempt(Browser()), attempt(Browser(), "eva")
    assert (known.status_code, known.text.replace('"ana"', '"eva"')) == (401, unknown.text)
    for name in ("ana", "eva"):
        wait_until(lambda: attempt(Browser(), name).status_code == 429, 120)
    code = app.code()
    assert [attempt(own, password=PASSWORD, otp=code).status_code for _ in range(2)] == [303, 401]


def test_inviter_and_invited_approve_each_other(team):
    ana, luis = Browser(), Browser()
    Passkey().register(ana, invite(team, "ana"))
    luis.set_password(invite(team, "luis"))
    operator = Browser()
    operator.post(f"{operator.site}/panel/sign-in", data={"token": WEB_TOKEN})
    pairs = {"a": (operator, ana), "b": (luis, operator), "c": (ana, luis)}
    for key in pairs:
        team.create_flag(key)
    team.operator.change("PUT", team.environment, {"approvals": 1})
    for key, (author, approver) in pairs.items():
        assert "Approval requested" in author.act(team, "flag-switch", switch=f"off {key}").text
        (proposal,) = team.operator.get(f"{team.environment}/proposals").json()["proposals"]
        assert not author.act(team, "proposal-decide", proposal=proposal["id"], approve="1").ok
        assert "data-done" in approver.act(team, "proposal-decide", proposal=proposal["id"], approve="1").text
