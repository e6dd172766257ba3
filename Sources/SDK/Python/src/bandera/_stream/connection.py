"""Keeps a stream open: carries out the plan, and publishes what arrives."""

from __future__ import annotations

import logging
import math
import time
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from functools import partial
from random import Random

from .._age import SILENCE_MAX, Contact
from .._errors import CutOffError, Error, ExpiringError, ProtocolError, UnavailableError
from .._evaluation.ruleset import Ruleset, Update
from .._files.last_known_good import LastKnownGood
from .._network.backoff import BACKOFF_MAX
from .._network.channel import Channel, Network
from .._process import log, log_under_lock, spawn_worker
from .._settings import ClusterSettings
from .._store import Absence, Store
from .._threads import Condition
from .._types import Node, State
from .candidates import parse_topology
from .clock import Corrector
from .plan import Dial, Plan, Probe, Wait
from .receiver import Heartbeat, Receiver, UnusableEditError, heartbeat_of
from .standby import Standby
from .stream import Stream
from .trouble import Trouble

# A child may be about to close all its file descriptors, as daemons do, or to run another program.
_DELAY_AFTER_FORK = 0.1
_WAIT_MAX = 60.0
_DEFINITIONS_MAX = 250_000
_DAY_MS = 86_400_000
_EXPIRY_NOTICE_DAYS = 14
_CUT_OFF = CutOffError("the node is cut off from its cluster")


