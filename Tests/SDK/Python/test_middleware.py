"""The middleware for ASGI and WSGI, with a real client."""

import asyncio
import contextvars
import io
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from wsgiref.util import FileWrapper

import pytest

import bandera
from bandera.middleware import ASGIMiddleware, WSGIMiddleware
from bandera.testing import InMemoryFlags
from fakes import PATIENCE, flag

PHASE = {"id": 1, "experiment": 1, "events": ["evaluation", "error", "$eligible_error", "latency"]}
SUCCESS = {"evaluations": 1, "latencies": 1}
FAILURE = SUCCESS | {"errors": 1}


class Clock:
    seconds = 0

    def perf_counter(self):
        return self.seconds


@pytest.fixture(autouse=True)
def clock(monkeypatch):
    """The clock of requests, which only a test advances."""
    monkeypatch.setattr("bandera._usage.requests.time", clock := Clock())
    return clock


@pytest.fixture
def flags(node, connect):
    node.flags["search"] = flag("search", release=1, phase=PHASE)
    node.receipt = {"keep_events": True}
    client = connect(node)
    client.wait_until_ready(PATIENCE)
    return client


@pytest.fixture
def rows(node, flags):
    """Flushes, and returns the rows of one member of the reports."""

    def rows(member):
        assert flags.flush(PATIENCE) and flags.dropped == 0
        return [row for report in node.reports() for row in report.get(member, [])]

    return rows


@pytest.fixture
def counts(rows):
    """Returns the counts of the usage that has these members, without the sum of latencies."""

    def counts(**members):
        total = sum((Counter(row["counts"]) for row in rows("usage") if members.items() <= row.items()), Counter())
        return {name: count for name, count in total.items() if name != "latency_microseconds"}

    return counts


def user(request):
    return {"targetingKey": request.get("user", "ana")}


def start(status=200):
    return {"type": "http.response.start", "status": status}


def body(more_body=False):
    return {"type": "http.response.body", "body": b"text", "more_body": more_body}


async def call_asgi(app, incoming="http.request", **scope):
    sent = []

    async def receive():
        return {"type": incoming}

    async def send(message):
        sent.append(message)

    await app({"type": "http"} | scope, receive, send)
    return sent


def serve_asgi(handler, flags, context=user, **options):
    async def app(scope, receive, send):
        await send(start(handler() or 200))
        await send(body())

    return asyncio.run(call_asgi(ASGIMiddleware(app, flags, context, **options)))[0]["status"]


def serve_wsgi(handler, flags, context=user, **options):
    def app(environ, start_response):
        start_response(f"{handler() or 200} Status", [])
        return [b"text"]

    statuses = []
    assert WSGIMiddleware(app, flags, context, **options)({}, lambda status, _: statuses.append(status)) == [b"text"]
    return int(statuses[0][:3])


@pytest.fixture(params=[serve_asgi, serve_wsgi])
def serve(request):
    """Runs a function that returns a status as the handler of one request, and returns the status of the response."""
    return request.param


def reading(flags, status=200):
    return lambda: flags.is_enabled("search") and status


@pytest.mark.parametrize(("status", "expected"), [(200, SUCCESS), (499, SUCCESS), (500, FAILURE)])
def test_the_status_decides_about_the_error(serve, flags, counts, status, expected):
    assert serve(reading(flags, status), flags) == status
    assert counts() == counts(flag="search", variant="on") == expected


def test_an_exception_is_an_error_and_passes(serve, flags, counts):
    with pytest.raises(ZeroDivisionError):
        serve(lambda: flags.is_enabled("search") / 0, flags)
    assert counts() == FAILURE


def test_each_flag_and_context_counts_once(serve, flags, counts):
    def handler():
        for key in ["search", "menu", "missing"] * 3:
            flags.is_enabled(key)
            flags.details(key, {"company": "globex"})
        flags.all_values()

    serve(handler, flags)
    assert counts(flag="search", company="globex") == counts(flag="menu", company="globex") == SUCCESS
    assert counts() == {"evaluations": 4, "latencies": 4}


