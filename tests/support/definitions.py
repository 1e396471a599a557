"""Short ways to write uuids and properties, and to read results."""

import math
from typing import Any
from uuid import UUID


def uid(number: int) -> str:
    """Return a UUID that sorts like its number."""
    return f"{number:08d}-1111-4111-8111-000000000001"


def prop(name: str, data_type: str, **more: Any) -> dict[str, Any]:
    """Return the definition of a property."""
    return {"name": name, "dataType": [data_type], **more}


ONE, TWO, THREE = (str(UUID(int=number)) for number in (1, 2, 3))


def typed(**types):
    return [{"name": name, "dataType": [kind]} for name, kind in types.items()]


def stored(client, name, part="properties", tenant=None):
    return {item["id"]: item.get(part) for item in client.data_object.iterate(name, include=["vector"], tenant=tenant)}


def classes_like(client, name):
    return sorted(item["class"] for item in client.schema.get()["classes"] if item["class"].startswith(name))


def declare(name, data_type, *nested):
    return {"name": name, "dataType": [data_type], **({"nestedProperties": list(nested)} if nested else {})}


def rows_in(answer):
    """Return the objects or groups of an answer for one class."""
    (by_class,) = answer["data"].values()
    (found,) = by_class.values()
    return found


def rows(query):
    answer = query.do()
    assert "errors" not in answer, answer
    return rows_in(answer)


def ids(objects):
    return [item["id"] for item in objects]


def cosine_distance(first, second):
    product = sum(a * b for a, b in zip(first, second, strict=True))
    return 1 - product / math.hypot(*first) / math.hypot(*second)


def text(name="text"):
    return {"name": name, "dataType": ["text"]}
