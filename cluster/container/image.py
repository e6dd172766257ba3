"""Writes the container image for cluster/package, from the package's files and this machine's libraries.

image.py FILES LAZY NAME ARCHITECTURE VERSION COMMIT    writes NAME.oci.tar and NAME.docker.tar

LAZY is a program that links the libraries which bandera loads at their first use.
"""

import gzip
import hashlib
import io
import json
import os
import re
import subprocess
import sys
import tarfile
import time
from pathlib import Path, PurePosixPath

CONTAINERFILE = Path(__file__).with_name("Containerfile")
EPOCH = int(os.environ["SOURCE_DATE_EPOCH"])
MEDIA = "application/vnd.oci.image"
# An engine gives a new volume the owner of the folder that it covers.
WRITABLE = ["var/lib/bandera", "etc/bandera/tls"]
LINKS = {
    "bin": "usr/bin",
    "usr/lib/ssl/cert.pem": "/etc/ssl/certs/ca-certificates.crt",
    "usr/lib/ssl/certs": "/etc/ssl/certs",
}


def output(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout


def encoded(value):
    return json.dumps(value, sort_keys=True).encode()


def digest(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def settings():
    """Translates the last lines of the Containerfile."""
    config = {"Env": []}
    for line in CONTAINERFILE.read_text().split("\nCOPY --from")[1].splitlines()[1:]:
        match line.split(" ", 1):
            case ["#", _]:
                pass
            case ["USER", user]:
                config["User"] = user
            case ["ENV", variable]:
                config["Env"].append(variable)
            case ["WORKDIR", folder]:
                config["WorkingDir"] = folder
            case ["VOLUME", folder]:
                config["Volumes"] = {folder: {}}
            case ["EXPOSE", ports]:
                config["ExposedPorts"] = {f"{port}/tcp": {} for port in ports.split()}
            case ["ENTRYPOINT", words]:
                config["Entrypoint"] = json.loads(words)
            case ["HEALTHCHECK", text]:
                options, words = text.split(" CMD ")
                times = re.findall(r"--([a-z-]+)=(\d+)s", options)
                config["Healthcheck"] = {name.title().replace("-", ""): int(seconds) * 10**9 for name, seconds in times}
                config["Healthcheck"]["Test"] = ["CMD", *json.loads(words)]
            case _:
                sys.exit(f"{CONTAINERFILE}: image.py cannot translate this line: {line}")
    return config


def tree(source, target):
    """The files below a folder, by their paths below the target. A symbolic link stays one, as its text."""
    return {
        f"{target}/{path.relative_to(source)}": os.readlink(path) if path.is_symlink() else path.read_bytes()
        for path in source.rglob("*")
        if path.is_symlink() or path.is_file()
    }


def system_files(*programs):
    """The libraries, certificate authorities, time zones and a shell, with the records of their Debian packages."""
    libraries = re.findall(r"(/\S+) \(0x", output("ldd", *programs).decode())
    files = {path[1:]: Path(path).read_bytes() for path in libraries}
    files["usr/bin/sh"] = Path("/bin/dash").read_bytes()
    # This machine's own bundle can contain private authorities.
    authorities = sorted(Path("/usr/share/ca-certificates/mozilla").glob("*.crt"))
    if not authorities:
        sys.exit("the image needs certificate authorities: install the package ca-certificates")
    files["etc/ssl/certs/ca-certificates.crt"] = b"".join(path.read_bytes().rstrip() + b"\n" for path in authorities)
    zones = tree(Path("/usr/share/zoneinfo"), "usr/share/zoneinfo")
    files |= {path: data for path, data in zones.items() if not re.search("zoneinfo/(right|posix|localtime)", path)}

    # dpkg has some libraries in /lib, and others in /usr/lib.
    owners = output("dpkg-query", "--search", *("*" + os.path.realpath(path).removeprefix("/usr") for path in libraries))
    for package in {"ca-certificates", "dash", "tzdata", *re.findall(r"^([^\s:,]+:\w+): ", owners.decode(), re.MULTILINE)}:
        name = package.split(":")[0]
        # Vulnerability scanners read this folder.
        files[f"var/lib/dpkg/status.d/{name}"] = output("dpkg-query", "--status", package)
        terms = Path(f"/usr/share/doc/{name}/copyright")
        if terms.exists():
            files[str(terms)[1:]] = terms.read_bytes()
    files["etc/os-release"] = Path("/etc/os-release").read_bytes()
    return files | tree(Path("/usr/share/common-licenses"), "usr/share/common-licenses")


def own_files(package, user):
    documents = tree(package / "share/doc/bandera", "usr/share/doc/bandera")
    served = re.compile(r"usr/share/doc/bandera/(Sources/Documentation/|licenses/|copyright)")
    return {path: data for path, data in documents.items() if served.match(path)} | {
        "usr/bin/bandera": (package / "bin/bandera").read_bytes(),
        "usr/libexec/bandera/swift-backtrace": (package / "libexec/bandera/swift-backtrace").read_bytes(),
        "usr/bin/entrypoint": CONTAINERFILE.with_name("entrypoint.sh").read_bytes(),
        "etc/passwd": f"root:x:0:0::/:/bin/sh\nbandera:x:{user}:{user}::/var/lib/bandera:/bin/sh\n".encode(),
        "etc/group": f"root:x:0:\nbandera:x:{user}:\n".encode(),
        "etc/nsswitch.conf": b"hosts: files dns\n",
    }


def archive(entries, owners=None):
    """A reproducible tar archive. An entry is the bytes of a file, the target of a link, or None for a folder."""
    folders = {str(folder): None for path in entries for folder in PurePosixPath(path).parents[:-1]}
    result = io.BytesIO()
    with tarfile.open(fileobj=result, mode="w") as tar:
        for path, data in sorted((folders | entries).items()):
            info = tarfile.TarInfo(path)
            info.mtime, info.mode = EPOCH, 0o755
            info.uid = info.gid = (owners or {}).get(path, 0)
            if isinstance(data, bytes):
                info.size, info.mode = len(data), 0o755 if data.startswith((b"\x7fELF", b"#!")) else 0o644
                tar.addfile(info, io.BytesIO(data))
            else:
                info.type, info.linkname = (tarfile.SYMTYPE, data) if data else (tarfile.DIRTYPE, "")
                tar.addfile(info)
    return result.getvalue()


def oci_layout(config, layer, reference):
    files = {"oci-layout": encoded({"imageLayoutVersion": "1.0.0"})}

    def blob(kind, data):
        files["blobs/" + digest(data).replace(":", "/")] = data
        return {"mediaType": f"{MEDIA}.{kind}", "digest": digest(data), "size": len(data)}

    def document(kind, **fields):
        return encoded({"schemaVersion": 2, "mediaType": f"{MEDIA}.{kind}.v1+json", **fields})

    manifest = document("manifest", config=blob("config.v1+json", config), layers=[blob("layer.v1.tar+gzip", layer)])
    entry = blob("manifest.v1+json", manifest) | {"annotations": {"org.opencontainers.image.ref.name": reference}}
    return files | {"index.json": document("index", manifests=[entry])}


def main(package, lazy, name, architecture, version, commit):
    config = settings()
    user = int(config["User"].split(":")[0])
    files = system_files(f"{package}/bin/bandera", lazy) | own_files(Path(package), user)
    root = archive(files | LINKS | dict.fromkeys([*WRITABLE, "tmp"]), dict.fromkeys(WRITABLE, user))
    layer = gzip.compress(root, compresslevel=6, mtime=0)
    labels = {"title": "Bandera", "version": version, "revision": commit, "licenses": "Apache-2.0"}
    config["Labels"] = {f"org.opencontainers.image.{key}": value for key, value in labels.items()}
    created = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(EPOCH))
    image = encoded(
        {
            "architecture": architecture,
            "os": "linux",
            "created": created,
            "config": config,
            "rootfs": {"type": "layers", "diff_ids": [digest(root)]},
            "history": [{"created": created, "created_by": "cluster/package"}],
        }
    )
    Path(f"{name}.oci.tar").write_bytes(archive(oci_layout(image, layer, f"bandera:{version}")))
    # Only this format gives a short name and the health check to every engine.
    manifest = [{"Config": "config.json", "RepoTags": [f"bandera:{version}", "bandera:latest"], "Layers": ["layer.tar.gz"]}]
    Path(f"{name}.docker.tar").write_bytes(
        archive({"manifest.json": encoded(manifest), "config.json": image, "layer.tar.gz": layer})
    )


if __name__ == "__main__":
    main(*sys.argv[1:])
