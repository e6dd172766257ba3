"""Backups, restores and scheduled backups, as the manual describes them."""

import hashlib
import fcntl
import json
import re
import shutil
import sqlite3
import subprocess
from pathlib import Path

import pytest
from bucket import Bucket
from cluster import Client, wait_until
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from operated import Cluster

PAGES = Path(__file__).parents[3] / "Sources/Documentation"
PASSPHRASE = "una contraseña bastante larga"


def examples(language, page="Operations/Backups.md"):
    blocks = re.findall(rf"```{language}\n(.*?)```", (PAGES / page).read_text(), re.S)
    return [re.sub(r" +# .*", "", block) for block in blocks]


def schedule(index):
    return json.loads("{" + examples("json")[index] + "}")["backup"]


def configure(node, **settings):
    node.config.write_text(json.dumps(json.loads(node.config.read_text()) | settings))


def stop(node):
    node.process.terminate()
    assert node.process.wait(60) == 0


def refused(cluster, command, text, status=1):
    result = cluster.run(command)
    assert (result.returncode, text in result.stderr) == (status, True), result.stderr


def metric(cluster, node, name):
    text = cluster.http.get(f"http://{node.web}/metrics").text
    return float(re.search(rf"^bandera_backup_{name} (.+)", text, re.M)[1])


def decrypt(backup, passphrase):
    """Follows the manual's description of the format."""
    *lines, chunks = backup.split(b"\n", 3)
    header, salt = backup[: -len(chunks)], json.loads(lines[1])["salt"]
    key = hashlib.scrypt(passphrase.encode(), salt=salt.encode(), n=32768, r=8, p=3, maxmem=64 << 20)[:32]
    size = (1 << 20) + 16
    return b"".join(
        AESGCM(key).decrypt(number.to_bytes(12, "big"), chunks[start : start + size], header)
        for number, start in enumerate(range(0, len(chunks), size))
    )


@pytest.mark.parametrize("language", ["sh", "json", "ini"])
def test_both_pages_have_the_same_examples(language):
    assert examples(language) == examples(language, "es/Operations/Backups.md")


def test_a_restored_cluster_has_the_data_and_grows(tmp_path):
    with Cluster(tmp_path, 2) as cluster:

        def shell(example):
            subprocess.run(["bash", "-ec", example], cwd=tmp_path, env=cluster.variables, check=True, timeout=60)

        back_up, verify, restore = examples("sh")[:3]
        first, second = cluster.nodes
        cluster.start()
        organization, environment = f"{cluster.api}/organizations/acme", f"{cluster.api}/environments/acme/production"
        for path in organization, environment:
            cluster.http.change("PUT", path, {})
        token = {"id": "shop", "role": "server_sdk", "environment": "production"}
        shop = Client(cluster.http.change("POST", f"{organization}/tokens", token)["secret"])
        for number in range(12):
            variations = [{"name": "on", "value": "x" * 50_000}, {"name": "off", "value": ""}]
            last = cluster.http.change("POST", f"{environment}/flags", {"key": f"flag-{number}", "variations": variations})
        shell(back_up + verify)
        header = cluster.json("cluster verify-backup flags.backup --header-only")
        assert "only the header" in cluster.run("cluster verify-backup flags.backup --header-only").stderr
        assert header["revision"] >= last["revision"] and header["encrypted"] and header["bytes"] > 1 << 20
        assert (tmp_path / "flags.backup").stat().st_mode & 0o777 == 0o600
        flags = shop.get(f"{environment}/rules").json()["flags"]
        lost = cluster.http.change("PATCH", f"{environment}/flags/flag-0", {"description": "after the backup"})

        stop(second)
        refused(cluster, "cluster backup late.backup --timeout 1s", "needs a quorum", 5)
        for node in cluster.nodes:
            node.process.kill()
            node.process.wait()
            shutil.rmtree(node.folder / "data")
        shell(restore.replace("node.json", str(first.config)))
        configure(second, join=True)
        for node in cluster.nodes:
            node.start()
            wait_until(lambda: node.logged("node serves"), 60)
        assert shop.get(f"{environment}/rules").json()["flags"] == flags
        cluster.json(f"cluster add --id 2 --region MX --peer-address {second.peer} --client-address {second.client}")
        cluster.json("cluster promote 2 --wait 50s")
        assert cluster.json("cluster verify")["intact"]
        assert cluster.json("cluster backup again.backup")["revision"] > lost["revision"]


