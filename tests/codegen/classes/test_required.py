"""`--required`: the names that it takes, `--check`, and the types that checkers see."""

import json
from pathlib import Path

import pydantic
import pytest
from weaviate_codegen.cli import main

from tests.support.tools import load_module
from tests.typing import checkers
from weaviate.cli import command_line

LIBRARY = Path(__file__).parents[2] / "data" / "introspection" / "library.schema.json"


@pytest.fixture
def generate(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def generate(*required, options=(), out="made.py"):
        names = [f"--required={name}" for name in required]
        return main(["classes", "--schema", str(LIBRARY), "--out", out, *names, *options])

    return generate


def load():
    return load_module("made.py")


def is_required(place):
    owner, name = place.split(".")
    try:
        getattr(load(), owner)(**{name: None})
    except ValueError:
        return True
    return False


@pytest.mark.parametrize("name", ["Article.wordCount", "Article.word_count", "article.wordCount", "Article.*"])
@pytest.mark.parametrize("options", [[], ["--strict"]], ids=["plain", "strict"])
def test_a_property_is_named_as_on_the_server_or_in_python(generate, name, options):
    assert generate(name, options=options) == 0

    with pytest.raises(ValueError, match=r"Article\.word_count is required, so it can't be None"):
        load().Article(word_count=None)


def test_a_star_has_exceptions_in_any_order_and_the_module_remembers_them(generate):
    generate("!Article.word_count", "Article.*", "Article.details.*", "!Article.details.price")

    assert generate(options=["--check"]) == 0
    assert is_required("Article.title")
    assert is_required("ArticleDetails.isbn")
    assert not is_required("Article.word_count")
    assert not is_required("ArticleDetails.price")


def test_a_remembered_exception_ends_with_its_property(generate):
    generate("Article.*", "!Article.wordCount", "!Article.tags")
    Path("renamed.json").write_text(LIBRARY.read_text().replace("wordCount", "words"))

    assert generate(options=["--schema=renamed.json"]) == 0
    assert is_required("Article.words")
    assert not is_required("Article.tags")


def test_a_star_leaves_out_references_nested_properties_and_other_classes(generate):
    generate("Article.*")
    made = load()

    assert made.Article().has_authors is None
    assert made.ArticleDetails().isbn is None
    assert made.Author().name is None


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("title", "expected Class.property or Class.*"),
        ("Article.", "expected Class.property or Class.*"),
        ("Articel.title", "the schema has no class Articel, did you mean 'Article'?"),
        ("Articel.*", "the schema has no class Articel"),
        ("Article.titel", "Article has no property 'titel', did you mean 'title'?"),
        ("Article.details.zzz", "Article.details has no property 'zzz': it has "),
        ("Article.title.*", "Article.title is not a nested object"),
        ("Article.hasAuthors", "a cross-reference can't be required"),
        ("!Article.title", "an exception needs Article.* in the same list"),
        ("!Article.titel", "Article has no property 'titel', did you mean 'title'?"),
        ("!Article.*", "an exception names one property"),
    ],
)
def test_a_wrong_name_is_an_error_and_writes_nothing(generate, capsys, name, message):
    assert generate(name) == 1

    assert f"--required {name}: {message}" in capsys.readouterr().err
    assert not Path("made.py").exists()


@pytest.mark.parametrize("options", [[], ["--strict"]], ids=["plain", "strict"])
def test_check_reports_each_property_that_became_required_or_optional(generate, capsys, options):
    before = ["Article.title", "Article.details", "Article.cover"]
    generate(*before, options=options)

    assert generate(*before, options=["--check"]) == 0
    assert generate("Article.cover", "Article.details.isbn", options=["--check"]) == 1
    assert capsys.readouterr().out.splitlines() == [
        "Article.details is required in the module, but --required does not name it",
        "Article.title is required in the module, but --required does not name it",
        "ArticleDetails.isbn is not required in the module, but --required names it",
    ]


def test_check_reports_a_stub_with_other_required_properties(generate, capsys):
    generate(options=["--client"])
    stale = Path("made.pyi").read_bytes()
    generate("Article.title")
    assert generate("Article.title", options=["--check"]) == 0

    Path("made.pyi").write_bytes(stale)

    assert generate("Article.title", options=["--check"]) == 1
    assert capsys.readouterr().out == "differs  made.pyi\n"


@pytest.mark.parametrize("options", [[], ["--strict", "--client"]], ids=["plain", "stub"])
def test_the_module_remembers_its_required_properties(generate, options):
    generate("Article.word_count", "Article.details.isbn", "author.*", options=options)
    before = {path: path.read_text() for path in Path().glob("made.py*")}

    assert generate(options=["--check"]) == 0
    assert generate() == 0
    assert {path: path.read_text() for path in before} == before


