"""The JSON of the benchmarks, as the templates read it: {writes.etcd.p50_ms:ms}."""

from dataclasses import dataclass
from typing import Any

DIVISORS = {"kB": 1e3, "MB": 1e6, "s from ms": 1e3}


def rounded(number: float) -> str:
    """Three significant digits: no measurement here repeats more exactly."""
    return f"{float(f'{number:.3g}'):,.10g}"


@dataclass
class Result:
    value: Any
    # The quartiles, if the value is a ratio that has them.
    spread: tuple[float, float] | None = None

    def __getattr__(self, name: str) -> "Result":
        assert self.value.get(name) is not None, f"the results have no '{name}', only: {', '.join(self.value)}"
        quartiles = self.value.get(f"{name}_quartiles")
        return Result(self.value[name], quartiles and (quartiles["lower"], quartiles["upper"]))

    __getitem__ = __getattr__

    def __format__(self, unit: str) -> str:
        if isinstance(self.value, str):
            return self.value
        if isinstance(self.value, bool):
            return unit.split("/")[not self.value]
        if unit == "ratio":
            return f"{self.value:.2f}" + (" ({:.2f}–{:.2f})".format(*self.spread) if self.spread else "")
        return f"{rounded(self.value / DIVISORS.get(unit, 1))} {unit.split(' from ')[0]}".strip()
