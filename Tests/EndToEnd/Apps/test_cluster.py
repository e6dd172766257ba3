"""The Swift client against a real cluster."""

import contextlib
import os
import signal
import subprocess
from collections import Counter

import pytest

from apps import ANA, LUIS, PATIENCE
from cluster import HOME, NODES, WEB_TOKEN, NodeClient, Organization, kill_node, start_dead_nodes, wait_until
from package import examples

URLS = [f"http://{node}" for node in NODES]


@pytest.fixture
def tenant():
    tenant = Organization(operator=NodeClient(WEB_TOKEN, NODES[0]))
    tenant.create_flag("menu")
    tenant.reader = tenant.client("client_sdk")
    tenant.options = {"urls": URLS, "environment": f"{tenant.name}/production", "token": tenant.reader.token}
    yield tenant
    tenant.remove()


@contextlib.contextmanager
def frozen(number):
    process = int((HOME / f"node-{number}.pid").read_text())
    os.kill(process, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(process, signal.SIGCONT)


@contextlib.contextmanager
def killed(number):
    kill_node(number)
    try:
        yield
    finally:
        start_dead_nodes()


def test_examples_of_the_manual(program, tenant, tmp_path):
    assert set(examples("es/Clients/Apps.md")) <= set(examples())
    tenant.create_flag("crm_advanced_features")
    tenant.create_flag("banner", on={"title": "Sale"}, off={})
    tenant.catch_up()
    command = [program, "examples", tenant.options["environment"], tenant.reader.token, *URLS]
    output = subprocess.check_output(command, env=os.environ | {"XDG_CACHE_HOME": str(tmp_path)}, text=True, timeout=PATIENCE)
    assert output == "ready true\nSale classic ERROR false\n"
    assert (tmp_path / "Shop/Bandera" / tenant.name / "production.flags").exists()


def test_app_compiles_one_module(program):
    built = program.parent.resolve()
    assert {file.relative_to(built).parts[0] for file in built.glob("*.build/**/*.o")} == {"BanderaApp.build", "Shop.build"}


def test_push_and_start_from_disk(start, tenant, node, tmp_path):
    app = start(**tenant.options, cache=str(tmp_path))
    app.until("ready", True)
    tenant.change_flag("menu", enabled=False)
    app.until("ready", False)
    app("flush")
    node.shutdown()
    node.server_close()
    offline = start(**tenant.options | {"urls": [node.url]}, cache=str(tmp_path))
    assert (offline.created, offline("ready"), offline.value()) == ("stale", "stale", False)
    tenant.operator.change("POST", f"{tenant.flags}/menu/archive")
    app.until("ready", None)


def test_change_of_user(start, tenant):
    tenant.change_flag("menu", targets=[{"variation": "off", "values": ["luis"]}])
    tenant.catch_up()
    app = start(**tenant.options)
    app.until("ready", True)
    app("observe", key="menu")
    app("prefetch", context=LUIS)
    wait_until(lambda: app("seen")[-1] == ["ready", False], PATIENCE)
    assert app("seen") == [["ready", True], ["stale", False], ["ready", False]]
    for index in range(100):
        app("identify", context=[LUIS, ANA][index % 2])
        assert app.value() in (None, bool(index % 2))
    app.until("ready", True)


def test_events_are_counted(start, tenant):
    app = start(**tenant.options)
    assert app("ready") == "ready"
    app("details", key="menu", fallback=False, times=1000)
    app("track", name="latency", key="menu", amount=1.5)
    app("track", name="feedback", key="menu", amount=4)
    app("metric", name="order_value", amount=49.9, metadata={"items": 2})
    app("prefetch", context=LUIS)
    app("track", name="conversion", key="menu", metadata={"items": 2})
    app("pause")

    def usage():
        query = {"from": "2020-01-01", "to": "2100-01-01", "resolution": "day", "dimension": "plan"}
        rows = tenant.operator.get(f"{tenant.environment}/usage", params=query).json()["rows"]
        return sum((Counter({(row["value"], name): count for name, count in row["counts"].items()}) for row in rows), Counter())

    ana = {"evaluations": 1000, "latencies": 1, "latency_microseconds": 1500, "feedbacks": 1, "feedback_thousandths": 4000}
    expected = {("PREMIUM", name): count for name, count in ana.items()} | {("BASIC", "conversions"): 1}
    wait_until(lambda: usage().keys() >= expected.keys(), PATIENCE)
    assert usage() == expected


def test_revoked_token(start, tenant, tmp_path):
    app = start(**tenant.options, cache=str(tmp_path))
    app.until("ready", True)
    app("flush")
    (file,) = tmp_path.rglob("*.flags")
    assert "menu" in file.read_text()
    tenant.revoke(tenant.reader)
    app.until("error", True)
    app("flush")
    assert "menu" not in file.read_text()


@pytest.mark.parametrize("fault", [frozen, killed])
def test_failover(start, tenant, fault):
    # The app connects to node 2, because its other node does not answer.
    with frozen(3):
        app = start(**tenant.options | {"urls": [URLS[2], URLS[1]]}, timeout=3000)
        app.until("ready", True)
    tenant.catch_up()
    with fault(2):
        wait_until(lambda: tenant.operator.patch(f"{tenant.flags}/menu", json={"enabled": False}).ok, PATIENCE)
        if fault is frozen:
            app.suspend(20)
        app.until("ready", False)
    tenant.catch_up()
