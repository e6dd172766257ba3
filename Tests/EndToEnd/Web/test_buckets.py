"""Backups in S3: credentials, listing, downloads, and restores in a container."""

import json
import os
import shutil
import socket
import subprocess
from hashlib import sha256

import pytest
from aws import AWS, KEYS, REGION, error
from cluster import wait_until
from operated import Cluster
from test_backups import PASSPHRASE, configure, examples, refused, stop
from werkzeug import Response

RANGE = 8 << 20
# Only the volume is writable, and it belongs to root, as with fsGroup on Kubernetes.
CONTAINER = """
mount -t tmpfs -o mode=755 none /mnt
cp -r node-1 ca.pem /mnt
touch /mnt/bandera
chmod -R a+rX /mnt
mount --bind "$(command -v bandera)" /mnt/bandera
mount --bind volume /mnt/node-1/data
cd /mnt/node-1
for folder in /tmp /var/tmp; do mount -t tmpfs -o ro none $folder; done
for folder in / /mnt; do mount -o remount,bind,ro $folder; done
exec strace -f --seccomp-bpf -qq -e trace=link,linkat -e inject=link,linkat:error=EPERM \\
    setpriv --reuid 65532 --regid 65532 --clear-groups /mnt/bandera "$@"
"""


@pytest.fixture
def aws(monkeypatch):
    """Replaces this machine's AWS settings; the bucket "backups" is empty."""
    for name in [name for name in os.environ if name.startswith("AWS_")]:
        monkeypatch.delenv(name)
    for name in "AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE":
        monkeypatch.setenv(name, os.devnull)
    aws = AWS()
    monkeypatch.delenv("AWS_SHARED_CREDENTIALS_FILE")
    for name, value in {"AWS_ENDPOINT_URL_S3": aws.s3_url, "AWS_ENDPOINT_URL_STS": aws.sts_url, "AWS_REGION": REGION}.items():
        monkeypatch.setenv(name, value)
    yield aws
    aws.close()


def web_identity(aws, folder):
    (folder / "token").write_text(aws.token + "\n")
    return {"AWS_WEB_IDENTITY_TOKEN_FILE": str(folder / "token"), "AWS_ROLE_ARN": "arn:aws:iam::123456789012:role/backups"}


def backup_file(size):
    """A valid file of `size` bytes, whose data looks like an error of S3."""

    def header(count):
        fields = {"cluster": "acme-flags", "revision": 7, "created_at": "2020-01-01T00:00:00Z", "version": "1", "salt": "s"}
        lines = f"bandera backup 1\n{json.dumps(fields | {'bytes': count})}\n".encode()
        return lines + sha256(lines).hexdigest().encode() + b"\n"

    data = b"<Code>NoSuchKey</Code>".ljust(size - len(header(size)) - 16 * (size >> 20))
    start, chunks = header(len(data)), [data[offset : offset + (1 << 20)] for offset in range(0, len(data), 1 << 20)]
    return start + b"".join(part + sha256(start + n.to_bytes(12, "big") + part).digest()[:16] for n, part in enumerate(chunks))


def test_a_web_identity_backs_up_and_restores_as_the_manual_says(aws, tmp_path, monkeypatch):
    for name, value in web_identity(aws, tmp_path).items():
        monkeypatch.setenv(name, value)
    with Cluster(tmp_path, 1) as cluster:
        (node,) = cluster.nodes
        for folder in tmp_path, node.folder:
            (folder / "backup.key").write_text(PASSPHRASE)
        bucket = {"url": f"{aws.s3_url}/backups", "prefix": "flags", "sts_url": aws.sts_url}
        cluster.start()
        cluster.http.change("PUT", f"{cluster.api}/organizations/acme", {})
        stop(node)
        configure(node, backup={"passphrase_file": "backup.key", "s3": bucket})
        assert cluster.run(f"node --config {node.config} --check").returncode == 0 and aws.sessions == 0
        cluster.start()
        name = wait_until(lambda: node.logged("backup completed"), 60)[0]["name"]
        stop(node)
        shutil.rmtree(node.folder / "data")

        script = "".join(examples("sh")[3:]).replace("node.json", str(node.config))
        result = subprocess.run(["bash", "-ec", script], cwd=tmp_path, env=cluster.variables, capture_output=True, text=True, timeout=180)
        assert (result.returncode, result.stdout.count(name) >= 5) == (0, True), result.stderr
        cluster.start()
        assert cluster.http.get(f"{cluster.api}/organizations/acme").ok
        aws.client.delete_object(Bucket="backups", Key=f"flags/{name}")
        assert "contains the data" in cluster.json(f"cluster restore --newest --config {node.config} --if-empty")["skipped"]


def test_listing_and_downloading_survive_faults_and_expiring_credentials(aws, tmp_path):
    cluster = Cluster(tmp_path, 1)
    cluster.variables |= web_identity(aws, tmp_path)
    names = [f"acme-flags-20200101T000000Z-r{revision}.backup" for revision in range(1, 203)]
    for name in *names[:-1], "notes", f"kept/{names[0]}":
        aws.client.put_object(Bucket="backups", Key=f"flags/{name}", Body=b"")
    aws.client.put_object(Bucket="backups", Key=f"flags/{names[-1]}", Body=backup_file(2 * RANGE))

    aws.faults = [error(400, "RequestTimeout"), None, error(503, "SlowDown")]
    assert [backup["name"] for backup in cluster.json("cluster list-backups s3://backups/flags")["backups"]] == names
    assert (aws.sessions, aws.faults) == (1, [])

    broken = Response([b"cut"], 206, {"Content-Length": str(RANGE)})
    aws.faults = [None, None, None, broken, error(400, "ExpiredToken")]
    assert cluster.json("cluster verify-backup s3://backups/flags --newest")["file"] == f"s3://backups/flags/{names[-1]}"
    assert (aws.ranges, aws.sessions) == ([0, RANGE, RANGE, RANGE, 2 * RANGE], 3)

    aws.session_seconds = 200
    cluster.json("cluster list-backups s3://backups/flags")
    assert aws.sessions == 5

    aws.token = "second"
    refused(cluster, "cluster list-backups s3://backups", "400 InvalidIdentityToken (... is unknown); check AWS_WEB")


