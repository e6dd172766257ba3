"""Draws the comparisons as bars on a logarithmic scale."""

import math
import textwrap
from html import escape

from summary import Comparison

WIDTH, LEFT, RIGHT, TOP, ROW = 900, 480, 830, 44, 28
STYLE = """
    text { font: 13px system-ui, Helvetica, Arial, sans-serif; fill: #15181d }
    .ahead { fill: #5b8bdc } .tie { fill: #868d98 } .behind { fill: #e08a3c }
"""


def svg(rows: list[Comparison], conditions: str) -> str:
    doublings = max(1, *(math.ceil(abs(math.log2(factor))) for row in rows for factor in row.advantage))
    bottom = TOP + ROW * len(rows)
    caption = textwrap.wrap(conditions.replace("`", ""), 125)
    height = bottom + 44 + 18 * len(caption)

    def x(factor: float) -> int:
        return round(LEFT + (RIGHT - LEFT) * (1 + math.log2(factor) / doublings) / 2)

    def text(left: int, top: int, words: str, anchor: str = "start") -> str:
        return f'<text x="{left}" y="{top}" text-anchor="{anchor}">{escape(words)}</text>'

    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}" role="img">',
        f"<title>Bandera beside other systems</title><style>{STYLE}</style>",
        '<rect width="100%" height="100%" fill="#fff"/>',
        text(x(1) - 10, TOP - 16, "← Bandera is behind", "end"),
        text(x(1) + 10, TOP - 16, "Bandera is ahead →"),
    ]
    for power in range(-doublings, doublings + 1):
        parts.append(f'<path d="M{x(2**power)} {TOP}V{bottom}" stroke="{"#dde1e6" if power else "#474d57"}"/>')
        parts.append(text(x(2**power), bottom + 16, f"{2 ** abs(power)}×", "middle"))
    for index, row in enumerate(rows):
        y = TOP + ROW * index + ROW // 2
        lower, median, upper = row.advantage
        left, right = sorted((x(1), x(median)))
        parts += [
            text(12, y + 4, f"{row.label} ({row.rival})"),
            f'<rect class="{row.verdict}" x="{left}" y="{y - 8}" width="{max(2, right - left)}" height="16"/>',
            f'<path d="M{x(lower)} {y}H{x(upper)}" stroke="#15181d"/>',
            text(WIDTH - 12, y + 4, "tie" if row.verdict == "tie" else f"{max(median, 1 / median):.1f}×", "end"),
        ]
    parts += [text(12, bottom + 46 + 18 * index, line) for index, line in enumerate(caption)]
    return "\n  ".join(parts) + "\n</svg>\n"
