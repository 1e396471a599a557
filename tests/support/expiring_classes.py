"""A typed class that hides its expired objects, for the tests of real servers and of local mode."""

import json
from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

from tests.search.program_parts import generated_class
from tests.support.definitions import prop
from tests.support.servers import ONLY

DAY = 86_400
NO_CLEAN_UP = {"OBJECTS_TTL_DELETE_SCHEDULE": "0 0 1 1 *", "OBJECTS_TTL_MINIMUM_DEFAULT_TTL": "0s"}

EXPECTED_WARNINGS = ["ignore:.* skips a write that changes nothing"] if ONLY in {"1.35", "1.36"} else []
"""Filters for pytest. On these versions, the client warns about each class that expires by its update time."""


def definition(start="until", seconds=0, **settings):
    name = f"Memory{uuid4().hex}"
    properties = [prop("n", "int"), prop("text", "text"), prop("topic", "text"), prop("until", "date")]
    expiry = {"enabled": True, "deleteOn": start, "defaultTtl": seconds, "filterExpiredObjects": True}
    return {
        "class": name,
        "vectorizer": "none",
        "properties": [*properties, {"name": "answers", "dataType": [name]}],
        "objectTtlConfig": expiry,
        **settings,
    }


def typed(given, *required):
    """Return the class that `weaviate-codegen classes` writes for a definition."""
    return generated_class(json.dumps(given), *required)


def create(client, start="until", seconds=0, **settings):
    given = definition(start, seconds, **settings)
    client.schema.create_class(given)
    return typed(given)


def uuid_of(number):
    return UUID(int=number + 1)


def store(client, model, numbers, expired=(), **options):
    """Store objects, the last first. Uuids, distances from [1, 0] and keyword ranks grow with the numbers.

    Of the objects that are not `expired`, every seventh has no date.
    """
    now = datetime.now(UTC)
    rows = [
        {"id": str(uuid_of(n)), "vector": [1, n / 50], "n": n, "text": "sea" + " x" * n, "topic": f"topic{n // 10}"}
        | ({"until": now + timedelta(days=-1 if n in expired else 1)} if n in expired or n % 7 else {})
        for n in sorted(numbers, reverse=True)
    ]
    assert not client.batch.import_objects(rows, model.__collection__, if_exists="replace", **options).failed


def numbers(objects):
    return [each.n for each in objects]
