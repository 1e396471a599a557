"""The modules of `weaviate/files` keep their objects to themselves, and their functions small."""

import ast

import pytest

from tests.support.paths import ROOT

BRANCHES = (ast.If, ast.IfExp, ast.For, ast.AsyncFor, ast.While, ast.comprehension, ast.ExceptHandler, ast.match_case)
MUTATORS = {"append", "clear", "discard", "extend", "insert", "pop", "popleft", "remove", "setdefault", "update"}
OF_OTHER_FOLDERS = {"row.stored", "cell.data_type"}  # of a `Write`, and of a cell of openpyxl


@pytest.fixture(scope="module")
def modules():
    """The syntax trees of `files/`, and of the modules that import from it."""
    texts = {path.relative_to(ROOT).as_posix(): path.read_text("utf-8") for path in ROOT.glob("weaviate/**/*.py")}
    return {name: ast.parse(text) for name, text in texts.items() if is_in_files(name) or "weaviate.files" in text}


def is_in_files(name):
    return name.startswith("weaviate/files/")


def count_branches(function):
    nodes = list(ast.walk(function))
    operators = sum(len(node.values) - 1 for node in nodes if isinstance(node, ast.BoolOp))
    return operators + sum(isinstance(node, BRANCHES) for node in nodes)


def changed_attributes(tree):
    """Yield each `a.b` in `a.b = ...`, `a.b[...] = ...` and `a.b.append(...)`."""
    for node in ast.walk(tree):
        is_written = isinstance(getattr(node, "ctx", None), (ast.Store, ast.Del))
        if isinstance(node, ast.Attribute) and is_written:
            yield node
        elif (is_written or getattr(node, "attr", None) in MUTATORS) and isinstance(
            getattr(node, "value", None), ast.Attribute
        ):
            yield node.value


def own_attributes(tree):
    bodies = [item for node in ast.walk(tree) if isinstance(node, ast.ClassDef) for item in node.body]
    fields = {item.target.id for item in bodies if isinstance(item, ast.AnnAssign)}
    return fields | {node.attr for node in changed_attributes(tree) if ast.unparse(node.value) == "self"}


def foreign_changes(modules):
    of_files = set().union(*(own_attributes(tree) for name, tree in modules.items() if is_in_files(name)))
    for name, tree in modules.items():
        foreign = of_files - own_attributes(tree)
        for node in changed_attributes(tree):
            if node.attr in foreign and ast.unparse(node) not in OF_OTHER_FOLDERS:
                yield f"{name}: {ast.unparse(node)}"


@pytest.mark.stress
@pytest.mark.each_commit
def test_no_function_has_over_15_branches(modules):
    large = [
        f"{name}: {node.name}"
        for name, tree in modules.items()
        for node in ast.walk(tree)
        if is_in_files(name) and isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)) and count_branches(node) > 15
    ]

    assert large == []


@pytest.mark.stress
@pytest.mark.each_commit
def test_no_module_changes_the_objects_of_another(modules):
    assert list(foreign_changes(modules)) == []


def test_plans_and_sources_do_not_ask_which_job_they_serve(modules):
    texts = {name: ast.unparse(tree) for name, tree in modules.items() if "/plan/" in name or "/sources/" in name}

    assert [name for name, text in texts.items() if "UPDATE_POLICY" in text or "policy.kind" in text] == []


@pytest.mark.parametrize("change", ["read.entries = []", "read.entries[0] = None", "read.entries.append(None)"])
def test_a_change_from_another_module_is_noticed(change):
    modules = {"weaviate/files/a.py": ast.parse("class Read:\n    entries: list"), "weaviate/b.py": ast.parse(change)}

    assert list(foreign_changes(modules)) == ["weaviate/b.py: read.entries"]
