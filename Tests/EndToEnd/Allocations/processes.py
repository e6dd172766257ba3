"""Servers whose allocations are counted, or that run under callgrind."""

import contextlib
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

PATIENCE_SECONDS = 120


def attempts(goal: str, pause: float) -> Iterator[None]:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while time.monotonic() < deadline:
        yield
        time.sleep(pause)
    raise TimeoutError(f"waited {PATIENCE_SECONDS} s for {goal}")


class Server:
    """A process. The names of its files begin with `stem`."""

    def __init__(self, command: Sequence[str], stem: Path, callgrind: bool) -> None:
        self.stem, self.dumps = stem, 0
        self.files: dict[str, int] = {}
        self.counter, self.log = stem.with_suffix(".count"), stem.with_suffix(".log")
        variables = {name: value for name, value in os.environ.items() if not name.startswith("BANDERA_")}
        if callgrind:
            options = ["--instr-atstart=no", "--fair-sched=yes", f"--callgrind-out-file={stem}.out"]
            command = ["valgrind", "--tool=callgrind", f"--vgdb-prefix={stem}", *options, *command]
        source = Path(__file__).with_name("mask.c" if callgrind else "counter.c")
        library = stem.with_name(f"{source.stem}.so")
        if not library.exists():
            subprocess.run(["clang", "-O1", "-fno-builtin", "-shared", "-fPIC", "-o", library, source], check=True)
        self.counter.write_bytes(bytes(8))
        variables |= {"LD_PRELOAD": str(library), "ALLOCATIONS_FILE": str(self.counter)}
        with self.log.open("w") as log:
            self.process = subprocess.Popen(command, env=variables, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()
        for file in self.files.values():
            os.close(file)

    def read(self, path: str) -> bytes:
        """Keeps the file open: the quicker a look at the process is, the fewer timers fire meanwhile."""
        if path not in self.files:
            self.files[path] = os.open(path, os.O_RDONLY)
        return os.pread(self.files[path], 4096, 0)

    def threads(self, name: str) -> Iterator[bytes]:
        """The content of this file of /proc for each thread."""
        folder = f"/proc/{self.process.pid}/task"
        for thread in os.listdir(folder):
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                yield self.read(f"{folder}/{thread}/{name}")

    def is_busy(self) -> bool:
        return any(stat.rpartition(b") ")[2][:1] in (b"R", b"D") for stat in self.threads("stat"))

    def allocations(self) -> int:
        return int.from_bytes(self.read(str(self.counter)), sys.byteorder)

    def wakeups(self) -> int:
        return sum(map(int, re.findall(rb"\nvoluntary_ctxt_switches:\s*(\d+)", b"".join(self.threads("status")))))

    def tell_callgrind(self, *words: str) -> None:
        command = ["vgdb", f"--vgdb-prefix={self.stem}", f"--pid={self.process.pid}", *words]
        subprocess.run(command, check=True, capture_output=True, timeout=PATIENCE_SECONDS)

    def profile(self) -> bytes:
        """Callgrind's profile since the last one."""
        self.tell_callgrind("dump")
        self.dumps += 1
        return self.stem.with_suffix(f".out.{self.dumps}").read_bytes()


def allocations_at_rest(servers: Sequence[Server]) -> list[int]:
    """The counts when all threads sleep, so that they include the work that follows a response."""
    for _ in attempts("the nodes to become idle", 0.0005):
        counts = [server.allocations() for server in servers]
        if not any(server.is_busy() for server in servers) and counts == [server.allocations() for server in servers]:
            break
    return counts
