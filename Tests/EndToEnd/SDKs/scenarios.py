"""Plays the cases of Tests/SDK/Conformance/scenarios, whose README describes the steps."""

import json
import re
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

import pytest

from drivers import ANA, Driver, DriverError
from modeled import ModeledCluster
from programs import LANGUAGES, PATIENCE, ROOT, eventually
from scripted import ENVIRONMENT, TOKEN

# Longer than a driver has for its answer, so that a wait that must end early cannot pass by its timeout.
FOREVER = {"timeout_ms": 10 * PATIENCE * 1000}
DEFAULT_MEMBERS = dict.fromkeys(["ready", "revision", "provider"], FOREVER)
DEFAULT_MEMBERS |= dict.fromkeys(["details", "provider_details"], {"flag": "a", "context": ANA, "default": "default"})


def cases(slow):
    """Values for a test's parameter `scenario`: each language with each case."""
    found = [
        (f"{path.stem}-{name}", "slow" if slow else path.stem, case)
        for path in sorted((ROOT / "Tests/SDK/Conformance/scenarios").glob("*.json"))
        for name, case in json.loads(path.read_bytes()).items()
        if case.get("slow", False) == slow
    ]
    assert found
    return [
        pytest.param((language, case), id=f"{language}-{name}", marks=pytest.mark.part(part))
        for name, part, case in found
        for language in LANGUAGES
        if language not in case.get("except", [])
    ]


def matches(pattern, value, variables):
    """Whether a value fits a pattern. Adds new variables to `variables`."""
    match pattern:
        case {"$not": other}:
            return not matches(other, value, dict(variables))
        case {"$regex": expression}:
            return isinstance(value, str) and re.fullmatch(expression, value, re.DOTALL) is not None
        case dict():
            return isinstance(value, dict) and all(matches(part, value.get(name), variables) for name, part in pattern.items())
        case list():
            return isinstance(value, list) and all(any(matches(part, each, variables) for each in value) for part in pattern)
        case str() if pattern.startswith("$"):
            return value is not None and variables.setdefault(pattern, value) == value
    return pattern == value


