"""The fixtures of the suites Web and Journeys."""

import pytest

from answers import API
from cluster import Client, Organization


@pytest.fixture(scope="session", autouse=True)
def api():
    """The OpenAPI document. Every response that a `Client` gets in any test must match it."""
    api = API(Client().get("/api/v1/openapi.json").json())
    Client.checks.append(api.check)
    return api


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


@pytest.fixture(scope="module")
def place(organization):
    """The environment of the organization, for gRPC."""
    return {"organization": organization.name, "environment": "production"}
