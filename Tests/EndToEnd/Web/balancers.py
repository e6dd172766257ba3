"""nginx, HAProxy and Traefik in front of three nodes, configured as the manual says."""

import contextlib
import re
import shutil
import subprocess

import pytest

from cluster import HOST
from fronted import PAGE, SERVER, UPSTREAM
from proxy import CONFIGURATION


def blocks(language):
    return re.findall(rf"```{language}\n(.*?)```", PAGE, re.DOTALL)


def nginx(address):
    text = CONFIGURATION.format(http=UPSTREAM, server=SERVER, address=address, options="ssl http2")
    return ["-p", ".", "-e", "stderr", "-c", "nginx.conf"], {"nginx.conf": text}


def haproxy(address):
    return ["-db", "-n", "400", "-f", "haproxy.cfg"], {"haproxy.cfg": blocks("haproxy")[0].replace(":443", address)}


def traefik(address):
    static, routes = blocks("yaml")
    static = static.replace(":443", address) + "global: {checkNewVersion: false, sendAnonymousUsage: false}\n"
    return ["--configFile=traefik.yml"], {"traefik.yml": static, "bandera.yml": routes.replace("flags.example.com", "localhost")}


# Each function returns the program's arguments and its files.
BALANCERS = {"nginx": nginx, "haproxy": haproxy, "traefik": traefik}


@contextlib.contextmanager
def balancer(name, nodes, folder, port):
    """Runs a balancer with the certificate of the first node."""
    if name == "traefik" and not shutil.which(name):
        pytest.skip("Traefik comes from conda-forge: install micromamba")
    chain, key = ((nodes[0].folder / file).read_text() for file in ("node-1.pem", "node-1-key.pem"))
    arguments, files = BALANCERS[name](f"{HOST}:{port}")
    for file, text in (files | {"fullchain.pem": chain, "privkey.pem": key, "chain-and-key.pem": chain + key}).items():
        text = re.sub(r"10\.0\.0\.(\d):8080", lambda found: nodes[int(found[1]) - 1].web, text)
        (folder / file).write_text(text.replace(f"/etc/{name}", str(folder)))
    with subprocess.Popen([name, *arguments], cwd=folder) as process:
        try:
            yield process
        finally:
            process.terminate()
