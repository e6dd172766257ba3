"""The fixtures of the suites SDKs and Conformance."""

import os
import shutil

import pytest

from drivers import Driver, Fleet
from programs import LANGUAGES, ROOT, run
from scenarios import Lane
from scripted import ScriptedNode


def pytest_configure(config):
    config.addinivalue_line("markers", "part(name): the part of the conformance suite that has this test")


@pytest.fixture(scope="module")
def organization():
    """An organization for the tests of one file."""
    # This import needs a cluster, and the conformance cases run without one.
    from nodes import Organization

    organization = Organization()
    yield organization
    organization.remove()


@pytest.fixture(scope="module")
def client(organization):
    """An HTTP client with a server SDK token of the organization."""
    return organization.client()


@pytest.fixture(scope="module")
def variables(organization, client):
    """The environment of a program that evaluates the organization's flags. `os.environ` is that of acme/production."""
    return os.environ | {"BANDERA_ENVIRONMENT": f"{organization.name}/production", "BANDERA_SDK_TOKEN": client.token}


@pytest.fixture(scope="session")
def repository(tmp_path_factory):
    """The path of a git repository that has the checkout's files, committed or not, in one commit on `main`."""
    folder = tmp_path_factory.mktemp("git") / "bandera"
    for name in run("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", cwd=ROOT).split("\0"):
        if (ROOT / name).is_file():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, folder / name, follow_symlinks=False)
    git = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
    # A commit of so many files can start a repacking in the background, which removes them during a clone.
    git += ["-c", "gc.auto=0", "-c", "maintenance.auto=false"]
    for command in ("init --initial-branch main", "config core.compression 0", "add --all", "commit --message Snapshot"):
        run(*git, *command.split(), cwd=folder)
    return folder


@pytest.fixture(scope="session")
def drivers():
    """Returns the running driver of a language. A failed test can leave one that must be replaced."""
    running = {}

    def driver(language):
        if language in running and not running[language].is_usable():
            running.pop(language).kill()
        if language not in running:
            running[language] = Driver(language)
        return running[language]

    yield driver
    statuses = {language: driver.stop() for language, driver in running.items() if not driver.is_broken}
    assert not any(statuses.values()), f"A driver must exit with status 0 at the end of its input: {statuses}"


@pytest.fixture(scope="session", autouse=True)
def plays(request):
    """A future for each selected test with the parameter `scenario`. Scenarios mostly wait, so they run beside other tests."""
    lanes, futures = {}, {}
    for test in request.session.items:
        if "scenario" in test.fixturenames:
            language, case = test.callspec.params["scenario"]
            key = test if case.get("slow") else language
            if key not in lanes:
                lanes[key] = Lane(language)
            futures[test] = lanes[key].submit(case)
    for lane in lanes.values():
        lane.finish()
    yield futures
    for lane in lanes.values():
        lane.close()


@pytest.fixture(params=LANGUAGES)
def language(request):
    return request.param


@pytest.fixture
def sdk(drivers, language, node):
    """The driver of each language in turn. The scripted node outlives its client, which waits to send a last report."""
    driver = drivers(language)
    yield driver
    driver.reset()


@pytest.fixture
def fresh_sdk(language):
    """A new driver without the race detector, so that its memory is that of one test."""
    with Driver(language, BANDERA_RACE="0") as driver:
        yield driver


@pytest.fixture
def sdks(drivers):
    """The drivers of all languages at once, for tests that mostly wait."""
    fleet = Fleet(map(drivers, LANGUAGES))
    yield fleet
    for driver in fleet:
        driver.reset()


@pytest.fixture
def node():
    with ScriptedNode() as node:
        yield node
