"""Finds and runs the `>>>` examples in the docstrings of the package.

An example needs no set-up. It can use these names:

* `weaviate`, `Permissions`, and `client`, a client of a new local mode with stand-ins for models.
* `library` and its classes `Article`, `Author`, `Book` and `Note`, and `Passage`, as in the guides.
* `uuid` and `author_uuid`, the uuids of the article "Tides" and of its author.

`store_library` has the stored objects. An example in a module imports all other names as a user would, unless the
module's path has a leading underscore.
"""

import ast
import doctest
import importlib
from datetime import UTC, datetime
from typing import NamedTuple

import weaviate
from tests.support.paths import ROOT
from weaviate.rbac import Permissions

UUID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
AUTHOR_UUID = "0b9d7c52-81f4-4c0e-a3d6-5e2f1a7b9c34"


class Docstring(NamedTuple):
    module: str
    name: str
    text: str

    def __str__(self):
        return f"{self.module}:{self.name}"


def docstrings_with_examples(folder="weaviate"):
    """Read them from the source, so that collecting the tests imports no module."""
    for path in sorted((ROOT / folder).rglob("*.py")):
        if ">>> " in (source := path.read_text()):
            module = ".".join(path.relative_to(ROOT).with_suffix("").parts).removesuffix(".__init__")
            yield from (
                Docstring(module, name, text) for name, text in _docstrings(ast.parse(source)) if ">>> " in text
            )


def _docstrings(node, name=""):
    yield name, ast.get_docstring(node) or ""
    for child in node.body:
        if isinstance(child, ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef):
            yield from _docstrings(child, f"{name}.{child.name}".lstrip("."))


def run_example(docstring, names):
    """Run the example of a docstring, and return the report of its failures."""
    if "._" in docstring.module or docstring.module.startswith("weaviate.cli."):
        names = vars(importlib.import_module(docstring.module)) | names
    example = doctest.DocTestParser().get_doctest(
        docstring.text, {"weaviate": weaviate, "Permissions": Permissions} | names, str(docstring), None, 0
    )
    report = []
    runner = doctest.DocTestRunner(verbose=False, optionflags=doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE)
    results = runner.run(example, out=report.append)
    assert results.attempted > 0
    assert results.skipped == 0
    return "".join(report)


def store_library(client, library, passages):
    """Create the classes of the guides with a few objects, and return the names that an example can use."""
    Article, Author, Book, Note, Passage = library.Article, library.Author, library.Book, library.Note, passages.Passage
    client.schema.ensure(library)
    client.schema.ensure(passages)
    create = client.data_object.create
    create(Author(name="Rachel Carson"), uuid=AUTHOR_UUID)
    may, june = datetime(2026, 5, 1, tzinfo=UTC), datetime(2026, 6, 1, tzinfo=UTC)
    tides = Article(
        slug="tides", title="Tides", word_count=900, section="science", tags=["sea", "moon"], published_at=may
    )
    eels = Article(slug="eels", title="Eels", word_count=2100, section="nature", tags=["sea"], published_at=june)
    create(tides, uuid=UUID, vector=[1.0, 0.0])
    create(eels, uuid="9a4e2d17-6b3f-4f58-8c21-d7e0b5a6c943", vector=[0.0, 1.0])
    client.data_object.reference.add(UUID, "hasAuthors", AUTHOR_UUID, "Article", "Author")
    create(Book(title="The Sea Around Us"), vector={"cover": [1.0, 0.0], "plot": [0.0, 1.0]})
    client.schema.add_class_tenants(Note, ["acme"])
    create(Note(text="Buy tea"), tenant="acme")
    create(Passage(text="The moon moves the tides.", topic="sea", likes=10))
    create(Passage(text="Eels cross the ocean.", topic="fish", likes=3))
    classes = {each.__name__: each for each in (Article, Author, Book, Note, Passage)}
    return {"client": client, "library": library, "uuid": UUID, "author_uuid": AUTHOR_UUID, **classes}
