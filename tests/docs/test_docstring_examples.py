"""The docstring of each public method begins with an example, and each example runs.

tests/support/docstring_examples.py has the names and objects that an example can use. Local mode has no roles, users or
contextionary, so these examples run in tests/server/rbac and tests/unit/contextionary.
"""

import inspect
import pkgutil
import re

import pytest

import weaviate
from tests.support.docstring_examples import docstrings_with_examples, run_example, store_library
from tests.support.pages import serve_with_stand_ins, write_library
from tests.support.tools import load_module
from weaviate.local import HashingVectorizer, echo_generator, word_reranker

RUN_ELSEWHERE = ("weaviate.rbac.roles", "weaviate.rbac.users", "weaviate.contextionary")
DOCSTRINGS = [each for each in docstrings_with_examples() if not each.module.startswith(RUN_ELSEWHERE)]
PUBLIC_CLASSES = [
    "weaviate.Client",
    "weaviate.alias.Aliases",
    "weaviate.backup.Backup",
    "weaviate.batch.Batch",
    "weaviate.classes.expressions.DateExpression",
    "weaviate.classes.expressions.GeoExpression",
    "weaviate.classes.expressions.ListExpression",
    "weaviate.classes.expressions.TextExpression",
    "weaviate.classes.queries.TypedAggregate",
    "weaviate.classes.queries.TypedGet",
    "weaviate.classes.queries.TypedMultiGet",
    "weaviate.classes.relations.ReferenceExpression",
    "weaviate.classification.Classification",
    "weaviate.classification.ConfigBuilder",
    "weaviate.cluster.Cluster",
    "weaviate.contextionary.Contextionary",
    "weaviate.data.DataObject",
    "weaviate.data.export.Export",
    "weaviate.data.export.ObjectBatch",
    "weaviate.data.references.Reference",
    "weaviate.gql.Query",
    "weaviate.gql.aggregate.AggregateBuilder",
    "weaviate.gql.bridge.GraphQLBridge",
    "weaviate.gql.get.GetBuilder",
    "weaviate.gql.multi_get.MultiGetBuilder",
    "weaviate.rbac.Groups",
    "weaviate.rbac.Permissions",
    "weaviate.rbac.Roles",
    "weaviate.rbac.Users",
    "weaviate.schema.Schema",
    "weaviate.schema.properties.Property",
]
FOR_THE_PACKAGE = {"check_tenant", "check_tenants", "field", "path", "rows"}
"""Methods without an underscore that only other modules of the package call."""


@pytest.fixture(scope="module")
def modules(tmp_path_factory):
    folder = tmp_path_factory.mktemp("docstrings")
    write_library(folder)
    paths = [(folder / f"{name}.py").rename(folder / f"{name}_of_docstrings.py") for name in ("library", "passages")]
    return [load_module(path) for path in paths]


@pytest.fixture
def names(docstring, modules, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    if not re.search(r"\b(client|library|Article|Author|Book|Note|Passage)\b", docstring.text):
        yield {}
    elif "client.backup" in docstring.text:  # backups need a setting of the server
        with serve_with_stand_ins() as server, weaviate.Client(server.url) as client:
            yield store_library(client, *modules)
    else:
        models = {"vectorizer": HashingVectorizer(), "generator": echo_generator, "reranker": word_reranker}
        with weaviate.Client(":memory:", **models) as client:
            yield store_library(client, *modules)


def with_marks(docstring):
    """A docstring as a parameter of a test. The short part lacks plotly."""
    marks = [pytest.mark.large_package, pytest.mark.each_commit] if ".plot(" in docstring.text else []
    return pytest.param(docstring, marks=marks, id=str(docstring))


@pytest.mark.parametrize("docstring", [with_marks(each) for each in DOCSTRINGS])
def test_the_example_of_a_docstring_prints_what_it_shows(docstring, names):
    if "(classification_uuid)" in docstring.text:
        builder = names["client"].classification.schedule().with_type("knn").with_k(1).with_class_name("Article")
        builder.with_based_on_properties(["title"]).with_classify_properties(["hasAuthors"])
        names["classification_uuid"] = builder.with_wait_for_completion().do()["id"]

    report = run_example(docstring, names)

    assert not report, report


@pytest.mark.parametrize("name", PUBLIC_CLASSES)
def test_a_public_method_begins_with_an_example(name):
    public_class = pkgutil.resolve_name(name)
    methods = {
        name: inspect.getdoc(getattr(public_class, name)) or ""
        for name, member in inspect.getmembers_static(public_class)
        if isinstance(member, staticmethod | classmethod) or inspect.isfunction(member)
        if not name.startswith("_") and name not in FOR_THE_PACKAGE
    }

    assert methods
    assert [name for name, text in methods.items() if not text.partition("\n\n")[2].startswith(">>> ")] == []
