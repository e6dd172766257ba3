"""The README's figures. They are copied from the parts of Measurements.md that cluster/measure writes."""

import re


def part(page: str, name: str) -> str:
    return page.split(f"<!-- cluster/measure writes the {name} -->")[1].split(f"<!-- end of the {name} -->")[0]


def cells(text: str, words: str) -> list[str]:
    """The cells of the only table row that contains the words."""
    rows = [line for line in text.splitlines() if line.startswith("|") and words in line]
    assert len(rows) == 1, f"{len(rows)} rows of Measurements.md contain '{words}'"
    return [cell.strip() for cell in rows[0].split("|")[1:-1]]


def conditions(parts: list[str]) -> str:
    """Parts can be measured separately, so they can differ in version, build and machine."""
    runs = re.findall(r"One run on \S+ with (version [^\s,]+).*?, (.*)\.\n.* one machine: (\d+ vCPUs)", "".join(parts))
    assert len(runs) == len(parts), "each part of Measurements.md must state its conditions once"
    named = "\nor ".join(f"{version} ({build}) on {cores}" for version, build, cores in dict.fromkeys(runs))
    return f"Medians of {named}, shared by servers and clients:"


def markdown(page: str) -> str:
    comparisons, details, operations = parts = [part(page, name) for name in ("comparisons", "details", "operations")]

    def alone(label: str, text: str, words: str) -> str:
        median = cells(text, words)[1].split(";")[0]
        return f"| {label} | {median} | | |"

    def compared(words: str) -> str:
        label, own, other, _, verdict = cells(comparisons, words)
        return f"| {label.replace('OFREP requests', 'HTTP evaluations')} | {own} | {other} | {verdict} |"

    return "\n".join(
        [
            conditions(parts),
            "",
            "| measure | Bandera | compared with | result |",
            "|---|---|---|---|",
            alone("Evaluate a rollout in the Swift SDK, without counting usage", details, "(`percentage`)"),
            alone("Automatic rollback, from the first error until all SDKs have it", operations, "until the flag is off"),
            compared("until the last has it"),
            compared("Durable rollout changes"),
            compared("OFREP requests per second"),
        ]
    )
