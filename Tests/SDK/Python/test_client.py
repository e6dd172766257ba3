"""A client and a fake node."""

import asyncio
import logging
import queue
import socket
import subprocess
import threading
import time
from contextlib import suppress
from types import SimpleNamespace

import bandera
import pytest
from bandera._network.addresses import Proxy, parse_url
from bandera._settings import application_name, arguments_from, valid_urls
from bandera._subscriptions import Subscription
from fakes import PATIENCE, TOKEN, FakeNode, event, flag


def next_event(client, kind):
    while (received := client.received.get(timeout=PATIENCE)).kind != kind:
        pass
    return received


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("BANDERA_WEB", ""),
        ("BANDERA_WEB", "127.0.0.1:1"),
        ("BANDERA_WEB", "https://ana:secret@127.0.0.1:1"),
        ("BANDERA_WEB", "https://127.0.0.1:99999"),
        ("BANDERA_ENVIRONMENT", "production"),
        ("BANDERA_ENVIRONMENT", "../production"),
        ("BANDERA_SDK_TOKEN", ""),
        ("BANDERA_SDK_TOKEN", "secret\r\nHeader: 1"),
        ("BANDERA_SDK_TOKEN_FILE", "missing"),
        ("BANDERA_CA", "missing"),
        ("BANDERA_CA", __file__),
        ("BANDERA_FLAG_FILE", "missing"),
        ("HTTPS_PROXY", "socks5://ana:secret@127.0.0.1:1"),
    ],
)
def test_an_invalid_variable_is_named(secure_node, monkeypatch, name, value):
    valid = {"BANDERA_WEB": secure_node.url, "BANDERA_ENVIRONMENT": "acme/production", "BANDERA_SDK_TOKEN": TOKEN}
    for variable in (valid | {name: value}).items():
        monkeypatch.setenv(*variable)
    with pytest.raises(bandera.ConfigurationError, match=f"^{name}: ") as raised:
        bandera.Client.from_environment()
    assert "secret" not in str(raised.value)


def test_node_urls_apply_only_to_one_of_their_nodes():
    def urls(web):
        return arguments_from({"BANDERA_WEB": web, "BANDERA_NODE_URLS": "http://a, http://b,http://c,"}).get("urls")

    assert valid_urls(urls("http://b")) == ("http://b", "http://a", "http://c")
    assert urls("http://relay") == "http://relay"
    assert urls("http://a,http://b") == "http://a,http://b"
    assert urls("") is None


def test_a_rejected_token_ends_the_wait_and_is_shown_nowhere(node, connect, caplog):
    caplog.set_level(logging.DEBUG)
    node.token, tokens = "renewed", [TOKEN]
    client = connect(node, token=lambda: tokens[-1])
    with pytest.raises(bandera.UnauthorizedError, match="401") as raised:
        client.wait_until_ready(PATIENCE)
    assert client.details("menu").error_code == "PROVIDER_NOT_READY"
    tokens.append("renewed")
    assert [client.received.get(timeout=PATIENCE).kind for _ in range(2)] == ["error", "ready"]
    assert TOKEN not in f"{raised.value} {caplog.text} {client!r} {vars(client)}"


def test_a_refusal_before_the_wait_does_not_end_it(node, connect):
    node.token = "other"
    client = connect(node)
    with pytest.raises(bandera.UnauthorizedError):
        client.wait_until_ready(PATIENCE)
    node.token = TOKEN
    assert client.wait_until_ready(PATIENCE) == "live"


def test_a_timeout_names_the_cause(node, connect):
    client = connect(node, token=lambda: 1 / 0)
    next_event(client, "error")
    with pytest.raises(TimeoutError, match="ZeroDivisionError"):
        client.wait_until_ready(0)


def test_an_unknown_authority_is_rejected(secure_node, connect):
    with pytest.raises(bandera.UnauthorizedError, match="not trusted"):
        connect(secure_node).wait_until_ready(PATIENCE)


def test_tunnels_through_a_proxy(secure_node, certificate, connect):
    def copy(source, target):
        with suppress(OSError):
            while data := source.recv(65_536):
                target.sendall(data)

    with socket.create_server(("127.0.0.1", 0)) as proxy, socket.create_connection(secure_node.server_address) as upstream:
        url = f"http://ana:p%40ss@127.0.0.1:{proxy.getsockname()[1]}"
        client = connect(secure_node, ca_file=certificate, proxy=url, discover=False, usage=False)
        with proxy.accept()[0] as downstream:
            head = downstream.recv(65_536).decode()
            assert head.startswith(f"CONNECT 127.0.0.1:{secure_node.server_port} ") and "Basic YW5hOnBAc3M=" in head
            assert TOKEN not in head
            downstream.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
            for ends in (downstream, upstream), (upstream, downstream):
                threading.Thread(target=copy, args=ends, daemon=True).start()
            assert client.wait_until_ready(PATIENCE) == "live"
            client.close()


