"""The journeys must pass on a busy machine, where pages are slow and an election can start at any time."""

import pytest
from playwright.sync_api import expect

import nodes
import panel

expect.set_options(timeout=60_000)


class PatientTenant(panel.Tenant, nodes.Organization):
    pass


@pytest.fixture(scope="module")
def organization():
    organization = PatientTenant()
    yield organization
    organization.remove()


@pytest.fixture
def tenant(organization):
    return organization
