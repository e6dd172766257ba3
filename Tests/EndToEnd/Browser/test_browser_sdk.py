"""The browser SDK, <feature-gate> and the OpenFeature provider, in pages of another origin."""

import base64
import json
import re
import socket
import subprocess
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from playwright.sync_api import expect

from cluster import HOST, WEB, Client, kill_node, start_dead_nodes, wait_until
from panel import AWKWARD
from website import URLS, Website, until

MANUAL = Path(__file__).parents[3] / "Sources/Documentation/Clients/Browser.md"
LUIS = {"targetingKey": "luis", "plan": "BASIC"}
IS_ON = "resolve(flags.state, 'menu', null).value === true"
IS_OFF = "resolve(flags.state, 'menu', null).value === false"
HIDE = """(hidden) => {
    Object.defineProperty(document, "hidden", { value: hidden, configurable: true })
    document.dispatchEvent(new Event("visibilitychange", { bubbles: true }))
}"""


@pytest.fixture
def site(browser, tenant):
    site = Website(browser, tenant)
    yield site
    site.close()
    assert site.errors == []


def test_module_is_small_and_cacheable():
    answer = Client().get("/sdk/bandera.js")
    assert answer.headers["content-encoding"] == "gzip"
    assert int(answer.headers["content-length"]) <= 6700
    assert Client().get("/sdk/bandera.js", headers={"If-None-Match": answer.headers["etag"]}).status_code == 304
    assert Client().get("/sdk/bandera.d.ts").ok
    assert Client().get("/sdk/other.js").status_code == 404


def test_examples_of_the_manual(site, tenant):
    tenant.create_flag("crm_advanced_features")
    text = re.sub(r"http://127.0.0.1:720(\d)", lambda found: URLS[int(found[1]) - 1], MANUAL.read_text())
    text = text.replace("acme", tenant.name).replace("TOKEN", site.client.token)
    html = re.search(r"```html\n(.*?)```", text, re.S)[1]
    site.html = html.replace("</script>", "Object.assign(window, { flags, options, context })</script>")
    page = site.context.new_page()
    page.goto(site.origin)
    expect(page.get_by_text("Advanced reports")).to_be_visible()
    tenant.change_flag("crm_advanced_features", enabled=False)
    expect(page.get_by_text("Basic reports")).to_be_visible()
    expect(page.get_by_text("Advanced reports")).to_be_hidden()
    for code in re.findall(r"```js\n(.*?)```", text, re.S):
        page.evaluate("(code) => import(URL.createObjectURL(new Blob([code], { type: 'text/javascript' })))", code)


def test_values_changes_and_errors(site, tenant):
    page = site.open()
    page.evaluate("() => { window.seen = []; flags.subscribe((_, keys) => seen.push(...keys)) }")
    tenant.change_flag("menu", description="changes no value")
    text = AWKWARD + "\n\nevent: values\ndata: \u2028ñ"
    tenant.create_flag("constructor", on=text, off="")
    until(page, "seen.length")
    assert page.evaluate("[seen, flags.value('constructor', '')]") == [["constructor"], text]
    assert page.evaluate("flags.details('constructor', 1).errorCode") == "TYPE_MISMATCH"
    tenant.operator.change("POST", f"{tenant.flags}/menu/archive")
    until(page, "flags.details('menu', false).errorCode === 'FLAG_NOT_FOUND'")


def test_offline_and_stored_values_belong_to_one_user(site):
    page = site.open()
    assert page.evaluate("first") == ["loading", False]
    assert site.open(page=page).evaluate("first") == ["stale", True]
    site.context.set_offline(True)
    until(page, f"flags.status === 'stale' && {IS_ON}")
    assert page.evaluate("(luis) => (flags.identify(luis), flags.state.flags.size)", LUIS) == 0
    assert page.evaluate("flags.ready()") == "stale"
    site.context.set_offline(False)
    until(page, IS_OFF)
    assert "luis" not in page.evaluate("JSON.stringify(localStorage)")
    assert site.open(page=page).evaluate("first") == ["loading", False]
    page.evaluate("(luis) => Promise.all([luis, options.context, luis].map((user) => flags.identify(user)))", LUIS)
    assert page.evaluate(IS_OFF)