def test_a_remembered_star_covers_a_new_property_and_what_left_the_schema_is_forgotten(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def generate(*required, **classes):
        listed = [
            {"class": name, "properties": [{"name": each, "dataType": ["text"]} for each in properties]}
            for name, properties in classes.items()
        ]
        Path("schema.json").write_text(json.dumps({"classes": listed}))
        return main(["classes", "--schema=schema.json", "--out=made.py", *(f"--required={it}" for it in required)])

    generate("Post.*", "Tag.name", "Tag.color", "Draft.*", Post=["title"], Tag=["name", "color"], Draft=["text"])

    assert generate(Post=["title", "body"], Tag=["name", "icon"]) == 0
    assert [is_required(name) for name in ("Post.body", "Tag.name", "Tag.icon")] == [True, True, False]


def test_a_module_without_its_remembered_list_keeps_its_required_properties(generate):
    generate("Article.*")
    lines = Path("made.py").read_text().splitlines(keepends=True)
    Path("made.py").write_text("".join(line for line in lines if not line.startswith("# --required")))

    generate()

    assert is_required("Article.title")


def test_a_new_list_replaces_the_remembered_one_and_none_takes_it_back(generate, capsys):
    generate(out="optional.py")
    generate("Article.*")

    generate("Author.name")
    assert (is_required("Article.title"), is_required("Author.name")) == (False, True)

    assert generate("none", "Author.name") == 1
    assert "--required none can't be combined" in capsys.readouterr().err

    generate("none")
    assert Path("made.py").read_text() == Path("optional.py").read_text()


def test_an_empty_list_of_a_project_takes_all_back(generate):
    generate("Article.*")
    Path("pyproject.toml").write_text(
        f"[tool.weaviate-codegen.classes]\nschema = {json.dumps(str(LIBRARY))}\nout = 'made.py'\nrequired = []\n"
    )

    assert main([]) == 0
    assert not is_required("Article.title")


def test_a_project_lists_its_required_properties(generate):
    generate("Article.title", "Author.*", out="by_options.py")
    Path("pyproject.toml").write_text(
        f"[tool.weaviate-codegen.classes]\nschema = {json.dumps(str(LIBRARY))}\nout = 'made.py'\n"
        "required = ['Article.title', 'Author.*']\n"
    )

    assert main([]) == 0
    assert Path("made.py").read_text() == Path("by_options.py").read_text()


@pytest.mark.parametrize("content", [{"title": None}, {"details": {"isbn": None}}])
def test_pydantic_refuses_none_for_a_required_property_in_data_but_not_in_a_row(generate, content):
    generate("Article.title", "Article.details.isbn", options=["--client"])
    made = load()
    data, row = pydantic.TypeAdapter(made.ArticleData), pydantic.TypeAdapter(made.ArticleRow)

    assert data.validate_python({"wordCount": None}) == {"wordCount": None}
    assert row.validate_python(content) == content
    with pytest.raises(pydantic.ValidationError, match="should be a valid string"):
        data.validate_python(content)


WRITES = """\
from made import Article
def write(client, values, uuid):
    client.data_object.create(Article(title="Tides"))  # lacks it
    client.data_object.replace(data_object=Article(title="Tides"), uuid=uuid)  # lacks it
    client.batch.add_data_object(Article(title="Tides"))  # lacks it
    client.data_object.create(Article(title="Tides", word_count=3))
    client.data_object.create(Article(title="Tides", **values))
    client.data_object.update(Article(title="Tides"), uuid=uuid)
    later = Article(title="Tides")
    later.word_count = 3
    client.data_object.create(later)
"""


def test_the_command_check_reports_a_new_object_that_is_written_without_a_required_property(generate, capsys):
    generate("Article.title", "Article.wordCount", options=["--strict", "--client"])
    Path("app.py").write_text(WRITES)

    assert command_line.main(["check", "app.py"]) == 1

    message = "Article.word_count is required, but the object has no value for it: give it one"
    lines = [number for number, line in enumerate(WRITES.splitlines(), 1) if line.endswith("# lacks it")]
    assert capsys.readouterr().out.splitlines()[:-2] == [f"app.py:{line}: {message}" for line in lines]


PROGRAM = """\
import datetime
from typing import assert_type

import weaviate
from {module} import Article, ArticleChapters, Author

client = weaviate.Client(":memory:")
for article in client.query.get(Article).with_sort(Article.word_count.asc()).do():
    assert_type(article.title, str)
    assert_type(article.word_count, int)
    assert_type(article.published_at, datetime.datetime)
    assert_type(article.tags, list[str])
    assert_type(article.chapters, list[ArticleChapters])
    assert_type(article.details.isbn, str)
    assert_type(article.details.price, float | None)
    article.title = None  # refused
    article.details = None  # refused
assert_type(Author().name, str | None)
client.data_object.update(Article(word_count=3), uuid="6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11")
Article(title=None)  # refused
"""


@pytest.mark.tools
@pytest.mark.parametrize("check", [checkers.mypy, checkers.basedpyright])
def test_checkers_know_that_a_required_property_is_not_none(generate, tmp_path, check):
    modules = {"required_plain": [], "required_strict": ["--strict"], "required_stub": ["--strict", "--client"]}
    for module, options in modules.items():
        generate("Article.*", "Article.details.isbn", options=options, out=f"{module}.py")
        Path(f"uses_{module}.py").write_text(PROGRAM.format(module=module))
    programs = [f"uses_{module}.py" for module in modules]

    messages = check(tmp_path, *programs, "required_plain.py", "required_strict.py")

    refused = [number for number, line in enumerate(PROGRAM.splitlines(), 1) if line.endswith("# refused")]
    found = {(message.file, message.line) for message in messages if message.is_error}
    assert found == {(program, line) for program in programs for line in refused}, messages
