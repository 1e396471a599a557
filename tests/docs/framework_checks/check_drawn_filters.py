"""Drawn filters select what the frameworks' own functions select, apart from the documented rules.

Each comparison is put to the framework's function and to `matches`, for each document. Where they differ, a rule must
cover the case. Then searches, lists, counts and deletes must all agree with the result. LangChain has no such function,
so LlamaIndex's stands in, which compares as Python does.

STORE_SEEDS sets the number of seeds. Each has 25 filters for each store.
"""

import math
import os
import random
from collections import Counter
from typing import NamedTuple

import pytest
from drawn_metadata import PARTS, drawn_metadata, drawn_value, rule_for
from haystack import Document
from haystack.errors import FilterError
from haystack.utils.filters import document_matches_filter
from langchain_core.embeddings import Embeddings
from llama_index.core.schema import NodeRelationship, RelatedNodeInfo, TextNode
from llama_index.core.vector_stores.types import FilterOperator, MetadataFilter, MetadataFilters, VectorStoreQuery
from llama_index.core.vector_stores.utils import build_metadata_filter_fn, node_to_metadata_dict
from shared import URL

from weaviate.frameworks import _records, haystack, langchain, llama_index
from weaviate.frameworks._filters import matches

SEEDS = range(int(os.environ.get("STORE_SEEDS", "2")))
DOCUMENTS, FILTERS, TOP = 40, 25, 3
EAST = [1.0, 0.0]
RANGES = ("<", "<=", ">", ">=")


class Leaf(NamedTuple):
    key: str
    operator: str
    value: object


class Group(NamedTuple):
    operator: str
    parts: list


def vector(id):
    """A document with a higher id is farther from the east."""
    return [math.cos(int(id) / 20), math.sin(int(id) / 20)]


def by_llama_index(key, operator, value, metadata):
    given = MetadataFilter.model_construct(key=key, operator=FilterOperator(operator), value=value)
    return build_metadata_filter_fn(lambda _: metadata, MetadataFilters.model_construct(filters=[given]))("")


class Haystack:
    operators = ("==", "!=", "in", "not in", *RANGES)
    groups = {"AND": all, "OR": any, "NOT": lambda answers: not all(answers)}
    translate = staticmethod(haystack._where)

    def __init__(self, client, class_name):
        self.store = haystack.TypedDocumentStore(URL, class_name)

    def write(self, documents):
        self.store.write_documents(
            [Document(id, "x", meta=each, embedding=vector(id)) for id, each in documents.items()]
        )
        return documents

    def filter(self, drawn):
        if isinstance(drawn, Leaf):
            return {"field": f"meta.{drawn.key}", "operator": drawn.operator, "value": drawn.value}
        return {"operator": drawn.operator, "conditions": [self.filter(each) for each in drawn.parts]}

    def own_answer(self, leaf, metadata):
        return document_matches_filter(self.filter(leaf), Document("id", meta=metadata))

    def find(self, filter):
        found = [each.id for each in self.store.filter_documents(filter)]
        assert self.store.count_documents_by_filter(filter) == len(found), filter
        return found

    def search(self, filter):
        return [each.id for each in self.store.embedding_retrieval(EAST, filter, TOP)]

    def delete(self, filter):
        self.store.delete_by_filter(filter)


class LlamaIndex:
    operators = tuple(each.value for each in FilterOperator)
    groups = {"and": all, "or": any, "not": lambda answers: not any(answers)}

    def __init__(self, client, class_name):
        self.store = llama_index.TypedVectorStore(client, class_name)

    @staticmethod
    def translate(filter):
        return llama_index._selection(None, filter)

    def write(self, documents):
        nodes = [TextNode(id_=id, text="x", metadata=each, embedding=vector(id)) for id, each in documents.items()]
        self.store.add(nodes)
        return {node.node_id: node_to_metadata_dict(node) for node in nodes}

    def filter(self, drawn):
        if isinstance(drawn, Leaf):
            return MetadataFilters(filters=[MetadataFilter(**drawn._asdict())])
        return MetadataFilters(filters=[self.filter(each) for each in drawn.parts], condition=drawn.operator)

    def own_answer(self, leaf, metadata):
        return build_metadata_filter_fn(lambda _: metadata, self.filter(leaf))("")

    def find(self, filter):
        return [node.node_id for node in self.store.get_nodes(filters=filter)]

    def search(self, filter):
        return self.store.query(VectorStoreQuery(EAST, TOP, filters=filter)).ids

    def delete(self, filter):
        self.store.delete_nodes(filters=filter)


class ById(Embeddings):
    def embed_documents(self, texts):
        return [vector(text) for text in texts]

    def embed_query(self, text):
        return EAST


