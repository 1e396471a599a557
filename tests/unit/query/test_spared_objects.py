"""A delete or an update spares the objects that match only because an index of the server is wrong.

tests/server/test_known_faults.py shows these bugs on real servers. Here, local mode imitates them.
"""

import json
from dataclasses import replace

import pytest
from graphql import Visitor, parse, print_ast, value_from_ast_untyped, visit

from tests.support.filtered_writes import Notes, all_of, any_of, each_write, negated, where
from tests.support.stand_ins import answer
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.where import where_node
from weaviate.local.server_settings import Settings

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

IS_NULL = where("text", "IsNull", True)
HAS_TEXT = where("text", "IsNull", False)
NOTHING = where("n", "Equal", 99)
UNINDEXED = "unindexed"


class WrongIndexes(Notes):
    """Filters on `text` see the property `indexed` instead, and filters on uuids see them as they were written."""

    def __init__(self, *notes, **options):
        super().__init__([], **options)
        for number, (text, indexed) in enumerate(notes):
            self.put(number, text, indexed=indexed)

    def script(self, request, send):
        if request.method == "DELETE":
            body = json.loads(request.content)
            body["match"]["where"] = self.as_indexed(body["match"]["where"])
        elif request.target == "/v1/graphql":
            body = {"query": print_ast(visit(parse(json.loads(request.content)["query"]), Filters(self.as_indexed)))}
        else:
            return answer(404) if "grpc-web" in request.target else super().script(request, send)
        return super().script(request, lambda _: send(replace(request, content=json.dumps(body).encode())))

    def as_indexed(self, given):
        if "operands" in given:
            return given | {"operands": [self.as_indexed(operand) for operand in given["operands"]]}
        if positive := {"NotEqual": "Equal", "ContainsNone": "ContainsAny"}.get(given["operator"]):
            return negated(self.as_indexed(given | {"operator": positive}))
        (name,) = given["path"]
        if name in {"text", "len(text)"}:
            is_indexed = negated(where("indexed", "Equal", UNINDEXED))
            return all_of(given | {"path": [name.replace("text", "indexed")]}, is_indexed)
        if name in {"id", "_id"} and given["operator"] in {"Equal", "ContainsAny"}:
            found = [number for number, uuid in self.uuids.items() if json.dumps(uuid) in json.dumps(given)]
            return any_of(NOTHING, *(where("n", "Equal", number) for number in found))
        return given


class Filters(Visitor):
    """Changes the filters of a query."""

    def __init__(self, change):
        super().__init__()
        self.change = change

    def leave_argument(self, node, *_):
        if node.name.value != "where":
            return None
        changed = self.change(value_from_ast_untyped(node.value))
        return type(node)(name=node.name, value=where_node(changed, default_checker()))


KEPT = "abcdefab-cdef-4abc-8def-abcdefabcdef"
EXCLUSIONS = {
    "NotEqual": where("id", "NotEqual", KEPT),
    "ContainsNone": where("_id", "ContainsNone", [KEPT, "no uuid"]),
    "Not Equal": negated(where("id", "Equal", KEPT.replace("-", ""))),
    "Not ContainsAny": negated(any_of(where("id", "ContainsAny", [KEPT]))),
    "valueString": {"path": ["id"], "operator": "NotEqual", "valueString": KEPT},
}


@each_write
@pytest.mark.parametrize("name", EXCLUSIONS)
def test_an_excluded_uuid_is_spared_in_another_spelling(write, name):
    notes = WrongIndexes(("sea", "sea"))
    notes.put(1, "sea", KEPT.upper())

    assert write(notes, all_of(EXCLUSIONS[name], where("indexed", "NotEqual", "salt"))) == [0]


@each_write
@pytest.mark.parametrize(
    ("given", "meant"),
    [
        (IS_NULL, [0]),
        (negated(HAS_TEXT), [0]),
        (HAS_TEXT, [1]),
        (negated(IS_NULL), [1]),
        (any_of(IS_NULL, where("n", "IsNull", True)), [0]),
    ],
)
def test_an_object_with_a_stale_null_state_is_spared(write, given, meant):
    notes = WrongIndexes((None, None), ("sea", "sea"), ("?", None), (None, "sea"))

    assert write(notes, given) == meant


def test_it_is_spared_by_a_key_that_may_not_read_the_class():
    notes = WrongIndexes((None, None), ("?", None))
    notes.answers["/schema"] = answer(403)

    assert notes.delete(IS_NULL) == [0]


LENGTHS = [("sea", "sea"), ("salt", "salt"), ("sea", UNINDEXED), ("salt", UNINDEXED), (None, UNINDEXED)]
NOT_THREE = where("len(text)", "NotEqual", 3)


@each_write
@pytest.mark.parametrize(
    ("given", "meant"),
    [
        (NOT_THREE, [1, 3, 4]),
        (negated(where("len(text)", "GreaterThan", 3)), [0, 2, 4]),
        (negated(where("len(text)", "LessThan", 9)), []),
        (all_of(where("len(text)", "NotEqual", 9), where("n", "NotEqual", 0)), [1, 2, 3, 4]),
    ],
)
def test_a_negated_length_means_the_real_length_of_an_unindexed_text(write, given, meant):
    assert write(WrongIndexes(*LENGTHS), given) == meant


def test_unindexed_texts_that_the_server_does_not_list_are_all_spared():
    notes = WrongIndexes(*LENGTHS, (None, None), settings=Settings(maximum_results=2))

    with pytest.warns(UserWarning, match="a negated length was left out.*does not list the 3 objects"):
        assert notes.delete(NOT_THREE) == [1, 5]


@each_write
def test_a_text_that_is_written_after_the_lookup_of_many_unindexed_objects_is_spared(write, monkeypatch):
    class LateWriter(WrongIndexes):
        def script(self, request, send):
            is_listing = request.method == "DELETE" or b'sort:[{path:["_id"]' in (request.content or b"").replace(
                b"\\", b""
            )
            if is_listing and 3 not in self.uuids:
                self.put(3, "?", indexed=UNINDEXED)
            return super().script(request, send)

    monkeypatch.setattr("weaviate._query.workarounds.null_filters.FEW", 1)
    notes = LateWriter((None, UNINDEXED), (None, UNINDEXED), ("sea", "sea"))

    assert write(notes, IS_NULL) == [0, 1]
    assert 3 in notes.uuids
