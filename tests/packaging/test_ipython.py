"""What IPython, and so Jupyter, completes and shows for the objects of earlier cells."""

import json
import os

import pytest

from tests.support.pages import write_library
from tests.support.tools import run_python

pytestmark = [pytest.mark.tools, pytest.mark.large_package]

OFFERED = {
    "client.query.get('Article', ['title']).with_where({}).with_limit(3).": "do",
    "client.with_options(tenant='a').query.get(Article).with_bm25('a').with_limit(3).": "into",
    "client.query.get(Article).with_where(Article.word_count > 1).do()[0].": "title",
    "waiting.query.get(Article).with_where(None).with_limit(3).": "into",
    "waiting.query.aggregate('Article').with_where(None).with_meta_count().": "do",
    "query.with_where(None).with_sort(Article.title.asc()).": "into",
    "metrics.with_where(None).with_fields(Article.word_count.agg.mean).": "do",
    "Article(": "word_count=",
    "ArticleDetails(": "isbn=",
}
# IPython changes `sys` and `builtins`, so it runs in a process of its own.
NOTEBOOK = f"""\
import json
from IPython.core.completer import provisionalcompleter
from library import Article, ArticleDetails, AsyncTypedClient, TypedClient

class Draft(Article):
    def __init__(self, heading):
        super().__init__(title=heading)

client, waiting = TypedClient(":memory:"), AsyncTypedClient(":memory:")
query, metrics = client.query.get(Article), client.query.aggregate(Article)
shell = get_ipython()
shown = {{name: shell.object_inspect(name)["init_definition"] for name in ("Article", "Draft")}}
with provisionalcompleter():
    for line in {list(OFFERED)}:
        shown[line] = [each.text for each in shell.Completer.completions(line, len(line))]
print(json.dumps(shown))
"""


@pytest.fixture(scope="module")
def shown(tmp_path_factory):
    folder = tmp_path_factory.mktemp("notebook")
    write_library(folder)
    # Workers can't share the cache of jedi.
    environ = os.environ | {"IPYTHONDIR": str(folder), "XDG_CACHE_HOME": str(folder)}
    finished = run_python("-m", "IPython", "--no-term-title", "-c", NOTEBOOK, cwd=folder, env=environ)
    assert finished.returncode == 0, finished.stdout + finished.stderr
    return json.loads(finished.stdout)


@pytest.mark.parametrize("line", OFFERED)
def test_a_line_completes(line, shown):
    assert OFFERED[line] in shown[line]


@pytest.mark.parametrize(
    "parameter", ["word_count: int | None", "tags: list[str] | None", "details: library.ArticleDetails | None", "uuid:"]
)
def test_the_signature_of_a_typed_class_has_its_properties(parameter, shown):
    assert parameter in shown["Article"]


def test_a_subclass_keeps_its_own_signature(shown):
    assert shown["Draft"] == "Draft(heading)"
