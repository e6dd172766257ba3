"""Writes results into Measurements.md and the README. The text of each part is in PART.md.in."""

import re
from pathlib import Path

import chart
import headlines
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


def write(part: str, run: Result) -> None:
    template = Path(__file__).with_name(f"{part}.md.in").read_text()
    if part == "comparisons":
        rows = summary.comparisons(run)
        overview = f"{run.conditions}\n\n{summary.table(rows)}"
        earlier = EARLIER.format_map(run.earlier) if "earlier" in run.value else ""
        replace_part(PAGE, part, template.format_map(Result(run.value | {"overview": overview, "earlier": earlier})))
        CHART.write_text(chart.svg(rows, run.conditions.value))
    else:
        replace_part(PAGE, part, template.format_map(run))
    replace_part(README, "headlines", headlines.markdown(PAGE.read_text()))
