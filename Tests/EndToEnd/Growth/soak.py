"""Three nodes and a relay under a memory limit, with a light, mixed load. Prints a sample of each process every minute."""

import argparse
import collections
import contextlib
import itertools
import random
import signal
import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

import bandera
import psutil
import requests

from cluster import Client, NodeClient, Organization, wait_until
from groups import inside, memory_limit
from operated import Cluster, Node
from relayed import Relay

MIB = 1 << 20
FLAGS = [f"flag-{number}" for number in range(50)]
USERS = 2000
ACTIONS_PER_SECOND = 3


@dataclass(frozen=True)
class Sample:
    """A process at one time. Sizes are in MiB; that of the record store omits SQLite's journal, which is reused."""

    minute: float
    resident: float
    # Without the pages of the program's files, which the kernel evicts when it likes.
    anonymous: float
    descriptors: int
    threads: int
    records: float
    written: float
    cpu_seconds: float

    @staticmethod
    def of(server: Node, minute: float) -> "Sample":
        process = psutil.Process(server.process.pid)
        records = sum(path.stat().st_size for path in server.folder.glob("data/ledger.sqlite"))
        sizes = records / MIB, process.io_counters().write_bytes / MIB
        pages = process.memory_info()
        memory = pages.rss / MIB, (pages.rss - pages.shared) / MIB
        return Sample(minute, *memory, process.num_fds(), process.num_threads(), *sizes, sum(process.cpu_times()[:2]))


class Team(Organization):
    """An organization, and what its people and applications do. Each action goes to a random server."""

    def __init__(self, cluster: Cluster) -> None:
        self.nodes = [node.web for node in cluster.nodes]
        super().__init__("acme", NodeClient(cluster.http.token, self.nodes[0]))
        for key in FLAGS:
            self.create_flag(key)
        self.sdk = Client(self.token("server_sdk"))
        self.browser = NodeClient(None, self.nodes[0])
        viewer = self.token("viewer")
        self.catch_up(self.nodes)
        self.browser.post("/panel/sign-in", data={"token": viewer}).raise_for_status()
        self.relay = Relay(cluster, self, 1)

    def token(self, role: str) -> str:
        token = {"id": role.replace("_", "-"), "role": role, "environment": "production"}
        return str(self.operator.change("POST", f"{self.path}/tokens", token)["secret"])

    def server(self) -> str:
        return f"http://{random.choice([*self.nodes, self.relay.web])}"

    def flag(self) -> str:
        return f"http://{random.choice(self.nodes)}{self.flags}/{random.choice(FLAGS)}"

    def user(self) -> dict[str, str]:
        return {"targetingKey": f"user-{random.randrange(USERS)}"}

    def write(self) -> None:
        self.operator.patch(self.flag(), json={"enabled": True, "rollout_percentage": random.randint(1, 100)}).raise_for_status()

    def roll_back(self) -> None:
        self.operator.post(f"{self.flag()}/emergency-rollback").raise_for_status()

    def evaluate(self) -> None:
        address = f"{self.server()}/ofrep/v1/evaluate/flags/{random.choice(FLAGS)}"
        self.sdk.post(address, json={"context": self.user()}).raise_for_status()

    def start_sdk(self) -> None:
        """An application starts, evaluates, reports its usage and ends."""
        with bandera.Client(self.server(), environment="acme/production", token=self.sdk.token, discover=False) as client:
            client.wait_until_ready(timeout=10)
            for key in random.sample(FLAGS, 20):
                client.is_enabled(key, self.user())
            if not client.flush(10):
                raise TimeoutError("the usage was not reported")

    def read_history(self) -> None:
        self.operator.get(f"{self.flag()}/history").raise_for_status()

    def read_panel(self) -> None:
        page = random.choice(["flags", f"flags/{random.choice(FLAGS)}", "audit", "analytics", "alerts"])
        self.browser.get(f"http://{random.choice(self.nodes)}/panel/acme/production/{page}").raise_for_status()

    def fill_caches(self, writes: int) -> None:
        """The light load would take a day to fill them, and a leak could not be told from their growth."""
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda _: self.write(), range(writes)))

    def actions(self) -> list[Callable[[], None]]:
        """Each action, as often as its share of the load."""
        changes = {self.write: 10, self.roll_back: 1, self.start_sdk: 2}
        reads = {self.evaluate: 12, self.read_history: 3, self.read_panel: 2}
        return [action for action, share in (changes | reads).items() for _ in range(share)]