def test_events_belong_to_the_read_after_a_rollback(serve, node, flags, rows, counts):
    context = {"targetingKey": "ana"}

    def handler():
        flags.is_enabled("search")
        flags.wait_for_revision(node.put(flag("search", enabled=False)), PATIENCE)
        flags.track("click", flag="search")
        context.clear()
        return 500

    serve(handler, flags, lambda _: context)
    assert counts() == counts(variant="on") == FAILURE | {"clicks": 1}
    observed = [(row["unit"], row.get("event")) for row in rows("observations")]
    assert observed == [("ana", None), ("ana", "latency"), ("ana", "error"), ("ana", "$eligible_error")]
    kept = [(row["name"], row["variant"], row["user"]) for row in rows("events")]
    assert kept == [(name, "on", "ana") for name in ["evaluation", "click", "latency", "error"]]


@pytest.mark.parametrize(("key", "members"), [("search", {}), ("menu", {"release": 1, "phase": PHASE})])
def test_a_read_counts_once_if_a_phase_ends_or_begins(node, flags, counts, key, members):
    def handler():
        flags.is_enabled(key)
        flags.wait_for_revision(node.put(flag(key, **members)), PATIENCE)
        flags.is_enabled(key)

    serve_wsgi(handler, flags)
    assert counts() == SUCCESS


def test_reads_for_different_units_stay_apart(node, flags, rows):
    flags.wait_for_revision(node.put(flag("search", release=1, phase=PHASE, bucket_by="team")), PATIENCE)
    serve_wsgi(lambda: all(flags.is_enabled("search", {"team": team}) for team in "aba") and 200, flags)
    assert sorted((row["unit"], row["count"]) for row in rows("observations")) == [("a", 1), ("a", 1), ("b", 1), ("b", 1)]


def test_a_hanging_request_is_reported_once_while_it_hangs(serve, node, flags, counts, clock):
    def handler():
        flags.is_enabled("search")
        clock.seconds += 6
        node.wait(lambda: node.count("errors"))
        flags.is_enabled("search")

    assert serve(handler, flags, timeout=5) == 200
    assert counts() == FAILURE and node.count("latency_microseconds") == 5_000_000


def test_the_default_timeout_leaves_time_to_report_before_gunicorn_kills_the_worker(node, flags, counts, clock):
    def handler():
        flags.is_enabled("search")
        clock.seconds += 20

    serve_wsgi(handler, flags)
    assert counts() == FAILURE and node.count("latency_microseconds") == 20_000_000


def test_the_latency_is_the_duration(serve, node, flags, counts, clock):
    def handler():
        clock.seconds += 19.5
        flags.is_enabled("search")

    serve(handler, flags)
    assert counts() == SUCCESS and node.count("latency_microseconds") == 19_500_000


def test_the_application_can_decide_what_an_error_is(serve, flags, counts):
    for status in (429, 503):
        serve(reading(flags, status), flags, lambda _, status=status: {"plan": status}, is_error=lambda status, _: status == 429)
    assert (counts(plan="429"), counts(plan="503")) == (FAILURE, SUCCESS)


@pytest.mark.parametrize("context", [lambda request: request["missing"], lambda _: "ana"])
def test_functions_that_fail_leave_the_response_alone(serve, flags, counts, caplog, context):
    assert serve(reading(flags, 503), flags, context, is_error=lambda *_: 1 / 0) == 503
    assert counts() == FAILURE
    assert "'context' failed" in caplog.text and "'is_error' failed" in caplog.text


@pytest.mark.parametrize("options", [{"timeout": 0}, {"timeout": "long"}, {"context": {}}, {"is_error": None}, {"flags": None}])
def test_an_invalid_argument_is_named(options):
    with pytest.raises(bandera.ConfigurationError, match=f"^{next(iter(options))}: "):
        WSGIMiddleware(print, **{"flags": InMemoryFlags(), "context": user} | options)


