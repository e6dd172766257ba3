import re

import pytest

from programs import ROOT, code_blocks

GETTING_STARTED = "Sources/Documentation/Guides/GettingStarted.md"


@pytest.mark.parametrize(
    "path, language, page", [("README.md", "python", "Python.md"), (GETTING_STARTED, "js", "Node.md")]
)
def test_an_introduction_shows_the_first_program_that_other_tests_run(path, language, page):
    (shown,) = re.findall(rf"^```{language}\n(.*?)^```$", (ROOT / path).read_text(), re.MULTILINE | re.DOTALL)
    assert shown.startswith(code_blocks(page, language)[0].removeprefix("// first.mjs\n"))
