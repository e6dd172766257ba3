import pytest

from deployment import Tenant, deployed
from engines import ENGINES

pytest.register_assert_rewrite("model")


@pytest.fixture(scope="session", params=ENGINES)
def cluster(request):
    """Three nodes with each store in turn."""
    with deployed(ENGINES[request.param]) as cluster:
        yield cluster


@pytest.fixture
def tenant(cluster):
    return Tenant(cluster)