def test_values_that_version_0_3_stored_are_read(site):
    page = site.open()
    # The lock of the shared connection has the name of the session.
    page.evaluate("""async () => {
        const [key, [{ name }]] = [localStorage.key(0), (await navigator.locks.query()).held]
        await flags.close()
        localStorage[key] = JSON.stringify({ name, flags: JSON.parse(localStorage[key]).flags })
    }""")
    assert site.open(page=page).evaluate("first") == ["stale", True]


def test_the_same_user_keeps_the_values_until_new_ones_arrive(site):
    page = site.open()
    identify = "(context) => (window.done = flags.identify(context), [flags.status, flags.isEnabled('menu')])"
    assert page.evaluate(identify, {"targetingKey": "ana", "plan": "BASIC"}) == ["stale", True]
    assert page.evaluate("done.then((status) => [status, flags.isEnabled('menu')])") == ["ready", False]
    assert page.evaluate(identify, {"targetingKey": "ana", "company": "globex"}) == ["loading", False]


def test_a_page_with_tracing_headers_gets_flags(site):
    site.context.add_init_script("""{
        const plain = fetch
        window.fetch = (url, init) => plain(url, { ...init, headers: { ...init.headers, traceparent: "00-1", baggage: "a=b" } })
    }""")
    assert site.open().evaluate("flags.isEnabled('menu')")


def test_without_storage_and_locks_hidden_tabs_disconnect(site, tenant):
    site.context.add_init_script("""
        Object.defineProperty(window, "localStorage", { get() { throw new DOMException("", "SecurityError") } })
        delete Navigator.prototype.locks
    """)
    page = site.open()
    page.evaluate(HIDE, True)
    until(page, "flags.status === 'stale'")
    tenant.change_flag("menu", enabled=False)
    page.evaluate(HIDE, False)
    until(page, IS_OFF)


def test_seven_tabs_share_a_connection(site, tenant):
    pages = [site.open(url=WEB) for _ in range(7)]
    pages.pop().close()
    tenant.change_flag("menu", enabled=False)
    for page in pages:
        until(page, IS_OFF)
    for number, page in enumerate(pages):
        assert page.evaluate(f"flags.identify({{ targetingKey: 'user-{number}' }})") == "ready"
        page.evaluate(HIDE, True)
    site.open(url=WEB)


def test_silent_nodes_are_left(site):
    with socket.create_server((HOST, 0)) as silent:
        page = site.open(url=[f"http://{HOST}:{silent.getsockname()[1]}", WEB], timeout=300)
    page.clock.install()
    site.open(page=page)
    with page.expect_request(lambda request: request.url.startswith(URLS[1]) and request.url.endswith("/events")):
        page.clock.fast_forward(26_000)


def test_revoked_token(site, tenant):
    page = site.open()
    tenant.revoke(site.client)
    page.evaluate(HIDE, False)
    until(page, "flags.status === 'error'")
    assert page.evaluate(f"[{IS_ON}, JSON.stringify(localStorage).includes('menu')]") == [True, False]


def test_signed_contexts(site, tenant):
    key = Ed25519PrivateKey.generate()
    token = {"id": "signed", "role": "client_sdk", "environment": "production"}
    token["context_key"] = key.public_key().public_bytes_raw().hex()
    secret = tenant.operator.change("POST", f"{tenant.path}/tokens", token)["secret"]
    signature = key.sign(f"{tenant.name}/production\nana\n\nPREMIUM\n\n".encode()).hex()
    page = site.open(token=secret, signature=signature)
    with page.expect_response("**/usage") as sent:
        page.evaluate("flags.track('click', 'menu'), flags.flush()")
    assert sent.value.status == 200
    assert page.evaluate("(luis) => flags.identify(luis, options)", LUIS) == "error"
    for report in [{"context": LUIS, "signature": signature}, {}]:
        assert Client(secret).post(f"{tenant.environment}/usage", json=report).status_code == 403
    assert site.client.post("/api/v1/environments/acme/production/usage", json={}).status_code == 403

    signed = {"attributes": {"email": "ana@acme.example"}, "unsigned": ["page"]}
    encoded = base64.urlsafe_b64encode(json.dumps(signed).encode()).decode().rstrip("=")
    proof = key.sign(f"{tenant.name}/production\nana\n\n\n\n\n{encoded}".encode()).hex()
    identify = "([context, signature]) => flags.identify(context, { signature })"
    ana = {"targetingKey": "ana", "email": "ana@acme.example", "page": "/cart"}
    assert page.evaluate(identify, [ana, f"{encoded}.{proof}"]) == "ready"
    assert page.evaluate(identify, [ana | {"staff": True}, f"{encoded}.{proof}"]) == "error"
    assert "the attribute staff" in page.evaluate("flags.state.error")


