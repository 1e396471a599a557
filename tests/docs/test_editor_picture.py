"""The picture in the README shows what a language server answers today."""

import pytest

from tests.docs import editor_picture

pytestmark = [pytest.mark.tools, pytest.mark.large_package]


def test_the_picture_is_up_to_date(tmp_path):
    drawn = editor_picture.draw(tmp_path)

    assert drawn == editor_picture.PICTURE.read_text(), "run python -m tests.docs.editor_picture"