class Connection:
    """One thread runs the plan, and each dial, stream and probe has another. They share all state under one lock.

    For the plan, the stream of a stale node is no connection. It stays open until another node answers, or its own recovers.
    """

    def __init__(
        self, settings: ClusterSettings, network: Network, store: Store, cache: LastKnownGood | None, parent: Connection | None
    ) -> None:
        self._settings = settings
        self._network = network
        self._store = store
        self._cache = cache
        self._corrector = Corrector()
        self._plan = Plan(
            settings.urls,
            settings.region,
            discover=settings.discover,
            home_stable_for=settings.home_stable_for,
            random=Random(),
            known=parent._nodes if parent else map(Node, [*settings.urls, *(cache.nodes if cache else ())]),
        )
        self._nodes: list[Node] = self._plan.nodes
        self._condition = Condition()
        self._standby = Standby(network, self._standby_choices)
        self._stream: Stream | None = None
        self._trouble = Trouble()
        self._is_stopped = False
        self._snapshots = 0
        self._needs_snapshot = False
        """Set from an unusable edit until the next snapshot."""
        self._malformed_after: int | None = None
        """The revision at which a malformed event was told, until the stream has got past it."""
        self._days_told: int | None = None
        self._expires: int | None = None
        self._start_at = time.monotonic() + (_DELAY_AFTER_FORK if parent else 0)
        self._hurried_at = -math.inf
        self._live_since = math.inf
        store.on_wait = self._hurry

    @property
    def node(self) -> Node | None:
        """The node of the stream."""
        stream = self._stream
        return None if stream is None else stream.node

    def urls(self) -> list[str]:
        """Returns the URLs of all known nodes: the connected one, and then the best first."""
        return [node.url for node in self._nodes]

    def quiet_until(self) -> float:
        """Returns the time until which routine requests wait after a failover."""
        return self._plan.quiet_until

    def start(self) -> None:
        """Starts to connect."""
        spawn_worker("connection", self._run)
        if self._settings.discover or len(self._settings.urls) > 1:
            spawn_worker("standby", self._standby.run)

    @contextmanager
    def leaving(self, deadline: float) -> Iterator[None]:
        """Tells the cluster during a block that the client is closing, and then ends the stream."""
        with self._condition:
            self._is_stopped = True
            self._store.retire()
            self._standby.stop()
            self._condition.notify()
            if acknowledger := self._stream.acknowledger if self._stream else None:
                acknowledger.stop(is_leaving=True)
        try:
            yield
            if acknowledger:
                acknowledger.ended.wait(deadline - time.monotonic())
        finally:
            with self._condition:
                self._replace_stream(None)

    def _hurry(self) -> None:
        """The program has begun to wait for current flags, or for a revision."""
        with self._condition:
            now, stream = time.monotonic(), self._stream
            self._start_at = self._plan.quiet_until = -math.inf
            if stream and stream.heard_at.age() >= SILENCE_MAX:
                # The socket's own timeout does not count a suspension.
                stream.interrupt()
            elif stream and stream.is_stale and stream.has_published:
                self._failed(stream.node.url, _CUT_OFF)
            elif stream and stream.acknowledger:
                stream.acknowledger.ask()
            if not self._store.view.is_current:
                self._hurried_at = now
                self._plan.hurry()
            self._condition.notify()

    def _standby_choices(self) -> list[str]:
        with self._condition:
            return self._plan.standby_choices()

    def _run(self) -> None:
        with self._condition:
            while not self._is_stopped:
                fresh_for, now = self._store.announce_age(), time.monotonic()
                action = self._plan.next(now, self._standby.url) if now >= self._start_at else Wait(self._start_at)
                self._nodes = self._plan.nodes
                if isinstance(action, Wait):
                    self._condition.wait(min(action.until - now, fresh_for, _WAIT_MAX))
                else:
                    self._perform(action, now)

    def _perform(self, action: Dial | Probe, now: float) -> None:
        work = self._follow if isinstance(action, Dial) else self._probe
        try:
            spawn_worker(type(action).__name__.lower(), partial(work, action.url))
        except RuntimeError:
            # The process has too many threads, or is exiting.
            if isinstance(action, Dial):
                self._plan.failed(action.url, now)
            else:
                self._plan.probed(action.url, None, now)

    def _probe(self, url: str, headers: Mapping[str, str] | None = None) -> None:
        topology, round_trip = None, None
        try:
            with closing(Channel(self._network, url)) as channel:
                response = channel.request("GET", self._settings.topology_path, headers=headers)
            if response.status == 200 and "nodes" in response.document:
                topology, round_trip = parse_topology(response.document, self._settings.region, url), response.seconds
        except (ArithmeticError, Error, ValueError) as error:
            log(logging.DEBUG, "No topology from %s: %s", url, str(error))
        finally:
            with self._condition:
                self._plan.probed(url, round_trip, time.monotonic())
                if topology is not None:
                    self._plan.learned(topology)
                    self._nodes = self._plan.nodes
                    # A wait must not end before the new nodes were tried.
                    self._store.explain(self._trouble.absence(self.urls()))
                    if self._cache:
                        self._cache.remember(self.urls())
                self._condition.notify()

    def _follow(self, url: str) -> None:
        snapshots, base = self._snapshots, None if self._needs_snapshot else self._store.view.ruleset
        stream = Stream(self._network, url, base.event_id if base else None, self._standby.take(url))
        cause: Error = UnavailableError("the node ended the stream")
        try:
            self._read(stream, snapshots, base)
        except Error as error:
            cause = error
        except Exception as error:
            log(logging.DEBUG, "The stream of %s failed", url, exc_info=True)
            cause = UnavailableError(f"the stream failed with {type(error).__name__}")
        stream.close()
        with self._condition:
            if not self._is_stopped:
                self._ended(stream, cause)
                self._condition.notify()

    def _read(self, stream: Stream, snapshots: int, base: Ruleset | None) -> None:
        hello, events = stream.open()
        with self._condition:
            receiver = self._adopt(stream, hello, snapshots, base)
            self._condition.notify()
        if receiver is None:
            return
        if stream.is_stale and stream.id is not None and self._settings.discover:
            # A node that is cut off names the other nodes only to the clients that it serves.
            self._probe(stream.node.url, {"Bandera-Stream": stream.id})
        for event in events:
            heartbeat = heartbeat_of(event)
            receiver.receive(event)
            with self._condition, self._store.lock:
                if self._stream is not stream:
                    return
                if self._is_stopped:
                    # The stream stays open until the node knows that the client is leaving.
                    continue
                if heartbeat is not None:
                    self._heard(stream, heartbeat)
                if update := receiver.take(is_stale=stream.is_stale):
                    self._publish(stream, update)
                elif stream.has_published and not stream.is_stale:
                    self._mark_current(stream, self._store.view.announced)

    def _adopt(self, stream: Stream, hello: Heartbeat, snapshots: int, base: Ruleset | None) -> Receiver | None:
        """Makes a stream that has answered the current one, if it is wanted.

        `snapshots` is their number at the dial, and `base` is the ruleset that the stream resumes.
        """
        stream.has_answered = True
        if self._is_stopped:
            return None
        url, now = stream.node.url, time.monotonic()
        if hello.node is not None:
            self._plan.identified(stream.node)
        if stream.is_stale:
            self._plan.failed(url, now)
        elif snapshots != self._snapshots:
            # Another stream has won the race, and the snapshot of this one can be older.
            self._plan.abandoned(url)
            return None
        ruleset = self._store.view.ruleset
        if stream.is_stale and (ruleset is not None or self._stream is not None):
            self._failed(url, _CUT_OFF)
        if not (self._stream is None if stream.is_stale else self._plan.connected(url, now)):
            return None
        self._replace_stream(stream)
        stream.start_acknowledger(self._store.wanted_revision)
        self._expires = hello.expires
        self._heard(stream, hello, is_hello=True)
        log_under_lock(logging.INFO, "Connected to %s", url)
        has_advanced = ruleset is not None and ruleset.event_id != stream.last_event_id
        floor = ruleset.revision if ruleset and has_advanced else 0
        return Receiver(
            self._settings.environment, has_flags=ruleset is not None, floor=floor, segments=base.segments if base else None
        )

    def _heard(self, stream: Stream, heartbeat: Heartbeat, *, is_hello: bool = False) -> None:
        if heartbeat.time:
            error = heartbeat.time - self._store.now()
            self._store.clock_offset += self._corrector.correction(error, time.monotonic(), is_hello=is_hello)
        self._check_expiry()
        if heartbeat.is_stale == stream.is_stale:
            return
        stream.is_stale = heartbeat.is_stale
        if stream.is_stale:
            self._plan.disconnected(time.monotonic())
            self._mark_interrupted()
            self._failed(stream.node.url, _CUT_OFF)
        else:
            self._plan.connected(stream.node.url, time.monotonic())
        self._condition.notify()

    def _check_expiry(self) -> None:
        days = None if not self._expires else max(0, (self._expires - self._store.now()) // _DAY_MS)
        if days != self._days_told:
            self._days_told = days
            self._store.resolve("expiry")
            if days is not None and days < _EXPIRY_NOTICE_DAYS:
                self._store.report("expiry", ExpiringError(f"the token expires in less than {days + 1} day(s); issue a new one"))

    def _publish(self, stream: Stream, update: Update) -> None:
        ruleset, state, _ = self._store.view
        if ruleset and not update.is_snapshot and len(ruleset.flags) + len(ruleset.segments) > _DEFINITIONS_MAX:
            raise ProtocolError(f"there are more than {_DEFINITIONS_MAX} flags and segments")
        contact = None if stream.is_stale else self._contact(stream)
        if self._store.publish(update, State.LIVE if contact else State.STALE, contact):
            self._end_quiet()
            if self._cache:
                self._cache.schedule_save()
        self._snapshots += update.is_snapshot
        self._needs_snapshot &= not update.is_snapshot
        stream.has_published = True
        if stream.is_stale:
            self._failed(stream.node.url, _CUT_OFF)
        else:
            if stream.acknowledger:
                stream.acknowledger.published(update, self._plan.quiet_until)
            self._mark_current(stream, state)

    def _end_quiet(self) -> None:
        if self._plan.quiet_until != -math.inf:
            self._plan.quiet_until = -math.inf
            self._condition.notify()

    def _contact(self, stream: Stream) -> Contact:
        return Contact(stream.heard_at, self._settings.stale_after, is_streaming=True)

    def _mark_current(self, stream: Stream, state_before: State) -> None:
        """An up-to-date node has sent an event, and the client has its flags."""
        self._store.set_state(State.LIVE, self._contact(stream))
        now, has_recovered = time.monotonic(), False
        if state_before is not State.LIVE:
            self._condition.notify()
        if self._live_since == math.inf:
            self._live_since, self._trouble = now, Trouble()
            self._store.explain(Absence())
            self._standby.schedule(max(self._plan.quiet_until - now, 0))
            has_recovered = self._store.resolve("connection")
        # A node can send the same malformed event after every reconnection.
        if self._malformed_after is not None and (
            self._store.view.revision != self._malformed_after or now - self._live_since >= BACKOFF_MAX
        ):
            self._malformed_after = None
            has_recovered |= self._store.resolve("protocol")
        if has_recovered and state_before is State.LIVE:
            self._store.announce_state()

    def _mark_interrupted(self) -> None:
        """No up-to-date node is sending changes."""
        self._live_since = math.inf
        self._store.lose_stream()

    def _replace_stream(self, stream: Stream | None) -> None:
        """In a move, the flags stay current: the new stream has answered while the old one was open."""
        previous, self._stream, self._live_since = self._stream, stream, math.inf
        if stream is None:
            self._mark_interrupted()
        if previous is not None:
            previous.interrupt()

    def _ended(self, stream: Stream, cause: Error) -> None:
        url, now = stream.node.url, time.monotonic()
        if not stream.has_answered:
            self._plan.failed(url, now, stream.retry_after)
        elif stream is self._stream:
            log_under_lock(logging.INFO, "The stream of %s has ended: %s", url, str(cause))
            self._plan.disconnected(now)
            self._replace_stream(None)
        else:
            return
        if isinstance(cause, ProtocolError):
            self._needs_snapshot |= isinstance(cause, UnusableEditError)
            self._malformed_after = self._store.view.revision
            self._store.report("protocol", ProtocolError(f"{url}: {cause}"))
        elif stream.id is not None and isinstance(cause.__cause__, TimeoutError):
            self._store.report("connection", UnavailableError(f"{url}: the node has stopped responding"))
        if not stream.has_published:
            self._failed(url, cause, stream.dialed_at)
            if stream.dialed_at < self._hurried_at:
                self._plan.hurry()

    def _failed(self, url: str, cause: Error, began_at: float | None = None) -> None:
        """An attempt gave no current flags. That is no problem while another stream does."""
        if self._live_since != math.inf:
            return
        trouble, urls = self._trouble, self.urls()
        trouble.add(url, cause, began_at or time.monotonic())
        problem = trouble.problem(urls)
        if trouble.is_token_refused(urls) and self._store.view.announced is State.LIVE:
            self._store.set_state(State.STALE)
        self._store.explain(trouble.absence(urls))
        if problem is not None and (trouble.refusal is not None or self._malformed_after is None):
            self._store.report("connection", problem)
