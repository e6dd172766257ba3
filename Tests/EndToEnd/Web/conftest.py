import pytest

from answers import API
from cluster import Client, Organization


@pytest.fixture(scope="session")
def api():
    """The OpenAPI document."""
    return API(Client().get("/api/v1/openapi.json").json())


@pytest.fixture(scope="module")
def organization():
    """An organization for the tests of one file."""
    organization = Organization()
    yield organization
    organization.remove()


@pytest.fixture(scope="module")
def client(organization):
    """A client with a server SDK token of the organization."""
    return organization.client()
