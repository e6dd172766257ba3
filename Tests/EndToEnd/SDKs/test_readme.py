import re

import pytest

from programs import ROOT, code_blocks


@pytest.mark.parametrize("language, page", [("python", "Python.md"), ("js", "Node.md")])
def test_the_readme_shows_the_first_program_that_other_tests_run(language, page):
    (shown,) = re.findall(rf"^```{language}\n(.*?)^```$", (ROOT / "README.md").read_text(), re.MULTILINE | re.DOTALL)
    assert shown.startswith(code_blocks(page, language)[0].removeprefix("// first.mjs\n"))
