"""Programs that use an SDK: commands, and the examples of the manual. This needs no cluster and no package."""

import os
import re
import subprocess
import time
from pathlib import Path

HOST = "127.0.0.1"
ROOT = Path(__file__).resolve().parents[3]
LANGUAGES = os.environ.get("BANDERA_LANGUAGES", "node python go").split()
# The seconds after which a test gives up. Only a test that fails waits so long.
PATIENCE = int(os.environ.get("BANDERA_PATIENCE", 120))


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
