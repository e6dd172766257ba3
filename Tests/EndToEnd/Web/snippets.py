"""The programs that the panel shows for a flag."""

import html
import re

from cluster import WEB_TOKEN, Client


def snippets(organization, key):
    """The text of each program, by its page in the manual, such as `Node` or `HTTP`."""
    browser = Client()
    browser.post("/panel/sign-in", data={"token": WEB_TOKEN})
    page = browser.get(f"/panel/{organization.name}/production/flags/{key}/connect").text
    return {name: html.unescape(text) for name, text in re.findall(r'data-sdk="(\w+)"><pre[^>]*>(.*?)</pre>', page, re.S)}
