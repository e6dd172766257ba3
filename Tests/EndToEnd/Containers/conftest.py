import pytest

from control import ControlPlane
from runtime import Runtime


@pytest.fixture(scope="session")
def unpacked(tmp_path_factory):
    return Runtime(tmp_path_factory.mktemp("runtime"))


@pytest.fixture
def runtime(unpacked, request):
    failures = request.session.testsfailed
    yield unpacked
    for container in unpacked.clear():
        if request.session.testsfailed > failures:
            print(f"--- {container.host.name}, status {container.process.returncode}\n{container.log()[-3000:]}")


@pytest.fixture(scope="session")
def control(unpacked, tmp_path_factory):
    with ControlPlane(tmp_path_factory.mktemp("control")) as plane:
        plane.start()
        yield plane
