"""Bad input and large messages over gRPC."""

import contextlib
import gzip
import re
import struct
from pathlib import Path

import h2.errors
import h2.exceptions
import pytest

from operated import Cluster
from rpc import Code, RawConnection, api, channel, failure, framed, grpc, signed, stubs

ACME = {"organization": "acme", "environment": "production"}
WHO, WATCH, LIST = (f"/bandera.v1.{name}" for name in ("Tenancy/WhoAmI", "Flags/Watch", "Flags/List"))
FLAG_COUNT = 24


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """A node whose flags have more than 4 MiB together."""
    with Cluster(tmp_path_factory.mktemp("grpc"), 1) as cluster, channel(cluster.nodes[0].web) as connection:
        cluster.start()
        cluster.flags, cluster.call = stubs.FlagsStub(connection), signed(cluster.http.token)
        for path in ("organizations/acme", "environments/acme/production"):
            cluster.http.change("PUT", f"{cluster.api}/{path}", {})
        variations = [{"name": f"v{number}", "value": {"string_value": str(number) * 30_000}} for number in range(6)]
        for number in range(FLAG_COUNT):
            flag = {"key": f"large-{number}", "status": "FLAG_STATUS_DRAFT", "variations": variations}
            request = api.WriteRequest(create_flag={"environment": ACME, "definition": flag})
            cluster.flags.Write(request, compression=grpc.Compression.Gzip, **cluster.call)
        yield cluster


@pytest.fixture
def raw(cluster):
    with RawConnection(cluster.nodes[0].web, cluster.http.token) as connection:
        yield connection


def is_served(cluster):
    return cluster.flags.Get(api.GetFlagRequest(environment=ACME, key="large-0"), **cluster.call).flag.key == "large-0"


def metric(cluster, name):
    return float(re.search(rf"^{name} (.*)", cluster.http.get(f"http://{cluster.nodes[0].web}/metrics").text, re.M)[1])


def test_lists_and_snapshots_come_in_parts_that_stock_clients_take(cluster):
    first = cluster.flags.List(api.ListFlagsRequest(environment=ACME), **cluster.call)
    second = cluster.flags.List(api.ListFlagsRequest(environment=ACME, after=first.flags[-1].key), **cluster.call)
    assert first.has_more and not second.has_more and len(first.flags) + len(second.flags) == FLAG_COUNT
    for compression in (grpc.Compression.NoCompression, grpc.Compression.Gzip):
        count, events = 0, cluster.flags.Watch(api.WatchRequest(environment=ACME), compression=compression, **cluster.call)
        for event in events:
            count += len(event.snapshot.flags)
            if event.snapshot.is_last:
                break
        events.cancel()
        assert count == FLAG_COUNT


def test_a_larger_response_must_be_asked_for(cluster):
    request = api.RulesRequest(environment=ACME)
    assert "bandera-response-bytes" in failure(cluster.flags.Rules, request, **cluster.call).details()
    with channel(cluster.nodes[0].web, ("grpc.max_receive_message_length", 8 << 20)) as connection:
        call = signed(cluster.http.token, ("bandera-response-bytes", str(8 << 20)))
        assert len(stubs.FlagsStub(connection).Rules(request, **call).flags) == FLAG_COUNT


def test_responses_are_compressed_for_a_client_that_compresses(raw):
    request = api.GetFlagRequest(environment=ACME, key="large-1").SerializeToString()
    stream = raw.open("/bandera.v1.Flags/Get", grpc_encoding="gzip")
    raw.send(stream, framed(gzip.compress(request), 1))
    assert raw.code(stream) == Code.OK and raw.headers[stream]["grpc-encoding"] == "gzip" and raw.bodies[stream][0] == 1
    assert api.GetFlagResponse.FromString(gzip.decompress(raw.bodies[stream][5:])).flag.key == "large-1"