class LangChain:
    names = {
        **{"==": "Equal", "!=": "NotEqual", "in": "ContainsAny", "nin": "ContainsNone", "all": "ContainsAll"},
        **{"<": "LessThan", "<=": "LessThanEqual", ">": "GreaterThan", ">=": "GreaterThanEqual"},
    }
    operators = tuple(names)
    groups = {"and": all, "or": any}
    translate = staticmethod(langchain._where)

    def __init__(self, client, class_name):
        self.store = langchain.TypedVectorStore(client, class_name, ById())

    def write(self, documents):
        self.store.add_texts(documents, list(documents.values()), ids=list(documents))
        return documents

    def filter(self, drawn):
        if isinstance(drawn, Leaf):
            return {drawn.key: {self.names[drawn.operator]: drawn.value}}
        parts = [self.filter(each) for each in drawn.parts]
        if drawn.operator == "or":
            return {"$or": parts}
        return parts[0] | {"$or": parts[1:]}

    def own_answer(self, leaf, metadata):
        key, operator, value = leaf
        if value is None:
            return (metadata.get(key) is None) == (operator == "==")
        if operator == "all":
            return all(by_llama_index(key, "==", each, metadata) for each in value)
        is_spared = operator in ("!=", "nin") and by_llama_index(key, "is_empty", None, metadata)
        return not is_spared and by_llama_index(*leaf, metadata)

    def find(self, filter):
        if filter is None:  # without a filter, a search walks the graph, which is approximate
            return [each.id for each in self.store.get_by_ids([str(number) for number in range(DOCUMENTS)])]
        return [each.id for each in self.store.similarity_search("x", DOCUMENTS, filter=filter)]

    def search(self, filter):
        return [each.id for each in self.store.similarity_search("x", TOP, filter=filter)]

    def delete(self, filter):
        self.store.delete(filter=filter)


def drawn_leaf(draw, framework, values):
    """Return a comparison that the framework's classes and the store accept."""
    while True:
        key, operator = draw.choice([*values, *list(values)[:-1] * 2]), draw.choice(framework.operators)
        value = drawn_value(draw, values[key])
        if operator in ("in", "not in", "nin", "any", "all"):
            value = [drawn_value(draw, values[key]) for _ in range(draw.randint(0, 3))]
        elif operator.startswith("text_match") or (operator == "contains" and draw.random() < 0.5):
            value = draw.choice(PARTS)
        leaf = Leaf(key, operator, value)
        try:
            framework.translate(framework.filter(leaf))
        except ValueError, FilterError:
            continue
        if "nan" not in repr(value):  # Python's `in` finds NaN only if it is the same object
            return leaf


def drawn_filter(draw, framework, values, depth=2):
    if not depth or draw.random() < 0.6:
        return drawn_leaf(draw, framework, values)
    parts = [drawn_leaf(draw, framework, values), drawn_filter(draw, framework, values, depth - 1)]
    return Group(draw.choice(list(framework.groups)), parts)


def has_an_empty_value(drawn):
    """Return True for a filter that a delete may refuse, because it can match all documents."""
    if isinstance(drawn, Group):
        return any(map(has_an_empty_value, drawn.parts))
    return drawn.value in ([], "") or (isinstance(drawn.value, list) and "" in drawn.value)


def expected_ids(framework, drawn, documents, tally):
    if isinstance(drawn, Group):
        parts = [expected_ids(framework, each, documents, tally) for each in drawn.parts]
        return {id for id in documents if framework.groups[drawn.operator]([id in part for part in parts])}
    translated = framework.translate(framework.filter(drawn))
    found = {id for id, metadata in documents.items() if matches(translated, id, metadata)}
    for id, metadata in documents.items():
        tally[agreement(framework, drawn, metadata, is_match=id in found)] += 1
    return found


def agreement(framework, leaf, metadata, *, is_match):
    """Return "equal", or the reason why the framework's own function may give another answer."""
    try:
        if framework.own_answer(leaf, metadata) == is_match:
            return "equal"
    except TypeError, ArithmeticError, FilterError:
        return "the framework raises"
    wanted = leaf.value if isinstance(leaf.value, list) else [leaf.value]
    rule = rule_for(metadata.get(leaf.key), wanted, is_range=leaf.operator in RANGES)
    assert rule, f"{leaf} gives {is_match} for {metadata.get(leaf.key)!r}"
    return rule


def write_format_1(monkeypatch):
    monkeypatch.setattr(_records, "marks", lambda *_: [])


@pytest.fixture(scope="module")
def tally():
    counts = Counter()
    yield counts
    print("\n", dict(counts))  # a long run shows it with -s


