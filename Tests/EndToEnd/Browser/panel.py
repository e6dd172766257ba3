"""A person with a browser, and an organization to work in."""

import os
from functools import cached_property
from pathlib import Path

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import expect

from cluster import HOME, Organization, new_name

SHOTS = Path(os.environ.get("BANDERA_SHOTS", HOME / "shots"))

# A formula, quotes and markup, for every text that a tenant controls.
AWKWARD = "=1+1 \"'></textarea><img src=x data-injected> &amp;"

SECTIONS = [
    "", "flags", "new-flag", "releases", "releases/new", "approvals", "alerts", "emergency", "plans", "companies", "segments",
    "playground", "analytics", "cluster", "report", "people", "audit", "branding", "organizations", "settings",
    "experiments", "notifications", "platform", "events", "events/breakdown", "events/metrics", "subscribers",
]
# With the pages of objects that `cluster/up` creates.
EXAMPLE_PAGES = [path for path in SECTIONS if path != "playground"] + [
    "flags/crm_advanced_features",
    "flags?state=stale&days=0",
    "flags/crm_advanced_features/connect",
    "flags/crm_advanced_features/edit",
    "flags/crm_advanced_features/environments",
    "playground?flag=crm_advanced_features&user=luis&plan=PREMIUM&role=ADMIN&region=CO",
]

# Lists what is wrong with the page.
FAULTS = """async () => {
    await document.fonts.ready
    const { violations } = await axe.run({ resultTypes: ['violations'], selectors: false })
    const faults = violations.flatMap((rule) => rule.nodes.map((node) => `${rule.id}: ${node.html}`))
    if (document.querySelector('[data-injected]')) faults.push('a text became markup')
    if (document.documentElement.scrollWidth > innerWidth) faults.push('the page is too wide')
    return faults
}"""


class Tenant(Organization):
    def member(self, name, role):
        """Creates a member, and returns the secret of their token."""
        self.operator.change("PUT", f"{self.path}/members/{name}", {"role": role})
        token = {"id": new_name(), "role": role, "member": name}
        return self.create_token(token)

    def flag(self, key):
        answer = self.operator.get(f"{self.flags}/{key}", params={"linearizable": "true"}).json()
        return answer.get("flag", answer)


class Reader:
    def __init__(self, browser, organization, token, web, options):
        defaults = {"viewport": {"width": 1440, "height": 900}, "locale": "en-US", "timezone_id": "UTC"}
        context = browser.new_context(base_url=web, **(defaults | options))
        context.set_default_timeout(60_000)
        self.has_script = options.get("java_script_enabled", True)
        self.root = f"/panel/{organization}/production"
        self.errors = []
        self.page = context.new_page()
        self.page.on("pageerror", lambda error: self.errors.append(str(error)))
        self.page.on("console", lambda line: "Content Security" in line.text and self.errors.append(line.text))
        self.main = self.page.locator("main")
        self.review = self.page.locator(".step")
        self.problem = self.page.locator(".problem")
        if token:
            response = context.request.post("/panel/sign-in", form={"token": token}, max_redirects=0)
            assert response.status == 303, response.text()

    @cached_property
    def devtools(self):
        """The page's session of the DevTools protocol. Detaching any session would remove a virtual authenticator."""
        return self.page.context.new_cdp_session(self.page)

    def open(self, path=""):
        """Opens a page of the environment, and waits until it is live."""
        response = self.page.goto(f"{self.root}/{path}".rstrip("/"))
        assert response.status == 200, self.main.inner_text()
        if self.has_script:
            self.page.wait_for_selector("body.connected")
        return self

    def press(self, name):
        """Presses the last visible button with this name: that of a dialog, if one is open."""
        self.page.get_by_role("button", name=name).last.click()

    def confirm(self, reason="", typed=None):
        """Confirms the review, and waits until the change is saved."""
        if typed:
            self.review.locator("[name=_typed]").fill(typed)
        self.review.locator("[name=_reason]:visible").fill(reason)
        self.review.locator(".acts button").last.click()
        expect(self.review.filter(has_not=self.page.locator("[data-done]"))).to_have_count(0)
        expect(self.page.locator("[data-done]").last).to_be_visible()

    def weight(self):
        """The requests of the page, the bytes of their bodies, and the time of its first paint."""
        self.page.wait_for_function("() => performance.getEntriesByName('first-contentful-paint').length")
        return self.page.evaluate("""async () => {
            await document.fonts.ready
            const loaded = performance.getEntries().filter((entry) => entry.transferSize)
            return {
                requests: loaded.length,
                bytes: loaded.reduce((sum, entry) => sum + entry.encodedBodySize, 0),
                paint: performance.getEntriesByName('first-contentful-paint')[0].startTime,
            }
        }""")

    def check(self, name):
        """Checks accessibility, width, and that no text became markup. Writes a screenshot if that fails."""
        if not self.page.evaluate("'axe' in window"):
            # Chromium keeps the compiled code of a script for the next page, but not that of page.evaluate.
            self.devtools.send("Runtime.evaluate", {"expression": AXE_SCRIPT})
        faults = self.page.evaluate(FAULTS)
        if faults or os.environ.get("BANDERA_ALL_SHOTS") == "1":
            is_dialog = self.page.locator("dialog[open]").count() > 0
            self.page.screenshot(path=SHOTS / f"{name}.png", full_page=not is_dialog, caret="initial")
        assert not faults, f"{name}: {faults}"
