"""Writes results into Measurements.md and the README. The text of each part is in PART.md.in."""

import re
from pathlib import Path

import chart
import summary
from results import Result

ROOT = Path(__file__).resolve().parents[2]
README = ROOT / "README.md"
PAGE = ROOT / "Sources/Documentation/Reference/Measurements.md"
CHART = ROOT / "Sources/Documentation/images/comparisons.svg"
EARLIER = "\nA change of a value takes {ratios.server_cpu_per_write:ratio} times the CPU time of version {version} ({command}).\n"


def replace(path: Path, before: str, after: str, content: str) -> None:
    text, count = re.subn(f"({before}).*?({after})", lambda match: match[1] + content + match[2], path.read_text(), flags=re.S)
    assert count == 1, f"{path} has {count} places that match {before}"
    path.write_text(text)


def replace_part(path: Path, part: str, content: str) -> None:
    replace(path, f"<!-- cluster/measure writes the {part} -->", f"<!-- end of the {part} -->", f"\n\n{content.strip()}\n\n")


def replace_result(label: str, content: str) -> None:
    replace(README, rf"\| {label}[^|]*\| ", r" \|", content)


def write(part: str, run: Result) -> None:
    template = Path(__file__).with_name(f"{part}.md.in").read_text()
    if part == "comparisons":
        rows = summary.comparisons(run)
        overview = f"{run.conditions}\n\n{summary.table(rows)}"
        earlier = EARLIER.format_map(run.earlier) if "earlier" in run.value else ""
        replace_part(PAGE, part, template.format_map(Result(run.value | {"overview": overview, "earlier": earlier})))
        replace_part(README, part, overview)
        CHART.write_text(chart.svg(rows, run.conditions.value))
        return
    replace_part(PAGE, part, template.format_map(run))
    if part == "operations":
        replace_result("Roll back after", f"{run.guardrail.rollback_ms.median:s from ms} until the flag is off in all SDKs")
    else:
        times = sorted(run.evaluate[f"{kind}_ns"].value for kind in ("static", "targeting", "percentage"))
        simple = f"{Result(times[0])} to {Result(times[-1]):ns}"
        replace_result("Evaluate a flag in", f"{simple}; {run.evaluate.ten_rules_ns:ns} with ten rules")
        replace_result("Replace a killed leader", f"{run.failover.median_ms:ms} until the next acknowledged write")