@pytest.mark.filterwarnings("ignore:.* has a date (after|before)")
@pytest.mark.parametrize("kind", [Haystack, LlamaIndex, LangChain])
@pytest.mark.parametrize("seed", SEEDS)
def test_drawn_filters_select_what_the_framework_selects(client, class_name, monkeypatch, tally, kind, seed):
    draw = random.Random(f"{kind.__name__} {seed}")
    if seed % 2:
        monkeypatch.setattr(_records, "MOST_CANDIDATES", 2 * TOP)  # so that searches list their matches
    framework = kind(client, class_name)
    metadata, values = drawn_metadata(draw, DOCUMENTS)
    given = {str(number): each for number, each in zip(draw.sample(range(DOCUMENTS), DOCUMENTS), metadata, strict=True)}
    if seed % 4 == 2:
        write_format_1(monkeypatch)
    documents = framework.write(given)
    if seed % 4 == 1:  # an older release writes the deleted documents again
        write_format_1(monkeypatch)

    for number in range(FILTERS):
        drawn = drawn_filter(draw, framework, values)
        expected = sorted(expected_ids(framework, drawn, documents, tally), key=int)
        filter = framework.filter(drawn)
        tally["filters"] += 1

        assert sorted(framework.find(filter), key=int) == expected, drawn
        assert framework.search(filter) == expected[:TOP], drawn
        if number % 4 == 0:
            try:
                framework.delete(filter)
            except ValueError:
                if not has_an_empty_value(drawn):
                    raise
                expected = []
            assert set(framework.find(None)) == given.keys() - expected, drawn
            framework.write({id: given[id] for id in expected})
            tally["deletes"] += 1

    if kind is Haystack:
        framework.store.close()


NAMES = ["a", "b", "ab", "c", "d", "e"]  # the first four can be the ids of documents


def drawn_source_filter(draw, depth=3):
    if depth and draw.random() < 0.6:
        parts = [drawn_source_filter(draw, depth - 1) for _ in range(draw.randint(1, 2))]
        return Group(draw.choice(["and", "or", "not", "not"]), parts)
    operator = draw.choice(["==", "!=", "in", "nin", "any", "all", "text_match", ">"])
    is_list = operator in ("in", "nin", "any", "all")
    return Leaf("doc_id", operator, draw.sample(NAMES, draw.randint(1, 3)) if is_list else draw.choice(NAMES))


def matches_by_source(drawn, node, stored, *, selects=True):
    """The documented rule for a key that LlamaIndex overwrites with the id of a node's document."""
    if isinstance(drawn, Group):
        selects ^= drawn.operator == "not"
        answers = [matches_by_source(each, node, stored, selects=selects) for each in drawn.parts]
        return LlamaIndex.groups[drawn.operator](answers)
    if drawn.operator in ("!=", "nin"):
        return not matches_by_source(drawn._replace(operator="in"), node, stored, selects=not selects)
    source, own = node.ref_doc_id, node.metadata.get("doc_id", node.ref_doc_id)
    operator = {"in": "==", "any": "contains", "all": "contains"}.get(drawn.operator, drawn.operator)
    answers = []
    for value in drawn.value if isinstance(drawn.value, list) else [drawn.value]:
        compared = [source if value in stored else own] if selects else [source, own]
        answers.append(any(by_llama_index("doc_id", operator, value, {"doc_id": each}) for each in compared))
    return all(answers) if drawn.operator == "all" else any(answers)


@pytest.mark.parametrize("seed", SEEDS)
def test_llama_index_searches_lists_and_deletes_by_one_rule_for_doc_id(client, class_name, seed):
    draw = random.Random(seed)
    nodes = [
        TextNode(
            id_=str(number),
            metadata={"doc_id": draw.choice(NAMES)} if draw.random() < 0.7 else {},
            embedding=vector(number),
            relationships={NodeRelationship.SOURCE: RelatedNodeInfo(node_id=draw.choice(NAMES[:4]))},
        )
        for number in range(15)
    ]
    stored = {node.ref_doc_id for node in nodes}

    for _ in range(FILTERS):
        # A new class, because among many deleted copies of its vectors, an hnsw index can miss the living ones.
        client.schema.delete_class(class_name)
        framework = LlamaIndex(client, class_name)
        framework.store.add(nodes)
        drawn = drawn_source_filter(draw)
        expected = [node.node_id for node in nodes if matches_by_source(drawn, node, stored)]
        filter = framework.filter(drawn)

        assert sorted(framework.find(filter), key=int) == expected, drawn
        assert framework.search(filter) == expected[:TOP], drawn
        framework.delete(filter)
        assert set(framework.find(None)) == {node.node_id for node in nodes} - set(expected), drawn
