"""A stock gRPC client runs the example of Clients/GRPC.md, and watches flags while its node is killed."""

import os
import subprocess
import sys

from cluster import NODES, kill_node, start_dead_nodes, wait_until
from rpc import STUBS, Code, api, channel, example, failure, following, grpc, signed, stubs


def test_the_python_example(organization):
    variables = os.environ | {"PYTHONPATH": STUBS, "BANDERA_ENVIRONMENT": f"{organization.name}/production"}
    assert subprocess.check_output([sys.executable, "-c", example("python")], env=variables, timeout=120) == b"True\n"


def test_a_watch_resumes_at_another_node_after_a_kill(organization, place, client):
    organization.catch_up()
    try:
        with channel(NODES[2]) as doomed, channel(NODES[1]) as other:
            events = stubs.FlagsStub(doomed).Watch(api.WatchRequest(environment=place), **signed(client.token))
            assert following(events, "snapshot").snapshot.is_last
            organization.create_flag("before")
            last = following(events, "changes")
            kill_node(3)
            assert failure(list, events).code() == Code.UNAVAILABLE
            wait_until(lambda: organization.operator.post(organization.flags, json={"key": "missed"}).status_code in (200, 409), 60)

            def resume():
                request = api.WatchRequest(environment=place, has_basis=True, epoch=last.epoch, **{"from": last.changes.revision})
                try:
                    events = stubs.FlagsStub(other).Watch(request, **signed(client.token))
                    return next(event for event in events if not event.HasField("bookmark"))
                except grpc.RpcError as error:
                    # The node may be without a leader for a moment.
                    assert error.code() == Code.UNAVAILABLE

            assert [change.flag.key for change in wait_until(resume, 60).changes.changes] == ["missed"]
    finally:
        start_dead_nodes()
