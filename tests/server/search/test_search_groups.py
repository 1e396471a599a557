"""Groups of keyword and hybrid searches, and the rows of typed groups."""

import pytest

from tests.support.definitions import prop, rows, uid
from tests.support.servers import NEWEST

pytestmark = pytest.mark.not_for("file", "reopened", "http_without_graphql", NEWEST, reason="the same as other forms")
GROUP = "group { id count groupedBy { path value } hits { text _additional { id } } }"
TEXTS = ["tides", "tides rise", "tides rise slowly", "tides rise very slowly", "bread"]


@pytest.fixture
def names(client, make_class):
    """Five chunks, in the order of their scores and distances. Each document has two, and the last has one."""
    document = make_class(prop("title", "text"))
    types = {"text": "text", "source": "text", "page": "int", "pages": "int[]", "share": "number", "first": "boolean"}
    chunk = make_class(*map(prop, types, types.values()), prop("document", document))
    for n in range(3):
        client.data_object.create({"title": f"book {n}"}, document, uid(100 + n))
    for position, text in enumerate(TEXTS):
        n = position // 2
        values = {"text": text, "source": f"s{n}", "page": n * 10**7, "pages": [n, 7], "share": n / 2, "first": n == 0}
        link = [{"beacon": f"weaviate://localhost/{document}/{uid(100 + n)}"}]
        client.data_object.create(values | {"document": link}, chunk, uid(position), vector=[1.0, position])
    return chunk, document


def groups(query):
    return [row["_additional"]["group"] for row in rows(query)]


@pytest.mark.parametrize("by", ["document", "page", "pages", "share", "first"])
def test_keyword_and_hybrid_searches_have_the_groups_of_a_vector_search(client, names, by):
    query = client.query.get(names[0], ["text"]).with_group_by([by], 3, 2).with_additional(GROUP)
    near = query.copy().with_near_vector([1.0, 0.0])

    assert groups(query.copy().with_hybrid("tides", vector=[1.0, 0.0])) == groups(near) != []
    assert groups(query.with_bm25("tides")) == groups(near.with_limit(4)) != []


@pytest.mark.since("1.30")
def test_the_groups_of_a_hybrid_search_have_the_objects_without_the_keywords(client, names):
    query = client.query.get(names[0]).with_hybrid("bread", vector=[1.0, 0.0]).with_group_by(["source"], 3, 2)

    found = rows(query.with_additional("group { count groupedBy { value } }"))

    groups = [row["_additional"]["group"] for row in found]
    assert {group["groupedBy"]["value"]: group["count"] for group in groups} == {"s0": 2, "s1": 2, "s2": 1}
    assert all(row.keys() == {"_additional"} for row in found)


def test_the_hits_can_select_the_reference_that_they_are_grouped_by(client, names):
    chunk, document = names
    later = '{path: ["text"], operator: Equal, valueText: "rise"}'
    arguments = f'bm25: {{query: "tides"}} where: {later} groupBy: {{path: ["document"] groups: 5 objectsPerGroup: 1}}'
    hits = f"best: hits {{ words: text document {{ ... on {document} {{ title }} }} }}"

    answer = client.query.raw(f"{{ Get {{ found: {chunk}({arguments}) {{ _additional {{ group {{ {hits} }} }} }} }} }}")

    assert [row["_additional"]["group"]["best"] for row in answer["data"]["Get"]["found"]] == [
        [{"words": "tides rise", "document": [{"title": "book 0"}]}],
        [{"words": "tides rise slowly", "document": [{"title": "book 1"}]}],
    ]


@pytest.mark.parametrize(("tags", "times"), [(["sea", "sea"], 2), (["sea"], 1)])
def test_an_object_is_a_hit_as_often_as_its_list_has_the_value(client, make_class, tags, times):
    name = make_class(prop("text", "text"), prop("tags", "text[]"))
    client.data_object.create({"text": "tides", "tags": tags}, name, uid(0), vector=[1.0, 0.0])
    query = client.query.get(name, ["text"]).with_near_vector([1.0, 0.0]).with_group_by(["tags"], 3, 5)

    [group] = groups(query.with_additional(GROUP))

    assert [hit["_additional"]["id"] for hit in group["hits"]] == [uid(0)] * times


