"""A filter or a sort that passes the validation of a generated module runs."""

import json
import random

import pytest
from pydantic import TypeAdapter, ValidationError

from tests.support.definitions import prop, uid
from tests.support.tools import generated_module

pytestmark = [
    pytest.mark.exhaustive,
    pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning"),
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
]

DATE = "2024-05-17T00:00:00Z"
STORED = {"text": "sea", "int": 3, "number": 1.5, "boolean": True, "date": DATE, "uuid": uid(1)}
INDEXES = {"indexNullState": True, "indexPropertyLength": True, "indexTimestamps": True}
VALUES = {
    "string": ["sea", "The sea", "sea?*", "Ünï 海の水", 'say "sea"'],
    "date-time": [DATE, "1999-12-31T23:59:59.5+02:00"],
    "uuid": [uid(1), uid(2)],
    "integer": [0, 3, -1, 2**40],
    "number": [0, 1.5, -20.25],
    "boolean": [True, False],
}
ODD_VALUES = ["", " ", "the", "?!", "2024-05-17", "2024-05-17T25:00:00Z", -1, 2.0, 0.5, [], ["the", "sea"], [1], None]
OPERATORS = ["Equal", "LessThan", "Like", "ContainsAny", "ContainsAll", "IsNull", "And", "Not"]


@pytest.fixture(params=[{}, INDEXES], ids=["default", "all indexes"])
def typed(request, client, make_class, tmp_path):
    """A class with all data types and two objects, and the types of its filters and sorts."""
    author = make_class(prop("name", "text"), prop("bornIn", "int"))
    name = make_class(
        *(prop(f"{kind}Value", kind) for kind in [*STORED, "geoCoordinates", "phoneNumber", "blob"]),
        *(prop(f"{kind}List", f"{kind}[]") for kind in STORED),
        *(prop(kind, "text", tokenization=kind) for kind in ("field", "whitespace", "trigram")),
        prop("unindexed", "int", indexFilterable=False),
        prop("writtenBy", author),
        invertedIndexConfig=request.param,
    )
    lists = {f"{kind}List": [value] for kind, value in STORED.items()}
    client.data_object.create({f"{kind}Value": value for kind, value in STORED.items()} | lists, name)
    client.data_object.create({}, name)
    classes = [client.schema.get(author), client.schema.get(name)]
    module = generated_module(tmp_path / "requested.py", {"classes": classes}, "--strict")
    return getattr(module, name), *(TypeAdapter(getattr(module, name + kind)) for kind in ("Where", "Sort"))


def draw(schema, root, rng):
    """Return a random value that fits a JSON schema."""
    match schema:
        case {"$ref": reference}:
            return draw(root["$defs"][reference.rpartition("/")[2]], root, rng)
        case {"anyOf": choices}:
            return draw(rng.choice(choices), root, rng)
        case {"properties": properties}:
            return {key: draw(value, root, rng) for key, value in properties.items()}
        case {"minItems": 3, "items": {"enum": [reference, target, *names]}}:  # the description gives this order
            return [reference, target, rng.choice(names)]
        case {"items": items}:
            return [draw(items, root, rng) for _ in range(rng.randint(1, schema.get("maxItems", 3)))]
    values = schema.get("enum") or VALUES[schema.get("format", schema["type"])]
    return rng.choice([value for value in values if "minimum" not in schema or value >= schema["minimum"]])


def drawn(adapter, count):
    schema, rng = adapter.json_schema(), random.Random(1)
    return [draw(schema, schema, rng) for _ in range(count)]


def is_too_new(where, back_end):
    return back_end.version < "1.33" and any(it in json.dumps(where) for it in ('"Not"', '"ContainsNone"'))


def test_what_the_schemas_offer_validates_and_runs(client, back_end, typed):
    model, filters, sorts = typed
    counts = set()

    for where, sort in zip(drawn(filters, 200), drawn(sorts, 200), strict=True):
        query = client.query.get(model, [model.int_value]).with_where(filters.validate_python(where))
        if not is_too_new(where, back_end):
            counts.add(len(query.with_sort(sorts.validate_python(sort)).do()))

    assert counts == {0, 1, 2}


def test_a_filter_with_a_mistake_is_rejected_or_runs(client, back_end, typed):
    model, filters, _ = typed
    rng = random.Random(2)
    paths = ["unindexed", "blob_value", "phone_number_value", "uuid_value", "creation_time", "len(int_value)", "id"]
    ran = 0

    for where in drawn(filters, 600):
        key = rng.choice(list(where))
        where[key] = rng.choice({"path": paths, "operator": OPERATORS}.get(key, ODD_VALUES))
        is_odd = where.get("path") == ["writtenBy"] and where["operator"] == "Like"  # only real servers run it
        try:
            valid = filters.validate_python(where)
        except ValidationError:
            continue
        if not (is_odd or is_too_new(where, back_end)):
            client.query.get(model, [model.int_value]).with_where(valid).do()
            ran += 1

    assert 30 < ran < 300
