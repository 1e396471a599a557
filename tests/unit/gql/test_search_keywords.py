"""Searches take a value and keywords, and build the same query as v3's dicts."""

import pytest

from tests.support.stand_ins import UUID
from tests.typing.typed_library import Article
from weaviate.exceptions import QueryAttributeError, QueryTypeError, QueryValueError

BEACON = f"weaviate://localhost/Author/{UUID}"


@pytest.fixture(params=[("Article", "title"), (Article, Article.title)], ids=["names", "typed"])
def query(client, request):
    return client.query.get(*request.param)


@pytest.mark.parametrize(
    ("method", "value", "content"),
    [
        ("with_near_vector", [1.0, 2.0], {"vector": [1.0, 2.0]}),
        ("with_near_text", "tides", {"concepts": ["tides"]}),
        ("with_near_text", ["sea", "tides"], {"concepts": ["sea", "tides"]}),
        ("with_near_object", UUID, {"id": UUID}),
        ("with_near_object", BEACON, {"beacon": BEACON}),
    ],
)
def test_keywords_build_the_query_of_the_dict(query, method, value, content):
    by_dict = getattr(query.copy(), method)(content | {"targetVectors": ["body_vector"], "distance": 0.3})

    by_keywords = getattr(query, method)(value, target="body_vector", distance=0.3, certainty=None)

    assert by_keywords.build() == by_dict.build()


def test_an_image_is_a_path_or_base64(query, tmp_path):
    (path := tmp_path / "sea.png").write_bytes(b"sea")

    for arguments in [path], [str(path)], ["c2Vh", False]:
        assert '{image:"c2Vh" certainty:0.7}' in query.copy().with_near_image(*arguments, certainty=0.7).build()


def test_a_hybrid_search_takes_targets(query):
    text = query.with_hybrid("sea", target=["body_vector", "title_vector"]).build()

    assert 'targetVectors:["body_vector","title_vector"]' in text


def test_an_unknown_keyword_is_refused(query):
    with pytest.raises(QueryTypeError, match="no keyword 'limit': use target, distance, certainty"):
        query.with_near_text("sea", limit=3)


def test_rerank_takes_the_text_of_the_search_by_default(query):
    assert 'rerank(property:"body" query:"moon"){score}' in query.copy().with_rerank("body", "moon").build()
    assert 'rerank(property:"body" query:"sea")' in query.copy().with_near_text("sea").with_rerank("body").build()
    with pytest.raises(QueryAttributeError, match="rerank needs a query"):
        query.with_near_vector([1.0]).with_rerank("body")


def test_both_prompts_get_the_provider(query):
    query.with_generate("Say {title}", "Sum up", provider="openai", model="small", options={"temperature": 0.5})

    assert query.build().count('openai:{temperature:0.5 model:"small"}') == 2


def test_a_model_needs_a_known_provider(query):
    with pytest.raises(QueryValueError, match="no provider 'open_ai', did you mean 'openai'"):
        query.with_generate("Say {title}", provider="open_ai")
    with pytest.raises(QueryTypeError, match="no provider"):
        query.with_generate("Say {title}", model="small")


def test_none_is_no_filter_and_no_cursor(query):
    assert query.with_where(None).with_after(None).build() == "{Get{Article{title}}}"