def soak(team: Team, servers: dict[str, Node], minutes: int) -> dict[str, list[Sample]]:
    """Returns the samples of each server. A failed action is counted, and the load goes on."""
    samples: dict[str, list[Sample]] = {name: [] for name in servers}
    tried, failed = collections.Counter[str](), collections.Counter[str]()
    actions, began = team.actions(), time.monotonic()
    print("minute  process  resident MiB  anonymous MiB  descriptors  threads  record store MiB  written MiB")
    for minute in range(minutes + 1):
        while (now := time.monotonic()) < began + minute * 60:
            action = random.choice(actions)
            tried[action.__name__] += 1
            try:
                action()
            except (requests.RequestException, bandera.Error, TimeoutError) as error:
                failed[action.__name__] += 1
                print(f"{action.__name__} failed: {error}")
            time.sleep(max(0, now + 1 / ACTIONS_PER_SECOND - time.monotonic()))
        for name, server in servers.items():
            if server.process.poll() is None:
                last = Sample.of(server, (time.monotonic() - began) / 60)
                samples[name].append(last)
                print(
                    f"{minute:6}  {name:7}  {last.resident:12.1f}  {last.anonymous:13.1f}  {last.descriptors:11}"
                    f"  {last.threads:7}  {last.records:16.1f}  {last.written:11.1f}"
                )
    print("\nfailed:", ", ".join(f"{name} {failed[name]} of {count}" for name, count in sorted(tried.items())))
    return samples


def summary(samples: list[Sample]) -> str:
    first, last = samples[0], samples[-1]
    minutes = last.minute - first.minute
    bounds = sorted({(len(samples) - 1) * quarter // 4 for quarter in range(5)})
    quarters = [samples[start : end + 1] for start, end in itertools.pairwise(bounds)]
    slopes = [statistics.linear_regression([s.minute for s in part], [s.anonymous for s in part]).slope for part in quarters]
    return (
        f"{last.resident:.0f} MiB resident; {first.anonymous:.0f} to {last.anonymous:.0f} MiB anonymous,"
        f" by quarter {' '.join(f'{slope:+.2f}' for slope in slopes)} MiB/min;"
        f" {first.descriptors} to {last.descriptors} descriptors; {first.threads} to {last.threads} threads;"
        f" record store {(last.records - first.records) / minutes:+.2f} MiB/min;"
        f" written {(last.written - first.written) / minutes:.1f} MiB/min;"
        f" {(last.cpu_seconds - first.cpu_seconds) / minutes / 60:.1%} of a core"
    )


def term(cluster: Cluster) -> int:
    return int(max(node.get("term") or 0 for node in cluster.json("cluster status --timeout 60s")["nodes"]))


def main() -> None:
    parser = argparse.ArgumentParser(prog="Tests/EndToEnd/Growth/run soak", description=__doc__)
    parser.add_argument("--minutes", type=int, choices=range(1, 10081), default=120, metavar="1..10080")
    parser.add_argument("--memory", type=int, default=256, metavar="MIB", help="the limit of each process (256)")
    parser.add_argument("--warm-up", type=int, default=40_000, metavar="WRITES", help="writes before the first sample (40000)")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="bandera-soak-")))
        names = ["node-1", "node-2", "node-3", "relay"]
        groups = [stack.enter_context(memory_limit(name, options.memory)) for name in names]
        cluster = stack.enter_context(Cluster(folder, 3))
        for node, group in zip(cluster.nodes, groups):
            with inside(group):
                node.start()
        print("limits:", wait_until(lambda: cluster.nodes[0].logged("resource limits"), 60)[0])
        wait_until(lambda: all(node.logged("node serves") for node in cluster.nodes), 60)
        cluster.wait_until_healthy()
        team = Team(cluster)
        stack.callback(lambda: team.relay.process and team.relay.kill())
        with inside(groups[-1]):
            team.relay.start()
        servers = dict(zip(names, [*cluster.nodes, team.relay]))
        team.fill_caches(options.warm_up)
        first_term = term(cluster)
        samples = soak(team, servers, options.minutes)
        for name, server in servers.items():
            if server.process.poll() is None:
                print(f"{name}: {summary(samples[name])}")
            else:
                print(f"{name}: ENDED with {server.process.returncode}:", (server.folder / "log").read_text()[-2000:])
        print("elections:", term(cluster) - first_term)
        verified = cluster.run("cluster verify --timeout 120s -o table")
        print("digests agree" if verified.returncode == 0 else f"DIGESTS: {verified.stdout}{verified.stderr}")


if __name__ == "__main__":
    main()
