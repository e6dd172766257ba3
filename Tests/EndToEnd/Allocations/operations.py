"""The operations that are counted. A name has a kind and a door."""

import contextlib
import itertools
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from doors import DOORS, Door
from nodes import FLAGS, KEEPING, PLAIN, Cluster
from processes import Server

NAMES = [
    *(f"{kind}/{door}" for kind in ("evaluate", "write", "push") for door in DOORS),
    "evaluate-all/http1",
    "evaluate-kept/http1",
]
SUBSCRIBERS = 50
USERS = 100
new_users = itertools.count(10_000_000)


@dataclass
class Load:
    """A step makes one request of each client, or one change for all subscribers."""

    step: Callable[[], None]
    keep_alive: Callable[[], None]
    servers: list[Server]
    operations_per_step: int
    # For pushes, whose cost is that of a step with subscribers, less that of a step before they subscribe.
    subscribe: Callable[[], None] | None = None


@contextlib.contextmanager
def load(cluster: Cluster, name: str, clients: int = 1, subscribers: int = SUBSCRIBERS) -> Iterator[Load]:
    cluster.find_leader()
    kind, door = name.split("/")
    environment = KEEPING if kind == "evaluate-kept" else PLAIN
    application, leader = cluster.applications[environment], [cluster.servers[cluster.leader]]
    users = new_users if environment == KEEPING else itertools.cycle(itertools.islice(new_users, USERS))
    # Nearly every write widens the rollout, so nearly all plans are alike.
    percents = itertools.cycle(range(11, 90))
    callers: list[Door] = []
    watchers: list[Door] = []

    def connect(door: str, token: str, count: int) -> Iterator[Door]:
        return (DOORS[door](cluster, environment, token) for _ in range(count))

    def step() -> None:
        for number, caller in enumerate(callers):
            if kind.startswith("evaluate"):
                caller.evaluate("" if kind == "evaluate-all" else "flag-0", f"user-{next(users)}")
            else:
                caller.write(f"flag-{1 + number % (FLAGS - 1)}", next(percents))
        for caller in callers:
            caller.confirm()
        for watcher in watchers:
            watcher.await_push()
        keep_alive()

    def keep_alive() -> None:
        for connection in callers + watchers:
            connection.keep_alive()

    def subscribe() -> None:
        for watcher in connect(door, application, subscribers):
            watchers.append(watcher)
            watcher.watch()
            keep_alive()

    try:
        if kind == "push":
            callers.extend(connect("binary", cluster.manager, 1))
            yield Load(step, keep_alive, leader, subscribers, subscribe)
        elif kind == "write":
            callers.extend(connect(door, cluster.manager, clients))
            yield Load(step, keep_alive, list(cluster.servers.values()), clients)
        else:
            callers.extend(connect(door, application, clients))
            yield Load(step, keep_alive, leader, clients)
    finally:
        for connection in callers + watchers:
            connection.close()
