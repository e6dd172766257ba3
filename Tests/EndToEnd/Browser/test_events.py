"""Raw events, breakdowns and saved metrics."""

import json

import pytest
from playwright.sync_api import expect

from keeping import Keeper, ago, unit
from observations import user
from panel import AWKWARD

PHONE = {"viewport": {"width": 390, "height": 844}, "locale": "es-CO", "color_scheme": "dark"}


@pytest.fixture
def shop():
    shop = Keeper()
    yield shop
    shop.remove()


def test_events_are_turned_on_and_arrive_live(tenant, reader):
    ana = reader(tenant.name).open("events")
    expect(ana.main).to_contain_text("This environment keeps no events")
    ana.press("Keep events")
    ana.page.locator("[name=days]").fill("7")
    ana.check("events-keep")
    ana.press("Save")
    expect(ana.main).to_contain_text("No events match")
    tenant.client().change("POST", f"{tenant.environment}/observations", {"units": [unit("luis")], "wait_for_commit": True})
    expect(ana.main.locator("#events tbody tr")).to_contain_text(["luis"])

    ana.press("Keep events")
    ana.page.get_by_label("Store user IDs as hashes").check()
    ana.press("Save")
    expect(ana.page.locator(".problem:visible")).to_contain_text("deletes all")
    ana.check("events-discard")
    ana.page.get_by_label("Discard events if necessary").check()
    ana.press("Save")
    expect(ana.main).to_contain_text("No events match")
    settings = tenant.operator.get(f"{tenant.environment}/event-settings").json()
    assert (settings["days"], settings["hash_users"]) == (7, True)


def test_events_are_filtered_downloaded_and_erased(shop, reader):
    context = {"company": "initech", "plan": "PREMIUM"}
    errors = [unit(key, "error", context, flag="shop", metadata={"page": "/cart", "status": 502}) for key in ("luis", AWKWARD)]
    shop.spread(errors + [unit(f"u{n}", value=12.5, time=ago(minutes=n + 1)) for n in range(55)])
    ana = reader(shop.name).open("events")
    rows = ana.main.locator("#events tbody tr")
    expect(rows).to_have_count(50)
    ana.check("events")
    reader(shop.name, **PHONE).open("events?company=initech").check("events-phone")
    ana.main.get_by_role("link", name="Older events").click()
    expect(rows).to_have_count(7)

    ana.open("events").main.get_by_label("Event, such as error").fill("error")
    expect(rows).to_have_count(2)
    download = ana.page.request.get(ana.main.get_by_role("link", name="Download JSON Lines").get_attribute("href"))
    assert {json.loads(line)["user"] for line in download.text().splitlines()} == {"luis", AWKWARD}
    ana.press("Erase users")
    ana.page.get_by_label("User IDs, one per line").fill(f"{AWKWARD}\nu1\nnobody\n")
    ana.check("events-erase")
    ana.press("Erase their events")
    expect(ana.page.get_by_text("at these positions in your list: 3;")).to_be_visible()
    expect(rows).to_have_count(1)
    assert len(shop.users()) == 55


def test_a_viewer_reads_and_changes_nothing(shop, reader):
    shop.commit(units=[unit("luis")])
    eva = reader(shop.name, shop.create_token({"id": "eva", "role": "viewer"})).open("events")
    expect(eva.main.locator("#events")).to_contain_text("luis")
    form = {"days": "0", "discard": "on", "users": "luis", "name": "sales", "definition": "conversion"}
    for action in ("event-settings", "event-erase", "metric-save", "metric-remove"):
        assert eva.page.request.post(f"{eva.root}/do/{action}", form=form).status == 403, action
    assert shop.users() == ["luis"]


def test_a_saved_metric_is_a_secondary_goal_and_is_broken_down(shop, reader):
    ana = reader(shop.name).open("events/metrics")
    ana.press("Save a metric")
    dialog = ana.page.locator("dialog[open]")
    for name, value in {"name": "revenue", "definition": "sum(", "description": "Sales per user"}.items():
        dialog.locator(f"[name={name}]").fill(value)
    ana.press("Save")
    expect(ana.page.locator(".problem:visible")).to_contain_text("sum(")
    dialog.get_by_label("Definition").fill("sum(order)")
    ana.check("events-metric-form")
    ana.press("Save")
    expect(ana.main.locator("#metric-revenue")).to_contain_text("Sales per user")
    ana.check("events-metrics")

    ana.open("experiments/new?flag=shop").main.get_by_label("Secondary goals").fill("click, @revenue")
    ana.press("Review and start")
    expect(ana.review).to_contain_text("order")
    ana.confirm()
    shop.catch_up()
    arms = {"off": 10, "on": 20}
    shop.spread(
        [
            user(
                f"{arm}{n}",
                "shop",
                arm,
                [("order", value + n % 5)] + ["conversion", "click"] * (n < 30),
                plan=["FREE", "ORO"][n % 2],
            )
            for n in range(200)
            for arm, value in arms.items()
        ]
    )
    expect(ana.main.locator("#secondary")).to_contain_text("better")
    ana.check("events-secondary-goals")
    ana.main.get_by_role("link", name="Other metrics").click()
    ana.main.get_by_label("Metrics, such as").fill("@revenue")
    ana.press("Compute")
    expect(ana.main.locator("tbody tr")).to_have_count(4)
    expect(ana.main.locator("tbody")).to_contain_text("ORO")
    ana.check("events-breakdown")

    luis = reader(shop.name, **PHONE).open(ana.page.url.partition("/production/")[2])
    expect(luis.main.locator("tbody")).to_contain_text("mejor")
    luis.check("events-breakdown-phone")
    luis.open("events/metrics").check("events-metrics-phone")
    luis.press("Eliminar")
    expect(luis.main.locator("#metric-revenue")).to_have_count(0)
    ana.page.reload()
    expect(ana.main.locator(".notice.bad")).to_contain_text("revenue")
    expect(ana.main.get_by_label("Metrics, such as")).to_have_value("@revenue")
