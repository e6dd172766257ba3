"""The uptime of a cluster whose nodes are killed."""

import json
import time

from dateutil.parser import isoparse

from cluster import wait_until
from operated import Cluster


def start(cluster):
    """Starts all nodes, and returns the uptime once a new leader has recorded its election."""
    started, seen = time.time(), []

    def is_recorded():
        answer = cluster.run("overview -o json")
        seen.append(answer.returncode == 0 and json.loads(answer.stdout)["uptime"])
        return seen[-1] and isoparse(seen[-1]["leaders"][-1]["since"]).timestamp() > started

    for node in cluster.nodes:
        node.start()
    wait_until(is_recorded, 120)
    return seen[-1]


def test_the_time_without_any_node_counts_as_down(tmp_path):
    with Cluster(tmp_path, 3) as cluster:
        before = start(cluster)
        for node in cluster.nodes:
            node.process.kill()
            node.process.wait()
        after = start(cluster)
        assert after["partial"] and after["cluster"]["since"] == before["cluster"]["since"]
        assert after["cluster"]["down_ms"] > 0 and after["cluster"]["percent"] < 100
        regions = {one["region"]: one["current"] for one in after["regions"]}
        assert all(regions[one["region"]]["percent"] < 100 for one in before["regions"])
