"""Traces of the OpenTelemetry SDK for Python, with OpenFeature's tracing hook and its OFREP provider."""

import re
import time

import pytest
import requests
from google.rpc.status_pb2 import Status
from openfeature import api
from openfeature.contrib.provider.ofrep import OFREPProvider
from openfeature.evaluation_context import EvaluationContext
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest, ExportTraceServiceResponse
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.trace import SpanKind, StatusCode, use_span

from cluster import NODES
from monitoring import ROOT

PAGE = (ROOT / "Sources/Documentation/Clients/OpenTelemetry.md").read_text()
URL = f"http://{NODES[0]}"


@pytest.fixture(params=["none", "gzip"])
def tracing(request, monkeypatch, client):
    """A tracer provider that the manual's example has set up."""
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_COMPRESSION", request.param)
    provider, example = TracerProvider(), {}
    exec(re.search(r"```python\n(.*?)```", PAGE, re.S)[1], example)
    example["report_to_bandera"](provider, URL, client.token)
    yield provider
    api.clear_hooks()
    provider.shutdown()


def test_each_request_counts_once_with_its_latency_and_failure(organization, client, tracing):
    key = f"traced-{time.time_ns()}"
    organization.create_flag(key)
    organization.catch_up()
    headers = {"Authorization": f"Bearer {client.token}"}
    api.set_provider_and_wait(OFREPProvider(URL, headers_factory=lambda: headers), key)
    flags, tracer = api.get_client(key), tracing.get_tracer("shop")
    for number in range(8):
        start = time.time_ns() - 250_000_000
        request = tracer.start_span("GET /", kind=SpanKind.SERVER, start_time=start)
        request.set_attribute("bandera.context.company", "globex")
        with use_span(request), tracer.start_as_current_span("price"):
            assert flags.get_boolean_value(key, False, EvaluationContext(f"u{number}", {"company": "globex"}))
        if number % 2:
            # The child span goes into an earlier batch than its request.
            assert tracing.force_flush()
        if number < 2:
            request.set_status(StatusCode.ERROR)
        request.end(start + 250_000_000)
    assert tracing.force_flush()
    revision = client.change("POST", f"{URL}{organization.environment}/observations", {"wait_for_commit": True})["revision"]
    answer = organization.operator.get(f"{organization.environment}/metrics", params={"flag": key, "at_least": revision}).json()
    (flag,) = answer["metrics"]
    assert (flag["usage_count"], flag["error_rate"]) == (8, 0.25)
    assert [row["latency_ms"] for row in flag["variations"] if row["variation"] == "on"] == [250]


def test_answers_are_the_messages_of_otlp(client):
    def export(body):
        headers = {"Authorization": f"Bearer {client.token}", "Content-Type": "application/x-protobuf"}
        response = requests.post(f"{URL}/v1/traces", data=body, headers=headers, timeout=60)
        assert response.headers["Content-Type"] == "application/x-protobuf"
        return response.status_code, response.content

    assert export(b"") == (200, b"")
    status, body = export(b"\x0a\x05")
    assert (status, Status.FromString(body).code) == (400, 3)
    event = {"name": "feature_flag", "attributes": [{"key": "feature_flag.key", "value": {"string_value": "a"}}]}
    without_id = ExportTraceServiceRequest(resource_spans=[{"scope_spans": [{"spans": [{"events": [event]}]}]}])
    status, body = export(without_id.SerializeToString())
    assert (status, ExportTraceServiceResponse.FromString(body).partial_success.rejected_spans) == (200, 1)
