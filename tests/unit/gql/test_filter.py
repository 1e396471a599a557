"""v3's classes of filters and searches: `str()` has the meaning that it had in v3, and wrong content is refused."""

import pytest

from tests.support.stand_ins import UUID
from tests.unit.gql.support import meaning
from weaviate.exceptions import QueryKeyError, QueryTypeError, QueryValueError
from weaviate.gql import filter as clauses
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.get import BM25, AdditionalProperties, GetBuilder, GroupBy, Hybrid, HybridFusion, LinkTo

OLD_BEACON = {"beacon": f"weaviate://localhost/{UUID}"}
LEAF = {"path": ["title"], "operator": "Equal", "valueText": 'say "hi"'}
NUMBERS = {"path": ["n"], "operator": "ContainsAny", "valueIntArray": [1, 2]}
MOVE = {"concepts": "x", "force": 0.5, "objects": [{"id": UUID}]}
ORDERS = [{"path": ["title"], "order": "asc"}, {"path": ["n"], "order": "desc"}]

# Each object, and its `str()` in weaviate-client 3.26.7.
ARGUMENTS = [
    (clauses.Where(LEAF), r'where: {path: ["title"] operator: Equal valueText: "say \"hi\""} '),
    (
        clauses.Where({"operator": "Or", "operands": [LEAF, NUMBERS]}),
        r'where: {operator: Or operands: [{path: ["title"] operator: Equal valueText: "say \"hi\""}, '
        r'{path: ["n"] operator: ContainsAny valueInt: [1, 2]}]} ',
    ),
    (
        clauses.NearText({"concepts": ["sea"], "certainty": 0.7, "moveTo": MOVE, "autocorrect": True}),
        'nearText: {concepts: ["sea"] certainty: 0.7 moveTo: {force: 0.5 concepts: ["x"] '
        f'objects: [{{id: "{UUID}"}} ]}} autocorrect: true}} ',
    ),
    (
        clauses.NearVector({"vector": [0.5, -1.0], "distance": 0.25}),
        "nearVector: {vector: [0.5, -1.0] distance: 0.25} ",
    ),
    (clauses.NearObject({"id": UUID, "certainty": 0.5}, True), f'nearObject: {{id: "{UUID}" certainty: 0.5}} '),
    (
        clauses.Ask({"question": "who?", "properties": "title", "rerank": False}),
        'ask: {question: "who?" properties: ["title"] rerank: false} ',
    ),
    (clauses.NearMedia({"audio": "AAAA"}, clauses.MediaType.AUDIO), 'nearAudio: {audio: "AAAA"} '),
    (clauses.NearImage({"image": "AAAA", "distance": 0.5}), 'nearImage: {image: "AAAA" distance: 0.5} '),
    (clauses.NearVideo({"video": "AAAA"}), 'nearVideo: {video: "AAAA"} '),
    (clauses.NearAudio({"audio": "AAAA"}), 'nearAudio: {audio: "AAAA"} '),
    (clauses.NearDepth({"depth": "AAAA"}), 'nearDepth: {depth: "AAAA"} '),
    (clauses.NearThermal({"thermal": "AAAA"}), 'nearThermal: {thermal: "AAAA"} '),
    (clauses.NearIMU({"imu": "AAAA"}), 'nearIMU: {imu: "AAAA"} '),
    (clauses.Sort(ORDERS[0]), 'sort: [{ path: ["title"] order: asc } ]'),
    (clauses.Sort(ORDERS), 'sort: [{ path: ["title"] order: asc } { path: ["n"] order: desc } ]'),
    (BM25("sea", ["title^2", "body"]), 'bm25:{query: "sea", properties: ["title^2","body"]}'),
    (BM25("sea", None), 'bm25:{query: "sea"}'),
    (
        Hybrid(query="sea", alpha=0.5, vector=[1.0, 2.5], properties=["title"], fusion_type=HybridFusion.RANKED),
        'hybrid:{query: "sea", vector: [1.0, 2.5], alpha: 0.5, properties: ["title"], fusionType: rankedFusion}',
    ),
    (GroupBy(["title"], 2, 3), 'groupBy:{path:["title"], groups:2, objectsPerGroup:3}'),
]
SELECTIONS = [
    (
        LinkTo("hasAuthor", "Author", ["name", LinkTo("of", "Group", ["title"])]),
        "hasAuthor{... on Author{name of{... on Group{title}}}}",
    ),
    (AdditionalProperties(uuid=True, vector=True, explainScore=True), " _additional{id vector explainScore} "),
    (AdditionalProperties(), ""),
]


