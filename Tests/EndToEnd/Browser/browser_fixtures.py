"""The fixtures of the suites Browser and Journeys."""

import contextlib
import subprocess
from shutil import which

import pytest
from playwright.sync_api import expect, sync_playwright

from cluster import WEB, WEB_TOKEN
from panel import Reader, Tenant

expect.set_options(timeout=15_000)

# A page lives for a second or two. Optimizing its scripts and collecting their garbage would cost more than it saves.
SHORT_LIVED_PAGES = "--js-flags=--max-opt=1,--min-semi-space-size=64,--initial-old-space-size=256,--no-flush-bytecode"


def chromium():
    for name in ("chromium-headless-shell", "google-chrome", "chromium", "chromium-browser"):
        # Ubuntu's chromium-browser is a script that fails without the snap.
        if which(name) and (name != "chromium-browser" or subprocess.run([name, "--version"]).returncode == 0):
            return which(name)
    pytest.skip("no browser is installed: install Google Chrome, or run snap install chromium")


@pytest.fixture(scope="session")
def browser():
    program = chromium()
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=program, args=[SHORT_LIVED_PAGES])
        yield browser
        browser.close()


@pytest.fixture
def tenant():
    """A new organization with the environment production."""
    tenant = Tenant()
    yield tenant
    tenant.remove()


@pytest.fixture
def reader(browser):
    """Opens browsers: `reader(tenant.name, token, locale="es-MX")`. Without a token, nobody signs in."""
    with readers_of(browser) as open_browser:
        yield open_browser


@contextlib.contextmanager
def readers_of(browser):
    """Fails at its end if a script has thrown, or if a page has violated its Content-Security-Policy."""
    readers = []

    def open_browser(organization="acme", token=WEB_TOKEN, web=WEB, **options):
        readers.append(Reader(browser, organization, token, web, options))
        return readers[-1]

    yield open_browser
    for one in readers:
        one.page.context.close()
    assert [error for one in readers for error in one.errors] == []
