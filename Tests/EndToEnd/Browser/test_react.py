"""The React SDK, installed from its npm package."""

import json

import pytest
from playwright.sync_api import expect

from cluster import NODES, kill_node, start_dead_nodes, wait_until
from panel import AWKWARD
from react_app import ROOT, application, install, load, run  # noqa: F401

TEXT = f"</script>{AWKWARD}"
MOUNT = "window.tree = ReactDOM.createRoot(root);"
MAIL = json.dumps({"flags": [{"key": "bulk_mail", "value": False, "variant": "off", "reason": "DISABLED"}]})


@pytest.fixture
def app(application, tenant):
    tenant.create_flag("crm_advanced_features")
    tenant.create_flag("bulk_mail")
    tenant.create_flag("new_search", on=TEXT, off="words")
    application.configure(tenant, NODES[::-1])
    return application


def open_probes(app, reader):
    page = app.open(reader)
    load(page, "probes", f"{MOUNT} tree.render(app.tree('ana'))")
    expect(page.locator("#status")).to_have_text("ready")
    return page


def test_package_installs_from_git_and_is_reproducible(tmp_path):
    install(tmp_path, "git")
    imports = "for (const name of ['', '/gate', '/openfeature']) await import(`@bandera/sdk${name}`)"
    run(tmp_path, "node", "--input-type=module", "-e", imports)
    [archive] = tmp_path.glob("sdk/bandera-sdk-*.tgz")
    before = archive.read_bytes()
    run(tmp_path, ROOT / "cluster/npm-package", "sdk")
    assert archive.read_bytes() == before
    assert run(tmp_path, "git", "--git-dir=sdk/bandera-sdk.git", "rev-list", "--count", "main") == "1\n"


def test_only_affected_components_render(app, tenant, reader):
    page = open_probes(app, reader)
    assert page.evaluate("app.renders[0].isLoading")
    expect(page.locator("p")).to_have_text(["ready", "true", "true", "7 TYPE_MISMATCH", '{"columns":2} FLAG_NOT_FOUND', "open"])
    page.evaluate("app.renders.length = 0")
    tenant.change_flag("bulk_mail", enabled=False)
    expect(page.locator("#bulk_mail")).to_have_text("false")
    page.context.set_offline(True)
    expect(page.locator("#status")).to_have_text("stale")
    assert {(one["flag"], one["reason"]) for one in page.evaluate("app.renders")} == {("bulk_mail", "DISABLED")}


def test_strict_mode_counts_once_and_unmounting_disconnects(app, tenant, reader):
    page = app.open(reader)
    render = f"ReactDOM.flushSync(() => tree.render(app.tree('ana', {{ bootstrap: {MAIL} }})))"
    tenant.change_flag("bulk_mail", enabled=False)
    tenant.operator.get(f"http://{NODES[2]}{tenant.flags}?linearizable=true")
    load(page, "probes", MOUNT + render)
    expect(page.locator("#status")).to_have_text("ready")
    assert page.evaluate(f"() => {{ {render}; return app.client.status }}") == "ready"
    assert page.evaluate("() => { tree.unmount(); return app.client.status }") == "stale"

    def counts():
        return {one["flag"]: one["usage_count"] for one in tenant.operator.get(f"{tenant.environment}/metrics").json()["metrics"]}

    wait_until(lambda: counts() == {"bulk_mail": 1, "crm_advanced_features": 1, "new_search": 1}, 40)


def test_next_user_never_gets_the_previous_values(app, reader):
    page = app.open(reader)
    load(page, "probes", f"{MOUNT} window.given = {{ bootstrap: {MAIL} }}; tree.render(app.tree('ana', given))")
    expect(page.locator("#bulk_mail")).to_have_text("true")
    page.evaluate("ReactDOM.flushSync(() => tree.render(app.tree('hugo', given)))")
    first = page.evaluate("app.renders.find((one) => one.user === 'hugo' && one.flag === 'bulk_mail')")
    assert first["isLoading"] and not first["isEnabled"]
    expect(page.locator("#bulk_mail")).to_have_text("true")


def test_a_new_attribute_of_the_same_user_keeps_gates_mounted(app, reader):
    page = open_probes(app, reader)
    page.evaluate("window.before = gate.firstChild; app.renders.length = 0")
    with page.expect_response("**/events"):
        page.evaluate("tree.render(app.tree('ana', { context: { targetingKey: 'ana', page: '/cart' } }))")
    expect(page.locator("#status")).to_have_text("ready")
    assert page.evaluate("app.renders.length > 0 && !app.renders.some((one) => one.isLoading)")
    assert page.evaluate("before.isConnected")


def test_stored_values_are_in_the_first_frame(app, reader):
    page = open_probes(app, reader)
    page.reload()
    observe = "new MutationObserver(() => (window.first ??= gate.textContent)).observe(root, { childList: true });"
    load(page, "probes", f"{observe} {MOUNT} tree.render(app.tree('ana'))")
    assert page.wait_for_function("window.first").json_value() == "open"


def test_rejected_token_ends_loading(app, reader):
    page = app.open(reader)
    load(page, "probes", f"{MOUNT} tree.render(app.tree('ana', {{ token: 'mistyped' }}))")
    expect(page.locator("#status, #gate")).to_have_text(["error", "closed"])


def test_hydration_changes_nothing(app, tenant, reader):
    page = app.open(reader, app.on_server("server", "app.renderBody({ targetingKey: 'ana' })"))
    expect(page.locator("main > *")).to_have_text(["Contacts and forecasts", f"Search: {TEXT}", "Mail everyone"])
    page.evaluate("""() => {
        window.changes = []
        new MutationObserver((all) => changes.push(...all.map((one) => one.target.textContent)))
            .observe(root, { subtree: true, childList: true, characterData: true })
    }""")
    with page.expect_response("**/events"):
        load(page, "hydrate")
    tenant.change_flag("bulk_mail", enabled=False)
    expect(page.locator("button")).to_have_text("Mail one contact")
    assert page.evaluate("changes") == ["Mail one contact"]
    assert page.locator("[data-injected]").count() == 0


def test_boundary_hydrates_after_its_flag_changed(app, reader):
    tree = f"app.lateTree({{ bootstrap: {MAIL} }})"
    page = app.open(reader, f'<div id="root">{app.on_server("probes", f"renderToString({tree})")}</div>')
    load(page, "probes", f"ReactDOM.hydrateRoot(root, {tree})")
    expect(page.locator("p")).to_have_text(["ready", "false"])
    page.evaluate("app.finishLoading()")
    expect(page.locator("p")).to_have_text(["ready", "true"])


def test_fixture_and_missing_provider(app):
    assert "Mail everyone" in app.on_server("fixture", "renderToString(app.withBulkMail)")
    with pytest.raises(AssertionError, match="must be inside a <BanderaProvider>"):
        app.on_server("App", "renderToString(React.createElement(app.App))")


def test_first_component_survives_a_killed_node(app, tenant, reader):
    page = app.open(reader)
    with page.expect_response(f"http://{NODES[2]}/**/events"):
        load(page, "main")
    expect(page.locator("h1")).to_have_text("Contacts and forecasts")
    kill_node(3)
    try:
        wait_until(lambda: tenant.operator.patch(f"{tenant.flags}/crm_advanced_features", json={"enabled": False}).ok, 30)
        expect(page.locator("h1")).to_have_text("Contacts")
        assert "<h1>Contacts" in app.on_server("server", "app.renderBody({ targetingKey: 'ana' })")
    finally:
        start_dead_nodes()
