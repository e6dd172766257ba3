"""The example shop."""

import re

import pytest
from playwright.sync_api import expect

from cluster import NODES, bandera, kill_node, start_dead_nodes, wait_until

FLAG = "crm_advanced_features"


@pytest.fixture(scope="module")
def link():
    """The link that cluster/up prints."""
    return re.search(r"http://\S+/shop/\S+", start_dead_nodes())[0]


@pytest.fixture
def shop(tenant, reader):
    """The shop on node 3, with the flags of a new organization."""
    tenant.create_flag(FLAG, rollout_percentage=0)
    tenant.create_flag("new_search", on="semantic", off="words")
    bandera("environment", "put", f"{tenant.name}/production", "--web-origin", f"http://{NODES[2]}")
    ports = ",".join(node.split(":")[1] for node in NODES)
    token = tenant.client("client_sdk").token
    tenant.operator.get(f"http://{NODES[2]}{tenant.flags}?linearizable=true")
    page = reader(token=None).page
    page.goto(f"http://{NODES[2]}/shop/#environment={tenant.name}/production&ports={ports}&token={token}")
    expect(page.locator("#status")).to_have_text("Live")
    return page


@pytest.mark.parametrize("locale, scheme, width, heading", [
    ("en-US", "light", 1440, "Supply forecast"),
    ("es-MX", "dark", 360, "Pronóstico de consumo"),
])
def test_printed_link(link, reader, locale, scheme, width, heading):
    visitor = reader(token=None, locale=locale, color_scheme=scheme, reduced_motion="reduce", viewport={"width": width, "height": 900})
    visitor.page.goto(link)
    feature = visitor.page.get_by_role("heading", name=heading)
    visitor.page.locator("#customers .on input").first.check()
    expect(feature).to_be_visible()
    visitor.check(f"shop-{locale}-{scheme}")
    visitor.page.get_by_role("radio", name="Hugo").check()
    expect(visitor.page.locator("#reason")).to_contain_text("off")
    expect(feature).to_be_hidden()


def test_cluster_up_keeps_the_link_and_allows_each_node_once(link):
    assert link in start_dead_nodes()
    [production] = [one for one in bandera("environment", "list")["environments"] if one["id"] == "acme/production"]
    assert [production["web_origins"].split().count(f"http://{node}") for node in NODES] == [1, 1, 1]


def test_bad_links_say_what_to_do(reader):
    page = reader(token=None).page
    for path, text in [("/shop", "has no token"), ("/shop/?lang=es#token=mistyped", "rechaza este enlace")]:
        page.goto(path)
        expect(page.get_by_role("alert")).to_contain_text(text)


def test_usage_reaches_the_metrics(shop, tenant):
    shop.get_by_role("button", name="fruity").click()
    expect(shop.get_by_role("heading", level=3)).to_have_text(["Huila", "Tarrazú"])
    for name in ["Add Huila", "Place order", "4"]:
        shop.get_by_role("button", name=name).click()
    shop.goto("about:blank")

    def scores():
        metrics = tenant.operator.get(f"{tenant.environment}/metrics").json()["metrics"]
        return [(one["users"], one["user_feedback_score"]) for one in metrics if one["flag"] == "new_search"]

    wait_until(lambda: scores() == [(1, 4)], 40)


def test_features_follow_the_rollout_when_the_node_is_killed(shop, tenant):
    feature, count = shop.get_by_role("heading", name="Supply forecast"), shop.locator("#flags span").first
    expect(count).to_have_text("0 of 24")
    tenant.change_flag(FLAG, rollout_percentage=100)
    expect(feature).to_be_visible()
    expect(count).to_have_text("24 of 24")
    kill_node(3)
    try:
        wait_until(lambda: tenant.operator.patch(f"{tenant.flags}/{FLAG}", json={"rollout_percentage": 0}).ok, 30)
        expect(feature).to_be_hidden()
        expect(count).to_have_text("0 of 24")
    finally:
        start_dead_nodes()
