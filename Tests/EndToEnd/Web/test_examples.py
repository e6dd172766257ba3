"""The examples in the help of commands, one after the other on a new cluster."""

import json
import re
import shlex
import subprocess
from pathlib import Path

from operated import Cluster

SOURCE = Path(__file__).parents[3] / "Sources/Tools/CLI/Manual/CommandExamples.swift"
FLAGD = {"flags": {"banner": {"state": "ENABLED", "variants": {"on": True, "off": False}, "defaultVariant": "on"}}}
FILES = {
    "companies.csv": "ID,Name,Plan\numbrella,Umbrella,PREMIUM\n",
    "customers.csv": "ID\neva\nomar\n",
    "flags.yaml": "flags:\n  - key: from_file\n",
    "flags.flagd.json": json.dumps(FLAGD),
    "src/shop.py": 'flags.is_enabled("dark_mode")\n',
}
# Where the number in an example comes from, by the noun of its command.
NUMBERS = {
    "flag": lambda cluster: cluster.json("flag get dark_mode")["revision"],
    "alert": lambda cluster: cluster.json("alert list")["alerts"][0]["id"],
    "schedule": lambda cluster: cluster.json("schedule list")["change_sets"][0]["id"],
    "proposal": lambda cluster: cluster.json("proposal list")["proposals"][0]["id"],
}


def test_every_example_works(tmp_path):
    lines = re.findall(r"^ +([+@~] )?bandera (.*)$", SOURCE.read_text(), re.MULTILINE)
    assert len(lines) > 150
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    with Cluster(tmp_path, 3) as cluster:
        cluster.start()
        cluster.variables["BANDERA_ENVIRONMENT"] = "acme/production"
        cluster.json("certificates issue operator luis --directory pki")
        (tmp_path / "pki").rename(tmp_path / "own")
        cluster.variables |= {"BANDERA_CERTIFICATE": "own/operator-ana.pem", "BANDERA_KEY": "own/operator-ana-key.pem"}
        colleague = {"BANDERA_CERTIFICATE": "own/operator-luis.pem", "BANDERA_KEY": "own/operator-luis-key.pem"}
        failures = []
        for mark, line in lines:
            if mark == "~ ":
                continue
            words = shlex.split(line)
            words = [str(NUMBERS[words[0]](cluster)) if word == "42" else word for word in words]
            variables = cluster.variables | (colleague if mark == "@ " else {})
            result = subprocess.run(
                ["bandera", *words], cwd=tmp_path, env=variables, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=180
            )
            # Comparisons find a difference.
            if result.returncode != (1 if words[0] == "diff" or words[:2] == ["environment", "diff"] else 0):
                failures.append(f"{line}: {result.stderr}")
                print(failures[-1])
        assert failures == []
