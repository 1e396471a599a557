"""mypy and pyright find the mistakes in operators, combined vectors and boosts. No checker refuses a right call."""

from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.typing import checkers

pytestmark = pytest.mark.tools

MODULES = {"lenient": [], "strict": ["--strict"], "stub": ["--strict", "--client"], "lenient_stub": ["--client"]}
START = """\
from datetime import date, timedelta
from typing import Any, Literal, assert_type
import weaviate
from weaviate import boost
import forms_{module} as library
from forms_{module} import Article
async def run(client: {owner}Client, aclient: {async_owner}Client, text: str, v: list[float]) -> None:
    query, total = client.query.get(Article), client.query.aggregate(Article)
    named = client.query.get("Article", ["title"])
    some: dict[Literal["body_vector"], int] = {{"body_vector": 1}}
    computed = {{text: 1.0}}
"""
RIGHT = """\
query.with_bm25("a b", [Article.title], search_operator="And").do()[0].title
query.with_bm25("a b", minimum_match=2).with_hybrid("a b", search_operator="Or", minimum_match=2)
query.with_bm25("a b", search_operator="And" if text else None)
query.with_bm25("a b", search_operator=text).do()[0].title
query.with_hybrid("a b", search_operator=text, combine="sum", fusion_type="rankedFusion").do()[0].title
total.with_bm25("a b", search_operator="AndCross").with_hybrid("a b", minimum_match=2).do()[0].count
named.with_bm25("a b", ["title"], search_operator="And").with_hybrid("a b", search_operator="And")
named.with_bm25("a b", search_operator=text).with_near_text("a", combine=text)
query.with_near_text("a", target=["title_vector", "body_vector"], combine="average").do()[0].title
query.with_near_text("a", target=["title_vector", "body_vector"], combine=text)
query.with_near_text({"concepts": ["a"]}, weights={"title_vector": 1, "body_vector": 0.5})
query.with_near_object(text, weights={"title_vector": 1, "body_vector": 3}, combine="relativeScore")
query.with_near_vector(v, weights=some).with_hybrid("a", weights={"body_vector": 2})
query.with_near_vectors({"title_vector": v, "body_vector": [v, v]}, combine="sum").do()[0].title
query.with_near_vectors({"body_vector": [v, v]}, weights={"body_vector": [1, 2]}, combine=text)
named.with_near_vectors({"body_vector": v}, distance=0.3).with_hybrid("a", weights={"body_vector": 2}).do()
(await aclient.query.get(Article).with_near_vectors({"body_vector": [0.5]}).do())[0].title
query.with_boost(boost.time_decay(Article.published_at, scale=timedelta(7), origin=date.today())).do()[0].title
query.with_boost(boost.filter(Article.title == "a", weight=2), boost.property_value(Article.word_count), depth=9)
query.with_boost(*[boost.numeric_decay(Article.word_count, origin=8, scale=2, curve="gauss")], weight=0.4)
query.with_boost().with_boost(None).with_boost(boost.property_value(text) if text else None, None).do()[0].title
query.with_near_vectors({"body_vector": v}, depth=9).count(), query.with_near_text("a", depth=None).do()[0].title
total.with_near_vector(v, weights=some, depth=9).do()[0].count, named.with_near_object(text, depth=9).with_boost(None)
named.with_boost(boost.time_decay("publishedAt", scale="7d"), boost.property_value(text), weight=0.4).do()
boost.property_value(Article.word_count, modifier=text), boost.time_decay(text, scale=text, curve=text)
generated = query.with_generate("a", metadata=True, debug=True).do()[0].additional.generate if text else None
assert generated
single, grouped, error = generated
assert_type(generated.metadata, dict[str, Any] | None), assert_type(generated.prompt, str | None)
profiled = query.with_additional([Article.additional.query_profile, Article.additional.score]).do()[0]
profiled.title, assert_type(profiled.additional.query_profile, list[dict[str, Any]] | None)
""".splitlines()
NAMES_IN_VARIABLES = """\
query.with_near_text("a", target=text)
query.with_near_text("a", weights={text: 1})
query.with_hybrid("a", weights=computed)
query.with_near_vectors({text: v}, weights=computed, combine="relativeScore")
""".splitlines()
WRONG = """\
query.with_bm25("a", search_operator="and")
query.with_hybrid("a", search_operator="All")
total.with_bm25("a", search_operator="All")
total.with_hybrid("a", search_operator="All")
query.with_bm25("a", minimum_match="2")
query.with_near_text("a", depth="9")
query.with_near_text("a", combine="mean")
query.with_near_object(text, target=["title_vector", "body_vector"], combine="mean")
query.with_near_text("a", weights={"body_vector": 1}, combine="relative")
query.with_hybrid("a", weights={"body_vector": 1}, search_operator="All")
query.with_bm25("a", ["title"], search_operator="All")
query.with_hybrid("a", combine="mean")
query.with_near_vectors({"body_vector": v}, combine="mean")
query.with_near_text("a", weights={"title_vector": 1, "body": 3})
query.with_hybrid("a", weights={"body": 3})
query.with_near_vectors({"title_vector": v, "body": v})
query.with_near_vectors({"body_vector": v}, weights={"body": 3})
aclient.query.get(Article).with_near_vectors({"body": v})
boost.property_value(Article.word_count, modifier="log")
boost.time_decay(Article.published_at, scale="7d", curve="bell")
boost.time_decay(Article.word_count, scale="7d")
boost.time_decay(Article.published_at)
boost.numeric_decay(Article.published_at, origin=1, scale=1)
boost.property_value(Article.title)
""".splitlines()
WRONG_BY_NAME = """\
named.with_bm25("a", search_operator="All")
named.with_near_text("a", combine="mean")
named.with_hybrid("a", weights={"body": 3})
named.with_near_vectors({"body": v})
""".splitlines()


@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_only_mistakes_are_reported(checker: str, tmp_path: Path) -> None:
    pytest.importorskip(checker)
    schema = checkers.ROOT / "tests" / "data" / "introspection" / "library.schema.json"
    programs: dict[str, list[str]] = {}
    expected: set[tuple[str, str]] = set()
    for module, options in MODULES.items():
        codegen(["classes", f"--schema={schema}", f"--out={tmp_path}/forms_{module}.py", *options])
        owner, async_owner = ("library.Typed", "library.AsyncTyped") if options else ("weaviate.", "weaviate.Async")
        wrong = WRONG + WRONG_BY_NAME if "--client" in options else WRONG
        if checker in {"ty", "pyrefly"}:
            wrong = []
        file = f"searches_{module}.py"
        start = START.format(module=module, owner=owner, async_owner=async_owner).splitlines()
        programs[file] = start + [f"    {line}" for line in RIGHT + NAMES_IN_VARIABLES + wrong]
        tmp_path.joinpath(file).write_text("\n".join(programs[file]))
        expected |= {(file, line) for line in (wrong + NAMES_IN_VARIABLES if checker == "mypy" else wrong)}

    messages: list[checkers.Message] = getattr(checkers, checker)(tmp_path, *programs)

    errors = [each for each in messages if each.is_error]
    assert [each for each in errors if each.file not in programs] == []
    reported = {(each.file, programs[each.file][each.line - 1].strip()): each.text for each in errors}
    differences = [f"{place}: {reported.get(place, 'not found')}" for place in sorted(expected ^ reported.keys())]
    assert not differences, "\n".join(differences)
