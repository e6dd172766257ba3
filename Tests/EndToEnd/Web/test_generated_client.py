"""A client that `openapi-python-client` generates from the served document does a day's work with typed fields."""

import importlib
import json
import subprocess
import sys
from datetime import datetime, timezone
from pathlib import Path

import pytest

from cluster import WEB, WEB_TOKEN


@pytest.fixture(scope="module")
def package(api, tmp_path_factory):
    """Generates the package `bandera_client`. A warning would mean that it lacks an operation or a schema."""
    folder = tmp_path_factory.mktemp("generated")
    (folder / "openapi.json").write_text(json.dumps(api.document))
    # The hooks only format the code.
    (folder / "config.json").write_text('{"post_hooks": []}')
    options = "--path openapi.json --config config.json --meta none --output-path bandera_client --fail-on-warning"
    generator = Path(sys.executable).with_name("openapi-python-client")
    subprocess.run([generator, "generate", *options.split()], cwd=folder, check=True)
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(folder)
        yield importlib.import_module("bandera_client")


@pytest.fixture(scope="module")
def models(package):
    return importlib.import_module("bandera_client.models")


@pytest.fixture(scope="module")
def caller(package, organization):
    """Makes a function that calls an operation, such as `flags.get_flag`, in the organization's environment."""

    def with_token(token):
        client = package.AuthenticatedClient(f"{WEB}/api/v1", token, raise_on_unexpected_status=True, timeout=60)

        def call(operation, *path, **options):
            module = importlib.import_module(f"bandera_client.api.{operation}")
            return module.sync(organization.name, "production", *path, client=client, **options)

        return call

    return with_token


@pytest.fixture(scope="module")
def call(caller):
    return caller(WEB_TOKEN)


def create(call, models, key, **fields):
    definition = models.FlagDefinition(key=key, enabled=True, status=models.FlagStatus.ACTIVE, **fields)
    return call("flags.create_flag", body=definition)


def test_flag_with_a_segment_is_rolled_out_and_evaluated(call, models):
    def evaluate(user, **attributes):
        context = models.EvaluationContext(targeting_key=user)
        context.additional_properties = attributes
        return call("evaluation.evaluate", "theme", body=models.EvaluateBody(context=context, explain=True))

    staff = models.Clause(attribute="email", operator=models.ClauseOperator.ENDS_WITH, values=["@acme.com"])
    call("segments.put_segment", "staff", body=models.PutSegmentBody(rules=[models.SegmentRule(clauses=[staff])]))
    assert call("segments.get_segment", "staff").rules[0].clauses[0].operator is models.ClauseOperator.ENDS_WITH

    in_staff = models.Clause(operator=models.ClauseOperator.SEGMENT, values=["staff"])
    end = datetime(2099, 1, 1, tzinfo=timezone.utc)
    created = create(
        call,
        models,
        "theme",
        variations=[models.Variation("dark", {"color": "black"}), models.Variation("light", {"color": "white"})],
        rules=[models.Rule(id="staff", clauses=[in_staff], serve=models.Serve(variation="dark"))],
        end_date=end,
    )
    flag = call("flags.get_flag", "theme")
    assert (flag.revision, flag.status, flag.start_date, flag.end_date) == (created.revision, models.FlagStatus.ACTIVE, None, end)
    result = evaluate("ana", email="ana@acme.com")
    assert (result.value, result.reason) == ({"color": "black"}, models.EvaluationReason.TARGETING_MATCH)
    assert any(step.decisive for step in result.explanation.steps)
    assert evaluate("bob").variant == "light"

    patch = models.UpdateFlagBody(rollout_percentage=100, end_date=None)
    planned = call("flags.update_flag", "theme", body=patch, dry_run=True)
    assert {one.path for one in planned.changes[0].differences} == {"rollout_percentage", "end_date"}
    call("flags.update_flag", "theme", body=patch, reason="everybody", if_match=str(flag.revision))
    assert evaluate("bob").variant == "dark"
    latest = call("history.history", "theme").history[0]
    assert (latest.reason, latest.before.rollout_percentage, latest.after.rollout_percentage) == ("everybody", 0, 100)
    assert latest.time >= flag.created_at


def test_proposed_release_is_approved_and_completed(call, caller, models, organization):
    def member(name):
        organization.operator.change("PUT", f"{organization.path}/members/{name}", {"role": "release_manager"})
        return caller(organization.create_token({"id": name, "role": "release_manager", "member": name}))

    create(call, models, "checkout")
    author, reviewer = member("ana"), member("bob")
    plan = models.ReleasePlan(steps=[models.ReleaseStep(rollout_percentage=12.5, hold="1h"), models.ReleaseStep(100)])
    proposed = author("releases.start_release", "checkout", body=plan, proposal=True)

    [proposal] = call("proposals.proposals").proposals
    assert (proposal.id, proposal.state, proposal.plan.steps[0].hold) == (proposed.proposal, models.ProposalState.OPEN, "1h")
    reviewer("proposals.decide_proposal", proposal.id, body=models.DecideProposalBody(approve=True))
    [release] = call("releases.releases", flag="checkout").releases
    assert release.state is models.ReleaseState.RUNNING
    assert call("flags.get_flag", "checkout").rollout_percentage == 12.5

    call("releases.control_release", "checkout", models.ReleaseAction.SKIP, body=models.ControlReleaseBody(step=release.step))
    waited = call("releases.wait_for_release", "checkout", for_=models.ReleaseGoal.COMPLETED, timeout="50s")
    assert waited.release.finished_at >= release.started_at


def test_history_is_read_in_pages(call, models):
    revisions = [create(call, models, "paged").revision]
    for percent in (1, 2, 3, 4):
        revisions.append(call("flags.update_flag", "paged", body=models.UpdateFlagBody(rollout_percentage=percent)).revision)
    pages = [call("history.history", "paged", limit=2)]
    while pages[-1].has_more:
        pages.append(call("history.history", "paged", limit=2, before=pages[-1].history[-1].revision))
    assert len(pages) == 3 and [row.revision for page in pages for row in page.history] == revisions[::-1]


def test_errors_are_problems(call, caller, models):
    create(call, models, "taken")
    problems = [
        call("flags.get_flag", "missing"),
        create(call, models, "taken"),
        call("flags.update_flag", "taken", body=models.UpdateFlagBody(rollout_percentage=50_000)),
        call("flags.update_flag", "taken", body=models.UpdateFlagBody(enabled=False), if_match="1"),
        caller("unknown")("flags.list_flags"),
    ]
    assert all(isinstance(one, models.Problem) for one in problems)
    assert [one.status for one in problems] == [404, 409, 400, 412, 401]
    assert [one.code for one in problems[:4]] == ["not_found", "already_exists", "invalid", "stale"]


def test_program_of_the_manual_runs(package):
    page = (Path(__file__).parents[3] / "Sources/Documentation/Clients/HTTP.md").read_text()
    program = page.partition("### Generated clients")[2].partition("```python")[2].partition("```")[0]
    printed = subprocess.check_output([sys.executable, "-c", program], cwd=Path(package.__file__).parents[1], text=True)
    assert 0 <= float(printed) <= 100


def test_answer_of_a_later_release_is_read(api, models):
    later = api.components["schemas"]["EvaluateResult"]["examples"][0] | {"reason": "NEW_REASON", "new_member": 1}
    result = models.EvaluateResult.from_dict(later)
    assert (result.reason, result["new_member"]) == ("NEW_REASON", 1)
