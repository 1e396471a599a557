"""Local mode with the wrong indexes of a real server."""

import json
import re
from dataclasses import replace

from graphql import Visitor, parse, print_ast, value_from_ast_untyped, visit

from tests.support.filtered_writes import Notes, all_of, any_of, negated, where
from tests.support.stand_ins import answer
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.where import where_node

NOTHING = where("n", "Equal", 99)
UNINDEXED = "unindexed"
LENGTHS = [("sea", "sea"), ("salt", "salt"), ("sea", UNINDEXED), ("salt", UNINDEXED), (None, UNINDEXED)]
NOT_THREE = where("len(text)", "NotEqual", 3)


class WrongIndexes(Notes):
    """Filters on `text` and `owners` see `indexed` instead, and filters on uuids see them as they were written."""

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
        name = given["path"][-1]
        if name in {"text", "len(text)", "owners", "len(owners)"}:
            is_indexed = negated(where("indexed", "Equal", UNINDEXED))
            return all_of(given | {"path": [re.sub("text|owners", "indexed", name)]}, is_indexed)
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
