"""Wrong passwords from many addresses."""

import base64
import re
import secrets

import pytest

from authenticators import App
from cluster import PORT_BASE, Client, Organization, wait_until

SITE = f"http://localhost:{PORT_BASE + 201}"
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
    def __init__(self):
        super().__init__()
        # An address of its own, as a proxy would name it.
        self.headers["X-Forwarded-For"] = f"2001:db8:{secrets.token_hex(2)}:{secrets.token_hex(2)}::1"

    def step(self, path, **fields):
        return self.post(f"{SITE}/panel/sign-in/{path}", data=fields, allow_redirects=False)

    def setup(self, code):
        return self.get(f"{SITE}/panel/sign-in/setup", params={"code": code})

    def set_password(self, code, password=PASSWORD):
        """Returns the status, and the authenticator app."""
        page = self.setup(code).text
        app = App(re.search("data-key>(.*?)<", page)[1])
        fields = {"seed": encode(app.seed), "new_password": password, "repeated": password, "otp": app.code()}
        return self.step("setup/password", code=code, **fields).status_code, app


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
