"""The driver of Tests/SDK/Conformance/README.md for the Python SDK."""

import json
import logging
import sys
import time
from collections import deque
from decimal import Decimal

import bandera
from bandera._evaluation.evaluator import evaluate
from bandera._evaluation.ruleset import Ruleset, Update


def parse(text):
    """Reads JSON with integers of any length."""
    return json.loads(text, parse_int=lambda digits: int(Decimal(digits)))


def ruleset_of(document):
    update = Update(is_snapshot=True)
    update.add_all(document)
    return Ruleset().apply(update)[0]


class LastObservation:
    """A counter that keeps only the exposure."""

    observation = None

    def count_evaluation(self, flag, revision, variant, fields, observation, now):
        self.observation = observation


def check(ruleset, case):
    """Evaluates a case of the conformance suite, and returns its other members."""
    counter = LastObservation()
    outcome = evaluate(ruleset, case["flag"], case.get("context", {}), case.get("time", 0), counter)
    if outcome.error_code:
        return {"reason": outcome.reason, "error": outcome.error_code}
    result = {"value": outcome.value, "variant": outcome.variant, "reason": outcome.reason}
    if observation := counter.observation:
        result["exposure"] = {"unit": observation.unit, observation.kind: observation.detail}
    return result


def client_of(urls=(), cache=None, ca=None, stale_after_ms=15_000, home_stable_ms=5000, **options):
    timing = {"stale_after": stale_after_ms / 1000, "home_stable_for": home_stable_ms / 1000}
    return bandera.Client(urls, cache_file=cache, ca_file=ca, **timing, **options)


def answer_of(details):
    answer = {"variant": details.variant, "reason": details.reason, "error": details.error_code}
    return {"value": details.value} | {name: value for name, value in answer.items() if value is not None}


class Driver:
    """Has a method for each command."""

    def __init__(self):
        self.ruleset = None
        self.client = None
        self.provider = None
        self.received = deque()

    def do_load(self, **document):
        self.ruleset = ruleset_of(document)

    def do_check(self, cases):
        return {"results": [check(self.ruleset, case) for case in cases]}

    def do_start(self, **settings):
        self.do_close()
        self.client = client_of(**settings)
        received = self.received = deque()
        self.client.add_listener(lambda event: received.append((time.time_ns(), event)))

    def do_ready(self, timeout_ms):
        return {"state": self.client.wait_until_ready(timeout_ms / 1000)}

    def do_revision(self, revision, timeout_ms):
        self.client.wait_for_revision(revision, timeout_ms / 1000)

    def do_details(self, flag, context=None, default=None):
        # JSON has one type of numbers.
        getter = self.client.number_details if type(default) is int else self.client.details
        return answer_of(getter(flag, context, default=default))

    def do_track(self, event, context=None, flag=None, value=None, metadata=None):
        self.client.track(event, context, flag=flag, value=value, metadata=metadata)

    def do_flush(self):
        if not self.client.flush(30):
            raise bandera.TimedOutError("no node accepted the report")

    def do_status(self):
        client, node = self.client, self.client.node
        return {"state": client.state, "revision": client.revision, "url": node and node.url, "dropped": client.dropped}

    def do_events(self):
        events = []
        while self.received:
            time_ns, event = self.received.popleft()
            events.append({"kind": event.kind, "revision": event.revision, "time_ns": time_ns})
            if event.kind == "changed":
                events[-1]["flags"] = event.flags
            if event.error:
                events[-1] |= {"code": event.error.code, "message": str(event.error)}
        return {"events": events}

    def do_time(self, flag, contexts, seconds):
        is_enabled, batch = self.client.is_enabled, contexts * (1000 // len(contexts) + 1)
        count, start, end = 0, time.process_time_ns(), time.monotonic() + seconds
        while not count or time.monotonic() < end:
            for context in batch:
                is_enabled(flag, context)
            count += len(batch)
        return {"nanoseconds": (time.process_time_ns() - start) / count}

    def do_sign(self, key_file, environment, context, unsigned=None):
        # Few tests need these imports, and all would wait for them.
        from bandera.signing import ContextSigner

        return {"signature": ContextSigner(key_file).sign(context, environment, unsigned_attributes=unsigned)}

    def do_provider(self, timeout_ms, settings=None):
        from driven_provider import DrivenProvider

        self.provider = DrivenProvider(self.client if settings is None else lambda: client_of(**settings), timeout_ms / 1000)

    def do_provider_initialize(self):
        self.provider.initialize()

    def do_provider_shutdown(self):
        self.provider.shutdown()

    def do_provider_status(self):
        return {"status": self.provider.status()}

    def do_provider_details(self, flag, default, context=None):
        return answer_of(self.provider.details(flag, default, context))

    def do_provider_track(self, event, context=None, value=None, fields=None):
        self.provider.track(event, context, value, fields)

    def do_close(self):
        if self.provider:
            self.provider.shutdown()
        if self.client:
            self.client.close()


def main():
    logging.basicConfig(level=logging.WARNING)
    driver = Driver()
    for line in sys.stdin.buffer:
        try:
            command = parse(line)
            answer = getattr(driver, f"do_{command.pop('do')}")(**command) or {}
        except Exception as error:
            answer = {"failure": f"{getattr(error, 'code', type(error).__name__)}: {error}"}
        print(json.dumps(answer), flush=True)


if __name__ == "__main__":
    main()
