"""A provider for OpenFeature. It needs the package `openfeature-sdk`.

Example::

    api.set_provider_and_wait(BanderaProvider(bandera.Client.from_environment()))
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from openfeature.evaluation_context import EvaluationContext
from openfeature.event import ProviderEventDetails
from openfeature.exception import ErrorCode, GeneralError
from openfeature.flag_evaluation import FlagResolutionDetails, FlagValueType, Reason
from openfeature.provider import AbstractProvider, Metadata
from openfeature.track import TrackingEventDetails

from ._errors import CacheError, Error, ExpiringError, UnsupportedLevelError, UsageError
from ._flags import Flags
from ._types import Context, Details, Event, EventKind, State

__all__ = ["BanderaProvider"]

# These do not interrupt the delivery of flags, so they leave the provider's status alone.
_WARNINGS = (CacheError, ExpiringError, UnsupportedLevelError, UsageError)


class BanderaProvider(AbstractProvider):
    """Evaluates flags with a client, forwards its events, and tracks events."""

    def __init__(self, flags: Flags, *, timeout: float | None = 10) -> None:
        """Takes over a client, which OpenFeature's shutdown closes. `timeout` limits the wait for the first flags."""
        super().__init__()
        self._flags = flags
        self._timeout = timeout
        self._remove_listener: Callable[[], None] | None = None
        self._is_ready = False

    def get_metadata(self) -> Metadata:
        """Returns the provider's name."""
        return Metadata(name="Bandera")

    def initialize(self, evaluation_context: EvaluationContext) -> None:
        """Waits for flags. After a failure, the provider becomes ready as soon as they arrive."""
        try:
            # OpenFeature announces the end of this call itself.
            self._is_ready = self._flags.wait_until_ready(self._timeout) is State.LIVE
        except Error as error:
            raise GeneralError(str(error)) from error
        finally:
            self._remove_listener = self._remove_listener or self._flags.add_listener(self._forward)

    def shutdown(self) -> None:
        """Closes the client, which sends its last report."""
        if self._remove_listener:
            self._remove_listener()
        self._flags.close()

    def resolve_boolean_details(
        self, flag_key: str, default_value: bool, evaluation_context: EvaluationContext | None = None
    ) -> FlagResolutionDetails[bool]:
        """Evaluates a Boolean flag."""
        return _resolution(self._flags.boolean_details(flag_key, _context(evaluation_context), default=default_value))

    def resolve_string_details(
        self, flag_key: str, default_value: str, evaluation_context: EvaluationContext | None = None
    ) -> FlagResolutionDetails[str]:
        """Evaluates a string flag."""
        return _resolution(self._flags.string_details(flag_key, _context(evaluation_context), default=default_value))

    def resolve_integer_details(
        self, flag_key: str, default_value: int, evaluation_context: EvaluationContext | None = None
    ) -> FlagResolutionDetails[int]:
        """Evaluates a flag of whole numbers."""
        return _resolution(self._flags.integer_details(flag_key, _context(evaluation_context), default=default_value))

    def resolve_float_details(
        self, flag_key: str, default_value: float, evaluation_context: EvaluationContext | None = None
    ) -> FlagResolutionDetails[float]:
        """Evaluates a number flag."""
        return _resolution(self._flags.number_details(flag_key, _context(evaluation_context), default=default_value))

    def resolve_object_details(
        self,
        flag_key: str,
        default_value: Sequence[FlagValueType] | Mapping[str, FlagValueType],
        evaluation_context: EvaluationContext | None = None,
    ) -> FlagResolutionDetails[Sequence[FlagValueType] | Mapping[str, FlagValueType]]:
        """Evaluates a flag of objects or lists."""
        return _resolution(self._flags.object_details(flag_key, _context(evaluation_context), default=default_value))

    def track(
        self,
        tracking_event_name: str,
        evaluation_context: EvaluationContext | None = None,
        tracking_event_details: TrackingEventDetails | None = None,
    ) -> None:
        """Tracks an event. Built-in events, such as `error`, need the attribute `flag`. `variant` and `metadata` are optional."""
        details = tracking_event_details or TrackingEventDetails()
        flag, variant, metadata = map(details.attributes.get, ("flag", "variant", "metadata"))
        self._flags.track(
            tracking_event_name,
            _context(evaluation_context),
            flag=flag if isinstance(flag, str) else None,
            value=details.value,
            variant=variant if isinstance(variant, str) else None,
            metadata=metadata if isinstance(metadata, Mapping) else None,
        )

    def _forward(self, event: Event) -> None:
        if event.kind is EventKind.CHANGED:
            details = ProviderEventDetails(flags_changed=list(event.flags) or None, metadata={"revision": event.revision})
            self.emit_provider_configuration_changed(details)
        elif event.kind is EventKind.READY:
            if not self._is_ready:
                self._is_ready = True
                self.emit_provider_ready(ProviderEventDetails())
        elif event.kind is EventKind.STALE:
            self._is_ready = False
            self.emit_provider_stale(ProviderEventDetails())
        elif not isinstance(event.error, _WARNINGS):
            self._is_ready = False
            self.emit_provider_error(ProviderEventDetails(message=str(event.error), error_code=ErrorCode.GENERAL))


def _context(context: EvaluationContext | None) -> Context | None:
    if context is None:
        return None
    return {**context.attributes, "targetingKey": context.targeting_key} if context.targeting_key else context.attributes


def _resolution(details: Details[Any]) -> FlagResolutionDetails[Any]:
    return FlagResolutionDetails(
        value=details.value,
        variant=details.variant,
        # OpenFeature has no name for PREREQUISITE_FAILED, but allows any string.
        reason=Reason.__members__.get(details.reason.value, details.reason.value),
        error_code=None if details.error_code is None else ErrorCode[details.error_code.value],
        error_message=details.error_message,
        flag_metadata=details.flag_metadata,
    )
