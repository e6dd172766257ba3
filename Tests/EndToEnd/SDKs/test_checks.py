"""Each SDK's own checks: format, lint, types and unit tests."""

from programs import run, script


def test_check(language):
    run(script(language, "check"))
