"""The size and form of a user's stub, and the generated stubs of the package. tests/typing checks what they declare."""

import ast
import json
import shutil
from pathlib import Path

import pytest
from weaviate_codegen.cli import main
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.output import read_tree
from weaviate_codegen.stubs import package
from weaviate_codegen.wrapping import wrap

import weaviate
from weaviate.gql.searches import HybridOptions

TESTS = Path(__file__).parents[2]
WEAVIATE = Path(weaviate.__file__).parent
TYPES = {"title": "text", "body": "text", "wordCount": "int", "published": "date", "tags": "text[]"}


def stub_of(schema, folder):
    main(["classes", "--strict", "--client", f"--schema={schema}", f"--out={folder / 'made.py'}"])
    return folder.joinpath("made.pyi").read_text()


@pytest.mark.parametrize(("classes", "limit"), [(1, 46_000), (20, 300_000)])
def test_a_stub_is_small(classes, limit, tmp_path):
    properties = [{"name": name, "dataType": [type_]} for name, type_ in TYPES.items()]
    schema = {"classes": [{"class": f"Article{number}", "properties": properties} for number in range(classes)]}
    tmp_path.joinpath("schema.json").write_text(json.dumps(schema))

    stub = stub_of(tmp_path / "schema.json", tmp_path)

    assert len(stub) <= limit
    assert max(map(len, stub.splitlines())) <= 120


@pytest.mark.parametrize("schema", ["introspection/library", "typing/names", "typing/odd", "typing/service"])
def test_a_stub_has_short_lines_and_no_method_of_the_client(schema, tmp_path):
    stub = stub_of(TESTS / "data" / f"{schema}.schema.json", tmp_path)

    methods = {node.name for node in ast.walk(ast.parse(stub)) if isinstance(node, ast.FunctionDef)}
    assert {name for name in methods if not name.startswith("__")} == {"behind"}
    assert [line for line in stub.splitlines() if len(line) > 120] == []


def results_of(table):
    """Return the names in the return types of a table's rows."""
    results = [node.returns for node in ast.walk(table) if isinstance(node, ast.FunctionDef)]
    return {node.attr for result in results for node in ast.walk(result) if isinstance(node, ast.Attribute)}


@pytest.mark.parametrize(
    ("table", "result"),
    [("Gets", "GetBuilder"), ("Aggregates", "AggregateBuilder"), ("Iterations", "Iterator"), ("Exports", "Export")],
)
def test_each_client_gets_results_of_its_own_kind(table, result, tmp_path):
    stub = stub_of(TESTS / "data" / "introspection" / "library.schema.json", tmp_path)

    classes = {node.name: node for node in ast.parse(stub).body if isinstance(node, ast.ClassDef)}
    both = {result, f"Async{result}"}
    assert results_of(classes[f"_{table}"]) & both == {result}
    assert results_of(classes[f"_Async{table}"]) & both == {f"Async{result}"}


@pytest.mark.parametrize(
    "line",
    [
        "Names: TypeAlias = " + " | ".join(f"Name{number}[str]" for number in range(40)),
        "Names: TypeAlias = Literal[" + ", ".join(f'"a, [{number} | \\"b"' for number in range(40)) + "]",
        f'Row = TypedDict("Row", {{"{"a" * 110}": list[str] | None}}, total=False)',
        f"Row: TypeAlias = list[{'Name' * 28}]",
        f"def get(self, name: {' | '.join(['Name'] * 40)} = ..., *, more: int = 1) -> {'Name' * 10}[int, str]: ...",
    ],
)
def test_wrapping_keeps_the_meaning(line):
    wrapped = wrap(line)

    assert max(map(len, wrapped.splitlines())) <= 120 + 20 * ("aaa" in line)
    assert "\n" in wrapped
    assert ast.dump(ast.parse(wrapped)) == ast.dump(ast.parse(line))


def test_the_stubs_of_the_package_are_small():
    assert sum(path.stat().st_size for path in WEAVIATE.rglob("*.pyi")) < 765_000


def generate_with(tmp_path, old, new):
    """Generate the stubs of a package whose `GetQuery` has another text."""
    shutil.copytree(WEAVIATE, tmp_path / "weaviate", ignore=shutil.ignore_patterns("__pycache__", "local", "_typing"))
    path = tmp_path / "weaviate" / "gql" / "get.py"
    path.write_text(path.read_text("utf-8").replace(old, new), "utf-8")
    return package.generate(tmp_path / "weaviate", read_tree(WEAVIATE / "aio"))


@pytest.mark.stress
def test_a_clause_must_be_checked_or_exempt(tmp_path):
    with pytest.raises(CodegenError, match=r"GetQuery\.with_colors has no types: add it to CLAUSES or to EXEMPT"):
        generate_with(tmp_path, "def with_group_by(", "def with_colors(")


@pytest.mark.stress
def test_a_new_parameter_reaches_every_overload(tmp_path):
    files = generate_with(tmp_path, "content: Ask | AnyDict", "content: Ask, n: int")

    for checker in "mypy", "pyright", "others":
        nodes = ast.walk(ast.parse(files[f"clauses_for_{checker}.pyi"]))
        overloads = [node for node in nodes if isinstance(node, ast.FunctionDef) and node.name == "with_ask"]
        assert {node.args.args[-1].arg for node in overloads} == {"n"}


def test_a_checked_hybrid_search_has_all_options():
    tree = ast.parse(WEAVIATE.joinpath("classes", "_typing", "dicts.pyi").read_bytes())

    (checked,) = (node for node in tree.body if getattr(node, "name", "") == "HybridOptions")

    assert {line.target.id for line in checked.body} == HybridOptions.__optional_keys__
