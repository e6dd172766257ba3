"""The scenarios of Tests/SDK/Conformance that wait for the real timers of an SDK."""

import pytest

from scenarios import cases


@pytest.mark.parametrize("scenario", cases(slow=True))
def test_slow_scenarios(scenario, plays, request):
    plays[request.node].result()
