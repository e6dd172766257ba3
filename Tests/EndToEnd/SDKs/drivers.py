"""The SDKs' drivers, which Tests/SDK/Conformance/README.md describes."""

import json
import os
import re
import shlex
import signal
import socket
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from programs import PATIENCE, eventually, script

ANA = {"targetingKey": "ana"}
# The command of each driver that is not in Tests/SDK, by language.
EXTERNAL_COMMANDS = {}
ANSWER_BYTES_MAX = 256 << 20


class DriverError(Exception):
    """A driver broke the protocol, and cannot be used any more."""


def comparable(value):
    """JSON in which `null` members are absent, and `true` differs from 1."""
    if isinstance(value, dict):
        return {name: comparable(member) for name, member in value.items() if member is not None}
    if isinstance(value, list):
        return [comparable(element) for element in value]
    return (value,) if isinstance(value, bool) else value


def encoded(do, **members):
    """A command as a line of a driver's input."""
    return json.dumps({"do": do} | members).encode() + b"\n"


def of_kind(kind, events):
    return [event for event in events if event["kind"] == kind]


def freeze(process):
    """Returns when all threads of a child process have stopped."""
    process.send_signal(signal.SIGSTOP)
    os.waitid(os.P_PID, process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)


class Program:
    """A process whose standard input and output time out."""

    def __init__(self, command, variables, log=None):
        self.socket, theirs = socket.socketpair()
        with theirs:
            self.process = subprocess.Popen(command, stdin=theirs, stdout=theirs, stderr=log, env=variables)
        # The first answer can take a build.
        self.socket.settimeout(5 * PATIENCE)
        self.output = self.socket.makefile("rb")

    def memory(self, field):
        """`VmRSS` or its peak `VmHWM`, in MiB."""
        return int(re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{self.process.pid}/status").read_text())[1]) / 1024

    def freeze(self):
        freeze(self.process)

    def thaw(self):
        self.process.send_signal(signal.SIGCONT)

    def kill(self):
        self.process.kill()
        self.process.wait()
        self.output.close()
        self.socket.close()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()


class Driver(Program):
    def __init__(self, language, log=None, **variables):
        command = EXTERNAL_COMMANDS.get(language) or [str(script(language, "driver"))]
        try:
            super().__init__(command, os.environ | {"GORACE": "halt_on_error=1"} | variables, log)
        except OSError as error:
            advice = "Check its path, its permission to execute, and the #! line of a script."
            raise DriverError(f"Cannot start the driver {shlex.join(command)}: {error.strerror}. {advice}") from None
        self.language = language
        self.unanswered = 0
        self.last_command = None
        self.is_broken = False
        self.heard = []
        if "failure" in (answer := self.call("load", may_fail=True, flags=[], segments=[])):
            raise self.broken(f"failed with {answer['failure']!r}", "It must accept an empty ruleset.")

    def __repr__(self):
        return self.language

    def broken(self, problem, advice):
        """Kills the driver, and returns the error to raise."""
        self.is_broken = True
        self.kill()
        return DriverError(f'After the command "{self.last_command}", the {self.language} driver {problem}. {advice}')

    def ended(self):
        """The error for a driver whose output has ended."""
        try:
            status = self.process.wait(PATIENCE)
        except subprocess.TimeoutExpired:
            return self.broken("closed its standard output", "It must answer until its input ends.")
        cause = f"exited with status {status}" if status >= 0 else f"was ended by signal {-status}"
        return self.broken(cause, "See its standard error.")

    def transfer(self, operation, argument):
        """Reads or writes, and explains why that failed."""
        try:
            return operation(argument)
        except TimeoutError:
            advice = "It must read line by line, end each answer with a line feed, and flush its output."
            raise self.broken(f"did not answer in {self.socket.gettimeout():g} s", advice) from None
        except ConnectionError:
            raise self.ended() from None

    def send(self, do, **members):
        self.unanswered += 1
        self.last_command = do
        self.transfer(self.socket.sendall, encoded(do, **members))

    def receive(self, may_fail=False):
        if not (line := self.transfer(self.output.readline, ANSWER_BYTES_MAX)):
            raise self.ended()
        self.unanswered -= 1
        try:
            answer = json.loads(line)
        except (ValueError, RecursionError):
            answer = None
        if not isinstance(answer, dict):
            text = line[:200].decode(errors="replace").rstrip()
            raise self.broken(f"printed {text!r}", "An answer is a JSON object on one line. Write logs to standard error.")
        assert may_fail or "failure" not in answer, f'{self.language}: "{self.last_command}" failed: {answer["failure"]}'
        return answer

    def call(self, do, may_fail=False, **members):
        self.send(do, **members)
        return self.receive(may_fail)

    def call_many(self, lines):
        """Sends encoded commands without waiting for each answer, and returns the answers."""
        self.unanswered += len(lines)
        self.last_command = "(a batch)"
        with ThreadPoolExecutor(1) as writer:
            writer.submit(self.socket.sendall, b"".join(lines))
            return [self.receive() for _ in lines]

    def start(self, **settings):
        self.heard = []
        self.call("start", **settings)

    def ready(self):
        return self.call("ready", timeout_ms=PATIENCE * 1000)["state"]

    def reach(self, revision):
        self.call("revision", revision=revision, timeout_ms=PATIENCE * 1000)

    def status(self):
        return self.call("status")

    def details(self, flag, context=ANA, **members):
        return self.call("details", flag=flag, context=context, **members)

    def value(self, flag, context=ANA):
        return self.details(flag, context).get("value")

    def events(self, kind):
        """The client's events of one kind so far."""
        self.heard += self.call("events")["events"] or []
        return of_kind(kind, self.heard)

    def changed_flags(self):
        return {flag for event in self.events("changed") for flag in event.get("flags") or []}

    def errors_before(self, flag):
        """Waits for the event that a flag has changed, and returns the errors so far. Listeners get events in order."""
        eventually(lambda: flag in self.changed_flags())
        return self.events("error")

    def is_usable(self):
        return self.process.poll() is None and not self.unanswered

    def reset(self):
        if self.is_usable():
            self.call("close", may_fail=True)
            self.call("events", may_fail=True)

    def stop(self):
        """Ends the input, and returns the exit status."""
        self.socket.shutdown(socket.SHUT_WR)
        try:
            return self.process.wait(PATIENCE)
        except subprocess.TimeoutExpired:
            raise self.broken("kept running", "It must exit at the end of its input.") from None
        finally:
            self.kill()


class Fleet(list):
    """Drivers that do the same."""

    def start(self, **settings):
        for driver in self:
            driver.start(**settings)

    def connect(self, **settings):
        self.start(**settings)
        self.until(lambda driver: driver.status()["state"] == "live")

    def reach(self, revision):
        for driver in self:
            driver.reach(revision)

    def wait_for_node(self, url):
        self.until(lambda driver: (status := driver.status())["state"] == "live" and status.get("url") == url)

    def until(self, condition):
        for driver in self:
            try:
                eventually(lambda: condition(driver))
            except AssertionError as error:
                raise AssertionError(f"{driver}: {driver.status()}, {driver.events('error')}") from error
