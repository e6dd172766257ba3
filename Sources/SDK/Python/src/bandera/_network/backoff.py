"""The wait after a failure."""

from random import Random

BACKOFF_MIN = 0.05
BACKOFF_MAX = 5.0


def backoff(failures: int, random: Random, retry_after: float = 0) -> float:
    """Returns the seconds to wait after this many failures in a row: doubling, with jitter, and at least `retry_after`."""
    full = min(BACKOFF_MIN * 2.0 ** min(failures - 1, 16), BACKOFF_MAX)
    return max(random.uniform(full / 2, full), random.uniform(retry_after, retry_after * 1.5))