@pytest.mark.parametrize(("clause", "theirs"), ARGUMENTS)
def test_arguments_have_the_meaning_of_v3(clause, theirs):
    assert meaning(f"{{Get{{Article({clause}){{title}}}}}}") == meaning(f"{{Get{{Article({theirs}){{title}}}}}}")


@pytest.mark.parametrize(("selection", "theirs"), SELECTIONS)
def test_selections_have_the_meaning_of_v3(selection, theirs):
    assert meaning(f"{{Get{{Article{{title {selection}}}}}}}") == meaning(f"{{Get{{Article{{title {theirs}}}}}}}")


def test_texts_of_clauses_can_be_joined():
    joined = f"{clauses.Where(LEAF)}{clauses.Sort(ORDERS)}{GroupBy(['n'], 1, 1)}"

    arguments = meaning(f"{{Get{{Article({joined}){{title{AdditionalProperties(uuid=True)}n}}}}}}")

    separate = f"{clauses.Where(LEAF)} {clauses.Sort(ORDERS)} {GroupBy(['n'], 1, 1)}"
    assert arguments == meaning(f"{{Get{{Article({separate}){{title _additional{{id}} n}}}}}}")


def test_add_to_an_order():
    order = clauses.Sort(ORDERS[0])
    order.add(ORDERS[1])

    assert str(order) == str(clauses.Sort(ORDERS))
    assert order.content == {"sort": ORDERS}


def test_the_content_is_copied():
    given = {"concepts": ["sea"]}
    clause = clauses.NearText(given)
    given["concepts"].append("tide")

    assert clause.content == {"concepts": ["sea"]}


@pytest.mark.parametrize(
    ("make", "error", "message"),
    [
        (lambda: clauses.Where("title"), QueryTypeError, "Where must be a dict, str was given"),
        (lambda: clauses.Where({"operator": "Equal"}), QueryKeyError, "needs the key 'path'"),
        (lambda: clauses.Where({**LEAF, "operator": "Is"}), QueryValueError, "operator is 'Is'"),
        (lambda: clauses.NearVector({}), QueryKeyError, "needs the key 'vector'"),
        (lambda: clauses.NearText({"concepts": ["a"], "certainty": "high"}), QueryTypeError, r"nearText\.certainty"),
        (lambda: clauses.NearObject({"id": UUID, **OLD_BEACON}, True), QueryValueError, "both id and beacon"),
        (lambda: clauses.NearIMU({"image": "AAAA"}), QueryKeyError, "nearIMU needs the key 'imu'"),
        (lambda: clauses.Sort([]), QueryValueError, "sort is an empty list"),
        (lambda: clauses.Sort("title"), QueryTypeError, "sort"),
    ],
)
def test_wrong_content_is_refused(make, error, message):
    with pytest.raises(error, match=message):
        make()


@pytest.mark.parametrize(
    "make",
    [
        lambda: clauses.NearObject(OLD_BEACON, is_server_version_14=True),
        lambda: GetBuilder("Article", ["title"], None).with_near_object(OLD_BEACON),
        lambda: AggregateBuilder("Article", None).with_near_object(OLD_BEACON),
    ],
)
def test_a_beacon_without_class_is_deprecated(make):
    with pytest.warns(DeprecationWarning, match="has no class name") as caught:
        make()

    assert [warning.filename for warning in caught] == [__file__]
