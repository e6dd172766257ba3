"""Compares each figure of the README with its place in Measurements.md. Needs no cluster."""

import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
README = (ROOT / "README.md").read_text()
MEASUREMENTS = (ROOT / "Sources/Documentation/Reference/Measurements.md").read_text()
FIGURE = re.compile(r"\d+(?:[,.]\d+)*(?: (?:[nµm]?s\b|%))?")


def section(page, heading):
    return page.split(f"\n## {heading}\n")[1].split("\n## ")[0]


def tables(text):
    for table in re.findall(r"(?:^\|.*\n)+", text, re.MULTILINE):
        header, _, *rows = ([cell.strip() for cell in line.split("|")[1:-1]] for line in table.splitlines())
        yield header, rows


def cell(heading, label, column):
    """A cell of Measurements.md, from the only row of the section that contains the label."""
    found = [
        row[header.index(column)]
        for header, rows in tables(section(MEASUREMENTS, heading))
        for row in rows
        if column in header and any(label in text for text in row)
    ]
    assert len(found) == 1, f"Measurements.md, {heading}: {len(found)} rows have '{label}' and the column '{column}'"
    return found[0]


def measured(heading, label, column="result"):
    return FIGURE.search(cell(heading, label, column))[0]


def stated(heading, pattern):
    """The conditions of a measurement, from the text of its section."""
    match = re.search(pattern, " ".join(section(MEASUREMENTS, heading).split()))
    assert match, f"Measurements.md, {heading}: nothing matches '{pattern}'"
    return match.groups()


def failover(label):
    return [measured("Distance", label, system) + " ms" for system in ("Bandera", "etcd")]


def minutes(command):
    time = cell("Builds and tests", f"`{command}`", "time")
    seconds = sum(int(count) * {"h": 3600, "min": 60, "s": 1}[unit] for count, unit in re.findall(r"(\d+) (h|min|s)\b", time))
    return str((seconds + 30) // 60)


def expected_figures():
    """The figures of each line of the README, in order, by words that identify the line."""
    (cores,) = stated("Separate measurements", r"(\d+) vCPUs")
    times = [measured("Evaluation", f"`{case}`") for case in ("static", "targeting", "percentage")]
    simple = [float(time.removesuffix(" ns").replace(",", "")) for time in times]
    return {
        "`cluster/up` takes": [cores, minutes("./cluster/up"), minutes("./cluster/test")],
        "Medians from": [cores],
        "Evaluate a flag in": [f"{min(simple):,g}", f"{max(simple):,g} ns", measured("Evaluation", "`ten_rules`")],
        "Evaluate a rollout": [measured("SDKs", "Evaluate a rollout", sdk) for sdk in "Java Go Node.js Python Swift".split()],
        "Replace a killed leader": [*stated("Failover", r"runs (\d+) writers"), measured("Failover", "`failover --by kill`")],
        "The same with regions": [*stated("Distance", r"round trips of (\d+), \d+ and (\d+ ms)"), *failover("is killed")],
        "region is cut off": failover("is cut off"),
        "Roll back after": [measured("Guardrails", "until the flag is off")],
    }


def differences(readme):
    expected = expected_figures()
    for words, figures in expected.items():
        shown = [figure for line in readme.splitlines() if words in line for figure in FIGURE.findall(line)]
        if shown != figures:
            yield f"README.md, '{words}': has {shown}, but Measurements.md has {figures}"
    lines = section(readme, "Performance").splitlines()
    comparisons = [line for line in section(MEASUREMENTS, "Comparisons").splitlines() if FIGURE.search(line)]
    yield from (f"README.md lacks a line of the comparisons: {line}" for line in comparisons if line not in lines)
    for line in lines:
        if FIGURE.search(line) and line not in comparisons and not any(words in line for words in expected):
            yield f"README.md has a line that expected_figures lacks: {line}"


if problems := list(differences(README)):
    sys.exit("\n".join(problems))
MISTAKES = (" minutes", "0 minutes"), (" ns", " ms"), ("| Durable", "| Reads | 7 | |\n| Durable"), ("etcd: ", "etcd: 1")
for right, wrong in MISTAKES:
    assert any(differences(README.replace(right, wrong))), f"the comparison does not notice '{wrong}'"
print("The README's figures are those of Measurements.md")
