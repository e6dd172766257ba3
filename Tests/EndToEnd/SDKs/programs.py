"""Programs that use an SDK: commands, the examples of the manual, and the example services.

Conformance cases need no cluster and no package but pytest, so only `Service` imports them.
"""

import itertools
import os
import re
import socket
import subprocess
import time
from pathlib import Path

HOST = "127.0.0.1"
ROOT = Path(__file__).resolve().parents[3]
LANGUAGES = os.environ.get("BANDERA_LANGUAGES", "node python go").split()
# The seconds after which a test gives up. Only a test that fails waits so long.
PATIENCE = int(os.environ.get("BANDERA_PATIENCE", 120))
# A port that the system chose could go to another program while a service is being built.
PORT_OFFSETS = itertools.cycle(range(300, 400))


def eventually(condition, seconds=PATIENCE):
    """Returns the first result of `condition` that is true."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < deadline, f"timed out after {seconds} s"
        time.sleep(0.02)
    return result


def script(language, name):
    """The path of an SDK's `check`, `driver` or `service`."""
    return ROOT / "Tests/SDK" / language.capitalize() / name


def run(*command, env=None, cwd=None):
    """Runs a command that must succeed, and returns its standard output."""
    result = subprocess.run(command, env=env, cwd=cwd, capture_output=True, text=True, timeout=5 * PATIENCE)
    assert result.returncode == 0, f"{command}:\n{result.stdout}{result.stderr}"
    return result.stdout


def code_blocks(page, language):
    """The code blocks in one language of a page in the manual's folder Clients, such as `Go.md`."""
    text = (ROOT / "Sources/Documentation/Clients" / page).read_text()
    return re.findall(rf"^```{language}\n(.*?)^```$", text, re.MULTILINE | re.DOTALL)


class Service:
    """The example service of an SDK, on a port of the suite. It listens inside a `with` block."""

    def __init__(self, language, variables):
        from cluster import PORT_BASE

        self.language = language
        self.port = PORT_BASE + next(PORT_OFFSETS)
        self.address = f"http://{HOST}:{self.port}"
        self.process = subprocess.Popen([script(language, "service")], env=variables | {"PORT": str(self.port)})

    def listens(self):
        assert self.process.poll() is None, f"the {self.language} service ended"
        with socket.socket() as connection:
            return connection.connect_ex((HOST, self.port)) == 0

    def search(self, user):
        import requests

        return requests.get(f"{self.address}/search", params={"user": user}, timeout=PATIENCE)

    def stop(self):
        """Sends SIGTERM, and returns the exit status."""
        self.process.terminate()
        try:
            return self.process.wait(PATIENCE)
        finally:
            self.process.kill()

    def __enter__(self):
        try:
            eventually(self.listens, 5 * PATIENCE)
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, *_):
        self.stop()
