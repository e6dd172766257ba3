"""A site of its own origin with a copy of the browser SDK."""

import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from cluster import HOST, NODES, wait_until

FILES = {f"/{path.name}": path for path in Path(__file__).parents[3].glob("Sources/SDK/Browser/*.js")}
URLS = [f"http://{node}" for node in NODES]

START = """async (options) => {
    for (const name of ["bandera", "gate", "openfeature"]) Object.assign(window, await import(`/${name}.js`))
    window.options = options
    window.flags = createClient(options)
    window.first = [flags.status, flags.isEnabled("menu")]
}"""


class Website:
    def __init__(self, browser, tenant):
        self.html = "<!doctype html><title>Site</title>"
        site = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self):
                file = FILES.get(self.path)
                self.send_response(200)
                self.send_header("Content-Type", "text/javascript" if file else "text/html; charset=utf-8")
                self.end_headers()
                self.wfile.write(file.read_bytes() if file else site.html.encode())

        self.server = ThreadingHTTPServer((HOST, 0), Handler)
        threading.Thread(target=self.server.serve_forever, args=[0.02], daemon=True).start()
        self.origin = f"http://{HOST}:{self.server.server_port}"
        self.tenant = tenant
        tenant.operator.change("PUT", tenant.environment, {"web_origins": self.origin})
        tenant.create_flag("menu", target_plans=["PREMIUM"])
        self.client = tenant.client("client_sdk")
        self.options = {
            "url": URLS,
            "environment": f"{tenant.name}/production",
            "token": self.client.token,
            "context": {"targetingKey": "ana", "plan": "PREMIUM"},
            "timeout": 15_000,
        }
        self.errors = []
        self.context = browser.new_context()
        self.context.on("weberror", lambda event: self.errors.append(str(event.error)))

    def open(self, status="ready", page=None, **options):
        """Loads a page with the client `flags`, and waits for a status."""
        page = page or self.context.new_page()
        page.goto(self.origin)
        page.evaluate(START, self.options | options)
        until(page, f"flags.status === '{status}'")
        return page

    def usage(self, dimension):
        """The recorded counts, by value of the dimension and name of the count."""
        query = {"from": "2020-01-01", "to": "2100-01-01", "resolution": "day", "dimension": dimension}
        answer = self.tenant.operator.get(f"{self.tenant.environment}/usage", params=query)
        assert answer.ok, answer.text
        sums = {}
        for row in answer.json()["rows"]:
            for name, count in row["counts"].items():
                sums[row["value"], name] = sums.get((row["value"], name), 0) + count
        return sums

    def close(self):
        self.context.close()
        self.server.shutdown()
        self.server.server_close()


def until(page, condition):
    """Waits for a JavaScript condition, also while the page's clock is stopped."""
    wait_until(lambda: page.evaluate(condition), 30)
