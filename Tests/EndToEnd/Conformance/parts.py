"""The pytest plugin of Tests/SDK/Conformance/run.py."""

from collections import Counter

import pytest

from drivers import DriverError


def part_of(test):
    marker = test.get_closest_marker("part")
    return marker and marker.args[0]


class Parts:
    """Selects the tests of some parts, shows failures without tracebacks, and prints a result for each part."""

    def __init__(self, names):
        self.names = names
        self.selected, self.passed = Counter(), Counter()

    @pytest.hookimpl(tryfirst=True)
    def pytest_collection_modifyitems(self, items):
        items[:] = [test for test in items if part_of(test) in self.names]
        # pytest stands in a skipped test for an empty list of files.
        found = {part_of(test) for test in items if not test.get_closest_marker("skip")}
        if missing := [name for name in self.names if name not in found]:
            raise pytest.UsageError(f"No cases were found for {', '.join(missing)}. Copy Tests/SDK/Conformance again.")

    def pytest_collection_finish(self, session):
        self.selected.update(map(part_of, session.items))

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_makereport(self, item, call):
        report = (yield).get_result()
        if call.when == "call" and report.passed:
            self.passed[part_of(item)] += 1
        elif call.excinfo and call.excinfo.errisinstance((AssertionError, DriverError)):
            report.longrepr = str(call.excinfo.value) or report.longrepr

    def pytest_terminal_summary(self, terminalreporter):
        terminalreporter.write_line("")
        for name, count in self.selected.items():
            terminalreporter.write_line(f"{name}: {self.passed[name]} of {count} tests passed")
