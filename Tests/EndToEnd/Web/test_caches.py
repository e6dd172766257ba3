"""Published addresses behind nginx as a cache."""

import time
from urllib.parse import urljoin

import pytest

from cluster import NODES, Client, wait_until
from proxy import Proxy


@pytest.fixture
def nodes(tmp_path_factory):
    """A proxy for all nodes, which a test can stop."""
    servers = "".join(f"server {node};" for node in NODES)
    proxy = Proxy(
        tmp_path_factory.mktemp("nodes"),
        http=f"upstream nodes {{ {servers} }}",
        server="location / { proxy_pass http://nodes; }",
    )
    yield proxy
    proxy.stop()


@pytest.fixture
def cache(nodes, tmp_path_factory):
    """An empty cache. The header X-Cache has the cache status of an answer."""
    proxy = Proxy(
        tmp_path_factory.mktemp("cache"),
        http="proxy_cache_path kept keys_zone=published:1m;",
        server=f"""
            location / {{
                proxy_pass {nodes.address};
                proxy_cache published;
                proxy_cache_revalidate on;
                add_header X-Cache $upstream_cache_status always;
            }}
        """,
    )
    yield proxy.address
    proxy.stop()


@pytest.fixture(scope="module")
def revision(organization):
    """The revision that created the flag of the environment. Every node has it."""
    revision = organization.create_flag("theme", "blue", "green")
    organization.catch_up()
    return revision


@pytest.fixture(scope="module")
def published(organization, client, revision):
    """The addresses of the environment's rules and values."""
    return client.change("POST", f"{organization.environment}/publications")


@pytest.fixture
def rules(cache, published):
    return cache + published["rules"]


@pytest.fixture
def values(cache, published):
    return f"{cache}{published['values']}?targetingKey=ana"


@pytest.fixture(params=["rules", "values"])
def address(request):
    return request.getfixturevalue(request.param)


def read(address, status):
    """Reads an address until the answer has a cache status."""

    def answer():
        response = Client().get(address)
        return response if response.headers["x-cache"] == status else None

    return wait_until(answer)


def assert_cached(response, since):
    """An answer is a hit during its lifetime of one second. After that, a node must confirm it."""
    status = response.headers["x-cache"]
    assert status == "HIT" or (status == "REVALIDATED" and time.monotonic() - since > 1)


def test_second_read_is_a_hit(address):
    start = time.monotonic()
    first, second = Client().get(address), Client().get(address)
    assert (first.status_code, first.headers["x-cache"]) == (200, "MISS")
    assert second.status_code == 200
    assert_cached(second, start)
    assert first.content == second.content


def test_expired_answers_are_revalidated(rules, values):
    before = [read(address, "MISS") for address in (rules, values)]
    after = [read(address, "REVALIDATED") for address in (rules, values)]
    assert [answer.content for answer in after] == [answer.content for answer in before]


def test_matching_etag_gets_304(address):
    start = time.monotonic()
    tag = read(address, "MISS").headers["etag"]
    response = Client().get(address, headers={"If-None-Match": tag})
    assert (response.status_code, response.content) == (304, b"")
    assert_cached(response, start)


def test_rules_of_a_revision_do_not_expire(rules):
    past = urljoin(rules, read(rules, "MISS").headers["content-location"])
    assert read(past, "MISS").headers["cache-control"] == "public, max-age=31536000, immutable"
    revision = past.rpartition("-")[0]
    assert read(revision, "MISS").headers["cache-control"] == "public, max-age=3600"
    assert Client().get(f"{revision}-abc").status_code == 404
    read(rules, "REVALIDATED")
    assert Client().get(past).headers["x-cache"] == "HIT"


def test_change_replaces_the_cached_answer(values, organization):
    before = read(values, "MISS").json()["flags"]
    organization.change_flag("theme", rollout_percentage=0)
    after = wait_until(
        lambda: [flag for flag in Client().get(values).json()["flags"] if flag not in before]
    )
    assert [flag["value"] for flag in after] == ["green"]


def test_stale_answers_are_served_while_all_nodes_are_unreachable(rules, values, nodes):
    before = [read(address, "MISS") for address in (rules, values)]
    nodes.close_port()
    after = [read(address, "STALE") for address in (rules, values)]
    assert [answer.status_code for answer in after] == [200, 200]
    assert [answer.content for answer in after] == [answer.content for answer in before]
