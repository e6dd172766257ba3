"""One node with many organizations, each with 3 environments of 50 simple flags: its memory, its start and a backup."""

import argparse
import re
import shutil
import signal
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psutil

from cluster import NodeClient, wait_until
from operated import Cluster, Node

MIB = 1 << 20
ENVIRONMENTS = ["development", "staging", "production"]
FLAGS = 50
PATIENCE = 3600


def start(cluster: Cluster) -> float:
    """Returns the CPU seconds until the node is ready."""
    [node] = cluster.nodes
    node.start()
    wait_until(lambda: node.logged("node serves") or node.process.poll() is not None, PATIENCE)
    assert node.process.poll() is None, (node.folder / "log").read_text()
    wait_until(lambda: cluster.http.get(f"http://{node.web}/readyz", timeout=PATIENCE).ok, PATIENCE)
    return cpu_seconds(node)


def cpu_seconds(node: Node) -> float:
    return float(sum(psutil.Process(node.process.pid).cpu_times()[:2]))


def memory(node: Node, field: str = "VmRSS") -> int:
    """The resident bytes; with `VmHWM` their peak, and with `RssAnon` those that are not pages of files."""
    [kibibytes] = re.findall(rf"{field}:\s+(\d+)", Path(f"/proc/{node.process.pid}/status").read_text())
    return int(kibibytes) << 10


def settled_memory(node: Node) -> int:
    """The anonymous memory, after the 10 seconds in which jemalloc returns free pages to the system."""
    time.sleep(12)
    return memory(node, "RssAnon")


def add_organization(cluster: Cluster, number: int) -> None:
    name = f"company-{number}"
    flag = {"operation": "createFlag", "enabled": True, "status": "active", "rollout_percentage": 50}
    changes = [
        flag | {"environment": f"{name}/{environment}", "key": f"new_feature_{index}", "name": f"New feature {index}"}
        for environment in ENVIRONMENTS
        for index in range(FLAGS)
    ]
    with NodeClient(cluster.http.token, cluster.nodes[0].web, PATIENCE) as operator:
        operator.change("PUT", f"/api/v1/organizations/{name}", {})
        for environment in ENVIRONMENTS:
            operator.change("PUT", f"/api/v1/environments/{name}/{environment}", {})
        operator.change("POST", f"/api/v1/organizations/{name}/change-sets", {"changes": changes})
    if number % 500 == 499:
        print(f"{number + 1:,} organizations", file=sys.stderr)


def back_up(cluster: Cluster) -> None:
    [node] = cluster.nodes
    before, seconds = memory(node), cpu_seconds(node)
    # Resets the peak.
    Path(f"/proc/{node.process.pid}/clear_refs").write_text("5")
    size = cluster.json(f"cluster backup flags.backup --timeout {PATIENCE}s", PATIENCE)["bytes"]
    peak = memory(node, "VmHWM")
    print(f"backup: {size / MIB:,.0f} MiB in {cpu_seconds(node) - seconds:.1f} s of the node's CPU time;", end=" ")
    print(f"peak of {peak / MIB:,.0f} MiB, {peak / before:.2f} times the memory before")


def measure(cluster: Cluster, count: int, kept: Path | None) -> None:
    [node] = cluster.nodes
    data = node.folder / "data"
    start(cluster)
    empty = settled_memory(node)
    if kept and kept.exists():
        node.stop()
        shutil.rmtree(data)
        shutil.copytree(kept, data)
    else:
        with ThreadPoolExecutor(3) as pool:
            list(pool.map(lambda number: add_organization(cluster, number), range(count)))
        print(f"after the writes: {settled_memory(node) / MIB:,.0f} MiB anonymous")
        node.stop()
        if kept:
            shutil.copytree(data, kept)
    seconds = start(cluster)
    print(f"start: {seconds:.1f} s of CPU time; peak of {memory(node, 'VmHWM') / MIB:,.0f} MiB")
    anonymous, flags = settled_memory(node), count * len(ENVIRONMENTS) * FLAGS
    print(f"memory: {anonymous / MIB:,.0f} MiB anonymous, {empty / MIB:.0f} MiB when empty;", end=" ")
    print(f"{(anonymous - empty) / flags:,.0f} bytes for each of {flags:,} flags")
    back_up(cluster)


def main() -> None:
    parser = argparse.ArgumentParser(prog="Tests/EndToEnd/Growth/run organizations", description=__doc__)
    parser.add_argument("--count", type=int, choices=range(1, 100_001), default=10_000, metavar="1..100000")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keeps the data there; later runs measure a copy of it")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    with tempfile.TemporaryDirectory(prefix="bandera-growth-") as folder, Cluster(Path(folder), 1) as cluster:
        measure(cluster, options.count, options.keep and options.keep / f"organizations-{options.count}")


if __name__ == "__main__":
    main()
