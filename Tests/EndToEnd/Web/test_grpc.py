"""gRPC with stock clients, and the examples of Clients/GRPC.md."""

import contextlib
import importlib
import json
import queue
import re
import shutil
import signal
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest
from google.protobuf import descriptor_pool
from google.rpc import error_details_pb2

from cluster import HOME, HOST, NODES, WEB_TOKEN, Client, wait_until
from operated import Cluster
from rpc import MODULES, Code, WatchesStub, WatchStep, api, channel, example, failure, following, grpc, signed, stubs
from test_groups import WEB as GROUP_WEB, Group, host

# After rpc, which configures the library.
from grpc_health.v1 import health_pb2, health_pb2_grpc
from grpc_reflection.v1alpha.proto_reflection_descriptor_database import ProtoReflectionDescriptorDatabase
from grpc_status import rpc_status

OPERATOR = signed(WEB_TOKEN)
ACME = {"organization": "acme", "environment": "production"}
Health = health_pb2.HealthCheckResponse


def creation(place, key, **fields):
    flag = {"key": key, "enabled": True, "status": "FLAG_STATUS_ACTIVE", "rollout": 100_000} | fields
    return api.WriteRequest(create_flag={"environment": place, "definition": flag})


def detail(error, kind):
    """The detail of an error that has this type."""
    found = kind()
    assert any(each.Unpack(found) for each in rpc_status.from_call(error).details)
    return found


@pytest.fixture
def connection():
    with channel(NODES[0]) as connection:
        yield connection


@pytest.fixture
def flags(connection):
    return stubs.FlagsStub(connection)


