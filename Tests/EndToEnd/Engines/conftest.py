import shutil

import pytest

pytest.register_assert_rewrite("model")

from deployment import Tenant, deployed  # noqa: E402
from engines import ENGINES  # noqa: E402


@pytest.fixture(scope="session", params=ENGINES)
def cluster(request):
    """Three nodes with each store in turn."""
    if request.param == "shards" and not shutil.which("clickhouse-server"):
        pytest.skip("apt has no clickhouse-server here: use Debian 12")
    with deployed(ENGINES[request.param]) as cluster:
        yield cluster


@pytest.fixture
def tenant(cluster):
    assert cluster.is_whole(), "an earlier test has left a node or the engine down"
    return Tenant(cluster)
