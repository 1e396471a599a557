"""The picture in the README shows what a language server answers today."""

import re

import pytest

from tests.programs import editor_picture

pytestmark = [pytest.mark.tools, pytest.mark.large_package]


def test_the_picture_is_up_to_date(tmp_path):
    drawn = editor_picture.draw(tmp_path)

    assert drawn == editor_picture.PICTURE.read_text(), "run python -m tests.programs.editor_picture"


def test_the_picture_offers_properties_and_no_internal_names():
    shown = set(re.findall(r">(\w+)</text>", editor_picture.PICTURE.read_text()))

    assert {"tags", "title", "word_count"} <= shown
    assert shown.isdisjoint({"behind", "mro"})