@pytest.fixture
def single(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        cluster.variables["BANDERA_ENVIRONMENT"] = "acme/production"
        yield cluster


def populate(cluster, **options):
    for path in ("organizations/acme", "environments/acme/production"):
        assert cluster.http.put(f"{cluster.api}/{path}", json={}, **options).ok


@pytest.mark.skipif(not shutil.which("grpcurl"), reason="grpcurl comes from conda-forge: install micromamba")
def test_the_grpcurl_example():
    output = subprocess.check_output(["bash", "-ec", example("sh")], text=True, timeout=120)
    assert "bandera.v1.Flags\n" in output and "grpc.health.v1.Health\n" in output and "peer" not in output
    assert "message EvaluateRequest {\n  // " in output
    assert "variation" in json.loads(output[output.rindex("\n{\n") :])["evaluation"]


def test_reflection_describes_what_protoc_does(connection):
    database = ProtoReflectionDescriptorDatabase(connection)
    pool = descriptor_pool.DescriptorPool(database)
    services = {name: pool.FindServiceByName(name) for name in database.get_services()}
    for name, service in api.DESCRIPTOR.services_by_name.items():
        assert list(services[f"bandera.v1.{name}"].methods_by_name) == list(service.methods_by_name)
    assert services["bandera.v1.Watches"].methods_by_name["Watch"].client_streaming
    with pytest.raises(KeyError):
        pool.FindMessageTypeByName("bandera.peer.v1.LogCommand")


def test_a_response_names_its_node_and_request(flags, place, organization):
    revision = flags.Write(creation(place, "named"), **OPERATOR).revision
    request = api.ListFlagsRequest(environment=place, at_least=revision)
    listed, call = flags.List.with_call(request, **signed(WEB_TOKEN, ("x-request-id", "mine-1")))
    assert "named" in [flag.key for flag in listed.flags]
    assert {("x-request-id", "mine-1"), ("bandera-node", "1")} <= set(call.initial_metadata())
    metrics = organization.operator.get("/metrics").text
    assert int(re.search(r'bandera_http_responses_total\{door="grpc",code="200"\} (\d+)', metrics)[1]) >= 2


def test_writes_of_other_libraries(flags, place):
    unset = api.WriteRequest(create_flag={"environment": place, "definition": {"key": "bare"}})
    assert "FlagStatus is not set" in failure(flags.Write, unset, **OPERATOR).details()
    own = api.WriteRequest(record_usage={})
    assert failure(flags.Write, own, **OPERATOR).code() == Code.PERMISSION_DENIED

    marker = f"unknown to {place['organization']}".encode()
    unset.create_flag.definition.status = "FLAG_STATUS_DRAFT"
    # Field 999, which no node knows, comes first; the reason precedes the command.
    parts = [b"\xba\x3e", bytes([len(marker)]), marker, api.WriteRequest(reason=marker[::-1]).SerializeToString()]
    with channel(NODES[0]) as connection:
        write = connection.unary_unary("/bandera.v1.Flags/Write", response_deserializer=api.WriteResponse.FromString)
        call = signed(WEB_TOKEN, ("idempotency-key", place["organization"]))
        first, again = (write(b"".join(parts) + unset.SerializeToString(), **call) for _ in range(2))
    assert again.replayed and again.revision == first.revision

    def stored():
        content = b""
        for path in HOME.glob("*-1/**/*"):
            with contextlib.suppress(FileNotFoundError, IsADirectoryError):
                content += path.read_bytes()
        return marker[::-1] in content and content

    assert marker not in wait_until(stored, 60)


def test_errors_have_details(flags, place):
    error = failure(flags.Get, api.GetFlagRequest(environment=place, key="missing"), **OPERATOR)
    assert error.code() == Code.NOT_FOUND and "missing" in error.details()
    info = detail(error, error_details_pb2.ErrorInfo)
    assert info.domain == "bandera" and "NOT_FOUND" in info.reason
    for options in ({"timeout": 60}, signed("unknown")):
        assert failure(flags.List, api.ListFlagsRequest(environment=place), **options).code() == Code.UNAUTHENTICATED


def test_a_rollback_waits_for_the_acknowledgement_and_a_stop_ends_streams(single):
    single.start()
    populate(single)
    (node,), call, steps = single.nodes, signed(single.http.token), queue.Queue()
    with channel(node.web) as connection, ThreadPoolExecutor() as pool:
        stubs.FlagsStub(connection).Write(creation(ACME, "risky"), **call)
        health = health_pb2_grpc.HealthStub(connection)
        assert health.List(health_pb2.HealthListRequest(), timeout=60).statuses.keys() >= {"", "bandera.v1.Flags"}
        assert failure(health.Check, health_pb2.HealthCheckRequest(service="other"), timeout=60).code() == Code.NOT_FOUND
        statuses = health.Watch(health_pb2.HealthCheckRequest(), timeout=120)
        next(each for each in statuses if each.status == Health.SERVING)

        watches = WatchesStub(connection)
        wrong = watches.Watch(iter([WatchStep(acknowledgement={"revision": 1})]), **call)
        assert failure(list, wrong).code() == Code.INVALID_ARGUMENT
        steps.put(WatchStep(start={"environment": ACME}))
        try:
            events = watches.Watch(iter(steps.get, None), **call)
            following(events, "snapshot")
            rollback = pool.submit(single.json, "flag emergency-rollback risky --wait 30s")
            changes = following(events, "changes").changes
            assert changes.changes[0].is_urgent and not rollback.done()
            steps.put(WatchStep(acknowledgement={"revision": changes.revision}))
            assert [each["acknowledged"] for each in rollback.result()["deliveries"]] == [1]

            node.process.send_signal(signal.SIGTERM)
            assert detail(failure(list, events), error_details_pb2.ErrorInfo).reason == "SHUTTING_DOWN"
        finally:
            steps.put(None)
        assert next(statuses).status == Health.NOT_SERVING
    assert node.process.wait(60) == 0


def test_a_node_that_is_cut_off_says_so(tmp_path):
    with Cluster(tmp_path, 2) as cluster, channel(cluster.nodes[0].web) as connection:
        cluster.start()
        populate(cluster)
        flags, call = stubs.FlagsStub(connection), signed(cluster.http.token)
        events = flags.Watch(api.WatchRequest(environment=ACME), **call)
        following(events, "snapshot")
        cluster.nodes[1].kill()
        error = failure(list, events)
        assert detail(error, error_details_pb2.ErrorInfo).reason == "NODE_BEHIND"
        assert detail(error, error_details_pb2.RetryInfo).retry_delay.ToMilliseconds() > 0
        assert ("bandera-stale", "true") in flags.List.with_call(api.ListFlagsRequest(environment=ACME), **call)[1].initial_metadata()
        assert health_pb2_grpc.HealthStub(connection).Check(health_pb2.HealthCheckRequest()).status == Health.NOT_SERVING


def test_a_waiting_node_is_unavailable(tmp_path):
    with Group(tmp_path) as group, channel(f"{host(0)}:{GROUP_WEB}") as connection:
        group.start(0)
        group.await_answer(0, "waiting for the other members", port=GROUP_WEB)
        health = health_pb2_grpc.HealthStub(connection)
        assert health.Check(health_pb2.HealthCheckRequest(), timeout=60).status == Health.NOT_SERVING
        error = failure(stubs.TenancyStub(connection).WhoAmI, api.WhoAmIRequest(), timeout=60)
        assert error.code() == Code.UNAVAILABLE and "waiting for" in error.details()


def test_client_certificates(single):
    (node,) = single.nodes
    settings = json.loads(node.config.read_text())
    settings["client_threads"] = 1
    settings["web"] |= {"certificate": "node-1.pem", "key": "node-1-key.pem"}
    node.config.write_text(json.dumps(settings))
    node.start()
    wait_until(lambda: node.logged("node serves"), 60)
    single.json("certificates issue operator bea --directory pki")
    single.json("certificates init --cluster acme-flags --directory foreign")
    single.json("certificates issue operator bea --directory foreign")

    def connect(folder):
        files = ("ca.pem", f"{folder}/operator-bea-key.pem", f"{folder}/operator-bea.pem")
        return channel(node.web, credentials=grpc.ssl_channel_credentials(*((single.folder / name).read_bytes() for name in files)))

    def is_asked(protocols):
        command = ["openssl", "s_client", "-connect", node.web, "-alpn", protocols, "-msg"]
        output = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, timeout=60).stdout
        assert b"ALPN protocol: h2" in output
        return b"CertificateRequest" in output

    assert is_asked("h2") and not is_asked("h2,http/1.1")
    request = api.WhoAmIRequest()
    with connect("pki") as own, connect("foreign") as foreign:
        who = stubs.TenancyStub(own).WhoAmI
        assert who(request, timeout=60).actor == "operator/bea"
        assert who(request, **signed(single.http.token)).actor == "operator/web"
        assert failure(who, request, metadata=[("x-forwarded-for", HOST)], timeout=60).code() == Code.UNAUTHENTICATED
        assert failure(stubs.TenancyStub(foreign).WhoAmI, request, timeout=60).code() == Code.UNAUTHENTICATED
        assert stubs.TenancyStub(foreign).WhoAmI(request, **signed(single.http.token)).actor == "operator/web"

        single.json("organization create acme")
        single.json("environment create acme/production")
        request_of_watch = api.WatchRequest(environment=ACME)
        events = stubs.FlagsStub(own).Watch(request_of_watch, timeout=60)
        # A change for several connections leaves in one batch.
        watches = [events, *(stubs.FlagsStub(each).Watch(request_of_watch, **signed(single.http.token)) for each in (own, foreign))]
        assert all(following(each, "snapshot") for each in watches)
        revision = stubs.FlagsStub(own).Write(creation(ACME, "batched"), timeout=60).revision
        assert [following(each, "changes").changes.revision for each in watches] == [revision] * 3
        single.json("certificates revoke pki/operator-bea.pem")
        assert detail(failure(list, events), error_details_pb2.ErrorInfo).reason == "CERTIFICATE_REVOKED"
    with connect("pki") as again:
        assert failure(stubs.TenancyStub(again).WhoAmI, request, timeout=60).code() == Code.UNAVAILABLE


