"""The driver's provider, under OpenFeature's own SDK."""

from openfeature import api
from openfeature.evaluation_context import EvaluationContext
from openfeature.track import TrackingEventDetails

from bandera.openfeature import BanderaProvider


def context_of(context):
    attributes = dict(context or {})
    return EvaluationContext(attributes.pop("targetingKey", None), attributes)


class DrivenProvider:
    def __init__(self, flags, timeout):
        self.provider = BanderaProvider(flags, timeout=timeout)

    def initialize(self):
        api.set_provider_and_wait(self.provider)

    def shutdown(self):
        api.shutdown()

    def status(self):
        client = api.get_client()
        return client.get_provider_status().name if client.provider is self.provider else "NOT_READY"

    def details(self, flag, default, context):
        return api.get_client().get_string_details(flag, default, context_of(context))

    def track(self, event, context, value, fields):
        api.get_client().track(event, context_of(context), TrackingEventDetails(value, fields))
