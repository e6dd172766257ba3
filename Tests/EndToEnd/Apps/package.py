"""Builds an application from the manual's manifest and examples, and the driver."""

import os
import re
import shutil
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]


def examples(page="Clients/Apps.md"):
    return re.findall(r"```swift\n(.*?)```", (ROOT / "Sources/Documentation" / page).read_text(), re.S)


def build(folder):
    """Returns the program."""
    manifest, *blocks = examples()
    sources = folder / "Sources/Shop"
    shutil.copytree(HERE / "Driver", sources, dirs_exist_ok=True)
    (folder / "Package.swift").write_text(re.sub(r'url: "[^"]+", from: "[^"]+"', f'name: "bandera", path: "{ROOT}"', manifest))
    code = "".join(block for block in blocks if "import SwiftUI" not in block).replace("import BanderaApp", "")
    code = re.sub(r"urls: \[.*\]", "urls: urls", code).replace('"TOKEN"', "token").replace('"acme/production"', "environment")
    head = "@MainActor func runExamples(environment: String, token: String, urls: [String]) async throws"
    (sources / "Examples.swift").write_text(f"import BanderaApp\n{head} {{{code}}}\n")
    options = ["--product", "Shop", "--disable-index-store", "-debug-info-format", "none", "--jobs", "1"]
    # SwiftPM compiles all manifests again if any variable has changed.
    stable = {name: value for name, value in os.environ.items() if not re.match("BANDERA_|PYTEST_|(OLD)?PWD$", name)}
    subprocess.run(["swift", "build", "--build-system", "native", *options], cwd=folder, env=stable, check=True)
    return folder / ".build/debug/Shop"
