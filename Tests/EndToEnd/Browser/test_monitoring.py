"""Overview, analytics, report, cluster and drills, with the usage of the example."""

import csv
import os
import re
import subprocess

import pytest
from playwright.sync_api import expect

from cluster import HOME, Client, WEB_TOKEN, kill_node, leader, start_dead_nodes, wait_until
from panel import AWKWARD, SHOTS


def download(person, path):
    response = person.page.request.get(f"{person.root}/{path}")
    assert response.status == 200
    return list(csv.DictReader(response.body().decode("utf-8-sig").splitlines()))


def roll_back(tenant, key, reason):
    response = tenant.operator.post(f"{tenant.flags}/{key}/emergency-rollback", params={"reason": reason}, json={})
    assert response.status_code == 200, response.text


@pytest.fixture
def state_home(tmp_path):
    """An empty place for drill reports, which the nodes read during the test."""
    link = HOME / "drills"
    target = link.readlink()
    link.unlink()
    link.symlink_to(tmp_path / "bandera" / "drills")
    yield tmp_path
    link.unlink()
    link.symlink_to(target)


def test_overview_follows_changes(tenant, reader):
    ana = reader(tenant.name, tenant.member("ana", "release_manager")).open()
    expect(ana.main).to_contain_text("Create the first flag")
    ana.check("overview-empty")
    tenant.create_flag("checkout")
    expect(ana.main.locator(".tiles")).to_contain_text("from 0 to 1")
    roll_back(tenant, "checkout", AWKWARD)
    expect(ana.main.locator(".todo")).to_contain_text("checkout was rolled back")
    expect(ana.main.locator(".todo")).to_contain_text(AWKWARD)
    expect(ana.main.locator(".now.warn h1")).to_have_text("1 rollback needs attention")
    expect(ana.main.locator(".tiles")).to_contain_text("from 0 to 0")
    expect(ana.main).not_to_contain_text("new_search")
    ana.press("Acknowledge")
    expect(ana.main.locator(".todo")).to_contain_text("Nothing is waiting")
    expect(ana.main.locator("#uptime")).to_contain_text("%")
    expect(ana.open("alerts").main).to_contain_text(AWKWARD)


def test_analytics_keeps_filters_in_the_address(reader):
    ana = reader().open("analytics?from=7d")
    ana.main.get_by_role("link", name="price_rounding_v2").click()
    ana.page.wait_for_selector("body.connected")
    ana.main.locator(".tabs").get_by_text("Company").click()
    expect(ana.main).to_contain_text("Globex México")
    expect(ana.page).to_have_url(re.compile("flag=price_rounding_v2&from=7d&by=company"))
    ana.main.locator("[data-plot]").first.hover()
    expect(ana.main.locator(".tip")).to_have_count(4)


def test_downloads_add_up_to_the_metrics(reader):
    ana = reader()
    metrics = "/api/v1/environments/acme/production/metrics?flag=price_rounding_v2"
    total = Client(WEB_TOKEN).get(metrics).json()["metrics"][0]["usage_count"]
    for span in ("24h", "7d", "30d", "1y"):
        for table in ("usage", "breakdown&by=variation", "breakdown&by=plan", "breakdown&by=region"):
            rows = download(ana, f"analytics?flag=price_rounding_v2&from={span}&download={table}")
            assert sum(int(row["evaluations"]) for row in rows) == total


def test_a_tenant_sees_no_usage_of_another(tenant, reader):
    tenant.create_flag("new_search")
    eva = reader(tenant.name, tenant.member("eva", "organization_admin"))
    expect(eva.open("analytics?flag=new_search&from=never&by=%00").main).to_contain_text("No usage in this period")
    assert eva.page.request.get("/panel/acme/production/analytics?download=usage").status == 403
    assert eva.page.request.get(f"{eva.root}/report?period=99999999999999999999-01").status == 400


def test_the_report_fits_on_one_page(tenant, reader):
    for number in range(6):
        tenant.create_flag(f"flag_{number}", name=AWKWARD)
        roll_back(tenant, f"flag_{number}", "a long reason " * 20)
    busy = reader(tenant.name).open("report")
    expect(busy.main.locator("h1")).to_have_text("6 features were released. 6 were rolled back.")
    busy.check("report-rollbacks")
    for name, person in (("report-rollbacks", busy), ("report-es", reader(locale="es-MX").open("report"))):
        pdf = person.page.pdf(path=SHOTS / f"{name}.pdf", prefer_css_page_size=True)
        assert len(re.findall(rb"/Type /Page\b", pdf)) == 1


