"""The runbooks of the manual, one after the other on a cluster from `cluster create` and `join`."""

import functools
import json
import lzma
import os
import re
import shutil
import signal
import subprocess
from datetime import date, timedelta
from pathlib import Path

import pytest

from cluster import HOST, PORT_BASE, wait_until
from rpc import MODULES, channel, signed, stubs
from test_joining import PAGES, PATIENCE, VARIABLES, Machines

PLACE = "--environment acme/production"
RELEASED = os.environ.get("BANDERA_RELEASED")


def documented(page, heading):
    """The commands of a section, which its Spanish twin must have too."""

    def commands(text):
        blocks = "".join(re.findall(r"```(?:console|sh)\n(.*?)```", text.replace("\\\n", ""), re.DOTALL))
        return [" ".join(line.split()).removeprefix("$ ") for line in blocks.splitlines() if line.strip()]

    english, spanish = ((PAGES / folder / "Operations" / page).read_text().split("\n## ") for folder in (".", "es"))
    index = next(index for index, section in enumerate(english) if section.startswith(f"{heading}\n"))
    assert len(commands(english[index])) == len(commands(spanish[index]))
    return commands(english[index])


class Site(Machines):
    """Three machines. The operator works in the folder of the first one, with its profile."""

    def __init__(self, folder):
        super().__init__(folder)
        self.nodes = {}
        self.settings = {"BANDERA__DRILLS": "true"}
        self.home = folder / "1"
        self.variables = VARIABLES | {"BANDERA_PROFILE": str(self.home / "profile.json"), "BANDERA_TIMEOUT": "30s"}

    def attempt(self, command):
        options = {"cwd": self.home, "env": self.variables, "timeout": PATIENCE}
        return subprocess.run(command, shell=True, stdin=subprocess.DEVNULL, capture_output=True, text=True, **options)

    def do(self, *commands):
        for command in commands:
            result = self.attempt(command)
            assert result.returncode == 0, f"{command}: {result.stdout}{result.stderr}"
        return result.stdout

    def refused(self, command, text):
        result = self.attempt(command)
        assert result.returncode != 0 and text in result.stderr, f"{command}: {result.stdout}{result.stderr}"

    def boot(self, *numbers, token=""):
        for number in numbers:
            self.nodes[number] = self.start(number, *["--cluster", "acme-flags"] * (number == 1), token=token)

    def stop(self, *numbers):
        for number in numbers:
            self.nodes[number].kill()

    def lose(self, *numbers):
        self.stop(*numbers)
        for number in numbers:
            shutil.rmtree(self.folder / f"{number}/data")

    def join(self, *numbers):
        invitation = self.invite("--tokens", str(len(numbers)))
        for number, token in zip(numbers, invitation.tokens(), strict=True):
            self.boot(number, token=token)
            self.nodes[number].printed("is a voter")
        assert invitation.process.wait(PATIENCE) == 0

    def id(self, number):
        return json.loads((self.folder / f"{number}/node.json").read_text())["node"]

    def await_voters(self, *numbers):
        wait_until(lambda: self.voters() == sorted(map(self.id, numbers)), PATIENCE)

    def health(self, number):
        output = self.attempt(f"bandera cluster health --endpoints {HOST}:{PORT_BASE + 60 + number}").stdout
        return {check["name"]: check["status"] for check in json.loads(output)["checks"]}

    def status(self):
        return json.loads(self.do("bandera cluster status"))

    def roles(self):
        """The leader and the two followers, of the first three nodes."""
        leader = wait_until(lambda: self.status()["leader"], PATIENCE)
        return leader, *({1, 2, 3} - {leader})

    @functools.cached_property
    def token(self):
        secret = json.loads(self.do("bandera token create faults --role super_admin"))["secret"]
        self.do("bandera cluster verify")
        return secret

    def inject(self, number, **fault):
        """Begins a fault of a node; `end={}` ends its faults."""
        request = MODULES["drills"].InjectRequest(milliseconds=PATIENCE * 1000, **fault)
        with channel(f"{HOST}:{PORT_BASE + 260 + number}") as connection:
            stubs.DrillsStub(connection).Inject(request, **signed(self.token))

    def await_health(self, number, check, status):
        wait_until(lambda: self.health(number).get(check) == status, PATIENCE)

    def restart(self, program, *numbers):
        self.stop(*numbers)
        self.program = program
        self.boot(*numbers)
        self.await_voters(1, 2, 3)

    def install(self, pki, number):
        for suffix in (".pem", "-key.pem"):
            shutil.copy(self.home / pki / f"node-{self.id(number)}{suffix}", self.folder / f"{number}/node{suffix}")

    def trust(self, path):
        text = (self.home / path).read_text()
        for number in self.nodes:
            (self.folder / f"{number}/ca.pem").write_text(text)

    def reload(self):
        """Returns when all nodes use their current files."""
        for node in self.nodes.values():
            count = node.log.read_text().count("certificate reloaded")
            node.process.send_signal(signal.SIGHUP)
            wait_until(lambda: node.log.read_text().count("certificate reloaded") > count, PATIENCE)


