"""Measures the panel and the SDKs in a browser: `Tests/EndToEnd/Browser/run --measure`."""

import time
from concurrent.futures import ThreadPoolExecutor
from statistics import median

from cluster import NODES, Client, bandera
from panel import EXAMPLE_PAGES, SECTIONS
from react_app import application, load  # noqa: F401

# Resolves with the time of the first frame in which an element contains a text.
WATCH = """([query, text]) => {
    window.seen = new Promise((resolve) => {
        const observer = new MutationObserver(() => {
            if (!document.querySelector(query)?.textContent.includes(text)) return
            observer.disconnect()
            requestAnimationFrame(() => resolve(Date.now()))
        })
        observer.observe(document.body, { subtree: true, childList: true, characterData: true })
    })
}"""

FETCH = "async (url) => { const start = Date.now(); await (await fetch(url)).text(); return Date.now() - start }"


def report(name, times):
    print(f"\n{name}: median {median(times):.0f} ms, slowest {max(times):.0f} ms, of {len(times)}")


def follow(tenant, watcher, key, query):
    """Times from sending a write to one node until a browser on another node shows it."""
    times = []
    for percent in range(11, 61):
        watcher.page.evaluate(WATCH, [query, f"{percent}\xa0%"])
        start = time.time() * 1000
        tenant.change_flag(key, rollout_percentage=percent)
        times.append(watcher.page.evaluate("window.seen") - start)
    return times


def test_change_to_second_browser(tenant, reader):
    tenant.create_flag("search")
    watcher = reader(tenant.name, web=f"http://{NODES[1]}")
    for path, query in [("flags", "td.ro"), ("flags/search", ".now b")]:
        report(f"write to visible, {path}", follow(tenant, watcher.open(path), "search", query))


def test_change_to_react_component(application, tenant, reader):
    """From sending a write to one node until the next frame of a component that follows another node."""
    tenant.create_flag("bulk_mail")
    application.configure(tenant, NODES[1:])
    page = application.open(reader, build="production.min")
    load(page, "main")
    page.get_by_text("Mail everyone").wait_for()
    times = []
    for enabled in [False, True] * 25:
        page.evaluate(WATCH, ["button", "Mail everyone" if enabled else "Mail one contact"])
        start = time.time() * 1000
        tenant.change_flag("bulk_mail", enabled=enabled)
        times.append(page.evaluate("window.seen") - start)
    report("write to re-rendered React component", times)


def test_sizes_of_the_scripts():
    print(f"\n{'script':20}  bytes   gzip")
    for name in ["bandera", "gate", "openfeature", "react"]:
        response = Client().get(f"/sdk/{name}.js")
        assert response.headers["Content-Encoding"] == "gzip"
        print(f"{name + '.js':20} {len(response.content):6} {response.raw.tell():6}")


def weigh(reader, paths, organization="acme"):
    """Prints the first visit of each page, which must stay within the budget."""
    weights = {}
    print(f"\n{'page':36} requests   bytes  first paint")
    for path in paths:
        visitor = reader(organization).open(path)
        weight = weights[path] = visitor.weight()
        visitor.page.close()
        print(f"{path.split('?')[0] or 'overview':36} {weight['requests']:8} {weight['bytes']:7} {weight['paint']:9.0f} ms")
    assert [path for path, weight in weights.items() if weight["bytes"] >= 100_000] == []


def test_pages_with_an_empty_cache(reader):
    weigh(reader, EXAMPLE_PAGES)


def test_search_of_10000_flags(tenant, reader):
    def create(number):
        tenant.create_flag(f"feature_{number:05}", name=f"Función número {number}", owner=f"team-{number % 40}")

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(create, range(10_000)))
    ana = reader(tenant.name, web=f"http://{NODES[1]}").open("flags")
    ana.page.evaluate("addEventListener('input', () => { window.typed = Date.now() }, true)")
    times = []
    for number in range(1_000, 9_000, 160):
        ana.page.evaluate(WATCH, [".what", f"feature_{number:05}"])
        ana.main.get_by_label("Search flags").fill(f"funcion {number}")
        times.append(ana.page.evaluate("async () => (await window.seen) - window.typed"))
    report("keystroke to result, 10,000 flags", times)
    report("search request, 10,000 flags", [ana.page.evaluate(FETCH, f"?q=funcion+{1000 + n}") for n in range(50)])
    tenant.change_flag("feature_00001", rollout_percentage=1)
    report("write to visible, 10,000 flags", follow(tenant, ana.open("flags"), "feature_00001", "#flag-feature_00001"))
    weigh(reader, [*SECTIONS, "flags/feature_00001", "flags/feature_00001/edit"], tenant.name)


def test_suggestion_among_50000_companies(tenant, reader, tmp_path):
    file = tmp_path / "companies.csv"
    file.write_text("id,name\n" + "".join(f"c{number:05},Compañía {number:05}\n" for number in range(50_000)))
    bandera("company", "import", str(file), "-e", f"{tenant.name}/production")
    tenant.catch_up()
    ana = reader(tenant.name).open("playground")
    ana.page.evaluate("addEventListener('input', () => { window.typed = Date.now() }, true)")
    times = []
    for number in range(500, 50_000, 1_000):
        ana.page.evaluate(WATCH, ["#suggestions", f"Compañía {number:05}"])
        ana.main.locator("[data-suggest=company]").fill(f"compania {number:05}")
        times.append(ana.page.evaluate("async () => (await window.seen) - window.typed"))
    report("keystroke to suggestion, 50,000 companies", times)
    weigh(reader, ["", "companies", "plans"], tenant.name)


def test_platform_of_2000_organizations(tenant, reader):
    names = [f"{tenant.name}-{number}" for number in range(2_000)]

    def create(name):
        tenant.operator.change("PUT", f"/api/v1/organizations/{name}", {})
        tenant.operator.change("PUT", f"/api/v1/environments/{name}/production", {})
        tenant.operator.change("POST", f"/api/v1/environments/{name}/production/flags", {"key": "search"})

    with ThreadPoolExecutor(8) as pool:
        try:
            list(pool.map(create, names))
            ana = reader().open("platform")
            report("platform page, 2,000 organizations", [ana.page.evaluate(FETCH, f"?page={n % 40 + 1}") for n in range(50)])
            weigh(reader, ["platform", "organizations"])
        finally:
            list(pool.map(lambda name: tenant.operator.delete(f"/api/v1/organizations/{name}?confirm={name}"), names))
