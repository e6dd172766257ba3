"""A private cluster with relays, load balancers, and services in each language that reach it in four ways."""

import contextlib
import itertools
import threading

from drivers import Driver
from keeping import Keeper
from programs import LANGUAGES, eventually
from proxy import Proxy
from relayed import Relay, cluster_for_relays


class Application:
    """A process with an SDK, which several threads can ask. Each start has another name."""

    starts = itertools.count(1)

    def __init__(self, language, route, settings):
        self.language, self.route, self.settings = language, route, settings
        self.lock = threading.Lock()
        self.start()

    def start(self):
        name = f"{self.language}-{self.route}-{next(self.starts)}"
        sdk = Driver(self.language, BANDERA_APPLICATION=name)
        sdk.start(**self.settings)
        with self.lock:
            self.name, self.sdk, self.process = name, sdk, sdk.process

    def kill(self):
        self.sdk.kill()

    def stop(self):
        assert self.sdk.stop() == 0

    def feature(self, key):
        """`live` or `stale` if the process serves the feature, else `None`. A frozen process answers when it thaws."""
        with self.lock:
            details = self.sdk.details(key) if self.process.returncode is None else {}
        if details.get("value") is not True:
            return None
        return "stale" if details["reason"] == "STALE" else "live"


@contextlib.contextmanager
def round_robin(folder, servers):
    folder.mkdir()
    upstream = "upstream bandera { %s keepalive 8; }" % " ".join(f"server {each.web} fail_timeout=1s;" for each in servers)
    location = 'location / { proxy_pass http://bandera; proxy_http_version 1.1; proxy_set_header Connection ""; }'
    proxy = Proxy(folder, upstream, location)
    try:
        yield proxy.address
    finally:
        proxy.stop()


class Deployment:
    """Its processes end with `stack`. Some services depend on the first relay alone."""

    def __init__(self, folder, stack):
        self.cluster = stack.enter_context(cluster_for_relays(folder, 3))
        self.nodes = self.cluster.nodes
        self.shop = Keeper(self.cluster)
        self.environment = f"{self.shop.name}/production"
        self.relays = [stack.enter_context(Relay(self.cluster, self.shop, number)) for number in (1, 2)]
        nodes = [f"http://{node.web}" for node in self.nodes]
        routes = {
            "balanced-nodes": [stack.enter_context(round_robin(folder / "nodes", self.nodes))],
            "relay": [f"http://{self.relays[0].web}"],
            "balanced-relays": [stack.enter_context(round_robin(folder / "relays", self.relays))],
        }
        self.services = []
        for index, language in enumerate(LANGUAGES):
            for route, urls in (routes | {"nodes": nodes[index:] + nodes[:index]}).items():
                settings = {"environment": self.environment, "token": self.shop.sdk.token, "discover": route == "nodes"}
                self.services.append(Application(language, route, settings | {"urls": urls}))
                stack.callback(self.services[-1].kill)

    def release(self, keys):
        """Returns when all servers are healthy, and all services are listed and serve these new features."""
        eventually(lambda: all(server.is_ready() for server in self.nodes + self.relays))
        self.cluster.wait_until_healthy()
        for key in keys:
            flag = {"key": key, "enabled": True, "status": "active", "rollout_percentage": 100}
            # During an election, a request can fail and still take effect.
            eventually(lambda: self.shop.operator.post(self.shop.flags, json=flag).status_code in (200, 409))
        eventually(lambda: all(service.feature(keys[-1]) == "live" for service in self.services))
        eventually(lambda: self.connected() >= {service.name for service in self.services})

    def connected(self):
        subscribers = self.cluster.json(f"subscriber list -e {self.environment} --timeout 60s")["subscribers"]
        return {each["application"] for each in subscribers if each["state"] == "connected"}
