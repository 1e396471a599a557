"""Runs a drawn selection with drawn clauses, and compares the answer with a walk of the graph in plain Python."""

import random
from typing import NamedTuple

from tests.server.combinations.workbench import messages
from tests.server.graphs.graph_data import EXPIRED_BY_AGE, REFERENCES
from tests.server.graphs.graph_selections import Style, comparable, draw_selection, nested

FORMS = ["typed", "strings", "raw"]
CLAUSES = ["filter", "page", "page", "vector", "bm25", "hybrid", "multi_get", "groups"]

RIGHT = "right"
OTHER_CLASS = "has another class's object with a target's uuid"  # a bug of the server without a workaround
WARNED = "warns of an expired target"
WRONG = "wrong"
FROM_BEST_TO_WORST = [RIGHT, OTHER_CLASS, WARNED, WRONG]


class Outcome(NamedTuple):
    verdict: str
    details: str = ""


class DrawnQuery:
    """A query of one graph. `numbers` are those of the rows that it must return."""

    def __init__(self, client, module, dice, graph, form, clause):
        self.graph = graph
        self.clause = clause
        self.is_typed = form == "typed"
        self.models = {kind: getattr(module, graph.family.class_of(kind)) for kind in REFERENCES}
        self.kind = dice.choice(["Ticket", "Team"] if graph.family.expires_by else ["Ticket", *REFERENCES])
        style = Style(several_classes=dice.random() < 0.4)
        if not self.is_typed:
            style = style._replace(aliases=dice.random() < 0.4, metadata=dice.random() < 0.4)
        self.selection = draw_selection(dice, self.kind, style)
        self.numbers = list(range(graph.size))
        self.builder = self._typed_builder(client) if self.is_typed else self._builder_by_name(client)
        if graph.tenant:
            self.builder.with_tenant(graph.tenant)
        if clause == "groups":
            self.builder.with_group_by(["topic"], 2, 20)
            clause = dice.choice(_searches_with_groups(client))
        self._add_clause(dice, clause)

    def _typed_builder(self, client):
        model = self.models[self.kind]
        paths = self.selection.as_typed_paths(model, self.models)
        if self.clause == "groups":
            builder = client.query.get(model, [model.number]).with_additional(model.additional.group(*paths))
        else:
            builder = client.query.get(model, paths)
        return builder.with_where(model.graph == self.graph.number)

    def _builder_by_name(self, client):
        fields = self.selection.as_text(self.graph.family)
        if self.clause == "groups":
            fields = nested("_additional", nested("group", nested("hits", fields)))
        builder = client.query.get(self.graph.family.class_of(self.kind), [fields])
        return builder.with_where({"path": ["graph"], "operator": "Equal", "valueInt": self.graph.number})

    def _add_clause(self, dice, clause):
        near = {"vector": [1, 0]}
        if self.kind == "Person":
            near["targetVectors"] = ["face"]
        limit = dice.randint(1, 6)
        offset = dice.randint(0, 2)
        match clause:
            case "page":
                self.builder.with_sort({"path": ["number"], "order": "desc"}).with_limit(limit).with_offset(offset)
                self.numbers = self.numbers[::-1][offset : offset + limit]
            case "vector":
                self.builder.with_near_vector(near).with_limit(limit)
                self.numbers = self.numbers[:limit]
            case "bm25":
                self.builder.with_bm25("word").with_limit(20)
            case "hybrid":
                self.builder.with_hybrid("word", vector=[1, 0], target_vectors=near.get("targetVectors")).with_limit(20)
            case "all by vector":
                self.builder.with_near_vector(near)
            case _:
                self.builder.with_limit(20)

    def judge(self, results, warnings):
        rows = self._rows_of(results)
        if warnings and self.graph.family == EXPIRED_BY_AGE:
            return Outcome(WARNED)
        if rows == self._expected():
            return Outcome(RIGHT)
        if self.graph.family.classes_share_uuids and rows == self._expected(ignores_classes=True):
            return Outcome(OTHER_CLASS)
        return Outcome(WRONG, f"{self.builder.build()}\n{_first_difference(rows, self._expected())}")

    def _rows_of(self, results):
        if self.clause == "groups":
            results = [hit for row in results for hit in self._hits_of(row)]
        if self.is_typed:
            results = [self.selection.row_of_typed(item, self.models) for item in results]
        rows = [comparable(row) for row in results]
        return rows if self.clause in {"page", "vector"} else sorted(rows, key=lambda row: row["number"])

    def _hits_of(self, row):
        return row.additional.group.hits if self.is_typed else row["_additional"]["group"]["hits"]

    def _expected(self, **options):
        nodes = [self.graph.nodes[self.kind, number] for number in self.numbers]
        return [self.selection.expected_row(self.graph, node, **options) for node in nodes]


def _searches_with_groups(client):
    if client.get_meta()["version"].startswith("1.24."):
        return ["all by vector"]  # the client forms the others' groups there, not the server
    return ["all by vector", "all by vector", "bm25", "hybrid"]


def _first_difference(found, expected, path="rows"):
    if isinstance(found, dict) and isinstance(expected, dict) and found.keys() == expected.keys():
        keys = expected.keys()
    elif isinstance(found, list) and isinstance(expected, list) and len(found) == len(expected):
        keys = range(len(expected))
    else:
        return f"{path} is {found!s:.200}, and not {expected!s:.200}"
    key = next(key for key in keys if found[key] != expected[key])
    return _first_difference(found[key], expected[key], f"{path}.{key}")


def _results(client, queries, form):
    """Send the queries in one call, and return the rows of each."""
    builders = [query.builder.with_alias(f"query{position}") for position, query in enumerate(queries)]
    is_single = len(builders) == 1
    builder = builders[0] if is_single else client.query.multi_get(builders)
    if form == "typed":
        return [builder.do()] if is_single else builder.do()
    answer = client.query.raw(builder.build()) if form == "raw" else builder.do()
    assert "errors" not in answer, answer["errors"]
    return [answer["data"]["Get"][each.name] for each in builders]


def run_case(client, module, graphs, seed):
    """Draw a call, and return its `Outcome`. `module` has the typed classes."""
    dice = random.Random(seed)
    form = dice.choice(FORMS)
    clause = dice.choice(CLAUSES)
    chosen = dice.choices(graphs, k=2 if clause == "multi_get" else 1)
    queries = [DrawnQuery(client, module, dice, graph, form, clause) for graph in chosen]
    try:
        with messages() as said:
            results = _results(client, queries, form)
        warnings = [text for text in said.warned if "several paths" in text]
        assert all(EXPIRED_BY_AGE.class_of("Person") in text for text in warnings), warnings
        outcomes = [query.judge(rows, warnings) for query, rows in zip(queries, results, strict=True)]
    except Exception as error:
        return Outcome(WRONG, f"{[query.builder.build() for query in queries]}\nraises {error!r}")
    return max(outcomes, key=lambda outcome: FROM_BEST_TO_WORST.index(outcome.verdict))


def wrong_cases(outcomes):
    """Describe the wrong ones among outcomes by seed."""
    return [f"seed {seed}: {outcome.details}" for seed, outcome in outcomes.items() if outcome.verdict == WRONG]