def test_the_context_is_only_that_of_the_request(serve):
    flags = InMemoryFlags()
    with bandera.use_context({"company": "globex"}):
        serve(lambda: flags.track("order"), flags)
        flags.track("order")
    assert [event.context for event in flags.tracked] == [{"targetingKey": "ana"}, {"company": "globex"}]


def test_another_client_is_not_measured(serve, node, connect, flags, counts):
    serve(reading(flags, 500), connect(node))
    assert counts() == {"evaluations": 1}


def test_a_request_notes_a_limited_number_of_reads(flags, counts):
    serve_wsgi(lambda: all(flags.is_enabled("menu", {"targetingKey": number}) for number in range(1010)) and 200, flags)
    assert counts() == {"evaluations": 1010, "latencies": 1000}


def test_threads_of_a_request_count_once(flags, counts):
    def handler():
        with ThreadPoolExecutor(4) as pool:
            for _ in range(50):
                pool.submit(contextvars.copy_context().run, flags.is_enabled, "search")

    serve_wsgi(handler, flags)
    assert counts() == SUCCESS


def test_concurrent_requests_stay_apart(flags, rows):
    async def context(scope):
        await asyncio.sleep(0)
        return user(scope)

    async def app(scope, receive, send):
        await asyncio.to_thread(flags.is_enabled, "search")
        await send(start(500 if scope["user"] % 2 else 200))

    async def main():
        await asyncio.gather(*(call_asgi(ASGIMiddleware(app, flags, context), user=number) for number in range(20)))

    asyncio.run(main())
    assert sorted(int(row["unit"]) for row in rows("observations") if row.get("event") == "error") == list(range(1, 20, 2))


class HandlerError(Exception):
    pass


@pytest.mark.parametrize(
    ("kind", "steps", "expected"),
    [
        pytest.param("http", [start(), body(True), "wait", body()], SUCCESS, id="long stream"),
        pytest.param("http", [start(), "wait", body()], FAILURE, id="hangs before the first chunk"),
        pytest.param("http", [start(), body(True), HandlerError], FAILURE, id="broken stream"),
        pytest.param("http", [start(), body(), "read", HandlerError], SUCCESS | {"evaluations": 2}, id="background task"),
        pytest.param("http", [], FAILURE, id="no response"),
        pytest.param("http", ["disconnect"], SUCCESS, id="no response to a client that has left"),
        pytest.param(
            "http", ["disconnect", start(500), body(), HandlerError], SUCCESS, id="exception about a client that has left"
        ),
        pytest.param("http", ["disconnect", "wait"], FAILURE, id="hangs after the client has left"),
        pytest.param("http", [asyncio.CancelledError], FAILURE, id="cancelled"),
        pytest.param("http", [start(), body(True), asyncio.CancelledError], FAILURE, id="cancelled stream"),
        pytest.param("http", ["disconnect", asyncio.CancelledError], SUCCESS, id="cancelled after the client has left"),
        pytest.param("http", [start(500), "disconnect"], FAILURE, id="fails before the client leaves"),
        pytest.param(
            "websocket", [{"type": "websocket.accept"}, "wait", "disconnect", HandlerError], SUCCESS, id="long WebSocket"
        ),
        pytest.param("websocket", [{"type": "websocket.accept"}, HandlerError], FAILURE, id="broken WebSocket"),
        pytest.param("websocket", [{"type": "websocket.close"}], SUCCESS, id="refused WebSocket"),
        pytest.param("lifespan", [], {"evaluations": 1}, id="lifespan"),
    ],
)
def test_the_ends_of_asgi_requests(flags, counts, clock, kind, steps, expected):
    async def app(scope, receive, send):
        for step in ["read", *steps]:
            if step == "read":
                flags.is_enabled("search")
            elif step == "wait":
                clock.seconds += 30
            elif step == "disconnect":
                await receive()
            elif isinstance(step, dict):
                await send(step)
            else:
                raise step

    with suppress(HandlerError, asyncio.CancelledError):
        sent = asyncio.run(call_asgi(ASGIMiddleware(app, flags, user), f"{kind}.disconnect", type=kind))
        assert sent == [step for step in steps if isinstance(step, dict)]
    assert counts() == expected


