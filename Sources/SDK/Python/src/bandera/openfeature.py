"""A provider for OpenFeature. It needs the package `openfeature-sdk`.

Example::

    api.set_provider_and_wait(BanderaProvider())
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, suppress
from functools import partial
from typing import Any

from openfeature import api
from openfeature.evaluation_context import EvaluationContext
from openfeature.event import EventDetails, ProviderEvent, ProviderEventDetails
from openfeature.exception import ErrorCode, GeneralError, ProviderFatalError, ProviderNotReadyError
from openfeature.flag_evaluation import FlagResolutionDetails, FlagValueType, Reason
from openfeature.provider import AbstractProvider, Metadata
from openfeature.track import TrackingEventDetails

from ._client import Client
from ._errors import Error, is_token_refused
from ._flags import Flags
from ._types import Context, Details, Event, EventKind, State

__all__ = ["BanderaProvider"]

_NAME = "Bandera"
_STATUS_EVENTS = {
    State.LIVE: ProviderEvent.PROVIDER_READY,
    State.CACHED: ProviderEvent.PROVIDER_STALE,
    State.STALE: ProviderEvent.PROVIDER_STALE,
}


class BanderaProvider(AbstractProvider):
    """Evaluates flags with a client, forwards its events, and tracks events."""

    def __init__(self, flags: Flags | Callable[[], Flags] = Client.from_environment, *, timeout: float | None = 10) -> None:
        """Creates a provider, which can be initialized again after a shutdown.

        Args:
            flags: A client, which the shutdown only flushes. Or a function that creates one, which the shutdown closes.
            timeout: The seconds for which the initialization waits for current flags.
        """
        super().__init__()
        self._source = flags
        self._flags = flags if isinstance(flags, Flags) else None
        self._timeout = timeout
        self._lock = threading.RLock()
        self._subscriptions: ExitStack | None = None
        """Present from the initialization until the shutdown."""
        self._status: ProviderEvent | None = None

    def get_metadata(self) -> Metadata:
        """Returns the provider's name."""
        return Metadata(name=_NAME)

    def initialize(self, evaluation_context: EvaluationContext) -> None:
        """Waits for flags. After a failure, the provider becomes ready as soon as they arrive."""
        with self._lock:
            self._unsubscribe()
            if self._flags is None and callable(self._source):
                self._flags = self._source()
            flags = self._client()
            subscriptions = self._subscriptions = ExitStack()
        status = None
        try:
            status = _STATUS_EVENTS.get(flags.wait_until_ready(self._timeout))
        except Error as error:
            raise (ProviderFatalError if is_token_refused(error) else GeneralError)(str(error)) from error
        finally:
            with self._lock:
                if self._subscriptions is subscriptions:
                    self._status = status
                    self._subscribe(flags, subscriptions)

    def shutdown(self) -> None:
        """Sends the counts so far, and closes the client if the provider has created it."""
        with self._lock:
            self._unsubscribe()
            flags = self._flags
            if flags is not self._source:
                self._flags = None
        if isinstance(self._source, Flags):
            self._source.flush()
        elif flags is not None:
            flags.close()

    def resolve_boolean_details(
        self, flag_key: str, default_value: bool, evaluation_context: EvaluationContext | None = None
    ) -> FlagResolutionDetails[bool]:
        """Evaluates a Boolean flag."""
        return _resolution(self._client().boolean_details(flag_key, _context(evaluation_context), default=default_value))

    def resolve_string_details(
        self, flag_key: str, default_value: str, evaluation_context: EvaluationContext | None = None
    ) -> FlagResolutionDetails[str]:
        """Evaluates a string flag."""
        return _resolution(self._client().string_details(flag_key, _context(evaluation_context), default=default_value))

    def resolve_integer_details(
        self, flag_key: str, default_value: int, evaluation_context: EvaluationContext | None = None
    ) -> FlagResolutionDetails[int]:
        """Evaluates a flag of whole numbers."""
        return _resolution(self._client().integer_details(flag_key, _context(evaluation_context), default=default_value))

    def resolve_float_details(
        self, flag_key: str, default_value: float, evaluation_context: EvaluationContext | None = None
    ) -> FlagResolutionDetails[float]:
        """Evaluates a number flag."""
        return _resolution(self._client().number_details(flag_key, _context(evaluation_context), default=default_value))

    def resolve_object_details(
        self,
        flag_key: str,
        default_value: Sequence[FlagValueType] | Mapping[str, FlagValueType],
        evaluation_context: EvaluationContext | None = None,
    ) -> FlagResolutionDetails[Sequence[FlagValueType] | Mapping[str, FlagValueType]]:
        """Evaluates a flag of objects or lists."""
        return _resolution(self._client().object_details(flag_key, _context(evaluation_context), default=default_value))

    def track(
        self,
        tracking_event_name: str,
        evaluation_context: EvaluationContext | None = None,
        tracking_event_details: TrackingEventDetails | None = None,
    ) -> None:
        """Tracks an event. Built-in events need the field `flag`, and can have `variant`. Other fields become metadata."""
        if (flags := self._flags) is None:
            return
        details = tracking_event_details or TrackingEventDetails()
        fields: dict[str, Any] = dict(details.attributes)
        flag, variant = fields.pop("flag", None), fields.pop("variant", None)
        metadata = fields or None
        if isinstance(fields.get("metadata"), Mapping):
            fields.update(fields.pop("metadata"))
        flags.track(
            tracking_event_name,
            _context(evaluation_context),
            flag=flag if isinstance(flag, str) else None,
            value=details.value,
            variant=variant if isinstance(variant, str) else None,
            metadata=metadata,
        )

    def _client(self) -> Flags:
        if (flags := self._flags) is None:
            raise ProviderNotReadyError("the provider is not initialized")
        return flags

    def _subscribe(self, flags: Flags, subscriptions: ExitStack) -> None:
        subscriptions.callback(flags.add_listener(self._forward))
        for status in ProviderEvent.PROVIDER_READY, ProviderEvent.PROVIDER_ERROR:
            api.add_handler(status, handler := partial(self._correct, status))
            subscriptions.callback(api.remove_handler, status, handler)

    def _unsubscribe(self) -> None:
        subscriptions, self._subscriptions = self._subscriptions, None
        if subscriptions is not None:
            # OpenFeature's shutdown may have removed the handlers.
            with suppress(ValueError):
                subscriptions.close()

    def _correct(self, status: ProviderEvent, details: EventDetails) -> None:
        """OpenFeature sets READY or ERROR itself after `initialize`, also if the flags are stale or have just arrived."""
        if details.provider_name == _NAME and "revision" not in details.metadata:
            self._announce(overwritten_by=status)

    def _announce(self, overwritten_by: ProviderEvent | None = None) -> None:
        with self._lock:
            if self._subscriptions is None:
                return
            flags = self._client()
            status = _STATUS_EVENTS.get(flags.state)
            if status is not None and status is not (overwritten_by or self._status):
                self._status = status
                self.emit(status, ProviderEventDetails(metadata={"revision": flags.revision}))

    def _forward(self, event: Event) -> None:
        if event.kind is EventKind.CHANGED:
            details = ProviderEventDetails(flags_changed=list(event.flags) or None, metadata={"revision": event.revision})
            self.emit_provider_configuration_changed(details)
        self._announce()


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
