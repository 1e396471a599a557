"""How generated files reach their place."""

import os
from pathlib import Path

import pytest
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.output import (
    check_package_name,
    compare,
    header,
    outdated,
    read_tree,
    replace_file,
    replace_folder,
)

MADE = header("rest").encode()


def test_a_new_folder_and_its_parents_are_made(tmp_path):
    replace_folder(tmp_path / "a" / "b", {"x.py": MADE, "deep/y.py": MADE})

    assert read_tree(tmp_path / "a" / "b") == {"x.py": MADE, "deep/y.py": MADE}
    assert [path.name for path in (tmp_path / "a").iterdir()] == ["b"]


def test_a_folder_is_replaced_whole(tmp_path):
    replace_folder(tmp_path / "p", {"x.py": MADE, "old.py": MADE})
    (tmp_path / "p" / "__pycache__").mkdir()
    (tmp_path / "p" / "__pycache__" / "x.pyc").write_bytes(b"cached")

    replace_folder(tmp_path / "p", {"x.py": MADE + b"1"})

    assert {path.relative_to(tmp_path / "p").as_posix() for path in (tmp_path / "p").rglob("*")} == {"x.py"}
    assert (tmp_path / "p" / "x.py").read_bytes() == MADE + b"1"


@pytest.mark.parametrize(
    ("name", "content"), [("mine.py", b"x = 1"), ("README.md", b""), (".git/config", b"[core]"), ("a/py.typed", b"no")]
)
def test_what_was_not_generated_is_not_replaced(tmp_path, name, content):
    path = tmp_path / "p" / name
    path.parent.mkdir(parents=True)
    path.write_bytes(content)

    with pytest.raises(CodegenError, match="has a file that was not generated"):
        replace_folder(tmp_path / "p", {"x.py": MADE})

    assert read_tree(tmp_path / "p") == {name: content}


@pytest.mark.parametrize(("folder", "content"), [("p", b"# Made by `make`"), ("__pycache__/p", b"x = 1")])
def test_a_similar_header_or_a_place_in_a_cache_does_not_make_a_file_generated(tmp_path, folder, content):
    replace_file(tmp_path / folder / "mine.py", content)

    with pytest.raises(CodegenError, match="has a file that was not generated"):
        replace_folder(tmp_path / folder, {"x.py": MADE})


def test_typed_classes_in_a_package_stay_and_are_no_difference(tmp_path):
    classes = header("classes").encode()
    replace_file(tmp_path / "p" / "library.py", classes)

    replace_folder(tmp_path / "p", {"x.py": MADE})

    assert read_tree(tmp_path / "p") == {"library.py": classes, "x.py": MADE}
    assert outdated(tmp_path / "p", {"x.py": MADE}, ("",)) == []


def test_a_package_further_down_stays(tmp_path):
    package = {"x.py": MADE, "py.typed": b""}
    replace_folder(tmp_path / "p" / "staging", package)

    replace_folder(tmp_path / "p", package)

    assert read_tree(tmp_path / "p" / "staging") == package


def test_the_package_of_another_command_is_not_overwritten(tmp_path):
    replace_folder(tmp_path / "p", {"__init__.py": MADE})

    with pytest.raises(CodegenError, match=r"would overwrite '__init__\.py' of `weaviate-codegen rest`"):
        replace_folder(tmp_path / "p", {"__init__.py": header("all").encode()})

    assert read_tree(tmp_path / "p") == {"__init__.py": MADE}


@pytest.mark.skipif(os.name == "nt", reason="links need a privilege on Windows")
def test_a_link_is_followed_and_never_deleted(tmp_path):
    replace_folder(tmp_path / "shared", {"old.py": MADE})
    link = tmp_path / "app" / "p"
    link.parent.mkdir()
    link.symlink_to(tmp_path / "shared")

    replace_folder(link, {"x.py": MADE})
    with pytest.raises(CodegenError, match="not generated, 'p'"):
        replace_folder(link.parent, {"x.py": MADE})

    assert (link.is_symlink(), read_tree(tmp_path / "shared")) == (True, {"x.py": MADE})


def test_an_interrupt_during_the_switch_brings_the_old_package_back(tmp_path, monkeypatch):
    replace_folder(tmp_path / "p", {"old.py": MADE})

    def interrupted(path, target):
        monkeypatch.undo()
        path.rename(target)
        raise KeyboardInterrupt

    monkeypatch.setattr(Path, "rename", interrupted)
    with pytest.raises(KeyboardInterrupt):
        replace_folder(tmp_path / "p", {"x.py": MADE})

    assert read_tree(tmp_path) == {"p/old.py": MADE}


def test_an_empty_folder_may_be_filled(tmp_path):
    (tmp_path / "p").mkdir()

    replace_folder(tmp_path / "p", {"x.py": MADE})

    assert read_tree(tmp_path / "p") == {"x.py": MADE}


def test_a_file_in_the_way(tmp_path):
    (tmp_path / "p").write_text("x", encoding="utf-8")

    with pytest.raises(CodegenError, match="expected a folder, found a file"):
        replace_folder(tmp_path / "p", {"x.py": MADE})

    assert (tmp_path / "p").read_text(encoding="utf-8") == "x"


def test_differences(tmp_path):
    replace_folder(tmp_path / "p", {"same.py": MADE, "changed.py": MADE, "extra/more.py": MADE})

    found = compare(tmp_path / "p", {"same.py": MADE, "changed.py": MADE + b"1", "missing.py": MADE})

    assert found
    assert found.lines("p/") == ["missing  p/missing.py", "extra    p/extra/more.py", "differs  p/changed.py"]
    assert not compare(tmp_path / "p", read_tree(tmp_path / "p"))
    assert compare(tmp_path / "nothing", {"x.py": MADE}).lines() == ["missing  x.py"]


def test_one_file(tmp_path):
    replace_file(tmp_path / "a" / "x.json", b"1")
    replace_file(tmp_path / "a" / "x.json", b"2")

    assert (tmp_path / "a" / "x.json").read_bytes() == b"2"
    assert [path.name for path in (tmp_path / "a").iterdir()] == ["x.json"]


def test_one_file_that_cannot_be_written(tmp_path):
    (tmp_path / "x.json").mkdir()

    with pytest.raises(CodegenError, match="cannot write") as caught:
        replace_file(tmp_path / "x.json", b"1")

    assert caught.value.where == str(tmp_path / "x.json")
    assert [path.name for path in tmp_path.iterdir()] == ["x.json"]


@pytest.mark.parametrize("name", ["my-rest", "1rest", "my rest"])
def test_names_that_cannot_be_imported(tmp_path, name):
    with pytest.raises(CodegenError, match="cannot be imported"):
        check_package_name(tmp_path / name)


@pytest.mark.parametrize("name", ["my_rest", "rest", "Rest1"])
def test_names_that_can(tmp_path, name):
    check_package_name(tmp_path / name)
