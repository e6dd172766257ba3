"""Regular expressions have one answer, SDKs receive their programs, and writers learn which are not portable."""

import json
import subprocess

from cluster import bandera
from events import Stream

PARTNERS = r"^([a-z]+\.?)+@acme\.com$|@partner\.com$"
LETTER = {"classes": [[97, 97]], "code": [["class", 0], ["match"]]}
WARNING = 'the Node, Python, Go and Java SDKs return an error for the regular expression "a(?=b)": it has the look-around (?='


def clauses(*patterns):
    return [{"attribute": "email", "operator": "matches", "values": list(patterns)}]


def rules(*patterns):
    return [{"id": "mail", "clauses": clauses(*patterns), "serve": {"variation": "on"}}]


def programs(items, key):
    return next(item for item in items if item["key"] == key)["rules"][0]["clauses"][0]["programs"]


def place(organization):
    return ("-e", f"{organization.name}/production")


def test_a_long_address_matches(organization):
    organization.create_flag("partners", rollout_percentage=0, rules=rules(PARTNERS))
    email = ("--attribute", 'email="maximilianhernandez@partner.com"')
    assert bandera("evaluate", "partners", "--user", "max", *email, "--linearizable", *place(organization))["value"]


def test_writes_and_dry_runs_warn(organization):
    organization.create_flag("warned")
    for query in ("?dry_run=true", ""):
        answer = organization.operator.change("PATCH", f"{organization.flags}/warned{query}", {"rules": rules("a", "a(?=b)")})
        assert answer["warnings"] == [f'rule "mail": {WARNING}']


def test_streams_have_programs(organization, client):
    organization.create_flag("pushed", rules=rules("a", "a(?=b)"))
    organization.operator.change("PUT", f"{organization.environment}/segments/staff", {"rules": [{"clauses": clauses("a")}]})
    assert "programs" not in organization.operator.get(f"{organization.flags}/pushed").text
    with Stream(f"{organization.environment}/events", client=client) as stream:
        snapshot = json.loads(stream.next_event()["data"])
        assert programs(snapshot["flags"], "pushed") == [LETTER, None]
        assert programs(snapshot["segments"], "staff") == [LETTER]
        organization.change_flag("pushed", rules=rules("a"))
        while (event := stream.next_event())["event"] != "change":
            pass
        assert programs([json.loads(event["data"])["flag"]], "pushed") == [LETTER]


def test_a_compiled_export_has_programs_and_can_be_applied(organization, tmp_path):
    organization.create_flag("exported", rules=rules("a"))
    assert "programs" not in json.dumps(bandera("export", *place(organization)))
    export = bandera("export", "--compiled", *place(organization))
    assert programs(export["flags"], "exported") == [LETTER]
    (tmp_path / "flags.json").write_text(json.dumps(export))
    subprocess.run(["bandera", "diff", "-f", tmp_path / "flags.json", *place(organization)], check=True, timeout=60)
