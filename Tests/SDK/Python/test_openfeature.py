"""The provider, with OpenFeature's own SDK."""

import queue

import pytest
from openfeature import api
from openfeature.evaluation_context import EvaluationContext
from openfeature.event import ProviderEvent
from openfeature.exception import ProviderFatalError
from openfeature.track import TrackingEventDetails

from bandera.openfeature import BanderaProvider
from bandera.testing import InMemoryFlags, RecordedEvent
from fakes import PATIENCE, TOKEN, flag


@pytest.fixture(autouse=True)
def shutdown():
    yield
    api.shutdown()


def handle(kind):
    """Returns a queue with the events of one kind."""
    events = queue.SimpleQueue()
    api.get_client().add_handler(kind, events.put)
    return events


def test_resolves_all_types_and_errors():
    flags = InMemoryFlags({"string": "dark", "number": 2, "object": {"a": [1]}})
    flags.set("boolean", True, where={"targetingKey": "ana", "plan": "PRO"})
    flags.define_flag(flag("second", prerequisites=[{"flag": "missing"}], owner="ana"))
    api.set_provider_and_wait(BanderaProvider(flags))
    client = api.get_client()
    details = client.get_boolean_details("boolean", False, EvaluationContext("ana", {"plan": "PRO"}))
    assert (details.value, details.reason) == (True, "TARGETING_MATCH")
    assert client.get_string_value("string", "") == "dark"
    assert repr((client.get_integer_value("number", 0), client.get_float_value("number", 0))) == "(2, 2.0)"
    assert client.get_object_value("object", {}) == {"a": [1]}
    details = client.get_boolean_details("second", True)
    assert (details.variant, details.reason, details.flag_metadata) == ("off", "PREREQUISITE_FAILED", {"owner": "ana"})
    assert [client.get_string_details(key, "").error_code.name for key in ("number", "x")] == ["TYPE_MISMATCH", "FLAG_NOT_FOUND"]


def test_tracks_events():
    api.set_provider_and_wait(BanderaProvider(flags := InMemoryFlags()))
    api.get_client().track("order", EvaluationContext("ana"), TrackingEventDetails(12.5))
    api.get_client().track("error", None, TrackingEventDetails(attributes={"flag": "menu", "variant": "on", "metadata": {}}))
    assert flags.tracked == [
        RecordedEvent("order", {"targetingKey": "ana"}, value=12.5),
        RecordedEvent("error", {}, "menu", variant="on", metadata={}),
    ]


def test_forwards_events_from_a_failed_start_to_a_lost_connection(node, connect):
    node.token = "other"
    with pytest.raises(ProviderFatalError, match="401"):
        api.set_provider_and_wait(BanderaProvider(connect(node, stale_after=0), timeout=PATIENCE))
    kinds = ProviderEvent.PROVIDER_READY, ProviderEvent.PROVIDER_CONFIGURATION_CHANGED, ProviderEvent.PROVIDER_STALE
    ready, changed, stale = map(handle, kinds)
    node.token = TOKEN
    ready.get(timeout=PATIENCE)
    node.put(flag("menu", enabled=False))
    assert changed.get(timeout=PATIENCE).flags_changed == ["menu"]
    errors = handle(ProviderEvent.PROVIDER_ERROR)
    node.token = "other"
    node.send(None)
    stale.get(timeout=PATIENCE)
    assert api.get_client().get_boolean_details("menu", True).reason == "STALE"
    node.token = TOKEN
    ready.get(timeout=PATIENCE)
    assert errors.empty()