def test_the_timeout_of_an_outer_middleware_is_an_error(flags, counts):
    async def app(scope, receive, send):
        flags.is_enabled("search")
        await asyncio.Event().wait()

    with pytest.raises(asyncio.TimeoutError):
        asyncio.run(asyncio.wait_for(call_asgi(ASGIMiddleware(app, flags, user)), 0.01))
    assert counts() == FAILURE


@pytest.mark.parametrize("messages", [[], [start(500), body()]])
def test_a_request_whose_client_has_left_has_the_status_499(flags, messages):
    async def app(scope, receive, send):
        await receive()
        for message in messages:
            await send(message)
        raise HandlerError

    results = []
    with pytest.raises(HandlerError):
        asyncio.run(call_asgi(ASGIMiddleware(app, flags, user, is_error=lambda *end: results.append(end)), "http.disconnect"))
    assert results == [(499, None)]


def test_a_send_that_fails_is_no_error(flags, counts):
    async def app(scope, receive, send):
        await send(start(reading(flags)()))

    async def send(message):
        raise BrokenPipeError

    with pytest.raises(BrokenPipeError):
        asyncio.run(ASGIMiddleware(app, flags, user)({"type": "http"}, None, send))
    assert counts() == SUCCESS


@pytest.mark.parametrize(("ending", "expected"), [("complete", SUCCESS), ("client leaves", SUCCESS), ("breaks", FAILURE)])
def test_a_wsgi_stream_is_a_part_of_its_request(flags, rows, counts, clock, ending, expected):
    closed = []

    def app(environ, start_response):
        start_response("200 OK", [])
        try:
            yield b""
            yield b"on" if flags.is_enabled("search") else b"off"
            clock.seconds += 30
            if ending == "breaks":
                raise HandlerError
        finally:
            closed.append(flags.is_enabled("search"))

    response = WSGIMiddleware(app, flags, user)({}, lambda *_: None)
    chunks = iter(response)
    assert [next(chunks), next(chunks)] == [b"", b"on"]
    with suppress(HandlerError):
        assert ending == "client leaves" or list(chunks) == []
    response.close()
    assert closed == [True] and counts() == expected
    assert {row["unit"] for row in rows("observations")} == {"ana"}


def test_a_wsgi_stream_that_hangs_before_its_first_chunk_is_an_error(node, flags, counts, clock):
    def chunks():
        flags.is_enabled("search")
        clock.seconds += 30
        node.wait(lambda: node.count("errors"))
        yield b"late"

    def app(environ, start_response):
        start_response("200 OK", [])
        return chunks()

    assert list(WSGIMiddleware(app, flags, user)({}, lambda *_: None)) == [b"late"]
    assert counts() == FAILURE


def test_a_wsgi_stream_can_begin_with_write(flags, counts, clock):
    def app(environ, start_response):
        start_response(f"{reading(flags)()} OK", [])(b"text")
        clock.seconds += 30
        return []

    written = []
    WSGIMiddleware(app, flags, user)({}, lambda *_: written.append)
    assert written == [b"text"] and counts() == SUCCESS


def test_a_wsgi_server_gets_its_file_wrapper_back(flags, counts):
    wrapper = FileWrapper(io.BytesIO())
    app = WSGIMiddleware(lambda *_: flags.is_enabled("search") and wrapper, flags, user)
    assert app({"wsgi.file_wrapper": FileWrapper}, None) is wrapper
    assert counts() == SUCCESS


def test_a_wsgi_websocket_is_not_measured(flags, counts):
    WSGIMiddleware(lambda *_: flags.is_enabled("search") and [], flags, user)({"HTTP_UPGRADE": "WebSocket"}, None)
    assert counts() == {"evaluations": 1}
