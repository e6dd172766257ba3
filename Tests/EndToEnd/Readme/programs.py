"""Follows the README and the program of Getting started as a reader does, with all nodes and then without node 1."""

import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
HOME = Path(os.environ["BANDERA_HOME"]).resolve()
README = (ROOT / "README.md").read_text()
GUIDE = (ROOT / "Sources/Documentation/Guides/GettingStarted.md").read_text()
BLOCK = re.compile(r"(?ms)^```\w*\n(.*?)^```$")
# Only a test that fails waits so many seconds.
PATIENCE = 180
# The first block has cluster/up and cluster/test, which have started this test. A new block must get a name here.
_, LIFECYCLE, PYTHON, RUN_PYTHON, PUSH = BLOCK.findall(README)
NODE, RUN_NODE = BLOCK.findall(GUIDE.split("\n## Receive a change in a program\n")[1].split("\n## ")[0])
(FIRST_CHANGE,) = re.findall(r"(?m)^\$ (bandera flag on \w+ 50%.*)", GUIDE)
# A reader has only the variables that the README's commands set. Python does not buffer on a terminal.
VARIABLES = {name: value for name, value in os.environ.items() if not name.startswith(("BANDERA_", "PYTHON", "NODE_PATH"))}
VARIABLES |= {"PYTHONUNBUFFERED": "1", "NO_PROXY": "127.0.0.1", "npm_config_offline": "true"}


def commands(block):
    return re.findall(r"(?m)^\$ (.*)", block)


def shell(*lines):
    return ["bash", "-ec", "\n".join(lines)]


def run(command, env=VARIABLES, text=""):
    result = subprocess.run(command, env=env, input=text, capture_output=True, text=True, timeout=PATIENCE)
    assert result.returncode == 0, f"{command}:\n{result.stdout}{result.stderr}"
    return result.stdout


class Program:
    """A program of a page, with the block that installs and starts it, and the page's earlier changes of its flag."""

    def __init__(self, page, source, block, changed, earlier=()):
        self.source, self.changed, self.earlier = source, changed, earlier
        self.install, self.start = commands(block)
        self.output = "".join(re.findall(r"(?m)^[^$].*\n", block))
        self.name = re.findall(r"Save .*? as `(.*?)`", page[: page.index(source)])[-1]
        assert f"`{changed}`" in page

    def prepare(self):
        run(shell(f"cat >{self.name}", self.install), text=self.source)

    def check(self):
        source, off, on = commands(PUSH)
        run(shell(source, *self.earlier))
        with running(shell(f"{source} >&2", f"exec {self.start}")) as expect:
            expect(self.output)
            run(shell(source, off))
            expect(f"{self.output}{self.changed}\n")
            run(shell(source, on))


@contextmanager
def running(command):
    """Yields a function that waits for the command's output. Afterwards, Enter and Ctrl-D must end the command."""
    output, errors = Path("output"), Path("errors")
    with output.open("w") as stdout, errors.open("w") as stderr:
        process = subprocess.Popen(command, env=VARIABLES, stdin=subprocess.PIPE, stdout=stdout, stderr=stderr)

    def expect(text):
        deadline = time.monotonic() + PATIENCE
        while not has_lines(output.read_text(), text):
            is_pending = process.poll() is None and time.monotonic() < deadline
            assert is_pending, f"{command} must print:\n{text}It printed:\n{output.read_text()}{errors.read_text()}"
            time.sleep(0.05)

    try:
        yield expect
        process.communicate(b"\n", PATIENCE)
        assert process.returncode == 0, errors.read_text()
    finally:
        process.kill()


def has_lines(output, expected):
    """Other lines may come between: the example's release also changes flags."""
    lines = iter(output.splitlines())
    return all(line in lines for line in expected.splitlines())


def check_lifecycle():
    """The commands print the lines that the README shows. Revisions differ, and `…` stands for omitted lines."""
    printed = run(shell("exec 2>&1", *commands(LIFECYCLE)), VARIABLES | {"BANDERA_OUTPUT": "table"})
    shown = "".join(re.findall(r"(?m)^[^$…].*\n", LIFECYCLE))
    assert has_lines(*(re.sub(r"(revision|undo) \d+", r"\1 N", text) for text in (printed, shown))), printed


def runnable_programs():
    yield Program(README, PYTHON, RUN_PYTHON, "changed False")
    version = run(["node", "--print", "process.versions.node"]).strip()
    if int(version.split(".")[0]) < 18:
        print(f"SKIPPED: the program of Getting started needs Node.js 18, and this is {version}")
        return
    node = Program(GUIDE, NODE, RUN_NODE, "changed false", [FIRST_CHANGE])
    if not shutil.which("npm"):
        print("SKIPPED: the guide's npm install, because npm is missing; the program runs with the link that npm would make")
        scope = Path(node.name).parent / "node_modules/@bandera"
        node.install = f"mkdir -p {scope} && ln -sr {node.install.split()[-1]} {scope}/node"
    yield node


def main():
    # The parts of a clone that the commands use, so that they write nothing into the real one.
    Path("Sources").symlink_to(ROOT / "Sources")
    Path(".bandera").mkdir()
    Path(".bandera/env").symlink_to(HOME / "env")
    assert "," not in os.environ["BANDERA_WEB"], "curl needs one address"

    check_lifecycle()
    programs = list(runnable_programs())
    for program in programs:
        program.prepare()
        program.check()
    os.kill(int((HOME / "node-1.pid").read_text()), signal.SIGKILL)
    try:
        for program in programs:
            program.check()
            print(f"{program.name} received a pushed change, with node 1 and without it")
    finally:
        run([ROOT / "cluster/up"], os.environ)


with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    main()
