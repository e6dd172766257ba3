"""Reads the metrics of the cluster, directly and through Prometheus."""

import socket
import subprocess
from contextlib import contextmanager
from pathlib import Path

import requests
import yaml

from cluster import HOME, NODES, Client, wait_until

ROOT = Path(__file__).parents[3]
FILES = ROOT / "cluster" / "observability"
TOKEN_FILE = HOME / "metrics-token"


def scraper():
    return Client(TOKEN_FILE.read_text().strip())


def samples(client=None, node=""):
    """The values of a node, by default the first, by metric name with labels."""
    lines = (client or scraper()).get(f"{node}/metrics").text.splitlines()
    return {name: float(value) for name, value in (line.rsplit(" ", 1) for line in lines if line[0] != "#")}


def promtool(*arguments, text=None):
    result = subprocess.run(["promtool", *arguments], input=text, capture_output=True, text=True, timeout=60)
    assert result.returncode == 0, result.stdout + result.stderr


@contextmanager
def running(*command, **options):
    with subprocess.Popen(command, **options) as process:
        try:
            yield process
        finally:
            process.kill()


@contextmanager
def prometheus(folder, *more):
    """Runs Prometheus with the example configuration. Yields a function that returns the values of a query.

    Its attribute `url` is the address of the server.
    """
    configuration = yaml.safe_load((FILES / "prometheus.yml").read_text())
    configuration["global"]["scrape_interval"] = "1s"
    configuration["rule_files"] = [str(FILES / name) for name in configuration["rule_files"]]
    (job,) = configuration["scrape_configs"]
    job["authorization"]["credentials_file"] = str(TOKEN_FILE)
    job["static_configs"][0]["targets"] = NODES
    (folder / "prometheus.yml").write_text(yaml.safe_dump(configuration))
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"

    def is_ready():
        try:
            return requests.get(f"http://{address}/-/ready", timeout=30).status_code in (200, 401)
        except requests.ConnectionError:
            return False

    def query(expression):
        response = requests.get(f"http://{address}/api/v1/query", params={"query": expression}, timeout=30)
        assert response.ok, response.text
        return [series["value"][1] for series in response.json()["data"]["result"] if series["value"][1] != "NaN"]

    query.url = f"http://{address}"
    options = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", f"--web.listen-address={address}"]
    with running("prometheus", *options, *more, cwd=folder):
        wait_until(is_ready, 60)
        yield query
