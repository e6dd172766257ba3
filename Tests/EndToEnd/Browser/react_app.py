"""An application that follows React.md: it installs the npm package and compiles the examples of the page."""

import json
import os
import re
import shutil
import subprocess
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from cluster import HOST, NODES, bandera, wait_until

ROOT = Path(__file__).parents[3]
PAGE = (ROOT / "Sources/Documentation/Clients/React.md").read_text()
EXAMPLES = dict(re.findall(r"```tsx\n// (\S+)\n(.*?)```", PAGE, re.S))
DEBIAN = Path("/usr/share/nodejs")

# In place of a bundler. Debian's React for browsers defines global variables.
IMPORTS = {
    "react": "/react.js",
    "react-dom/client": "data:text/javascript,export const { createRoot, hydrateRoot } = ReactDOM",
    "@bandera/sdk": "/node_modules/@bandera/sdk/bandera.js",
    "@bandera/sdk/react": "/node_modules/@bandera/sdk/react.js",
}
HTML = """<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
<script type="importmap">{imports}</script>
<script src="/node_modules/react/umd/react.{build}.js"></script>
<script src="/node_modules/react-dom/umd/react-dom.{build}.js"></script>
{body}"""


def run(folder, *command):
    variables = {"NODE_PATH": str(DEBIAN), "npm_config_offline": "true", "npm_config_update_notifier": "false",
                 "npm_config_audit": "false", "npm_config_cache": str(folder / "cache")}
    result = subprocess.run(command, cwd=folder, env=os.environ | variables, capture_output=True, text=True, timeout=180)
    assert result.returncode == 0 and "Warning:" not in result.stderr, result.stdout + result.stderr
    return result.stdout


def install(folder, source):
    """Writes the package, and installs it with the page's command that contains `source`."""
    run(folder, ROOT / "cluster/npm-package", "sdk")
    (folder / "package.json").write_text('{"type": "module"}')
    command = re.search(rf"\$ (npm install .*{source}.*)", PAGE)[1]
    run(folder, "bash", "-c", command.replace("/tmp/sdk", str(folder / "sdk")))


class Files(SimpleHTTPRequestHandler):
    def end_headers(self):
        self.send_header("Cache-Control", "no-store")
        super().end_headers()

    def log_message(self, *_):
        pass


class Application:
    def __init__(self, folder, origin):
        self.folder, self.origin = folder, origin
        install(folder, "tgz")
        for name in ["react", "react-dom", "@types"]:
            (folder / "node_modules" / name).symlink_to(DEBIAN / name)
        for name, text in EXAMPLES.items():
            (folder / name).write_text(text)
        shutil.copy(Path(__file__).with_name("probes.tsx"), folder)
        # Tests/EndToEnd/Browser/run checks the declarations themselves.
        options = "--strict --skipLibCheck --target es2022 --module node16 --jsx react --allowUmdGlobalAccess --types react"
        run(folder, "/usr/bin/tsc", *options.split(), *EXAMPLES, "probes.tsx")
        names = run(folder, "node", "-p", "Object.keys(require('react')).join()")
        (folder / "react.js").write_text(f"export const {{ {names} }} = React")

    def configure(self, tenant, nodes=NODES):
        """Runs the page's commands for an organization, and waits until every node has applied them."""
        environment = f"{tenant.name}/production"
        page = PAGE.replace("acme/production", environment).replace("http://localhost:3000", self.origin)
        commands = re.findall(r"\$ bandera (.*)", page)
        token, _ = (bandera(*command.split(), BANDERA_ENVIRONMENT=environment) for command in commands)
        settings = {"url": [f"http://{node}" for node in nodes], "environment": environment, "token": token["secret"]}
        (self.folder / "settings.js").write_text(f"export const settings = {json.dumps(settings | {'timeout': 15_000})}")
        for node in nodes:
            wait_until(lambda: tenant.operator.get(f"http://{node}{tenant.flags}?linearizable=true").ok)

    def on_server(self, module, expression):
        """Evaluates an expression in Node.js, with the exports of a module as `app`."""
        script = f"""globalThis.React = await import("react")
            const {{ renderToString }} = await import("react-dom/server"), app = await import("./{module}.js")
            process.stdout.write(await {expression})"""
        return run(self.folder, "node", "--input-type=module", "-e", script)

    def open(self, reader, body='<div id="root"></div>', build="development"):
        """Opens a page that has React and no module yet. A warning of React fails the test."""
        (self.folder / "index.html").write_text(HTML.format(imports=json.dumps({"imports": IMPORTS}), build=build, body=body))
        visitor = reader(token=None, web=self.origin)
        visitor.page.on("console", lambda line: line.text.startswith("Warning:") and visitor.errors.append(line.text))
        visitor.page.goto("/")
        return visitor.page


def load(page, module, statement=""):
    """Imports a module as `app`, and runs a statement."""
    page.evaluate(f"async () => {{ window.app = await import('/{module}.js'); {statement} }}")


@pytest.fixture(scope="module")
def application(tmp_path_factory):
    folder = tmp_path_factory.mktemp("react")
    with ThreadingHTTPServer((HOST, 0), partial(Files, directory=folder)) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield Application(folder, f"http://{HOST}:{server.server_port}")
        server.shutdown()
