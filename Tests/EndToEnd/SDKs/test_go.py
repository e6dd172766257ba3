"""What is particular to the Go SDK: its installation, its page and its service."""

import os
import re

import pytest

from example_services import Service
from programs import LANGUAGES, ROOT, code_blocks, eventually, run

pytestmark = pytest.mark.skipif("go" not in LANGUAGES, reason="BANDERA_LANGUAGES omits go")

# The last example needs OpenFeature's SDK, which CI cannot get.
FIRST_PROGRAM, *STATEMENTS, UNIT_TEST, _ = code_blocks("Go.md", "go")
FIRST_OUTPUT = "true semantic\n"


@pytest.fixture
def shell(tmp_path):
    """Runs commands in a new module outside the checkout. Go has no proxy, and git can read only local repositories."""
    module = tmp_path / "shop"
    module.mkdir()
    (module / "main.go").write_text(FIRST_PROGRAM)
    variables = os.environ | {
        "GOPROXY": "off",
        "GOSUMDB": "off",
        "GOTOOLCHAIN": "local",
        "GOWORK": "off",
        "GOFLAGS": "-mod=mod -modcacherw -buildvcs=false",
        "GOPATH": str(tmp_path / "go"),
        "GOCACHE": str(ROOT / ".build/go/cache"),
        "GIT_CONFIG_GLOBAL": str(tmp_path / "gitconfig"),
    }

    def shell(commands):
        return run("bash", "-ec", commands, cwd=module, env=variables)

    shell("git config --global protocol.allow never; git config --global protocol.file.allow always; go mod init shop")
    return shell


def test_the_first_program_after_an_installation_from_git(shell, repository, tmp_path):
    copy = tmp_path / "bandera.git"
    run("git", "clone", "--bare", repository, copy)
    shell(f"git config --global url.file://{copy}.insteadOf https://git.example.com/bandera")
    commands = code_blocks("Go.md", "console")[0].replace("$ ", "")

    shell(commands)
    assert "Sources/SDK/Go v0.0.0-" in shell("cat go.mod")

    run("git", "tag", "Sources/SDK/Go/v0.5.0", cwd=copy)
    shell(commands.replace("Go@main", "Go@v0.5.0"))
    assert shell("go run .") == FIRST_OUTPUT


def test_the_examples_of_the_page_with_a_folder(shell, tmp_path):
    module = tmp_path / "shop"
    imports = FIRST_PROGRAM.replace('"fmt"', '"errors"\n"fmt"\n"net/http"\n"os"').rstrip().removesuffix("}")
    flush = "if flags.Flush(ctx) != nil || flags.Status().Dropped > 0 { panic(flags.Status()) }"
    (module / "main.go").write_text("\n".join([imports, "ctx := context.Background()", *STATEMENTS, flush, "}"]))
    (module / "main_test.go").write_text(f'package main\nimport ("testing"; bandera "bandera.example/sdk")\n{UNIT_TEST}')
    (module / "flags.json").write_text(*code_blocks("Go.md", "json"))
    shell(f"go mod edit -require bandera.example/sdk@v0.5.0 -replace bandera.example/sdk={ROOT}/Sources/SDK/Go")
    shell("go mod tidy; go test; go build")

    shop = 'CONTEXT_KEY="$(openssl genpkey -algorithm ed25519)" ./shop'
    output = shell(shop)
    assert output.startswith(f"{FIRST_OUTPUT}light 5\nERROR true \n5\n")
    assert '<script>window.flags = {"flags":[{"key":"bulk_mail","value":false,' in output
    assert len(re.findall(r"[0-9a-f]{128} <nil>", output)) == 2
    assert shell(f"BANDERA_FLAG_FILE=flags.json {shop}").startswith("true value\n")


def test_the_service_reports_its_last_requests_when_it_stops(organization, variables):
    revision = organization.create_flag("ranking", on="semantic", off="words", target_plans=["PREMIUM"])
    statuses = []

    def answer(service):
        response = service.search("ana")
        if response.json()["variant"]:
            statuses.append(response.status_code)
        return response.json()

    with Service("go", variables | {"FLAG": "ranking", "FAIL_VARIANT": "on"}) as service:
        eventually(lambda: answer(service)["revision"] >= revision)
        revision = organization.change_flag("ranking", target_plans=[])
        eventually(lambda: answer(service)["revision"] >= revision)
        assert service.stop() == 0
    assert (statuses[0], statuses[-1]) == (200, 500)

    def usage():
        rows = organization.operator.get(f"{organization.environment}/metrics", params={"flag": "ranking"}).json()["metrics"]
        return [(row["usage_count"], row["error_rate"]) for row in rows]

    eventually(lambda: usage() == [(len(statuses), pytest.approx(1 / len(statuses)))])