def test_experiments_get_exposures_and_metrics(site, tenant):
    plan = {"goal": {"event": "order_value", "aggregation": "sum"}}
    tenant.operator.change("POST", f"{tenant.flags}/menu/experiment", plan)
    page = site.context.new_page()
    page.clock.install()
    site.open(page=page)
    page.clock.pause_at(page.evaluate("Date.now() / 1000 + 10"))
    metrics = """flags.isEnabled("menu")
        for (const value of [12.5, 2, NaN, 1e13]) flags.trackMetric("order_value", value)
        flags.trackMetric("error")"""
    for script, delay in [(metrics, 1000), ("flags.track('error', 'menu')", 5000)]:
        with page.expect_response("**/usage") as sent:
            page.evaluate(script)
            page.clock.run_for(delay)
        assert sent.value.status == 200

    def arms():
        [experiment] = tenant.operator.get(f"{tenant.environment}/experiments").json()["experiments"]
        return [(arm["variation"], arm["value"]) for arm in experiment["result"]["goal"] if arm["units"]]

    assert wait_until(arms, 30) == [(page.evaluate("flags.details('menu', false).variant"), 14.5)]


def test_events_have_a_copy_of_valid_metadata(site):
    page = site.open()
    with page.expect_response("**/usage") as sent:
        page.evaluate("""() => {
            const metadata = { items: 2 }
            flags.track("latency", "menu", 1.5, metadata)
            flags.trackMetric("order", 3, metadata)
            metadata.self = metadata
            const deep = { a: [[[[[[[[]]]]]]]] }
            const invalid = [metadata, deep, { a: "é".repeat(2045) }, { a: "\\ud800" }, []]
            for (const wrong of invalid) flags.track("click", "menu", 0, wrong)
            return flags.flush()
        }""")
    report = sent.value.request.post_data_json
    assert sent.value.status == 200
    assert report["events"] == [
        {"name": "latency", "flag": "menu", "variant": report["flags"][0]["variant"], "value": 1.5, "metadata": {"items": 2}},
        {"name": "order", "value": 3, "metadata": {"items": 2}},
    ]
    assert [row["counts"] for row in report["flags"]] == [{"clicks": 5}]


def test_usage_survives_a_lost_answer_and_a_closing_page(site, tenant):
    page = site.open(url=WEB)
    page.evaluate("""async (luis) => {
        flags.isEnabled("menu")
        flags.track("latency", "menu", 1.5)
        flags.track("feedback", "menu", 4)
        for (const wrong of [6, -1, NaN, undefined]) flags.track("feedback", "menu", wrong)
        const original = fetch
        window.fetch = (...request) => original(...request).then(() => Promise.reject(new TypeError("lost")))
        await flags.flush()
        window.fetch = original
        await flags.flush()
        await flags.identify(luis)
        flags.track("conversion", "menu")
        addEventListener("pagehide", () => flags.track("error", "menu"))
    }""", LUIS)
    page.close(run_before_unload=True)
    ana = {"evaluations": 1, "latencies": 1, "latency_microseconds": 1500, "feedbacks": 1, "feedback_thousandths": 4000}
    expected = {("PREMIUM", name): count for name, count in ana.items()}
    expected |= {("BASIC", "conversions"): 1, ("BASIC", "errors"): 1}
    wait_until(lambda: site.usage("plan").keys() >= expected.keys(), 30)
    assert site.usage("plan") == expected
    assert tenant.operator.get(f"{tenant.environment}/metrics").json()["metrics"][0]["users"] == 2


