"""The matrix: calls, the containers of their objects, and the forms of their keywords. A cell picks one of each.

To cover a new keyword, add a field to `Cell` and its values to `TABLE`. Then pass it in `matrix_calls.py`, and give it
its effect in `matrix_rules.py`.
"""

import random
from itertools import combinations, product
from typing import NamedTuple

READ_TYPED = ["typed by id", "typed from query", "typed from iterate", "typed from export"]
READ_DICTS = ["dict from iterate", "dict from query"]
TYPED = ["typed new", *READ_TYPED]
OBJECTS = ["dict", *TYPED, "pydantic", "pydantic with uuid", "extra row"]
TABLES = ["dataframe", "arrow", "jsonl", "csv", "parquet"]
ROWS = [*OBJECTS, *READ_DICTS, "dataclass", *TABLES]
ONE_OF_EACH_KIND = [
    *("dict", "dict from iterate", "typed new", "typed from iterate"),
    *("pydantic with uuid", "extra row", "parquet"),
]


class Cell(NamedTuple):
    """One call. Each default is the plainest form."""

    call: str
    container: str = "uuid"
    client: str = "blocking"
    class_as: str = "type"
    model: str = "generated"
    tenant: str = "none"
    level: str = "none"
    uuid: str = "own"
    vector: str = "none"
    option: str = "none"
    pace: str = "default"
    state: str = "edited"
    where: str = "dict"
    output: str = "minimal"
    vectors_by: str = "with_vector"
    page: str = "all"
    selection: str = "all"
    batch_size: int = 100
    is_stream: bool = False
    is_dry: bool = False
    deletes_all: bool = False
    resumes: bool = False
    is_from_twin: bool = False

    def __repr__(self):
        chosen = [
            f"{name}={value!r}" for name, value in self._asdict().items() if value != self._field_defaults.get(name)
        ]
        return f"Cell({', '.join(chosen)})"

    @property
    def is_typed(self):
        return self.container in TYPED

    @property
    def was_read(self):
        return self.container in READ_TYPED + READ_DICTS

    @property
    def is_read_typed(self):
        return self.container in READ_TYPED

    @property
    def was_read_with_vectors(self):
        return self.container in {"typed from iterate", "typed from export", "dict from iterate"}


class Row(NamedTuple):
    """A method of the client, and the values of each field of `Cell` that applies to it."""

    method: str
    factors: dict


BOTH = [False, True]
COMMON = {
    "client": ["blocking", "asyncio"],
    "class_as": ["type", "name"],
    "model": ["generated", "renamed"],  # by `with_class_name`
    "tenant": ["none", "keyword", "default", "keyword over default", "of the object", "read from another"],
}
SINGLE = COMMON | {"level": ["none", "keyword"]}
BATCH = COMMON | {"level": ["none", "configure", "inherited", "attribute"]}
# "computed" passes no vector to a class with a vectorizer. "beside computed" passes the other vector of that class.
ONE_OBJECT = {
    "container": OBJECTS,
    "uuid": ["own", "value", "value over own"],
    "vector": ["none", "list", "array", "named", "one named", "multi", "computed", "beside computed"],
}
# A "field" is the value `vector` of a row. A "column" is a property that the keyword `vector` names.
JOB = BATCH | {
    "vector": [
        *ONE_OBJECT["vector"],
        *("field", "column", "named columns"),
        *("function", "function over field", "named function", "multi function"),
        *("Embed", "named Embed"),
    ],
    "option": ["none", "rename", "drop", "drop Python name", "drop vector", "columns", "null"],
    "pace": ["default", "given"],
}
MANY_ROWS = JOB | {"container": ROWS, "uuid": ["own", "id", "key", "property", "function"], "is_stream": BOTH}
DRY = {"is_dry": BOTH}
WHERE = {"where": ["dict", "typed", "exact", "none"]}
BY_UUID = {"container": ["uuid", *TYPED]}
READ = SINGLE | {"vector": ["none", "list", "named", "multi"]}
GET = READ | {"vectors_by": ["with_vector", "additional_properties"]}
SCAN = READ | WHERE | {"selection": ["all", "names", "typed"], "batch_size": [100, 2], "resumes": BOTH}
EXPORT = SCAN | {
    "container": ["objects", "to_dicts", "to_arrow", "to_pandas"],
    "vector": [*READ["vector"], "one named"],
    "pace": ["default", "given"],
}

TABLE = {
    "create": Row("data_object.create", SINGLE | ONE_OBJECT),
    "replace": Row("data_object.replace", SINGLE | ONE_OBJECT),
    "upsert stored": Row("data_object.replace", SINGLE | ONE_OBJECT),
    "upsert missing": Row("data_object.replace", SINGLE | ONE_OBJECT),
    "update": Row("data_object.update", SINGLE | ONE_OBJECT),
    "add to batch": Row("batch.add_data_object", BATCH | ONE_OBJECT),
    "import": Row("batch.import_objects", MANY_ROWS),
    "import missing": Row("batch.import_objects", MANY_ROWS),
    "update rows": Row("batch.update_objects", MANY_ROWS | DRY),
    "upsert rows": Row("batch.update_objects", MANY_ROWS | DRY),
    "update matches": Row(
        "batch.update_objects", JOB | DRY | WHERE | {"container": OBJECTS, "state": ["edited", "saved", "only read"]}
    ),
    "delete matches": Row(
        "batch.delete_objects", BATCH | DRY | WHERE | {"deletes_all": BOTH, "output": ["minimal", "verbose"]}
    ),
    "delete": Row("data_object.delete", SINGLE | BY_UUID),
    "exists": Row("data_object.exists", SINGLE | BY_UUID),
    "add link": Row("data_object.reference.add", SINGLE | BY_UUID),
    "replace links": Row("data_object.reference.update", SINGLE | BY_UUID),
    "delete link": Row("data_object.reference.delete", SINGLE | BY_UUID),
    "add link to batch": Row("batch.add_reference", BATCH | BY_UUID),
    "get by id": Row("data_object.get_by_id", GET),
    "get": Row("data_object.get", GET | {"page": ["all", "uuid", "limit", "offset", "after", "sort"]}),
    "iterate": Row("data_object.iterate", SCAN),
    "export": Row("data_object.export", EXPORT),
}