def create(site):
    site.boot(1)
    for number, token in zip((2, 3), site.nodes[1].tokens(), strict=True):
        site.boot(number, token=token)
        site.nodes[number].printed("is a voter")
    site.await_voters(1, 2, 3)
    site.do("bandera organization put acme --name Acme", "bandera environment put acme/production")
    site.do(f"bandera flag create pay {PLACE}")


def look_around(site):
    site.do(*(command for command in documented("Runbooks.md", "First steps") if command.startswith("bandera")))
    site.do(*documented("Operating.md", "Leadership"), *documented("Operating.md", "Compare nodes"))


def repair_a_link(site):
    leader, one, other = site.roles()
    site.inject(one, cut={"peer": other})
    site.inject(other, cut={"peer": one})
    site.await_health(leader, "links", "warning")
    site.do(f"bandera flag update pay {PLACE} --description link")
    site.refused(f"bandera cluster transfer --to {one}", "repair that link first")
    for number in (one, other):
        site.inject(number, end={})
    site.await_health(leader, "links", "ok")


def enlarge_a_disk(site):
    leader, full, _ = site.roles()
    site.inject(full, full_disk={})
    site.do(f"bandera flag update pay {PLACE} --description disk --endpoints {HOST}:{PORT_BASE + 60 + leader}")
    site.await_health(leader, "disks", "critical")
    site.inject(full, end={})
    site.await_voters(1, 2, 3)
    site.do("bandera cluster verify")


def correct_the_clocks(site):
    dry_run, correct = re.findall(r"`(bandera cluster correct-time.*?)`", (PAGES / "Operations/Runbooks.md").read_text())
    ahead = {"milliseconds_ahead": 3_600_000}
    site.inject(2, clock=ahead)
    site.await_health(1, "clocks", "warning")
    assert json.loads(site.do(dry_run))["ahead_ms"] < 60_000
    for number in (1, 3):
        site.inject(number, clock=ahead)
    for number in (1, 2, 3):
        site.await_health(number, "clocks", "ok")
    site.do(f"bandera flag update pay {PLACE} --description clock")
    for number in (1, 2, 3):
        site.inject(number, end={})
    for number in (1, 2, 3):
        wait_until(lambda: json.loads(site.do(f"{dry_run} --endpoints {HOST}:{PORT_BASE + 60 + number}"))["ahead_ms"] > 60_000, PATIENCE)
    site.do(correct)
    site.await_health(1, "clocks", "ok")


def back_up(site):
    site.do(*documented("Backups.md", "Back up"), *documented("Backups.md", "Verify"))


def roll_back_without_the_first_machine(site):
    site.stop(1)
    site.do(f"bandera flag emergency-rollback pay {PLACE} --reason drill")
    site.boot(1)
    site.await_voters(1, 2, 3)


def outlive_a_stopped_majority(site):
    site.stop(2, 3)
    site.await_health(1, "leader", "critical")
    site.boot(2, 3)
    site.await_voters(1, 2, 3)


def renew_and_revoke(site):
    site.do(*documented("Certificates.md", "Renew a certificate"))
    site.install("pki", 1)
    site.do("bandera certificates issue operator ana --directory pki", *documented("Certificates.md", "Revoke a certificate"))
    site.do("rm pki/operator-ana*", "bandera certificates renew node 2 --directory pki")
    site.install("pki", 2)
    site.reload()
    site.do(*documented("Certificates.md", "A stolen key"))
    site.await_voters(1, 2, 3)


def replace_the_authority(site):
    initialize, combine, renew, move = documented("Certificates.md", "Replace the certificate authority")
    site.do(initialize, combine)
    site.trust("ca.pem")
    site.reload()
    site.do(renew)
    for number in site.nodes:
        site.install("pki-2", number)
    site.reload()
    site.trust("pki-2/ca.pem")
    site.refused("bandera cluster invite --directory . --expires 1s", "was replaced")
    site.do(move)
    site.reload()
    site.await_voters(1, 2, 3)


def replace_a_node(site):
    site.lose(3)
    key = (site.folder / "3/node-key.pem").read_text()
    site.start(3).fails(2, "must join with a new id")
    invitation = site.invite()
    (token,) = invitation.tokens()
    site.start(3, token=token).fails(1, "bandera cluster remove 3")
    assert (site.folder / "3/node-key.pem").read_text() == key
    site.do(documented("Operating.md", "Remove a node")[0].replace("4", "3") + " --wait 1m")
    site.boot(3, token=token)
    site.nodes[3].printed("Node 4 is a voter")
    site.await_voters(1, 2, 3)
    site.do("bandera cluster verify")