def test_the_report_names_the_incident_and_not_the_recovery(tenant, reader):
    tenant.create_flag("banner")
    good = tenant.operator.get(f"{tenant.flags}/banner").json()["revision"]
    roll_back(tenant, "banner", "incident 42")
    restore = ["flag", "rollback", "banner", "--to", str(good), "--reason", "fixed", "-e", f"{tenant.name}/production"]
    subprocess.run(["bandera", *restore], timeout=120, check=True)
    ana = reader(tenant.name).open("report")
    expect(ana.main.locator(".lines").first).to_contain_text(re.compile("back since .*: incident 42"))
    expect(ana.main.locator("#highlights")).to_contain_text("everybody")


def test_the_platform_ranks_organizations(tenant, reader):
    tenant.create_flag("checkout")
    ana = reader().open(f"platform?q={tenant.name}")
    expect(ana.main.locator(f"#rank-{tenant.name}")).to_contain_text("Nothing")
    roll_back(tenant, "checkout", "incident")
    expect(ana.main.locator(f"#rank-{tenant.name}")).to_contain_text("1 rollback")
    rows = tenant.operator.get("/api/v1/overview/organizations", params={"limit": 1000}).json()["organizations"]
    rollbacks = [row["open"]["rollbacks"] for row in rows]
    assert rollbacks == sorted(rollbacks, reverse=True) and rollbacks[0] > 0
    eva = reader(tenant.name, tenant.member("eva", "organization_admin"))
    assert eva.page.request.get(f"{eva.root}/platform").status == 403


def test_only_operators_transfer_the_leadership(tenant, reader):
    successor = leader() % 3 + 1
    eva = reader(tenant.name, tenant.member("eva", "organization_admin")).open("cluster")
    expect(eva.main.get_by_role("button", name="Transfer")).to_have_attribute("title", re.compile("Super admin"))
    assert eva.page.request.post(f"{eva.root}/do/cluster-transfer", form={"to": successor}).status == 403
    ana = reader().open("cluster")
    ana.press("Transfer…")
    ana.page.get_by_label("New leader").select_option(str(successor))
    ana.check("cluster-transfer")
    ana.press("Transfer leadership")
    wait_until(lambda: leader() == successor)
    expect(eva.main.locator(f"#node-{successor}")).to_contain_text("leader")


def test_only_operators_read_drill_reports(tenant, reader, state_home):
    environment = os.environ | {"XDG_STATE_HOME": str(state_home)}
    # A drill that misses an objective on a busy machine has a report, too.
    subprocess.run(["bandera", "drill", "run", "leader-transfer"], env=environment, timeout=120, check=False)
    (HOME / "drills" / "other.json").write_text("{")
    ana = reader().open("cluster")
    ana.main.locator(".drills summary").click()
    ana.main.get_by_role("link", name="Open").click()
    expect(ana.main).to_contain_text("Write throughput")
    ana.check("drill")
    assert ana.page.request.get(ana.page.url + "?download=json").json()["drill"] == "leader-transfer"
    assert ana.page.request.get(f"{ana.root}/cluster/other").status == 404
    eva = reader(tenant.name, tenant.member("eva", "organization_admin")).open("cluster")
    expect(eva.main).not_to_contain_text("Drills")
    assert download(eva, "cluster?download=drills") == []
    assert eva.page.request.get(ana.page.url.replace("/acme/", f"/{tenant.name}/")).status == 403


def test_health_turns_yellow_and_red_with_its_reason(tenant, reader):
    ana = reader(tenant.name).open()
    expect(ana.main.locator(".now.good")).to_contain_text("All 3 nodes are healthy")
    try:
        kill_node(3)
        expect(ana.main.locator(".now.warn")).to_contain_text("node-3 (AR) is unreachable")
        expect(ana.page.locator("#sections")).to_contain_text("Warning")
        ana.check("overview-yellow")
        kill_node(2)
        expect(ana.main.locator(".now.bad")).to_contain_text("no quorum")
        ana.open().check("overview-red")
    finally:
        start_dead_nodes()
    expect(ana.open().main.locator(".now.good")).to_be_visible()
