"""An HTTP/2 connection that many clients share, as behind a proxy."""

import pytest
from h2.errors import ErrorCodes
from h2.settings import SettingCodes

from relayed import cluster_for_relays
from rpc import Code, RawConnection, api, channel, following, framed, signed, stubs

ACME = {"organization": "acme", "environment": "production"}
EVENTS = "/api/v1/environments/acme/production/events"
WHO = "/bandera.v1.Tenancy/WhoAmI"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with cluster_for_relays(tmp_path_factory.mktemp("http2"), 1) as cluster:
        yield cluster


@pytest.fixture(scope="module", autouse=True)
def quiet_watch(cluster):
    """Opened first, so that its time passes during the other tests."""
    with channel(cluster.nodes[0].web) as connection:
        yield stubs.FlagsStub(connection).Watch(api.WatchRequest(environment=ACME), **signed(cluster.http.token) | {"timeout": 600})


@pytest.fixture
def raw(cluster):
    with RawConnection(cluster.nodes[0].web, cluster.http.token) as connection:
        yield connection


def get(raw, path, body=b"", end=True):
    stream = raw.open(path, content_type="application/json", **{":method": "GET"})
    raw.send(stream, body, end)
    return stream


def status(raw, stream):
    raw.until(lambda: stream in raw.headers)
    return int(raw.headers[stream][":status"])


def test_a_burst_before_the_settings_loses_only_its_surplus(raw):
    streams = [get(raw, EVENTS) for _ in range(1100)]
    raw.until(lambda: len(raw.headers) + len(raw.resets) == len(streams))
    assert raw.h2.remote_settings.max_concurrent_streams == 1000
    assert [headers[":status"] for headers in raw.headers.values()] == ["200"] * 1000
    assert set(raw.resets.values()) == {ErrorCodes.REFUSED_STREAM}
    raw.h2.reset_stream(min(raw.headers), ErrorCodes.CANCEL)
    assert raw.call(WHO, framed(b"")) == Code.OK
    assert status(raw, get(raw, "/panel/sign-in")) == 200
    assert raw.h2.remote_settings.max_concurrent_streams == 1000 and raw.goaway is None


def test_a_surplus_after_the_settings_is_refused_too(raw):
    raw.ping()
    del raw.h2.remote_settings[SettingCodes.MAX_CONCURRENT_STREAMS]
    streams = [get(raw, "/livez", b"{", end=False) for _ in range(1010)]
    raw.until(lambda: streams[-1] in raw.resets)
    raw.h2.end_stream(streams[0])
    assert status(raw, streams[0]) == 200 and raw.resets == dict.fromkeys(streams[1000:], ErrorCodes.REFUSED_STREAM)


def test_too_many_headers_cost_only_their_request(raw):
    stream = raw.open("/livez", **{f"x-{number}": "a" * 1000 for number in range(70)})
    assert status(raw, stream) == 431 and status(raw, get(raw, "/livez")) == 200


def test_large_bodies_share_a_limit_that_spares_small_ones(raw):
    large = [get(raw, "/livez", bytes(4 << 20), end=False) for _ in range(8)]
    raw.ping()
    assert status(raw, get(raw, "/livez", bytes(40_000), end=False)) == 429
    assert status(raw, get(raw, "/livez", bytes(1000))) == 200
    raw.h2.reset_stream(large[0], ErrorCodes.CANCEL)
    for _ in range(2):
        assert status(raw, get(raw, "/livez", bytes(3 << 20))) == 200


@pytest.mark.parametrize("path", ["/livez", EVENTS])
def test_a_request_that_is_cancelled_at_once_ends_no_other(raw, path):
    for body in (b"", b"{}"):
        raw.h2.reset_stream(get(raw, path, body), ErrorCodes.CANCEL)
        raw.ping()
    assert status(raw, get(raw, "/livez")) == 200


def test_a_quiet_watch_gets_its_place_again(quiet_watch):
    event = following(quiet_watch, "snapshot")
    places = [(event.snapshot.revision, event.epoch)]
    while len(set(places)) == len(places):
        event = following(quiet_watch, "bookmark")
        places.append((event.bookmark.revision, event.epoch))
    assert places[-1] == places[-2]
