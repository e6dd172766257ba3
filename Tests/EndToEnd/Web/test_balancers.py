"""Three nodes behind each proxy of the manual."""

import contextlib
import http.client
import json
import ssl
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests

from balancers import BALANCERS, balancer
from cluster import Client, new_name, wait_until
from proxy import free_port
from relayed import cluster_for_relays
from rpc import Code, api, channel, failure, following, grpc, signed, stubs

NODES = {"1", "2", "3"}


class Front:
    """The clients of a balancer, with an environment of their own."""

    def __init__(self, cluster, port, environment):
        self.cluster, self.address, self.ca = cluster, f"localhost:{port}", cluster.folder / "ca.pem"
        self.place = {"organization": "acme", "environment": environment}
        self.path = f"/api/v1/environments/acme/{environment}"
        self.tls = ssl.create_default_context(cafile=self.ca)
        self.client = Client()
        self.client.trust_env, self.client.verify = False, str(self.ca)

    def send(self, method, path, token=None, body=None):
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        return self.client.request(method, f"https://{self.address}{path}", headers=headers, json=body, timeout=60)

    def change(self, method, path, body):
        response = self.send(method, path, self.cluster.http.token, body)
        assert response.ok, response.text
        return response.json()

    def reached_nodes(self):
        with contextlib.suppress(requests.ConnectionError):
            # Traefik changes the order from round to round.
            return {self.send("GET", "/readyz").headers.get("bandera-node") for _ in range(2 * len(NODES))}

    def token(self):
        token = {"id": new_name(), "role": "server_sdk", "environment": self.place["environment"]}
        return self.change("POST", "/api/v1/organizations/acme/tokens", token)["secret"]

    def stream(self, token):
        """The response with an SDK's stream."""
        connection = http.client.HTTPSConnection(self.address, timeout=60, context=self.tls)
        headers = {"Authorization": f"Bearer {token}", "Bandera-Level": "2", "Connection": "close"}
        connection.request("GET", f"{self.path}/events", headers=headers)
        response = connection.getresponse()
        assert response.status == 200, response.read()
        return response


def event(stream, name):
    """The data of the next event with this name."""
    next(line for line in stream if line == f"event: {name}\n".encode())
    return json.loads(next(line for line in stream if line.startswith(b"data: ")).removeprefix(b"data: "))


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with cluster_for_relays(tmp_path_factory.mktemp("balanced"), 3) as cluster:
        yield cluster


@pytest.fixture(scope="module", params=BALANCERS)
def port(request, cluster, tmp_path_factory):
    port = free_port()
    with balancer(request.param, cluster.nodes, tmp_path_factory.mktemp(request.param), port):
        yield port


@pytest.fixture
def front(cluster, port):
    """Its environment has the flag `risky` on every node."""
    front = Front(cluster, port, new_name())
    with front.client:
        wait_until(lambda: front.reached_nodes() == NODES, 60)
        direct = f"http://{cluster.nodes[0].web}{front.path}"
        cluster.http.change("PUT", direct, {})
        flag = {"key": "risky", "enabled": True, "status": "active", "rollout_percentage": 100}
        cluster.http.change("POST", f"{direct}/flags", flag)
        for node in cluster.nodes:
            wait_until(lambda: cluster.http.get(f"http://{node.web}{front.path}/flags?linearizable=true").ok, 60)
        yield front


def test_grpc_and_the_panel_work_beside_many_streams(front):
    token, request = front.token(), api.WatchRequest(environment=front.place)
    with contextlib.ExitStack() as stack:
        credentials = grpc.ssl_channel_credentials(front.ca.read_bytes())
        flags = stubs.FlagsStub(stack.enter_context(channel(front.address, credentials=credentials)))
        watches = [flags.Watch(request, **signed(token) | {"timeout": 600}) for _ in range(6)]
        assert all(following(watch, "snapshot") for watch in watches)
        streams = []
        for _ in range(150):
            streams.append(stack.enter_context(front.stream(token)))
            # These complete the round: with a fixed order, all streams reach one node, and can share a connection to it.
            assert front.send("GET", "/livez").ok and front.send("GET", "/livez").ok
        assert all(event(stream, "snapshot") for stream in streams)
        context = {"context": {"targetingKey": "ana"}}
        assert [front.send("GET", "/panel/sign-in").status_code for _ in range(6)] == [200] * 6
        assert all(front.send("POST", "/ofrep/v1/evaluate/flags/risky", token, context).json()["value"] for _ in range(6))
        change = api.WriteRequest(update_flag={"environment": front.place, "key": "risky", "patch": {"enabled": False}})
        assert failure(flags.Write, change, timeout=60).code() == Code.UNAUTHENTICATED
        revision = flags.Write(change, **signed(front.cluster.http.token)).revision
        assert {following(watch, "changes").changes.revision for watch in watches} == {revision}
        assert {event(stream, "change")["revision"] for stream in streams} == {revision}


def test_a_rollback_is_acknowledged_through_any_node(front):
    token = front.token()
    with contextlib.ExitStack() as stack, ThreadPoolExecutor() as pool:
        streams = [stack.enter_context(front.stream(token)) for _ in range(9)]
        names = {stream: event(stream, "hello")["stream"] for stream in streams}
        assert all(event(stream, "snapshot") for stream in streams)
        command = f"flag emergency-rollback risky --wait 30s --environment acme/{front.place['environment']}"
        rollback = pool.submit(front.cluster.json, command)
        forwarded = 0
        # In this order, the streams of each node are acknowledged at different ones.
        for stream in sorted(streams, key=lambda each: each.headers["bandera-node"]):
            body = {"stream": names[stream], "revision": event(stream, "change")["revision"], "delay_ms": 0}
            assert not rollback.done()
            response = front.send("POST", f"{front.path}/acknowledgements", token, body)
            assert response.status_code == 204, response.text
            forwarded += response.headers["bandera-node"] != stream.headers["bandera-node"]
        assert forwarded and sum(each["acknowledged"] for each in rollback.result()["deliveries"]) == len(streams)


def test_a_new_token_works_on_every_node_at_once(front):
    nodes = set()
    for _ in range(15):
        token = front.token()
        for _ in NODES:
            response = front.send("GET", "/api/v1/cluster/topology", token)
            assert response.status_code == 200, response.text
            nodes.add(response.headers["bandera-node"])
    assert nodes == NODES
