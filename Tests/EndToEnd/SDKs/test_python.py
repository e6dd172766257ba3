"""What is particular to the Python SDK: its package, its page, its provider, and gunicorn's forks."""

import contextlib
import os
import signal
import sys
import zipfile
from pathlib import Path

import pytest

from example_services import Service
from programs import LANGUAGES, ROOT, code_blocks, eventually, run

pytestmark = pytest.mark.skipif("python" not in LANGUAGES, reason="BANDERA_LANGUAGES omits python")

EXAMPLES = code_blocks("Python.md", "python")
FIRST_OUTPUT = "True semantic\n"

PROVIDER = """
import sys
import bandera
from bandera.openfeature import BanderaProvider
from openfeature import api
from openfeature.evaluation_context import EvaluationContext
from openfeature.track import TrackingEventDetails

flags = bandera.Client.from_environment()
api.set_provider_and_wait(BanderaProvider(flags, timeout=120))
flags.wait_for_revision(int(sys.argv[1]), 120)
client, ana = api.get_client(), EvaluationContext("ana", {"plan": "PREMIUM"})
print(client.get_float_value("ratio", 0.0, ana))
client.track("error", ana, TrackingEventDetails(attributes={"flag": "ratio"}))
assert flags.flush(120)
api.shutdown()
"""


def pip(*arguments):
    run(sys.executable, "-m", "pip", *arguments, "--quiet", "--disable-pip-version-check")


def python(program, *arguments, site, folder, variables=os.environ):
    """Runs a program outside the checkout, with the packages in `site`."""
    (folder / "program.py").write_text(program)
    return run(sys.executable, "program.py", *arguments, cwd=folder, env=variables | {"PYTHONPATH": str(site)})


def usage(organization, key):
    """The metrics of a flag, or nothing before its first report."""
    rows = organization.operator.get(f"{organization.environment}/metrics", params={"flag": key}).json()["metrics"]
    return rows[0] if rows else {}


@pytest.fixture(scope="module")
def wheel(tmp_path_factory):
    folder = tmp_path_factory.mktemp("wheel")
    pip("wheel", "--no-deps", "--wheel-dir", folder, ROOT / "Sources/SDK/Python")
    (path,) = folder.iterdir()
    return path


@pytest.fixture(scope="module")
def site(wheel, tmp_path_factory):
    """A folder in which the wheel is installed."""
    folder = tmp_path_factory.mktemp("site")
    pip("install", "--no-index", "--target", folder, wheel)
    return folder


def test_the_wheel_is_typed_and_licensed(wheel):
    assert wheel.name == "bandera-0.5.0-py3-none-any.whl"
    with zipfile.ZipFile(wheel) as archive:
        assert "bandera/py.typed" in archive.namelist()
        assert archive.read("bandera-0.5.0.dist-info/licenses/LICENSE") == (ROOT / "LICENSE").read_bytes()


def test_the_first_program_after_an_installation_from_git(repository, tmp_path):
    pip("install", "--target", tmp_path / "site", f"git+file://{repository}#subdirectory=Sources/SDK/Python")
    assert len(EXAMPLES[0].splitlines()) == 5
    assert python(EXAMPLES[0], site=tmp_path / "site", folder=tmp_path) == FIRST_OUTPUT


def test_the_examples_of_the_page(site, tmp_path):
    (tmp_path / "token").write_text(os.environ["BANDERA_SDK_TOKEN"])
    run("openssl", "genpkey", "-algorithm", "ed25519", "-out", tmp_path / "context-key.pem")
    (tmp_path / "flags.json").write_text(*code_blocks("Python.md", "json"))
    program = "\n".join([*EXAMPLES, "test_premium_users_get_the_dark_theme()", "assert flags.flush(120) and not flags.dropped"])
    output = python(program, site=site, folder=tmp_path)
    assert output.startswith(f"{FIRST_OUTPUT}light None ERROR FLAG_NOT_FOUND None\n")
    assert "ready" in output and output.count("semantic") == 2


def test_the_provider_evaluates_and_tracks(site, tmp_path, organization, variables):
    revision = organization.create_flag("ratio", on=2, off=0.5, target_plans=["PREMIUM"])
    assert python(PROVIDER, str(revision), site=site, folder=tmp_path, variables=variables) == "2.0\n"
    eventually(lambda: usage(organization, "ratio").get("error_rate") == 1)


@contextlib.contextmanager
def stopped(process_id):
    os.kill(process_id, signal.SIGSTOP)
    try:
        eventually(lambda: "T (stopped)" in Path(f"/proc/{process_id}/status").read_text())
        yield
    finally:
        os.kill(process_id, signal.SIGCONT)


def test_each_worker_of_gunicorn_gets_changes_and_counts_once(organization, variables):
    organization.create_flag("ranking", on="semantic", off="words")
    requests = []

    def answer(service):
        response = service.search("ana").json()
        requests.append(response["variant"])
        return response

    with Service("python", variables | {"FLAG": "ranking"}) as service:
        children = Path(f"/proc/{service.process.pid}/task/{service.process.pid}/children")
        eventually(lambda: len(children.read_text().split()) == 2)
        for worker, (enabled, variant) in zip(children.read_text().split(), [(False, "off"), (True, "on")]):
            revision = organization.change_flag("ranking", enabled=enabled)
            # Only the other worker can answer.
            with stopped(int(worker)):
                eventually(lambda: answer(service)["revision"] >= revision)
                assert answer(service)["variant"] == variant
        count = len(list(filter(None, requests)))
        eventually(lambda: usage(organization, "ranking").get("usage_count", 0) >= count)
        assert service.stop() == 0
    assert usage(organization, "ranking")["usage_count"] == count