class Play:
    """One case with one driver."""

    def __init__(self, sdk, log, cluster, folder):
        self.sdk, self.log, self.cluster, self.folder = sdk, log, cluster, folder
        self.log_start = log.stat().st_size
        self.variables = {f"${name}": server.url for name, server in cluster.servers.items()}
        self.marked_at = time.monotonic()
        self.answer = None

    def run(self, steps):
        for number, step in enumerate(steps, 1):
            try:
                self.take(step)
            except (AssertionError, DriverError) as error:
                requests = "\n".join(str(request)[:700] for request in self.cluster.requests[-8:])
                story = f"last answer: {self.answer}\nlast requests:\n{requests}\nlog:\n{self.logged()[-2000:]}"
                raise type(error)(f"step {number}, {json.dumps(step)}: {error}\n{story}") from None

    def take(self, step):
        match step:
            case {"do": command, "until": pattern, **members}:
                eventually(lambda: self.call(command, members, pattern))
            case {"do": command, **members}:
                pattern = members.pop("answer", {})
                assert self.call(command, members, pattern), "another answer"
            case {"begin": command, **members}:
                self.send(command, members)
            case {"answer": pattern}:
                assert self.receive(pattern), "another answer"
            case {"set": name, **settings}:
                self.cluster.configure(name, settings)
            case {"cut": name}:
                self.cluster.servers[name].cut()
            case {"write": value}:
                self.cluster.write(value, step.get("urgent", False))
            case {"freeze": True}:
                self.sdk.freeze()
            case {"freeze": False}:
                self.sdk.thaw()
            case {"sleep_ms": milliseconds}:
                time.sleep(milliseconds / 1000)
            case {"mark": True}:
                self.marked_at = time.monotonic()
            case {"request": pattern}:
                request = eventually(lambda: self.requests(pattern)[step.get("number", 1) - 1 :])[0]
                assert (request["time"] - self.marked_at) * 1000 >= step.get("not_before_ms", 0), "too early"
            case {"no_request": pattern}:
                assert not (found := self.requests(pattern)), found
            case {"committed": counts}:
                assert (found := self.committed()) == counts, found
            case {"logged_once": text}:
                eventually(lambda: text in self.logged())
                assert sum(text in line for line in self.logged().splitlines()) == 1, "logged again"
            case {"saved": name}:
                eventually((self.folder / name).exists)
            case _:
                raise AssertionError("unknown step")

    def settings(self, members):
        urls = [server.url for server in self.cluster.servers.values() if server.settings["configured"]]
        cache = {"cache": str(self.folder / members["cache"])} if "cache" in members else {}
        return {"urls": urls, "environment": ENVIRONMENT, "token": TOKEN} | members | cache

    def send(self, command, members):
        if command == "start":
            members, self.sdk.heard = self.settings(members), []
        elif "settings" in members:
            members = members | {"settings": self.settings(members["settings"])}
        self.sdk.send(command, **DEFAULT_MEMBERS.get(command, {}) | members)

    def receive(self, pattern):
        self.answer = self.sdk.receive(may_fail=True)
        if "events" in self.answer:
            self.sdk.heard += self.answer["events"] or []
            self.answer = Counter(event["kind"] for event in self.sdk.heard)
        return pattern == "any" or self.fits({"failure": None} | pattern, self.answer)

    def call(self, command, members, pattern):
        self.send(command, members)
        return self.receive(pattern)

    def fits(self, pattern, value):
        """Only a match of the whole pattern sets variables."""
        variables = dict(self.variables)
        if is_match := matches(pattern, value, variables):
            self.variables = variables
        return is_match

    def requests(self, pattern):
        return [each for each in list(self.cluster.requests) if each["time"] >= self.marked_at and self.fits(pattern, each)]

    def committed(self):
        """The counts that would survive a crash of the servers."""
        pattern = {"kind": "report", "status": 200, "body": {"wait_for_commit": True}}
        counts = Counter()
        for report in {each["body"]["id"]: each["body"] for each in self.requests(pattern)}.values():
            for row in report.get("usage") or []:
                counts[row["flag"]] += row["counts"].get("evaluations", 0)
            for row in report.get("failures") or []:
                counts[f"{row['flag']} {row['code']}"] += row["count"]
        return dict(counts)

    def logged(self):
        return self.log.read_bytes()[self.log_start :].decode(errors="replace")


class Lane:
    """A thread that plays cases one after another, with one driver for as long as they pass."""

    def __init__(self, language):
        self.language = language
        self.thread = ThreadPoolExecutor(1)
        self.log = tempfile.NamedTemporaryFile()
        self.sdk = None

    def submit(self, case):
        return self.thread.submit(self.play, case)

    def finish(self):
        """Ends the driver after the submitted cases."""
        self.thread.submit(self.discard_driver)

    def close(self):
        self.thread.shutdown(cancel_futures=True)
        self.discard_driver()
        self.log.close()

    def discard_driver(self):
        if self.sdk:
            self.sdk.kill()
        self.sdk = None

    def play(self, case):
        for _ in range(case.get("attempts", 1) - 1):
            with suppress(AssertionError):
                return self.attempt(case)
        return self.attempt(case)

    def attempt(self, case):
        self.sdk = self.sdk or Driver(self.language, log=self.log)
        cluster = ModeledCluster(case.get("servers", {"first": {}}), case.get("region_map", []))
        with tempfile.TemporaryDirectory() as folder:
            try:
                Play(self.sdk, Path(self.log.name), cluster, Path(folder)).run(case["steps"])
                cluster.heal()
                self.sdk.call("close", may_fail=True)
            except Exception:
                self.discard_driver()
                raise
            finally:
                cluster.heal()
                cluster.close()
