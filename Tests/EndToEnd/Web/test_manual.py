"""The manual that nodes serve."""

import html
import re
from urllib.parse import urldefrag, urljoin

from cluster import WEB, WEB_TOKEN, Client


def test_no_link_of_the_panel_or_the_manual_is_dead():
    browser, visitor = Client(), Client()
    browser.post("/panel/sign-in", data={"token": WEB_TOKEN})
    root = "/panel/acme/production"
    sections = set(re.findall(rf'href="({root}(?:/[\w-]+)?)"', browser.get(root, timeout=60).text))
    waiting = set()
    for path in [*sections, f"{root}/flags/new_search/connect", f"{root}/flags?state=stale"]:
        for language in ("en", "es"):
            page = browser.get(path, params={"lang": language}, timeout=60).text
            links = re.findall(r'href="(/panel/_manual/[^"]+)"', page)
            assert links and all(("/es/" in link) == (language == "es") for link in links), path
            waiting.update(urljoin(WEB, link) for link in links)

    seen, pages = set(waiting), {}
    while waiting:
        address, anchor = urldefrag(waiting.pop())
        if address not in pages:
            answer = visitor.get(address, timeout=60)
            assert answer.status_code == 200, address
            pages[address] = answer.text if address.endswith(".md") else ""
            links = {urljoin(answer.url, html.unescape(link)) for link in re.findall(r'(?:href|src)="([^"]+)"', pages[address])}
            new = {link for link in links if link.startswith(f"{WEB}/panel/_manual/")} - seen
            seen |= new
            waiting |= new
        assert not anchor or f'id="{anchor}"' in pages[address], f"{address}#{anchor}"
    assert len(pages) > 60


def test_only_the_manual_is_served():
    assert Client().get("/panel/_manual").url.endswith("/README.md")
    assert Client().get("/panel/_manual/Guides/Missing.md").status_code == 404
    assert Client().get("/panel/_manual/Guides%2FPanel.md").status_code == 404