def test_gate_with_templates_and_variants(site, tenant):
    page = site.open("loading", start=False)
    page.evaluate("""() => {
        defineFeatureGate(flags)
        document.body.innerHTML = `<feature-gate feature="menu" variant="on"><template><b>new</b></template>
            <template slot="fallback"><b>old</b></template><b slot="loading">wait</b></feature-gate>`
    }""")
    shown = page.locator("b:visible")
    expect(shown).to_have_text(["wait"])
    page.evaluate("flags.start()")
    expect(shown).to_have_text(["new"])
    page.evaluate("document.body.appendChild(document.body.firstChild.cloneNode(true)).setAttribute('variant', 'off')")
    expect(shown).to_have_text(["new", "old"])
    tenant.change_flag("menu", enabled=False)
    expect(shown).to_have_text(["old", "new"])


def test_openfeature_provider(site, tenant):
    page = site.open("loading", start=False)
    page.evaluate("""() => {
        window.provider = new BanderaProvider(options)
        window.seen = []
        for (const type of ["READY", "STALE", "ERROR", "CONFIGURATION_CHANGED"]) {
            provider.events.addHandler(`PROVIDER_${type}`, (details) => seen.push(details.flagsChanged ?? type))
        }
        return provider.initialize(options.context)
    }""")
    menu = "provider.resolveBooleanEvaluation('menu', false)"
    assert page.evaluate(menu)["variant"] == "on"
    page.evaluate("(luis) => provider.onContextChange(options.context, luis)", LUIS)
    tenant.create_flag("other")
    until(page, "seen.length")
    site.context.set_offline(True)
    until(page, "seen.includes('STALE')")
    assert page.evaluate(menu) == {"value": False, "variant": "off", "reason": "STALE"}
    site.context.set_offline(False)
    until(page, "seen.includes('READY')")
    assert page.evaluate("provider.onClose().then(() => seen)") == [["other"], "STALE", "READY"]


def test_server_rendering_in_node(site, tmp_path):
    (tmp_path / "package.json").write_text('{"type": "module"}')
    for name in ["bandera.js", "gate.js", "openfeature.js"]:
        (tmp_path / name).write_bytes(Client().get(f"/sdk/{name}").content)
    (tmp_path / "server.js").write_text("""
        import { createClient, fetchFlags } from "./bandera.js"
        import { defineFeatureGate } from "./gate.js"
        import "./openfeature.js"
        const options = JSON.parse(process.argv[2])
        const bootstrap = await fetchFlags(options)
        const flags = createClient({ ...options, bootstrap })
        defineFeatureGate(flags)
        const isEnabled = flags.isEnabled("menu")
        flags.start()
        console.log(JSON.stringify([bootstrap, isEnabled, await flags.ready()]))
        await flags.close()
    """)
    output = subprocess.check_output(["node", tmp_path / "server.js", json.dumps(site.options)], timeout=60)
    bootstrap, *results = json.loads(output)
    assert results == [True, "ready"]
    assert site.open(bootstrap=bootstrap).evaluate("first") == ["stale", True]
    assert site.open(bootstrap=bootstrap, context=LUIS).evaluate("first") == ["loading", False]


def test_killed_node(site, tenant):
    wait_until(lambda: site.client.post(f"{URLS[2]}{tenant.environment}/evaluation").ok)
    page = site.open(url=URLS[::-1])
    try:
        kill_node(3)
        wait_until(lambda: tenant.operator.patch(f"{tenant.flags}/menu", json={"enabled": False}).ok, 30)
        until(page, f"flags.status === 'ready' && {IS_OFF}")
        with page.expect_response("**/usage") as sent:
            page.evaluate("flags.track('click', 'menu'), flags.flush()")
        assert sent.value.status == 200
    finally:
        start_dead_nodes()


def test_mistakes_of_a_newcomer(site, tenant):
    tenant.create_flag("layout", on={"columns": [2, 1]}, off={})
    page = site.open()
    until(page, "flags.value('layout', {}).columns")
    assert page.evaluate("Object.isFrozen(flags.value('layout', {}).columns)")
    assert page.evaluate("flags.identify(null)") == "ready"
    page.evaluate("defineFeatureGate(flags), defineFeatureGate(flags)")
    create = "(wrong) => { try { createClient({ ...options, ...wrong, start: false }) } catch (error) { return error.message } }"
    for name, value in {"url": URLS[0].removeprefix("http://"), "token": "bandera_client_sdk_…", "environment": "acme"}.items():
        assert name in page.evaluate(create, {name: value})
    with page.expect_console_message(lambda message: "only a client_sdk token" in message.text):
        page.evaluate(create, {"token": tenant.operator.token})
