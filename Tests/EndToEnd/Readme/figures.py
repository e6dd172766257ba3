"""Checks that the README is short, and that its figures are those of Measurements.md. Needs no cluster."""

import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "cluster/measuring"))

import headlines  # noqa: E402

README = (ROOT / "README.md").read_text()
MEASUREMENTS = (ROOT / "Sources/Documentation/Reference/Measurements.md").read_text()
MAX_LINES, MAX_WIDTH, MAX_FIGURES = 130, 120, 5
SPEED = re.compile(r"\d (?:[nµm]?s|(?:milli)?seconds?|times|% faster|(?:\w+ )?(?:per|a) second)\b")


def minutes(command):
    time = headlines.cells(MEASUREMENTS, f"| `./{command}` |")[1]
    whole, seconds = map(int, re.fullmatch(r"(\d+) min (\d+) s", time).groups())
    return whole + (seconds >= 30)


def problems(readme):
    for command in ("cluster/up", "cluster/test"):
        if not re.search(rf"`{command}` (then )?takes about {minutes(command)}\b", readme):
            yield f"README.md must say that {command} takes about {minutes(command)} minutes, as Measurements.md does"

    lines = readme.splitlines()
    if len(lines) > MAX_LINES:
        yield f"README.md has more than {MAX_LINES} lines: move text to the manual"
    for line in lines:
        if len(re.sub(r"\[(.*?)\]\(.*?\)", r"\1", line)) > MAX_WIDTH:
            yield f"README.md has a line wider than {MAX_WIDTH} characters, not counting link targets: {line}"

    shown, expected = headlines.part(readme, "headlines"), headlines.markdown(MEASUREMENTS)
    if shown.strip() != expected:
        yield f"README.md differs from Measurements.md. Its headlines must be:\n{expected}"
    _, *rows = re.findall(r"(?m)^\| .*", shown)
    if len(rows) > MAX_FIGURES:
        yield f"README.md has more than {MAX_FIGURES} figures"
    if not any(row.endswith("| behind |") for row in rows):
        yield "README.md has no figure where Bandera is behind: choose one in cluster/measuring/headlines.py"

    rest = readme.replace(shown, "\n")
    performance = rest.split("\n## Performance\n")[1].split("\n## ")[0].splitlines()
    for line in rest.splitlines():
        if SPEED.search(line) or (line in performance and re.search(r"\d", line)):
            yield f"README.md has a figure that cluster/measure does not write: {line}"


if found := list(problems(README)):
    sys.exit("\n".join(found))
MISTAKES = [
    (README.replace(" minutes", "0 minutes"), "takes about"),
    (README + "\n" * MAX_LINES, "lines"),
    (README + "x" * (MAX_WIDTH + 1), "wider"),
    (README.replace(" ns", " ms"), "differs"),
    (README.replace("etcd: ", "etcd: 1"), "differs"),
    (README.replace("| Durable", "| Reads | 7 | | |\n| Durable"), "figures"),
    (README.replace("| behind |", "| tie |"), "no figure"),
    (README + "A failover takes 16 ms.", "does not write"),
    (README.replace("## Performance\n", "## Performance\nReads: 7\n"), "does not write"),
]
for wrong, words in MISTAKES:
    assert any(words in problem.splitlines()[0] for problem in problems(wrong)), f"no check reports '{words}'"
print("The README is within its limits, and its figures are those of Measurements.md")
