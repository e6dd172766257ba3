"""The screenshots of the manual. They are written to the folder manual of BANDERA_SHOTS."""

import os
import re
import subprocess
from base64 import b64encode
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from cluster import start_dead_nodes
from panel import SHOTS, Reader

OpenBrowser = Callable[..., Reader]

FLAG = "crm_advanced_features"
LOOK = {"viewport": {"width": 1280, "height": 720}, "reduced_motion": "reduce"}
ASSETS = Path(__file__).parents[3] / "Sources" / "Web" / "WebAssets" / "Panel"
# The drill leader-kill with shorter times.
DRILL = """
drill: leader-kill
title: The leader crashes
hypothesis: The other nodes elect a new leader. No acknowledged write is lost, and no client misses a change.
quiet: 2s
settle: 1s
faults:
  - kill: leader
    for: 2s
"""


@pytest.fixture(scope="module", autouse=True)
def drill_report(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Callable[[], Path]]:
    """Runs a drill on its own cluster, beside the other tests. `drill_report()` waits for the English report."""
    folder = tmp_path_factory.mktemp("drill")
    (folder / "drill.yaml").write_text(DRILL)
    environment = os.environ | {"XDG_STATE_HOME": str(folder)}
    command = ["bandera", "drill", "run", folder / "drill.yaml", "--demo"]
    with subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL) as drill:

        def wait() -> Path:
            # A drill that misses an objective on a busy machine exits with 1, and has a report, too.
            assert drill.wait(timeout=120) in (0, 1)
            [report] = folder.glob("bandera/drills/*-leader-kill.html")
            return report

        yield wait
        drill.terminate()


def save(page: Page, name: str, above: Locator) -> None:
    """Writes a screenshot of the page down to the top of an element, and checks that it shows no token."""
    assert not re.search(r"bandera_\w{40}|[0-9a-f]{64}", page.locator("body").inner_text()), name
    page.evaluate("async () => { await document.fonts.ready }")
    height = above.evaluate("(element) => Math.floor(element.getBoundingClientRect().top + scrollY)")
    page.set_viewport_size({"width": 1280, "height": height})
    page.screenshot(path=SHOTS / "manual" / name, caret="initial")


def add_panel_font(page: Page) -> None:
    """A drill report uses Inter only if it is installed. This makes the picture the same on every machine."""
    for weight in (400, 500, 600):
        font = b64encode((ASSETS / f"inter-{weight}.woff2").read_bytes()).decode()
        page.evaluate(
            """async ([font, weight]) => {
                const bytes = Uint8Array.from(atob(font), (letter) => letter.charCodeAt(0))
                document.fonts.add(await new FontFace('Inter', bytes, { weight }).load())
            }""",
            [font, str(weight)],
        )


@pytest.mark.parametrize("locale, name, health", [
    ("en-US", "panel.png", "All 3 nodes are healthy"),
    ("es-MX", "es/panel.png", "Los 3 nodos están sanos"),
])
def test_overview(reader: OpenBrowser, locale: str, name: str, health: str) -> None:
    ana = reader(locale=locale, **LOOK).open()
    expect(ana.main.locator(".now")).to_contain_text(health)
    for region in ["MX", "CO", "AR"]:
        expect(ana.main.get_by_role("rowheader", name=re.compile(f"^{region}"))).to_be_visible()
    expect(ana.main.locator(".tiles")).to_be_visible()
    save(ana.page, name, above=ana.main.locator("details").last)


@pytest.mark.parametrize("locale, name, results", [
    ("en-US", "flag.png", "Results"),
    ("es-MX", "es/flag.png", "Resultados"),
])
def test_flag(reader: OpenBrowser, locale: str, name: str, results: str) -> None:
    ana = reader(locale=locale, **LOOK).open(f"flags/{FLAG}")
    expect(ana.main.locator("h1")).to_have_text(FLAG)
    expect(ana.main).to_contain_text("Premium, Enterprise")
    expect(ana.main.get_by_role("slider")).to_be_visible()
    save(ana.page, name, above=ana.main.get_by_role("heading", name=results))


def test_shop(reader: OpenBrowser) -> None:
    page = reader(token=None, **LOOK).page
    page.goto(re.findall(r"http://\S+/shop/\S+", start_dead_nodes())[0])
    expect(page.locator("#status")).to_have_text("Live")
    page.locator("#customers .on input").first.check()
    expect(page.get_by_role("heading", name="Supply forecast")).to_be_visible()
    page.mouse.move(0, 0)
    save(page, "shop.png", above=page.locator("section", has=page.locator("#order")))


def test_drill_report(reader: OpenBrowser, drill_report: Callable[[], Path]) -> None:
    page = reader(token=None, **LOOK).page
    page.goto(drill_report().as_uri())
    add_panel_font(page)
    expect(page.locator(".crumbs")).to_contain_text("The leader crashes")
    for text in ["Acknowledged writes lost", "Timeline", "Write throughput"]:
        expect(page.locator("main")).to_contain_text(text)
    save(page, "drill.png", above=page.locator(".charts > *").nth(2))
