"""Runs the benchmarks of cluster/measure, and saves their results."""

import argparse
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import pages
from results import Result

SAVED = pages.ROOT / ".build/measurements"
PUSHES = "compare redis --subscribers 5000"
# The commands of bandera-bench, by the names that the templates use.
PARTS = {
    "comparisons": {
        "writes": "compare etcd --clients 500 --writes 10000 --turns 5",
        "writer": "compare etcd --clients 1 --writes 500",
        "http": "http --seconds 2 --rounds 5",
        "grpc": "compare grpc --seconds 2 --turns 5 --changes 10",
        "commands": "compare etcdctl",
        "pushes": f"{PUSHES} --changes 100",
    },
    "details": {
        "evaluate": "evaluate --rounds 100",
        "silent": f"{PUSHES} --changes 40 --acknowledge-ms 0",
        "each": f"{PUSHES} --changes 40 --acknowledge-each",
        "relay_one": "pushes --relay --subscribers 1 --changes 200",
        "relay": "pushes --relay --subscribers 5000 --changes 40",
        "starts": "starts",
        "failover": "failover --by kill",
        "reconnects": "reconnects",
        "standby": "reconnects --standby --subscribers 9500",
    },
    "operations": {
        "recovery": "recovery",
        "backup": "backup",
        "snapshot": "snapshot",
        "prune": "writes --clients 500 --total 200000 --prune",
        "metrics": "metrics",
        "apply": "apply --flags 1000",
        "apply_large": "apply --companies 12500 --rounds 3",
        "sdk": "sdk",
        "streams": "pushes --http --subscribers 1000 --changes 100",
        "fairness": "fairness",
        "guardrail": "guardrail --rounds 3 --units 300000",
        "relays": "relays",
        "subscribers": "growth subscribers 1000 18000",
        "flags": "growth flags 100 20000 --turns 5",
    },
}
AGAINST = "writes --clients 500 --total 80000 --change value --against"


def found(pattern: str, path: str) -> str:
    match = re.search(pattern, Path(path).read_text(), re.MULTILINE)
    return match[1] if match else "unknown"


def version(program: str) -> str:
    """A packaged program prints its commit on standard error."""
    printed = subprocess.run([program, "--version"], capture_output=True, text=True, check=True)
    commit = re.search(r"\b[0-9a-f]{12}(-dirty)?", printed.stderr)
    return printed.stdout.strip() + (f" (commit `{commit[0]}`)" if commit else "")


def conditions() -> str:
    processor, system = found(r"^model name\s*: (.*)", "/proc/cpuinfo"), found(r'^PRETTY_NAME="(.*)"', "/etc/os-release")
    memory = int(found(r"^MemTotal:\s*(\d+)", "/proc/meminfo")) / 2**20
    return (
        f"One run on {time.strftime('%Y-%m-%d')} with version {version(os.environ['BANDERA_BINARY'])}, "
        f"{os.environ['BANDERA_BUILD']}.\nServers and clients shared one machine: {len(os.sched_getaffinity(0))} vCPUs "
        f"({processor}), {memory:.0f} GiB of memory, {system}."
    )


def bench(command: str, *more: str) -> dict[str, Any]:
    print(f"bandera-bench {command}", end=": ")
    start = time.monotonic()
    done = subprocess.run([os.environ["BANDERA_BENCH"], *command.split(), *more], capture_output=True, text=True)
    print(f"{time.monotonic() - start:.0f} s")
    if done.returncode:
        sys.exit(f"{done.stderr}The benchmark failed, so its part of the pages is unchanged. Continue with --resume.")
    return dict(json.loads(done.stdout), command=f"`{command}{' …' * len(more)}`")


def measure(part: str, path: Path, against: str | None, resumes: bool) -> None:
    """Saves the results after each benchmark."""
    results: dict[str, Any] = {"conditions": conditions()}
    if resumes and path.exists():
        saved = json.loads(path.read_text())
        if saved["conditions"] == results["conditions"]:
            results = saved
    if against and part == "comparisons" and "earlier" not in results:
        results["earlier"] = bench(AGAINST, against) | {"version": version(against)}
    for name, command in PARTS[part].items():
        if name not in results:
            results[name] = bench(command)
        path.write_text(json.dumps(results, indent=2))


def main() -> None:
    parser = argparse.ArgumentParser(prog="cluster/measure")
    parser.add_argument("parts", nargs="*")
    parser.add_argument("--against", type=os.path.abspath)
    parser.add_argument("--resume", action="store_true")
    parser.add_argument("--saved", action="store_true")
    # Finds a mistake before the long build.
    parser.add_argument("--check-options", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not set(options.parts) <= set(PARTS):
        parser.error(f"the parts are {', '.join(PARTS)}")
    if options.against and not os.access(options.against, os.X_OK):
        parser.error(f"--against names no program: {options.against}")
    if options.check_options:
        return
    SAVED.mkdir(parents=True, exist_ok=True)
    for part in options.parts or PARTS:
        path = SAVED / f"{part}.json"
        if not options.saved:
            measure(part, path, options.against, options.resume)
        results = json.loads(path.read_text()) if path.exists() else {}
        if not results.keys() >= PARTS[part].keys():
            sys.exit(f"{path} is missing or incomplete: run cluster/measure --resume {part}")
        pages.write(part, Result(results))
        print(f"Wrote the {part} from {path}")


if __name__ == "__main__":
    main()