def recover_from_quorum_loss(site):
    commands = documented("Recovery.md", "Recover the cluster")
    dry_run, recover, audit = (command.replace("/etc/bandera/", "") for command in commands[:3])
    site.stop(1)
    site.refused(recover, "may still be running")
    site.stop(2, 3)
    site.do(dry_run, recover)
    site.boot(1)
    site.await_voters(1)
    site.do(audit)
    site.boot(2)
    assert site.nodes[2].process.wait(PATIENCE) == 0
    site.do("bandera cluster health")
    site.lose(2, 3)
    site.join(2, 3)
    site.await_voters(1, 2, 3)


def restore_beside_a_majority(site):
    site.do("rm flags.backup", documented("Backups.md", "Back up")[-1])
    (restore,) = documented("Backups.md", "Restore")
    site.lose(1)
    site.refused(restore, "may still be running")
    status = f"bandera cluster status --endpoints {HOST}:{PORT_BASE + 62}"
    wait_until(lambda: json.loads(site.do(status))["nodes"][0]["health"] == "unreachable", PATIENCE)
    site.refused("bandera node --config node.json --initialize", "the cluster exists")
    site.do(f"{restore} --ignore-running-nodes")
    site.boot(1)
    wait_until(lambda: all(site.health(number).get("group") == "critical" for number in (1, 2, 3)), PATIENCE)


def keep_the_restored_cluster(site):
    site.lose(2, 3)
    site.join(2, 3)
    site.await_voters(1, 2, 3)
    site.do(f"bandera flag show pay {PLACE}", "bandera cluster verify")
    wait_until(lambda: site.attempt("bandera cluster health").returncode == 0, PATIENCE)


STEPS = [
    create,
    look_around,
    repair_a_link,
    enlarge_a_disk,
    correct_the_clocks,
    back_up,
    roll_back_without_the_first_machine,
    outlive_a_stopped_majority,
    renew_and_revoke,
    replace_the_authority,
    replace_a_node,
    recover_from_quorum_loss,
    restore_beside_a_majority,
    keep_the_restored_cluster,
]


@pytest.fixture
def site(tmp_path):
    site = Site(tmp_path)
    yield site
    for program in site.programs:
        program.kill()


def test_the_runbooks_fit_a_cluster_from_create_and_join(site):
    for step in STEPS:
        step(site)


@pytest.mark.skipif(not RELEASED, reason="BANDERA_RELEASED does not name the folder of the released programs")
def test_an_upgrade_can_be_taken_back_until_it_is_finalized(site):
    old = site.program = site.folder / "old"
    old.write_bytes(lzma.decompress((Path(RELEASED) / "aa2d5af/bandera.xz").read_bytes()))
    old.chmod(0o755)
    create(site)
    site.do(*documented("Upgrades.md", "Upgrade a cluster"))
    for number in (3, 2, 1):
        site.restart("bandera", number)
    first_end = wait_until(lambda: site.status()["finalizes_at"], PATIENCE)
    assert site.health(1)["upgrade"] == "ok"
    site.do(
        f"bandera flag create new {PLACE} --enabled --status active --rollout 10",
        f"bandera flag update pay {PLACE} --description later --at {date.today() + timedelta(days=30)}T00:00:00Z",
        f"bandera release start new {PLACE} --plan careful",
        f"bandera segment put beta {PLACE} --include ana",
        f"bandera member invite ana@acme.example {PLACE} --role viewer",
    )
    site.refused(f"bandera member sign-out ana@acme.example {PLACE}", "bandera cluster finalize-upgrade")

    site.restart(old, 1)
    site.await_health(2, "nodes", "ok")
    site.refused(f"bandera cluster finalize-upgrade --endpoints {HOST}:{PORT_BASE + 62}", "node 1 runs an earlier version")
    site.do("bandera cluster verify")
    site.restart(old, 2, 3)
    site.do(f"{old} flag update new {PLACE} --description back", f"{old} history verify {PLACE}", f"{old} cluster verify")

    site.restart("bandera", 1, 2, 3)
    wait_until(lambda: (site.status()["finalizes_at"] or "") > first_end, PATIENCE)
    for number in (1, 2, 3):
        site.await_health(number, "nodes", "ok")
    site.do(*documented("Upgrades.md", "Finalize the upgrade"), "bandera cluster verify")
    site.do(f"bandera member sign-out ana@acme.example {PLACE}")
    wait_until(lambda: all("format level raised" in node.log.read_text() for node in site.nodes.values()), PATIENCE)

    site.lose(1, 2, 3)
    site.do(*(command.replace("bandera", str(old), 1) for command in documented("Upgrades.md", "Go back")))
    site.program = old
    site.boot(1)
    wait_until(lambda: site.attempt(f"{old} flag get pay {PLACE}").returncode == 0, PATIENCE)
