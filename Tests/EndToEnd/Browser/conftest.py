import sys
from pathlib import Path
from shutil import which

import pytest
from playwright.sync_api import expect, sync_playwright

sys.path.append(str(Path(__file__).parents[1] / "Web"))

from cluster import WEB, WEB_TOKEN  # noqa: E402
from panel import Reader, Tenant  # noqa: E402

expect.set_options(timeout=15_000)


@pytest.fixture(scope="session")
def browser():
    with sync_playwright() as playwright:
        program = which("chromium-headless-shell") or which("chromium") or which("chromium-browser")
        browser = playwright.chromium.launch(executable_path=program)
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
    """Opens browsers: `reader(tenant.name, token, locale="es-MX")`. Without a token, nobody signs in.

    The test fails if a script throws, or if a page violates its Content-Security-Policy.
    """
    readers = []

    def open_browser(organization="acme", token=WEB_TOKEN, web=WEB, **options):
        readers.append(Reader(browser, organization, token, web, options))
        return readers[-1]

    yield open_browser
    for one in readers:
        one.page.context.close()
    assert [error for one in readers for error in one.errors] == []