def test_a_search_without_matches_has_no_groups_and_no_warning(client, names):
    for by in "document", "source":
        assert (
            groups(client.query.get(names[0]).with_bm25("moon").with_group_by([by], 3, 2).with_additional(GROUP)) == []
        )


@pytest.mark.since("1.30")
def test_the_groups_of_a_hybrid_search_have_the_hits_without_the_keywords(client, names):
    query = client.query.get(names[0]).with_hybrid("tides", vector=[1.0, 0.0]).with_group_by(["source"], 3, 2)

    assert [hit["text"] for group in groups(query.with_additional(GROUP)) for hit in group["hits"]] == TEXTS


@pytest.mark.since("1.30")
def test_hits_have_their_references_and_vectors_and_the_row_has_nothing_more(client, names):
    chunk, document = names
    query = client.query.get(chunk).with_bm25("bread").with_group_by(["source"], 1, 1)
    hits = f"hits {{ document {{ ... on {document} {{ title }} }} _additional {{ vector }} }}"

    found = rows(query.with_additional(f"group {{ {hits} }}"))

    hit = {"document": [{"title": "book 2"}], "_additional": {"vector": [1, 4]}}
    assert found == [{"_additional": {"group": {"hits": [hit]}}}]


@pytest.mark.since("1.30")
def test_hits_may_select_more_of_a_reference_than_the_row(client, names):
    chunk, document = names
    query = client.query.get(chunk, [f"document {{ ... on {document} {{ title }} }}"]).with_bm25("bread")
    hits = f"hits {{ document {{ ... on {document} {{ _additional {{ creationTimeUnix }} }} }} }}"
    created = client.data_object.get_by_id(uid(102), class_name=document)["creationTimeUnix"]

    (group,) = groups(query.with_group_by(["source"], 1, 1).with_additional(f"group {{ {hits} }}"))

    assert group["hits"] == [{"document": [{"_additional": {"creationTimeUnix": str(created)}}]}]


@pytest.mark.parametrize(
    "selection",
    [
        "wrong _additional { group { count } }",
        "_additional { group { wrong } }",
        "_additional { group { groupedBy { wrong } } }",
        "_additional { group { hits { wrong } } }",
        "_additional { group { hits { _additional { wrong } } } }",
    ],
)
def test_an_unknown_field_is_an_error_also_if_the_client_forms_the_groups(client, names, selection):
    arguments = 'bm25: {query: "tides"} groupBy: {path: ["document"] groups: 5 objectsPerGroup: 1}'

    answer = client.query.raw(f"{{ Get {{ {names[0]}({arguments}) {{ {selection} }} }} }}")

    assert "wrong" in answer["errors"][0]["message"]


def test_results_whose_documents_were_all_deleted_have_no_groups(client, names):
    chunk, document = names
    client.data_object.delete(uid(102), document)

    assert rows(client.query.get(chunk, ["text"]).with_bm25("bread").with_group_by(["document"], 3, 2)) == []


@pytest.mark.since("1.30")
def test_hits_may_follow_a_reference_to_another_class_than_the_row(client, make_class, names):
    chunk, document = names
    note = make_class(prop("text", "text"), {"name": "about", "dataType": [chunk, document]})
    targets = f"{chunk}/{uid(0)}", f"{document}/{uid(100)}"
    links = [{"beacon": f"weaviate://localhost/{each}"} for each in targets]
    client.data_object.create({"text": "tides", "about": links}, note)
    query = client.query.get(note, [f"about {{ ... on {chunk} {{ text }} }}"]).with_bm25("tides")
    query.with_additional(f"group {{ hits {{ about {{ ... on {document} {{ title }} }} }} }}")

    assert groups(query.with_group_by(["text"], 1, 1)) == [{"hits": [{"about": [{"title": "book 0"}]}]}]
