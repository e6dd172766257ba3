"""What the random flags of other systems have in common."""

import random

KEYS = [f"user-{number}" for number in range(12)] + ["ñandú", "李", "🙂", "7"]
TEXTS = ["CO", "co", "MX", "ana@example.com", "BOB@Example.org", "Ñu", "12", "true"]
FRAGMENTS = ["C", "o", "@example.com", "ana", "Ñ", "1", "org"]
PATTERNS = ["^[A-Z]+$", "example\\.(com|org)$", "^a.*m$", "o"]
NUMBERS = [0, 1, 2, 12, -3, 2.5, 100]
VERSIONS = ["1.0.0", "1.2.0", "1.2.3", "1.10.0", "2.0.0", "0.9.9"]
PRERELEASES = ["1.2.3-rc.1", "2.0.0-alpha", "1.2.3+build"]
TIMES = ["2025-06-01T00:00:00.000Z", "2026-01-01T12:30:00.000Z", "2026-03-01T00:00:00.500Z"]


class Source(random.Random):
    """Random flags and contexts in a system's own format, and that system's engine.

    A context is *plain* if no exception of the report names it. The others only meet the report's assumptions.
    """

    options = ()
    # Words of the exceptions that plain contexts can meet.
    unavoidable = ()

    def chance(self, probability):
        return self.random() < probability

    def some(self, values, most=3):
        return self.sample(values, self.randint(1, min(most, len(values))))

    def several(self, make, least, most):
        return [make() for _ in range(self.randint(least, most))]

    def unit(self):
        return self.choice(KEYS) if self.chance(0.3) else f"{self.choice(['u', 'é', '𝒳'])}{self.getrandbits(40)}"

    def shares(self, count, total):
        cuts = sorted(self.choice([0, total]) if self.chance(0.1) else self.randint(0, total) for _ in range(count - 1))
        return [end - start for start, end in zip([0, *cuts], [*cuts, total], strict=True)]

    def thinned(self, attributes, keep=0.8):
        return {name: value for name, value in attributes.items() if self.chance(keep)}

    def agrees(self, answer, value, variant):
        return value == answer["value"] and type(value) is type(answer["value"])