def test_two_restores_of_a_restored_cluster_share_no_revisions(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        (node,) = cluster.nodes

        def restore(folder):
            configure(node, data=folder)
            return cluster.json(f"cluster restore saved --config {node.config}")["resumed_revision"]

        for folder in "first", "second":
            cluster.start()
            cluster.json("cluster backup saved --force")
            stop(node)
            resumed = restore(folder)
        assert resumed < restore("third") < 2**50


def test_refusals_leave_nothing_behind(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        cluster.start()
        (node,) = cluster.nodes
        for name, text in {"key": PASSPHRASE, "other": PASSPHRASE + "!", "short": "secret"}.items():
            (tmp_path / name).write_text(text)
        (tmp_path / "notepad").write_text(PASSPHRASE + "\r\n", encoding="utf-16")
        cluster.json("cluster backup plain")
        refused(cluster, "cluster backup plain", "already exists", 2)
        refused(cluster, "cluster backup pki --force", "not a regular file")
        refused(cluster, "cluster backup new --passphrase-file short", "at least 16", 2)
        refused(cluster, "cluster backup key --passphrase-file key --force", "not a readable Bandera backup")
        assert (tmp_path / "key").read_text() == PASSPHRASE
        cluster.json("cluster backup plain --force")
        cluster.json("cluster backup sealed --passphrase-file key")
        plain = (tmp_path / "plain").read_bytes()
        (tmp_path / "cut").write_bytes(plain[:-1])
        (tmp_path / "changed").write_bytes(plain.replace(b"SQLite", b"SQLitE"))
        (tmp_path / "newer").write_bytes(plain.replace(b"backup 1", b"backup 2"))

        restore = f"cluster restore --config {node.config}"
        refused(cluster, f"{restore} plain", "contains the data of a node")
        configure(node, data="empty", cluster="staging")
        refused(cluster, f"{restore} plain", 'backup of the cluster "acme-flags"')
        configure(node, cluster="acme-flags")
        for arguments, text in {
            "cut": "truncated",
            "changed": "damaged",
            "newer": "newer version",
            "ca.pem": "not a Bandera backup",
            "sealed": "is encrypted",
            "sealed --passphrase-file other": "passphrase is wrong",
            "plain --passphrase-file key": "not encrypted",
        }.items():
            refused(cluster, f"{restore} {arguments}", text)
        refused(cluster, "cluster verify-backup changed", "damaged")
        cluster.json(f"{restore} sealed --passphrase-file notepad")
        assert not [*tmp_path.rglob("*.partial*"), *tmp_path.rglob("ledger.outgoing*")]


def test_a_restart_keeps_the_schedule_of_a_folder(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        (node,) = cluster.nodes
        folder = tmp_path / "backups"
        (node.folder / "backup.key").write_text(PASSPHRASE)
        configure(node, backup=schedule(0) | {"folder": str(folder), "keep": 2})
        refused(cluster, f"node --config {node.config} --check", "cannot write to")
        folder.mkdir()
        old = [folder / f"acme-flags-2020010{day}T000000Z-r1.backup" for day in (1, 2)]
        for file in *old, folder / "notes", Path(f"{old[1]}.partial-1"):
            file.touch()
        cluster.start()
        wait_until(lambda: not old[0].exists(), 60)
        name = node.logged("backup completed")[0]["name"]
        time = metric(cluster, node, "last_success_timestamp_seconds")
        stop(node)
        cluster.start()
        wait_until(lambda: metric(cluster, node, "last_success_timestamp_seconds") == time, 60)
        cluster.json(f"cluster verify-backup backups/{name} --passphrase-file node-1/backup.key")
        assert {file.name for file in folder.iterdir()} == {old[1].name, name, "notes"}
        wait_until(lambda: "The newest backup is" in cluster.run("cluster status -o table").stdout, 60)


def test_a_backup_removes_what_a_killed_one_left(tmp_path):
    with Cluster(tmp_path, 1) as cluster, open(tmp_path / "a.backup.partial-2", "w") as running:
        fcntl.flock(running, fcntl.LOCK_EX)
        for name in ("a.backup.partial-1", "a.backup.partial-notes", "b.backup.partial-1"):
            (tmp_path / name).touch()
        cluster.start()
        cluster.json("cluster backup a.backup")
        assert {file.name for file in tmp_path.glob("*.partial-*")} == {"a.backup.partial-2", "a.backup.partial-notes", "b.backup.partial-1"}


def test_backups_to_a_bucket_survive_wrong_credentials_and_the_loss_of_the_leader(tmp_path):
    with Bucket("another secret") as bucket, Cluster(tmp_path, 3) as cluster:
        settings = schedule(1) | {"interval": "1s", "keep": 2}
        settings["s3"]["url"] = bucket.url
        for node in cluster.nodes:
            (node.folder / "backup.key").write_text(PASSPHRASE)
            (node.folder / "s3.ini").write_text(examples("ini")[0])
            configure(node, backup=settings)
        cluster.start()
        assert "403 SignatureDoesNotMatch" in wait_until(lambda: node.logged("backup failed"), 60)[0]["error"]
        assert metric(cluster, node, "failures_total") > 0
        wait_until(lambda: "Scheduled backups fail on node 2 (MX)" in cluster.run("cluster health").stdout, 60)
        bucket.secret = "SECRET"
        leader = wait_until(lambda: [node for node in cluster.nodes if node.logged("backup completed")], 60)[0]
        stop(leader)
        before = set(bucket.objects)
        wait_until(lambda: before.isdisjoint(set(bucket.objects)), 60)
        key, backup = max(bucket.objects.items())
        assert key.startswith("flags/acme-flags-")
        (tmp_path / "copy.sqlite").write_bytes(decrypt(backup, PASSPHRASE))
        assert sqlite3.connect(tmp_path / "copy.sqlite").execute("PRAGMA integrity_check").fetchone() == ("ok",)
