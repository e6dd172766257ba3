"""A cluster with the default timing, whose regions are 40 to 70 ms apart."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from clusters import REGIONS, Bandera, wait_until
from network import Network


@pytest.fixture
def cluster():
    """A new cluster that MX leads. Every region has written."""
    with Network() as network, Bandera(network) as cluster:
        cluster.settle("MX")
        for region in REGIONS:
            wait_until(lambda: cluster.write(region))
        yield cluster


def create_flag(cluster):
    """Creates a flag that is on for everybody, and waits until every node has it."""
    flag = {"key": "search", "enabled": True, "status": "active", "rollout_percentage": 100}
    cluster.call("MX", "POST", f"{cluster.environment}/flags", flag)
    for region in REGIONS:
        wait_until(lambda: cluster.call(region, "GET", f"{cluster.environment}/flags/search"))


@pytest.mark.parametrize("leader", REGIONS)
def test_one_election_replaces_a_crashed_leader(cluster, leader):
    _, term = cluster.settle(leader)
    others = [region for region in REGIONS if region != leader]
    # Followers with equal logs are those that can split the vote.
    key = cluster.write(leader)
    for region in others:
        wait_until(lambda: cluster.call(region, "GET", f"{cluster.environment}/flags/{key}"))
    cluster.kill(leader)
    assert wait_until(lambda: cluster.agreement(others))[1] == term + 1
    for region in others:
        cluster.write(region)


def test_leadership_leaves_a_broken_link_once(cluster):
    _, term = cluster.settle("MX")
    cluster.network.drop("MX", ["AR"])
    wait_until(lambda: cluster.view("AR")[0] == "CO")
    for region in REGIONS * 20:
        cluster.write(region)
    assert cluster.agreement() == ("CO", term + 1)


def test_no_write_fails_while_packets_are_lost(cluster):
    for region in REGIONS:
        cluster.network.drop(region, percent=5)
    with ThreadPoolExecutor(len(REGIONS)) as pool:
        written = list(pool.map(lambda region: [cluster.write(region) for _ in range(50)], REGIONS))
    cluster.network.heal()
    flags = cluster.run("MX", "flag", "list")["flags"]
    assert {key for keys in written for key in keys} <= {flag["key"] for flag in flags}


@pytest.mark.parametrize(("host", "options"), [("CL", ["--region", "CL"]), ("AR", []), ("MX", ["--region", "ar"])])
def test_the_nearest_or_the_named_region_evaluates(cluster, host, options):
    create_flag(cluster)
    assert cluster.run(host, "evaluate", "search", "--user", "ana", *options)["region"] == "AR"


def test_a_node_that_is_cut_off_says_that_its_answers_are_old(cluster):
    create_flag(cluster)
    cluster.network.drop("MX")
    wait_until(lambda: cluster.agreement(["CO", "AR"]))
    cluster.call("CO", "POST", f"{cluster.environment}/flags/search/emergency-rollback")
    wait_until(lambda: cluster.run("MX", "evaluate", "search", "--user", "ana", "--region", "MX")["stale"])
    for command in (["flag", "get", "search"], ["flag", "list"], ["alert", "list"]):
        assert cluster.run("MX", *command, "--region", "MX").get("stale"), command
    cluster.headers |= {"Bandera-Environment": "acme/production"}
    answer = cluster.call("MX", "POST", "/ofrep/v1/evaluate/flags/search", {"context": {"targetingKey": "ana"}})
    assert answer["metadata"].get("stale")