_OF_FILES = {
    *("date_order", "decimal", "detect_types", "encoding", "quoting"),
    *("rows_key", "schema", "separator", "sheet", "skip_lines"),
    *("date_format", "list_separator", "skip_footer"),
}
NOT_COVERED = {
    # These say how to parse a text or to create a class, or how to report failures. tests/unit/files has their tests.
    # tests/server/declared has those of `delete_missing`, which reaches other objects than the written ones.
    "batch.import_objects": _OF_FILES | {"raise_on_error", "delete_missing"},
    "batch.update_objects": _OF_FILES | {"raise_on_error", "delete_missing"},
    # This needs a cluster.
    "data_object.get": {"node_name"},
    "data_object.get_by_id": {"node_name"},
}


def is_possible(cell):
    """Return False for a combination that can't be written down, means nothing, or is beyond the server."""
    return not (
        (cell.tenant == "of the object" and not cell.is_read_typed)
        or (cell.tenant == "read from another" and not cell.was_read)
        or (cell.level == "attribute" and cell.client == "asyncio")  # its blocking facade passes on no assignment
        or (cell.is_stream and cell.container in TABLES)
        or ("field" in cell.vector and (cell.was_read or cell.is_typed or cell.container == "extra row"))
        or (cell.container == "pydantic with uuid" and (cell.class_as == "name" or cell.uuid == "id"))
        or (cell.uuid == "id" and cell.was_read and cell.container != "dict from iterate")  # these have no key `id`
        or (cell.option == "drop Python name" and (cell.class_as == "name" or cell.container in READ_DICTS))
        or (cell.option == "drop vector" and not (cell.was_read_with_vectors and cell.vector == "none"))
        or (cell.state == "saved" and not cell.is_typed)
        or (cell.state == "only read" and not (cell.is_read_typed and cell.vector == cell.option == "none"))
        # The docstring of `get`: servers leave named vectors out of a sorted list.
        or (cell.page == "sort" and cell.vector in {"named", "multi"})
        or (cell.call == "delete matches" and cell.where == "none")
    )


def single_values(call):
    """Return a cell for each container with each value alone, so that no other value hides a fault."""
    factors = TABLE[call].factors
    cells = [
        Cell(call, container)._replace(**{name: value})
        for container in factors.get("container", ["uuid"])
        for name, values in factors.items()
        for value in values
    ]
    return list(filter(is_possible, dict.fromkeys(cells)))


def all_pairs(call, is_refused, seed=0, containers=ROWS):
    """Return cells in which the values of any two fields meet. `containers` chooses among `ROWS`."""
    choices = _choices(call, containers)
    return _covering(call, choices, combinations(choices, 2), is_refused, seed)


def container_pairs(call, is_refused):
    """Return fewer cells, in which each kind of container meets each value."""
    choices = containers, *others = _choices(call, ONE_OF_EACH_KIND)
    return _covering(call, choices, [(containers, each) for each in others], is_refused, seed=0)


def _choices(call, containers):
    """Return a list of (field, value) for each field of a call. The containers come first."""
    factors = {"container": ["uuid"]} | TABLE[call].factors
    factors["container"] = [each for each in factors["container"] if each in containers or each not in ROWS]
    return [[(name, value) for value in values] for name, values in factors.items()]


def _covering(call, choices, groups, is_refused, seed):
    """Return cells with every pair from each group of two fields, unless 200 draws find no possible cell for a pair.

    A refused call shows nothing about its other values, so it counts only for a pair that is always refused.
    """
    draw = random.Random(f"{call} {seed}")
    fields = [name for (name, _), *_ in choices]
    largest_first = sorted(groups, key=lambda group: -len(group[0]) * len(group[1]))
    goals = [pair for group in largest_first for pair in product(*group)]
    missing = set(goals)

    def new_pairs(cell):
        return missing.intersection(combinations([(name, getattr(cell, name)) for name in fields], 2))

    def candidates(goal):
        accepted, refused = [], []
        for _ in range(200):
            cell = Cell(call, **dict([*map(draw.choice, choices), *goal]))
            if is_possible(cell):
                (refused if is_refused(cell) else accepted).append(cell)
            if len(accepted) == 5:
                break
        return accepted or refused[:1]

    cells = []
    for goal in goals:
        if goal in missing and (drawn := candidates(goal)):
            cell = max(drawn, key=lambda each: len(new_pairs(each)))
            cells.append(cell)
            if not is_refused(cell):
                missing -= new_pairs(cell)
    return cells