def test_exceptions_bypass_the_proxy():
    proxy = Proxy.parse("proxy.example:3128", " .inner.example, a.example:8443")
    urls = [
        "https://x.inner.example",
        "https://inner.example",
        "https://a.example:8443",
        "http://b.example",
        "https://winner.example",
    ]
    assert [proxy.serves(parse_url(url)) for url in urls] == [False, False, False, False, True]


def test_a_listener_that_raises_or_blocks_harms_nothing(node, connect):
    client, release = connect(node), threading.Event()
    client.add_listener(lambda event: 1 / 0)
    client.add_listener(lambda event: release.wait())
    client.wait_until_ready(PATIENCE)
    for key in "ab":
        client.wait_for_revision(node.put(flag(key)), PATIENCE)
        assert next_event(client, "changed").flags == (key,)
    release.set()


def test_a_slow_listener_learns_that_it_missed_events():
    subscription = Subscription(lambda: None)
    for revision in range(2000):
        subscription.put(bandera.Event(bandera.EventKind.CHANGED, revision, ("a",)))
    assert [event.flags for event in iter(subscription.take, None)] == [(), *[("a",)] * 1024]


def test_uses_the_time_of_the_cluster_and_warns_of_expiry(node, connect):
    node.hello = {"time_ms": 1000, "expires_ms": 3 * 86_400_000}
    node.put(flag("sale", end_date="1971-01-01"))
    client = connect(node)
    assert isinstance(next_event(client, "error").error, bandera.ExpiringError)
    client.wait_until_ready(PATIENCE)
    assert client.is_enabled("sale")


def test_takes_the_flags_of_a_stale_node_until_it_recovers(node, connect):
    node.hello = {"stale": True}
    client = connect(node)
    assert (client.wait_until_ready(PATIENCE), client.details("menu").reason) == ("stale", "STALE")
    node.hello = {}
    node.send(event("heartbeat", stale=False))
    next_event(client, "ready")
    assert client.details("menu").reason == "STATIC"


def test_a_stale_node_leads_to_a_current_one(node, secure_node, certificate, connect):
    node.hello, node.neighbors = {"stale": True}, [{"id": 2, "web_url": secure_node.url}]
    client = connect(node, ca_file=certificate)
    assert (client.wait_until_ready(PATIENCE), client.node.url) == ("live", secure_node.url)


def test_a_home_node_that_answers_late_does_not_take_the_client_back(node, connect):
    home = FakeNode([flag("menu")])
    home.hello = {"region": "CO"}
    with home.changed:
        client = connect(home, node, region="CO", home_stable_for=3600)
        client.wait_until_ready(PATIENCE)
        client.wait_for_revision(node.put(flag("menu", enabled=False)), PATIENCE)
    # The node notices that the client has left its stream by sending to it.
    home.wait(lambda: home.streams)
    while not home.has_lost_client.wait(0.01):
        home.send(b":\n")
        assert client.revision == 2
    assert (client.is_enabled("menu"), client.node.url) == (False, node.url)
    home.stop()


def test_an_error_does_not_name_the_token_file():
    with pytest.raises(bandera.ConfigurationError, match="No such file") as error:
        bandera.Client("http://127.0.0.1:1", environment="acme/production", token_file=TOKEN)
    assert TOKEN not in str(error.value)


def test_a_later_level_is_an_error_only_for_its_flag(node, connect):
    node.put(flag("future", level=3, rules="new"))
    client = connect(node)
    assert isinstance(next_event(client, "error").error, bandera.UnsupportedLevelError)
    assert (client.details("future").error_code, client.is_enabled("menu")) == ("GENERAL", True)


def test_repeats_an_acknowledgement_that_reaches_another_node(node, connect):
    node.statuses["acknowledgements"] = [421, 421]
    connect(node)
    node.wait(lambda: len(node.posts["acknowledgements"]) >= 3)
    assert node.posts["acknowledgements"][:3] == [{"stream": "s", "revision": 1, "delay_ms": 0}] * 3


def test_repeats_a_report_unchanged_and_drops_a_rejected_one(node, connect):
    node.statuses["reports"] = [503, 401, 200, 400]
    client = connect(node)
    client.wait_until_ready(PATIENCE)
    for is_committed in True, False:
        client.is_enabled("menu")
        assert client.flush(PATIENCE) is is_committed
    first, *repeated, rejected = node.posts["reports"]
    assert repeated == [first, first] and rejected["id"] != first["id"]
    assert isinstance(next_event(client, "error").error, bandera.UsageError) and client.dropped == 1


def test_a_closed_client_keeps_its_flags_and_ends_its_threads(node, connect):
    before = set(threading.enumerate())
    with connect(node) as client:
        client.wait_until_ready(PATIENCE)
    for thread in set(threading.enumerate()) - before:
        if thread.name.startswith("bandera") and thread.is_alive():
            thread.join(PATIENCE)
            assert not thread.is_alive()
    assert (client.details("menu").reason, client.node) == ("STALE", None)
    with pytest.raises(bandera.ClosedError):
        client.wait_for_revision(9)


