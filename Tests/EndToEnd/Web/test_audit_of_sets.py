"""A change set is one row of the audit log, with its parts below."""

import html
import json
import re
import subprocess

import pytest

from cluster import Client, Organization, bandera

SIZES = {"small": 3, "large": 130}


@pytest.fixture(scope="module")
def tenant(tmp_path_factory):
    """An organization with a single change, and then a small and a large set."""
    tenant = Organization()
    tenant.create_flag("single")
    file = tmp_path_factory.mktemp("sets") / "flags.json"
    for name, size in SIZES.items():
        flags = [{"key": f"{name}_{number:03}"} for number in range(size)]
        file.write_text(json.dumps({"environment": f"{tenant.name}/production", "flags": flags}))
        bandera("apply", "-f", str(file), "--reason", name)
    tenant.catch_up()
    return tenant


def lines(tenant, command):
    arguments = ["bandera", *command.split(), "--organization", tenant.name]
    return subprocess.check_output(arguments, text=True, timeout=60).splitlines()


def test_the_table_indents_the_parts(tenant):
    table = lines(tenant, "audit --type change -o table")
    small, large = (index for index, line in enumerate(table) if "change_set" in line)
    assert "applied: create flag (3) (small)" in table[small] and large == small + 4
    assert all(line.startswith(" ") for line in table[small + 1 : large] + table[large + 1 :])
    assert len(table) == large + 22 and "and 110 more" in table[-1]
    assert lines(tenant, "audit --kind change_set -o table")[1:] == [table[small], table[large]]
    assert "[change set " in lines(tenant, "audit --subject large_077 -o table")[1]


def test_json_names_the_set_and_exports_do_not(tenant, tmp_path):
    rows = [json.loads(line) for line in lines(tenant, "audit --type change -o json")]
    ids = {row["reason"]: int(row["subject"]) for row in rows if row["kind"] == "change_set"}
    assert ids.keys() == SIZES.keys()
    assert [row.get("change_set") for row in rows] == [ids.get(row["reason"]) for row in rows]
    export = lines(tenant, "history export")
    assert not any("change_set" in json.loads(line) for line in export)
    (tmp_path / "history.jsonl").write_text("\n".join(export))
    assert bandera("history", "verify", "--file", str(tmp_path / "history.jsonl"))["histories"][0]["intact"]


def test_the_panel_has_one_row_for_a_set(tenant):
    browser = Client()
    browser.post("/panel/sign-in", data={"token": tenant.client("viewer").token})
    address = f"/panel/{tenant.name}/production/audit"
    page = browser.get(address).text
    assert page.count("applied a file to") == 2 and "(130 changes)" in page
    assert len(set(re.findall(r"<b>(large_\d+)</b>", page))) == 20
    assert "<b>small_000</b>" in page and "<b>single</b>" in page

    (link,) = re.findall(r'href="([^"]+)">Show all changes', page)
    listed = set()
    while link:
        page = browser.get(html.unescape(link)).text
        listed |= set(re.findall(r"<b>((?:large|small)_\d+)</b>", page))
        link = next(iter(re.findall(r'href="([^"]+)">Earlier', page)), None)
    assert listed == {f"large_{number:03}" for number in range(130)}
    assert "aplicó un archivo a" in browser.get(f"{address}?lang=es").text
