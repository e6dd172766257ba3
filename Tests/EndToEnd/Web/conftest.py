import pytest

from cluster import Organization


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
