"""An application that follows Node.md: it installs the npm package, and runs the examples of the page."""

import json
import os
import re
from pathlib import Path

import pytest

from cluster import NODES, wait_until
from example_services import Service
from programs import LANGUAGES, PATIENCE, ROOT, code_blocks, run

pytestmark = pytest.mark.skipif("node" not in LANGUAGES, reason="BANDERA_LANGUAGES omits node")

DEBIAN = Path("/usr/share/nodejs")
ANA = {"targetingKey": "ana", "plan": "PREMIUM", "role": "ADMIN", "region": "MX"}
# In place of @openfeature/server-sdk, which Debian lacks.
OPENFEATURE = """let provider;
exports.OpenFeature = {
  setProviderAndWait: (one) => (provider = one).initialize({}),
  getClient: () => ({
    getStringValue: async (...call) => (await provider.resolveStringEvaluation(...call)).value,
    track: (...call) => provider.track(...call),
  }),
};"""


def files_of(page, language):
    """The examples that start with the name of their file."""
    return {match[1]: block for block in code_blocks(page, language) if (match := re.match(r"// (\S+)\n", block))}


def install(folder, source):
    """Writes the packages, and installs this SDK with the page's command that contains `source`."""
    run(ROOT / "cluster/npm-package", folder / "sdk")
    (folder / "package.json").write_text('{"type": "module"}')
    (command,) = re.findall(rf"\$ (npm install .*{source}.*)", "".join(code_blocks("Node.md", "console")))
    npm(folder, command.replace("/tmp/sdk", str(folder / "sdk")))


def npm(folder, command):
    options = {"offline": "true", "update_notifier": "false", "audit": "false", "cache": str(folder / "cache")}
    run("bash", "-c", command, cwd=folder, env=os.environ | {f"npm_config_{name}": value for name, value in options.items()})


@pytest.fixture(scope="module")
def application(tmp_path_factory):
    """A folder with the installed package, and with the examples of Node.md and React.md compiled."""
    folder = tmp_path_factory.mktemp("node")
    install(folder, "tgz")
    npm(folder, "npm install ./sdk/bandera-sdk-*.tgz")
    for name in ("react", "react-dom", "@types"):
        (folder / "node_modules" / name).symlink_to(DEBIAN / name)
    react = files_of("React.md", "tsx")
    files = files_of("Node.md", "js") | files_of("Node.md", "tsx") | {name: react[name] for name in ("App.tsx", "settings.tsx")}
    files["tour.ts"] = "".join([files["first.mjs"], *code_blocks("Node.md", "ts")])
    files["required.cts"] = """import { Client } from "@bandera/node";
        import { BanderaProvider } from "@bandera/node/openfeature";
        import { InMemoryFlags } from "@bandera/node/testing";
        export const classes = [Client, BanderaProvider, InMemoryFlags];"""
    files["node_modules/@openfeature/server-sdk/index.js"] = OPENFEATURE
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    # Tests/SDK/Node/check checks the declarations themselves.
    options = "--strict --skipLibCheck --target es2022 --module node16 --jsx react --allowUmdGlobalAccess --types react"
    run("/usr/bin/tsc", *options.split(), "tour.ts", "required.cts", "page.tsx", cwd=folder)
    return folder


@pytest.fixture(scope="module")
def variables(variables, organization):
    """The settings of an environment with the flags of the examples. All nodes have them."""
    organization.create_flag("crm_advanced_features", target_plans=["PREMIUM"])
    variations = [{"name": name, "value": name} for name in ("semantic", "words")]
    organization.create_flag("new_search", variations=variations)
    organization.create_flag("fraud_limits", client_side=False)
    revision = organization.create_flag("by_company", rollout_percentage=50, bucket_by="company")
    for node in NODES:
        organization.operator.get(f"http://{node}{organization.flags}?at_least={revision}")
    return variables


def evaluate(folder, code, variables=None):
    return run("node", "--input-type=module", "-e", code, cwd=folder, env=variables)


def test_the_package_installs_from_git_and_is_reproducible(tmp_path):
    install(tmp_path, "git")
    assert evaluate(tmp_path, 'console.log((await import("@bandera/node")).Client.name)') == "Client\n"
    (archive,) = tmp_path.glob("sdk/bandera-node-*.tgz")
    before = archive.read_bytes()
    run(ROOT / "cluster/npm-package", tmp_path / "sdk")
    assert archive.read_bytes() == before
    assert run("git", "--git-dir=sdk/bandera-node.git", "rev-list", "--count", "main", cwd=tmp_path) == "1\n"


def test_import_and_require_share_one_copy(application):
    code = """import { Client } from "@bandera/node"; import { classes } from "./required.cjs";
        console.log(classes[0] === Client, classes.map(({ name }) => name).join())"""
    assert evaluate(application, code) == "true Client,BanderaProvider,InMemoryFlags\n"


def test_the_examples(application, variables):
    assert run("node", "first.mjs", cwd=application, env=variables) == "true semantic\n"
    assert re.fullmatch(r"true semantic\nlive \d+ http://\S+\n", run("node", "tour.js", cwd=application, env=variables))
    assert run("node", "openfeature.mjs", cwd=application, env=variables) == "semantic\n"
    run("node", "forecasts.test.mjs", cwd=application)


def test_an_es_bundle_runs_without_the_package(application, variables, tmp_path):
    (application / "both.mjs").write_text("""import { classes } from "./required.cjs"; import "./first.mjs";
        import { Client } from "@bandera/node"; console.log(classes[0] === Client)""")
    run("esbuild", "both.mjs", "--bundle", "--platform=node", "--format=esm", f"--outfile={tmp_path}/out.mjs", cwd=application)
    assert run("node", "out.mjs", cwd=tmp_path, env=variables) == "true semantic\ntrue\n"