def test_bad_requests_get_their_status_and_the_connection_lives(raw):
    zipped = {"grpc_encoding": "gzip"}
    cases = [
        (Code.RESOURCE_EXHAUSTED, WHO, struct.pack(">BI", 0, 0xFFFFFFFF), {"end": False}),
        (Code.RESOURCE_EXHAUSTED, WHO, framed(bytes((1 << 20) + 1)), {}),
        (Code.RESOURCE_EXHAUSTED, WHO, framed(gzip.compress(bytes(50 << 20)), 1), zipped),
        (Code.INTERNAL, WHO, framed(b"abc")[:-1], {}),
        (Code.INTERNAL, WHO, b"\0\0", {}),
        (Code.INTERNAL, WHO, framed(b"", 2), {}),
        (Code.INTERNAL, WHO, framed(b"not gzip", 1), zipped),
        (Code.INTERNAL, WHO, framed(gzip.compress(b""), 1), {}),
        (Code.UNIMPLEMENTED, WHO, framed(b"x", 1), {"grpc_encoding": "snappy"}),
        (Code.UNIMPLEMENTED, WHO, b"", {}),
        (Code.UNIMPLEMENTED, WHO, framed(b"") * 2, {}),
        (Code.UNIMPLEMENTED, WHO, framed(b""), {"content_type": "application/grpc+json"}),
        (Code.UNIMPLEMENTED, "/bandera.v1.Flags/Nothing", framed(b""), {}),
        (Code.UNIMPLEMENTED, "/bandera.peer.v1.Peer/Exchange", framed(b""), {}),
        (Code.INVALID_ARGUMENT, LIST, framed(b"\xff\xff"), {}),
        (Code.INVALID_ARGUMENT, WHO, framed(b""), {"grpc_timeout": "soon"}),
        (Code.DEADLINE_EXCEEDED, WHO, framed(b""), {"grpc_timeout": "0n"}),
        (Code.DEADLINE_EXCEEDED, WHO, b"\0", {"grpc_timeout": "100m", "end": False}),
        (Code.UNAUTHENTICATED, WHO, framed(bytes(1 << 20))[:50_000], {"authorization": "Bearer unknown", "end": False}),
        (Code.OK, WHO, framed(b""), {"grpc_timeout": "99999999H"}),
    ]
    for number, (code, path, body, options) in enumerate(cases):
        assert raw.call(path, body, **options) == code, number
    assert raw.goaway is None


def test_incomplete_requests_have_a_limit(raw):
    streams = []
    for _ in range(18):
        streams.append(raw.open(LIST))
        raw.send(streams[-1], framed(bytes(1 << 20))[:-10], end=False)
    assert raw.code(streams[-1]) == Code.RESOURCE_EXHAUSTED and streams[0] not in raw.ended


def test_a_client_that_never_reads_takes_bounded_memory(cluster):
    def resident():
        return int(re.search(r"VmRSS:\s+(\d+) kB", Path(f"/proc/{cluster.nodes[0].process.pid}/status").read_text())[1]) << 10

    before = resident()
    with RawConnection(cluster.nodes[0].web, cluster.http.token, window=0) as raw:
        for _ in range(50):
            raw.send(raw.open(WATCH), framed(api.WatchRequest(environment=ACME).SerializeToString()))
        answered = 0
        while True:
            stream = raw.open(LIST)
            raw.send(stream, framed(api.ListFlagsRequest(environment=ACME).SerializeToString()))
            raw.until(lambda: stream in raw.headers)
            if "grpc-status" in raw.headers[stream]:
                break
            answered += 1
            assert answered < 20
        assert answered > 5 and raw.code(stream) == Code.RESOURCE_EXHAUSTED
        # Whole snapshots for the watches would take more.
        assert resident() - before < 200 << 20
        assert is_served(cluster)


def test_cancelled_calls_and_pings_do_not_end_a_connection(cluster, raw):
    request = framed(api.WatchRequest(environment=ACME, context={"targeting_key": "ana"}).SerializeToString())
    assert raw.call(WHO, framed(b"")) == Code.OK
    streams = [raw.open(WATCH) for _ in range(300)]
    for stream in streams:
        raw.send(stream, request)
    raw.until(lambda: all(stream in raw.headers for stream in streams))
    assert metric(cluster, "bandera_watches") >= 300
    for stream in streams:
        raw.h2.reset_stream(stream, h2.errors.ErrorCodes.CANCEL)
        raw.ping()
    assert raw.call(WHO, framed(b"")) == Code.OK
    assert metric(cluster, "bandera_watches") < 100


def test_a_flood_of_resets_ends_at_most_its_own_connection(cluster, raw):
    # Built beforehand: the library is slower than the node.
    for _ in range(6000):
        stream = raw.open(WHO)
        raw.h2.send_data(stream, framed(b""), end_stream=True)
        raw.h2.reset_stream(stream, h2.errors.ErrorCodes.CANCEL)
    with contextlib.suppress(ConnectionError, h2.exceptions.ProtocolError):
        raw.ping()
    # A stalled machine may stay below the rate.
    assert raw.goaway in (None, h2.errors.ErrorCodes.ENHANCE_YOUR_CALM)
    assert is_served(cluster)
