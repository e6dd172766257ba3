import contextlib
import shutil

import pytest

pytest.register_assert_rewrite("model", "deployment")

from deployment import Deployment, Tenant, deployed  # noqa: E402
from engines import ENGINES, Shards  # noqa: E402


def installed(store):
    if issubclass(ENGINES[store], Shards) and not shutil.which("clickhouse-server"):
        pytest.skip("apt has no clickhouse-server here: use Debian 12")
    return ENGINES[store]


@pytest.fixture(scope="module", params=["embedded", "pgbouncer", "replicas", "chdb"])
def cluster(request):
    """Three nodes with each store in turn."""
    with deployed(installed(request.param)) as cluster:
        yield cluster


@pytest.fixture
def tenant(cluster):
    assert cluster.is_whole(), "an earlier test has left a node or the engine down"
    return Tenant(cluster)


@pytest.fixture
def site(tmp_path):
    """Starts a store for one test, and returns nodes that are not started yet. They have the ports of `cluster`."""
    with contextlib.ExitStack() as stack:

        def prepare(store, **options):
            engine = stack.enter_context(installed(store)())
            vars(engine).update(options)
            engine.start()
            return stack.enter_context(Deployment(tmp_path, engine))

        yield prepare