def test_the_edge_example_needs_only_web_globals(application, variables):
    options = "--bundle --platform=neutral --format=iife --global-name=worker --outfile=worker.js"
    run("esbuild", "worker.mjs", *options.split(), cwd=application)
    code = """import { webcrypto as crypto } from "node:crypto"; import fs from "node:fs"; import vm from "node:vm";
        const web = { AbortController, Response, TextDecoder, TextEncoder, URL, console, crypto, fetch, performance,
            queueMicrotask, clearTimeout, setTimeout: (...call) => Number(setTimeout(...call)) };
        vm.runInNewContext(fs.readFileSync("worker.js", "utf8"), web);
        const request = new Request("http://127.0.0.1/?user=josé"), runtime = { waitUntil() {} };
        console.log(await (await web.worker.default.fetch(request, process.env, runtime)).text())"""
    # On a busy machine, the example's refresh can time out.
    wait_until(lambda: evaluate(application, code, variables) == "semantic\n", PATIENCE)


def test_server_and_page_agree_on_native_values_and_their_signature(application, organization, variables):
    wanted = {"groups": "beta", "/limits/seats": 7, "targetingKey": str(2**53 + 1)}
    clauses = [{"attribute": name, "operator": "in", "values": [value]} for name, value in wanted.items()]
    rules = [{"id": "all", "clauses": clauses, "serve": {"variation": "on"}}]
    revision = organization.create_flag("native", rollout_percentage=0, rules=rules)
    operator = os.environ | {"BANDERA_ENVIRONMENT": variables["BANDERA_ENVIRONMENT"]}
    create = "bandera token create signed --role client_sdk --context-key context-key.pem -o json"
    token = json.loads(run(*create.split(), cwd=application, env=operator))["secret"]
    settings = {"url": variables["BANDERA_WEB"], "environment": variables["BANDERA_ENVIRONMENT"], "token": token}
    code = f"""import {{ Client }} from "@bandera/node"; import {{ fetchFlags }} from "@bandera/sdk";
        import {{ BanderaProvider, FeatureGate }} from "@bandera/sdk/react"; import {{ signatureOf }} from "./sign.mjs";
        import {{ createElement as h }} from "react"; import {{ renderToString }} from "react-dom/server";
        const context = {{ targetingKey: 2n ** 53n + 1n, company: 7n, groups: new Set(["beta"]), limits: new Map([["seats", 7n]]) }};
        const flags = Client.fromEnvironment(), timeout = {PATIENCE * 1000};
        const options = {{ ...{json.dumps(settings)}, context, timeout, signature: signatureOf(context) }};
        await flags.waitForRevision({revision}, timeout);
        for (const bootstrap of [flags.bootstrap(context), await fetchFlags(options)]) {{
            console.log(renderToString(h(BanderaProvider, {{ ...options, bootstrap }}, h(FeatureGate, {{ feature: "native" }}, "on"))));
        }}"""
    assert evaluate(application, code, variables) == "on\non\n"


def test_a_page_tells_users_with_getters_apart(application, variables):
    code = """import { isSameUser } from "@bandera/sdk";
        class User { constructor(id) { this.id = id; } get targetingKey() { return this.id; } }
        console.log(isSameUser(new User(1n), new User(1n)), isSameUser(new User(1n), new User(2n)))"""
    assert evaluate(application, code, variables) == "true false\n"


def test_the_first_program_runs_from_a_file(application):
    (application / "flags.json").write_text(code_blocks("Node.md", "json")[0])
    variables = {"PATH": os.environ["PATH"], "BANDERA_FLAG_FILE": "flags.json"}
    assert run("node", "first.mjs", cwd=application, env=variables) == "true value\n"


def test_server_rendering_has_the_values_that_a_node_gives(application, organization, variables):
    token = organization.client("client_sdk").token
    settings = {"url": variables["BANDERA_WEB"], "environment": variables["BANDERA_ENVIRONMENT"], "token": token}
    (application / "settings.js").write_text(f"export const settings = {json.dumps(settings)}")
    code = f"""import {{ Client }} from "@bandera/node"; import {{ fetchFlags }} from "@bandera/sdk";
        import {{ settings }} from "./settings.js";
        globalThis.React = await import("react");
        const {{ renderBody }} = await import("./page.js"), flags = Client.fromEnvironment(), context = {json.dumps(ANA)};
        await flags.waitUntilReady({PATIENCE * 1000});
        const fetched = await fetchFlags({{ ...settings, context, timeout: {PATIENCE * 1000} }});
        console.log(JSON.stringify([renderBody(flags, context), flags.bootstrap(context), fetched]))"""
    html, computed, fetched = json.loads(evaluate(application, code, variables))
    assert "<h1>Contacts and forecasts</h1><p>Search: <!-- -->semantic</p>" in html and "fraud_limits" not in html
    assert computed == {name: fetched[name] for name in ("user", "flags")}


def test_the_service_reports_and_stops(organization, variables):
    organization.create_flag("served", "semantic", "words")
    with Service("node", variables | {"FLAG": "served"}) as service:
        wait_until(lambda: service.search("ana").json()["variant"] == "on", PATIENCE)
        metrics = f"{organization.environment}/metrics?flag=served"
        assert service.stop() == 0
    wait_until(lambda: any(row["usage_count"] for row in organization.operator.get(metrics).json()["metrics"]), PATIENCE)