def test_asyncio(node, connect):
    async def collect(events):
        return [event.kind async for event in events]

    async def main():
        async with connect(node) as client:
            assert await client.wait_until_ready_async(PATIENCE) == "live"
            with pytest.raises(bandera.TimedOutError):
                await client.wait_for_revision_async(2, 0)
            waiting, cancelled = (asyncio.create_task(client.wait_for_revision_async(each, None)) for each in (2, 3))
            kinds = asyncio.create_task(collect(client.events()))
            await asyncio.sleep(0)
            cancelled.cancel()
            node.put(flag("menu", enabled=False))
            await waiting
            assert not client.is_enabled("menu")
            assert await client.flush_async(PATIENCE) and node.count() == 1
        return await kinds

    assert asyncio.run(main()) == ["ready", "changed"]


def test_changes_cannot_add_flags_without_a_limit(node, connect, monkeypatch):
    monkeypatch.setattr("bandera._stream.connection._DEFINITIONS_MAX", 0)
    client = connect(node)
    client.wait_until_ready(PATIENCE)
    events = queue.SimpleQueue()
    client.add_listener(events.put)
    node.put(flag("more"))
    while (event := events.get(timeout=PATIENCE)).error is None:
        pass
    assert "more than 0 flags" in str(event.error)


def test_the_variable_adds_authorities_and_the_option_replaces_them(secure_node, certificate, connect, monkeypatch, tmp_path):
    other = tmp_path / "other.pem"
    options = "-x509 -newkey ed25519 -nodes -subj /CN=other"
    subprocess.run(["openssl", "req", *options.split(), "-keyout", other, "-out", other], check=True, capture_output=True)
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    monkeypatch.setenv("BANDERA_CA", str(other))
    with bandera.Client.from_environment(urls=secure_node.url, environment="acme/production", token=TOKEN) as client:
        assert client.wait_until_ready(PATIENCE) == "live"
    with pytest.raises(bandera.UnauthorizedError, match="check ca_file"):
        connect(secure_node, ca_file=other).wait_until_ready(PATIENCE)


def test_ranges_bypass_the_proxy():
    proxy = Proxy.parse("proxy.example", "127.0.0.1/8, fd00::/8, 10.0.0.0/99")
    hosts = ["127.1.2.3:8443", "[fd00::1]", "10.0.0.1", "a.example"]
    assert [proxy.serves(parse_url(f"https://{host}")) for host in hosts] == [False, False, True, True]


def test_a_dead_proxy_is_named(secure_node, connect):
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{reserved.getsockname()[1]}"
        message = str(next_event(connect(secure_node, proxy=f"http://ana:secret@{address}"), "error").error)
    assert f"the proxy {address} failed" in message and "secret" not in message


def test_the_application_is_named_by_the_option_or_a_variable():
    variables = {"BANDERA_APPLICATION": "b", "OTEL_SERVICE_NAME": "c"}
    cases = [("a", variables), (None, variables), (None, variables | {"BANDERA_APPLICATION": " "}), (None, {})]
    assert [application_name(*case) for case in cases] == ["a", "b", "c", ""]


def test_an_async_listener_runs_on_its_loop_or_on_a_new_one(node, connect):
    client, loops = connect(node), queue.SimpleQueue()

    async def listen(event):
        await asyncio.sleep(0)
        loops.put((event.kind, asyncio.get_running_loop()))

    async def main():
        client.add_listener(listen)
        assert (await asyncio.to_thread(loops.get, timeout=PATIENCE))[1] is asyncio.get_running_loop()

    asyncio.run(main())
    client.wait_until_ready(PATIENCE)
    node.put(flag("other"))
    while loops.get(timeout=PATIENCE)[0] != "changed":
        pass


def test_flags_age_during_a_suspension(node, connect, monkeypatch):
    client, wall = connect(node), time.time
    client.wait_until_ready(PATIENCE)
    # The node accepts no stream, and the client's threads publish nothing.
    with node.changed, client._sessions.current()._connection._condition:
        node.flags["menu"] = flag("menu", enabled=False)
        monkeypatch.setattr("bandera._age.time", SimpleNamespace(monotonic=time.monotonic, time=lambda: wall() + 3600))
        assert (client.state, client.details("menu").reason) == ("stale", "STALE")
    assert client.wait_until_ready(PATIENCE) == "live" and not client.is_enabled("menu")


def test_a_periodic_report_that_cannot_be_kept_waits_for_its_commit(node, connect, monkeypatch):
    monkeypatch.setattr("bandera._usage.uncommitted._REPORTS_MAX", 0)
    connect(node, report_interval=0.01).is_enabled("menu")
    node.wait(lambda: node.posts["reports"])
    assert node.posts["reports"][0]["wait_for_commit"]