def test_http_requests_work_with_prior_knowledge():
    command = ["curl", "-s", "--http2-prior-knowledge", "-w", "%{http_version}", f"http://{NODES[0]}/livez"]
    assert subprocess.check_output(command, timeout=60) == b"ok\n2"
    assert Client().get("/livez").text == "ok\n"


def test_a_repeated_sequence_reports_no_effects(place):
    with channel(NODES[0]) as connection:
        flags = stubs.FlagsStub(connection)
        flags.Write(creation(place, "sequenced"), **OPERATOR)
        session = flags.Write(api.WriteRequest(open_session={}), **OPERATOR).revision
        change = {"environment": place, "key": "sequenced", "patch": {"enabled": False}}
        first, again = (flags.Write(api.WriteRequest(session=session, sequence=1, update_flag=change), **OPERATOR) for _ in range(2))
    assert first.effects and not first.replayed
    assert again.replayed and again.revision == first.revision and not again.effects


def test_a_plain_report_counts(place):
    def report(**fields):
        return stubs.UsageStub(connection).Report(api.UsageReport(environment=place, wait_for_commit=True, **fields), **OPERATOR)

    with channel(NODES[0]) as connection:
        stubs.FlagsStub(connection).Write(creation(place, "reported"), **OPERATOR)
        ana = {"context": {"targeting_key": "ana"}}
        receipt = report(units=[ana | {"events": [{"name": "error", "flag": "reported"}]}])
        for wrong in ({"client": 9}, {"units": [ana | {"counts": [{"name": "clicks", "flag": "reported", "count": 1}]}]}):
            with pytest.raises(grpc.RpcError) as refusal:
                report(**wrong)
            assert refusal.value.code() == Code.INVALID_ARGUMENT
    url = f"/api/v1/environments/{place['organization']}/production/metrics?flag=reported&at_least={receipt.revision}"
    (metrics,) = Client(WEB_TOKEN).get(url).json()["metrics"]
    assert [variation["errors"] for variation in metrics["variations"]] == [1]


def test_raw_events_are_reported_and_listed(place):
    messages, services = MODULES["events"], importlib.import_module("bandera.client.v1.events_pb2_grpc")
    units = [{"context": {"targeting_key": "eva"}, "events": [{"name": "order"}]}]
    with channel(NODES[0]) as connection:
        events = services.EventsStub(connection)
        events.PutSettings(messages.PutEventSettingsRequest(environment=place, days=1), **OPERATOR)
        stubs.UsageStub(connection).Report(api.UsageReport(environment=place, wait_for_commit=True, units=units), **OPERATOR)
        page = events.List(messages.RawEventsRequest(environment=place, user="eva"), **OPERATOR)
    assert [(event.name, event.count) for event in page.events] == [("order", 1)]
