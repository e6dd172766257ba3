"""The OpenFeature SDK with its OFREP provider, and nginx as a load balancer for three nodes."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event, Semaphore

import pytest
from openfeature import api
from openfeature.contrib.provider.ofrep import OFREPProvider
from openfeature.evaluation_context import EvaluationContext
from openfeature.exception import ErrorCode

from cluster import NODES, kill_node, leader, start_dead_nodes
from proxy import Proxy

ANA = EvaluationContext("ana", {"plan": "PREMIUM"})

# For each type: the value for everybody, the other variation, and the default in the code.
VALUES = {
    "boolean": (True, False, False),
    "string": ("blue", "green", "grey"),
    "integer": (42, 7, 0),
    "float": (0.25, 1.5, 0.0),
    "object": ({"limits": [1, 2.5], "name": "ñandú"}, {}, {"name": ""}),
}


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    """The address of nginx, which retries a failed request on the next node."""
    servers = "".join(f"server {node} fail_timeout=1s;" for node in NODES)
    proxy = Proxy(
        tmp_path_factory.mktemp("nginx"),
        http=f"upstream nodes {{ {servers} keepalive 8; }}",
        server="""
            location / {
                proxy_pass http://nodes;
                proxy_http_version 1.1;
                proxy_set_header Connection "";
                proxy_connect_timeout 1s;
                proxy_next_upstream error timeout http_503 non_idempotent;
            }
        """,
    )
    yield proxy.address
    proxy.stop()


@pytest.fixture(scope="module")
def flags(organization, client, address):
    """An SDK client for an environment with a flag of each type."""
    for kind, (on, off, _) in VALUES.items():
        organization.create_flag(kind, on, off)
    organization.create_flag("whole", 2, 0.5)
    organization.catch_up()
    return connect(address, client.token)


@contextmanager
def dead_leader():
    """Kills the leader, and restarts it afterwards."""
    kill_node(leader())
    try:
        yield
    finally:
        start_dead_nodes()


def connect(address, token):
    """An SDK client with a token."""
    headers = {"Authorization": f"Bearer {token}"}
    api.set_provider_and_wait(OFREPProvider(address, headers_factory=lambda: headers), token)
    return api.get_client(token)


def evaluate(flags, kind, key=None):
    default = VALUES[kind][2]
    return getattr(flags, f"get_{kind}_details")(key or kind, default, ANA)


@pytest.mark.parametrize("kind", VALUES)
def test_value(flags, kind):
    details = evaluate(flags, kind)
    assert (details.value, details.variant, details.error_code) == (VALUES[kind][0], "on", None)


def test_whole_number_of_a_flag_with_fractions_is_a_float(flags):
    details = evaluate(flags, "float", "whole")
    assert (details.value, type(details.value), details.error_code) == (2.0, float, None)


@pytest.mark.parametrize("kind", VALUES)
def test_unknown_flag_gives_the_default(flags, kind):
    details = evaluate(flags, kind, "unknown")
    assert (details.value, details.error_code) == (VALUES[kind][2], ErrorCode.FLAG_NOT_FOUND)


def test_flag_of_another_type_gives_the_default(flags):
    details = evaluate(flags, "boolean", "string")
    assert (details.value, details.error_code) == (False, ErrorCode.TYPE_MISMATCH)


def test_wrong_token_gives_the_default(address):
    details = evaluate(connect(address, "wrong"), "string")
    assert (details.value, details.error_code) == ("grey", ErrorCode.GENERAL)
    assert details.error_message == "unauthorized"


def test_no_evaluation_fails_while_the_leader_dies_and_returns(flags):
    evaluated, enough = Semaphore(0), Event()

    def evaluate_until_enough():
        """Returns the failed evaluations."""
        wrong = []
        while not enough.is_set():
            for kind, (on, _, _) in VALUES.items():
                details = evaluate(flags, kind)
                if details.value != on or details.error_code:
                    wrong.append(details)
                evaluated.release()
        return wrong

    def wait_for_evaluations(count):
        for _ in range(count):
            assert evaluated.acquire(timeout=10), "evaluations hang"

    with ThreadPoolExecutor() as pool:
        loops = [pool.submit(evaluate_until_enough) for _ in range(4)]
        try:
            wait_for_evaluations(200)
            with dead_leader():
                wait_for_evaluations(1000)
            wait_for_evaluations(200)
        finally:
            enough.set()
    assert [wrong for loop in loops for wrong in loop.result()] == []
