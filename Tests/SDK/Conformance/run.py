#!/usr/bin/env python3
"""Run Bandera's conformance cases against the driver of an SDK. README.md in this folder describes parts and drivers."""

import argparse
import os
import shutil
import sys
from pathlib import Path

FOLDER = Path(__file__).resolve().parent
SUITES = FOLDER.parents[1] / "EndToEnd"
PARTS = ["evaluation", "streams", *sorted(path.stem for path in FOLDER.glob("scenarios/*.json")), "signatures", "slow"]
LANGUAGE = "external"


def refuse(message):
    print(message, file=sys.stderr)
    sys.exit(2)


def parse(arguments):
    """Returns the options, and the driver's command."""
    parser = argparse.ArgumentParser(usage="%(prog)s [options] PART [PART ...] -- DRIVER [ARGUMENT ...]", description=__doc__)
    parser.add_argument("parts", nargs="+", choices=[*PARTS, "all"], metavar="PART", help="%(choices)s")
    parser.add_argument("-k", default="", metavar="EXPRESSION", help="select tests by name, such as 'resume and not gzip'")
    parser.add_argument("-x", action="store_true", help="stop at the first failure")
    parser.add_argument(
        "--patience",
        type=int,
        metavar="SECONDS",
        help="fail a wait for the SDK after this time, and one for the driver's answer after five times as long "
        "(default: 10, or 120 with slow)",
    )
    end = arguments.index("--") if "--" in arguments else len(arguments)
    options, command = parser.parse_args(arguments[:end]), arguments[end + 1 :]
    if not command:
        parser.error("name the driver's command after --")
    if "all" in options.parts:
        options.parts = PARTS
    if options.patience is None:
        options.patience = 120 if "slow" in options.parts else 10
    if not 1 <= options.patience <= 3600:
        parser.error("--patience must be between 1 and 3600")
    return options, command


def main():
    options, command = parse(sys.argv[1:])
    if sys.version_info < (3, 10):
        refuse("The conformance suite needs Python 3.10 or newer.")
    if not all((SUITES / name).is_dir() for name in ("Conformance", "SDKs")):
        refuse(f"The tests are missing. Copy the folders Conformance and SDKs of Tests/EndToEnd to {SUITES}.")
    if "signatures" in options.parts and not shutil.which("openssl"):
        refuse("The part signatures needs openssl. Install it, or name other parts.")
    try:
        import pytest
    except ImportError:
        refuse(f"{sys.executable} has no pytest. Run 'pip install pytest' in a virtual environment, and use its Python.")

    # The tests read their variables on import. The pytest settings of the caller's project do not apply.
    os.environ.update(BANDERA_LANGUAGES=LANGUAGE, BANDERA_PATIENCE=str(options.patience), NO_PROXY="127.0.0.1,localhost")
    os.environ.update(PYTEST_ADDOPTS="", PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")
    sys.dont_write_bytecode = True
    sys.path[:0] = [str(SUITES / "SDKs"), str(SUITES / "Conformance")]
    from drivers import EXTERNAL_COMMANDS, Driver, DriverError
    from parts import Parts

    EXTERNAL_COMMANDS[LANGUAGE] = command
    try:
        # A driver that does not work at all gets one message, instead of one for each test.
        Driver(LANGUAGE).stop()
    except DriverError as error:
        refuse(error)

    files = [SUITES / "Conformance/test_conformance.py", SUITES / "SDKs/test_slow_scenarios.py"]
    settings = ["-c", SUITES / "Conformance/pytest.ini", "--noconftest", "-p", "no:cacheprovider", "--assert=plain"]
    settings += ["-q", "-rN", "--tb=short", "-k", options.k, f"--maxfail={int(options.x)}"]
    return pytest.main([str(argument) for argument in settings + files], plugins=[Parts(options.parts)])


if __name__ == "__main__":
    sys.exit(main())
