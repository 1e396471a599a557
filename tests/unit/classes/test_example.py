"""The example program."""

import os
import sys

import pytest

from tests.support.paths import ROOT
from tests.support.tools import run_python


@pytest.mark.tools
def test_the_example_prints_its_results():
    environ = os.environ | {"PYTHONPATH": os.pathsep.join([str(ROOT), *sys.path])}

    done = run_python("-m", "examples.typed_library", cwd=ROOT, env=environ)

    assert done.stderr == ""
    assert done.stdout.splitlines() == [
        "The Sea Around Us (1951) by Rachel Carson, 12.50 EUR",
        "The Silent World (1953) by Jacques Cousteau",
        "by Rachel Carson: ['The Sea Around Us']",
        "3 articles of 53633 words on average",
        "longest: Article(title='The Sea Around Us', word_count=91000)",
        "all: ['A Pamphlet', 'The Sea Around Us', 'The Silent World']",
    ]
