"""Relays of the client's region, which come and go."""

import json
import signal

from keeping import Keeper
from programs import eventually
from relayed import Relay, cluster_for_relays
from scripted import ScriptedNode, change, dead_url, flag, hello

IN_PERU = {"region": "PE", "discover": True, "home_stable_ms": 100}


def topology(node, relays, answered_by=1):
    """Lists a node in Mexico, and relays in Peru, whose URLs are given by ID."""
    listed = [{"id": id, "region": "PE", "health": "healthy", "web_url": url, "relay": True} for id, url in relays.items()]
    return {"answered_by": answered_by, "nodes": [*listed, {"id": 1, "region": "MX", "health": "healthy", "web_url": node.url}]}


def test_clients_move_to_a_relay_and_miss_no_change_when_it_is_killed(sdks, tmp_path):
    keys = ["pushed", "in-flight", "later"]
    with cluster_for_relays(tmp_path, 1) as cluster:
        shop = Keeper(cluster)
        node_url, environment = f"http://{shop.nodes[0]}", f"{shop.name}/production"
        for key in keys:
            revision = shop.create_flag(key, enabled=False)
        with Relay(cluster, shop, 1, region="PE") as relay:
            query = {"environment": environment, "region": "PE"}
            eventually(lambda: shop.sdk.get("/api/v1/cluster/topology", params=query).json()["nodes"][0].get("relay"))
            sdks.connect(urls=[node_url], environment=environment, token=shop.sdk.token, **IN_PERU)
            sdks.reach(revision)
            sdks.wait_for_node(f"http://{relay.web}")
            sdks.reach(shop.change_flag("pushed", enabled=True))
            for sdk in sdks:
                assert (sdk.value("pushed"), sdk.status()["url"]) == (True, f"http://{relay.web}"), sdk

            # The frozen relay keeps its streams open, so the clients lack this change when it dies.
            relay.process.send_signal(signal.SIGSTOP)
            shop.change_flag("in-flight", enabled=True)
        sdks.reach(shop.change_flag("later", enabled=True))
        sdks.wait_for_node(node_url)
        sdks.until(lambda sdk: sdk.changed_flags() >= set(keys))
        for sdk in sdks:
            assert [sdk.value(key) for key in keys] == [True] * len(keys), sdk
            sdk.call("close")


def test_a_client_moves_to_a_relay_that_does_not_list_itself(sdk, node):
    with ScriptedNode() as relay:
        node.topology, relay.topology = topology(node, {7: relay.url}), topology(node, {}, answered_by=7)
        node.serve(sdk, flag("a"), **IN_PERU)
        relay.accept().open().send(hello(7, "PE") + change(2, flag("a", "relayed")))
        sdk.reach(2)
        assert (sdk.value("a"), sdk.status()["url"]) == ("relayed", relay.url)
        sdk.call("close")


def test_relays_that_leave_the_topology_are_removed(sdk, node, tmp_path):
    def wait_until_saved(*urls):
        eventually(lambda: path.exists() and sorted(json.loads(path.read_bytes()).get("nodes") or []) == sorted(urls))

    path = tmp_path / "flags.json"
    with dead_url() as first, dead_url() as second, dead_url() as third:
        node.topology = topology(node, {7: first, 8: second})
        stream = node.serve(sdk, flag("a"), cache=str(path), **IN_PERU)
        wait_until_saved(first, second)

        # A client requests the topology after each connection.
        node.topology = topology(node, {8: second, 9: third})
        stream.close()
        node.accept().open().send(hello())
        wait_until_saved(second, third)

        sdk.call("close")
        node.topology = topology(node, {})
        sdk.start(**node.settings | IN_PERU, cache=str(path))
        node.accept().open().send(hello())
        wait_until_saved()
        sdk.call("close")