def test_errors_name_the_cause(aws, tmp_path):
    cluster = Cluster(tmp_path, 1)
    for key in "two/a-20200101T000000Z-r1", "two/b-20200101T000000Z-r1", "late/a-20990101T000000Z-r1", "anew/a-20200101T000000Z-r9", "anew/a-20200102T000000Z-r4":
        aws.client.put_object(Bucket="backups", Key=f"{key}.backup", Body=b"")
    aws.client.put_object(Bucket="backups", Key="año+1", Body=backup_file(2 << 20)[:-1])
    base, listing = cluster.variables, "cluster list-backups s3://backups"
    (tmp_path / "s3.ini").write_text(examples("ini")[0].replace("default", "other"))
    cluster.variables = base | {"AWS_SHARED_CREDENTIALS_FILE": "s3.ini", "AWS_PROFILE": "other"}
    assert len(cluster.json(f"{listing}/two")["backups"]) == 2
    for variables, text in [
        ({}, "no credentials"),
        ({"AWS_ACCESS_KEY_ID": "KEY_ID"}, "set both"),
        ({"AWS_WEB_IDENTITY_TOKEN_FILE": "token"}, "also set AWS_ROLE_ARN"),
        (KEYS | {"AWS_SECRET_ACCESS_KEY": "wrong"}, "403 SignatureDoesNotMatch; check the credentials"),
        (KEYS | {"AWS_SESSION_TOKEN": "two\nlines"}, "printable ASCII"),
        (KEYS | {"AWS_ENDPOINT_URL_S3": aws.s3_url.removeprefix("http://")}, "must be https://HOST"),
    ]:
        cluster.variables = base | variables
        refused(cluster, listing, text)
    cluster.variables = base | {name: value + "\n" for name, value in KEYS.items()}
    for arguments, text in {
        "s3://missing/a": "404 NoSuchBucket (The specified bucket does not exist)",
        "s3://backups/a": "404 NoSuchKey",
        "s3://backups/año+1": "truncated",
        "s3://backups/none --newest": "has no scheduled backup",
        "s3://backups/two --newest": "has backups of a, b",
        "s3://backups/two --name a-20200101T000000Z-r1.backup": "not a Bandera backup",
        "s3://backups/anew --newest": "a-20200101T000000Z-r9.backup has a higher revision",
        "s3://backups/late --newest": "correct this machine's clock",
    }.items():
        refused(cluster, f"cluster verify-backup {arguments}", text)
    for arguments, text in {"s3://backups": "add --newest", "--newest": "location of the backups", "": "name a backup"}.items():
        refused(cluster, f"cluster verify-backup {arguments}", text, 2)


def test_only_the_first_node_of_a_lost_cluster_restores(aws, tmp_path):
    cluster = Cluster(tmp_path, 2)
    cluster.variables |= KEYS
    first, second = (f"cluster restore s3://backups --newest --if-empty --config {node.config}" for node in cluster.nodes)
    assert "lowest id" in cluster.json(second)["skipped"]
    host, port = cluster.nodes[1].peer.rsplit(":", 1)
    with socket.create_server((host, int(port))):
        assert "may still be running" in cluster.json(first)["skipped"]
    refused(cluster, first, "may still have the data")
    with cluster, open(cluster.nodes[1].folder / "log", "w") as log:
        waiting = cluster.nodes[1]
        waiting.process = subprocess.Popen(["bandera", "node", "--config", waiting.config, "--log-format", "json"], stderr=log)
        wait_until(lambda: waiting.logged("the data folder is empty: waiting for the other members"), 60)
        refused(cluster, first, 'no scheduled backup of the cluster "acme-flags"')
    assert not (cluster.nodes[0].folder / "data").exists()


def test_a_restore_needs_only_its_volume(aws, tmp_path):
    if subprocess.run(["unshare", "--mount", "true"]).returncode:
        pytest.skip("needs mount namespaces")
    with Cluster(tmp_path, 1) as cluster:
        (node,) = cluster.nodes
        cluster.start()
        revision = cluster.json("cluster backup saved")["revision"]
        stop(node)
        aws.client.put_object(Bucket="backups", Key="saved", Body=(tmp_path / "saved").read_bytes())
        volume = tmp_path / "volume"
        (volume / "lost+found").mkdir(0o700, parents=True)
        os.chown(volume, 0, 65532)
        volume.chmod(0o2775)

        def restore():
            arguments = "cluster restore s3://backups/saved --config node.json --if-empty -o json".split()
            command = ["unshare", "--mount", "sh", "-ec", CONTAINER, "sh", *arguments]
            result = subprocess.run(command, cwd=tmp_path, env=cluster.variables | KEYS, capture_output=True, text=True, timeout=180)
            assert result.returncode == 0, result.stderr
            return json.loads(result.stdout)

        assert restore()["revision"] == revision
        before = (volume / "ledger.sqlite").read_bytes()
        assert "skipped" in restore() and (volume / "ledger.sqlite").read_bytes() == before
        assert (volume / "log").stat().st_uid == 65532
