"""Notification channels in the panel. The cluster allows no local receiver, so nothing is sent."""

import socket

import pytest
from playwright.sync_api import expect

from cluster import HOST


@pytest.fixture
def port():
    """A port of the test's own."""
    with socket.create_server((HOST, 0)) as server:
        yield server.getsockname()[1]


def test_a_channel_is_added_tested_edited_and_removed(tenant, reader, port):
    ana = reader(tenant.name, tenant.member("ana", "organization_admin")).open("notifications")
    dialog = ana.page.locator("dialog[open]")
    expect(ana.main).to_contain_text("E-mail is not available")
    ana.press("Add webhook…")
    dialog.locator("[name=name]").fill("deploys")
    dialog.locator("[name=url]").fill(f"https://{HOST}:{port}/hidden")
    ana.check("channel-new")
    ana.press("Add channel")
    expect(ana.page.get_by_text("ask the operator of the cluster to allow it").last).to_be_visible()

    ana.open("notifications").press("Add webhook…")
    dialog.locator("[name=name]").fill("deploys")
    dialog.locator("[name=url]").fill(f"https://localhost:{port}/hidden")
    ana.press("Add channel")
    expect(ana.review.locator(".secret")).to_contain_text("whsec_")

    ana.open("notifications").press("Test deploys")
    expect(ana.review).to_contain_text("The address is private or blocked")
    ana.check("channel-test")
    ana.open("notifications")
    expect(ana.main).to_contain_text("Failed")
    ana.check("channels")

    ana.open("notifications/deploys").press("Edit…")
    dialog.get_by_label("Send messages").uncheck()
    ana.press("Save channel")
    expect(ana.main).to_contain_text("This channel is off")
    assert "/hidden" not in ana.page.content() and "whsec_" not in ana.page.content()
    ana.check("channel")

    phone = reader(tenant.name, locale="es-MX", viewport={"width": 390, "height": 800}, color_scheme="dark")
    phone.open("notifications").check("channels-390")
    phone.open("notifications/deploys").check("channel-390")

    ana.press("Remove…")
    ana.press("Remove channel")
    expect(ana.main).to_contain_text("No channels yet")
    expect(ana.open("audit").main).to_contain_text("removed the notification channel deploys")
