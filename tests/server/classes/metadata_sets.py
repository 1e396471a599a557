"""Draw sets of metadata, store them by each kind of write, and compare what `with_all_properties` returns."""

import random
from datetime import datetime
from uuid import UUID

from tests.support.definitions import prop, typed, uid
from tests.support.real_values import DATES, INTS, LARGE_INTS, NUMBERS, POOL, TEXTS
from weaviate import classes as wv
from weaviate.classes import extra_properties, with_class_name, with_extra_properties


class _Properties(wv.Properties):
    text = wv.Text("text")


class Note(_Properties, wv.strict.Model):
    __collection__ = "Note"
    __settings__ = '{"vectorizer": "none"}'
    additional = wv.strict.Additional()


# The values

_NESTED = typed(label="text", size="int", share="number", day="date")
SHARED_KEYS = [
    *(prop(f"one_{data_type}", data_type) for data_type in POOL),
    *(prop(f"many_{data_type}", f"{data_type}[]") for data_type in POOL),
    prop("flag", "boolean"),
    prop("file", "object", nestedProperties=_NESTED),
    prop("parts", "object[]", nestedProperties=_NESTED),
]
"""The keys that many sets have. They are created first, because auto-schema makes no ints, and mistakes some texts."""

_SHARE_WITH_NEW_KEY = 0.05


def draw_metadata(draw, number):
    """Return some of the shared keys. The first set, and a few others, also have a key that auto-schema must add."""
    values = {"flag": draw.random() < 0.5, "file": _draw_nested(draw)}
    values["parts"] = [_draw_nested(draw) for _ in range(draw.randint(1, 2))]
    for data_type, pool in POOL.items():
        values[f"one_{data_type}"] = draw.choice(pool)
        values[f"many_{data_type}"] = draw.sample(pool, draw.randint(1, 3))
    chosen = dict(draw.sample(sorted(values.items()), draw.randint(1, 6)))
    if number == 0 or draw.random() < _SHARE_WITH_NEW_KEY:
        value = draw.choice(draw.choice(list(POOL.values())))
        chosen[f"new_{number}"] = draw.choice([value, [value], {"inner": value}])
    return chosen


def _draw_nested(draw):
    pools = {"label": TEXTS, "size": INTS, "share": NUMBERS, "day": DATES}
    return {name: draw.choice(pools[name]) for name in draw.sample(list(pools), draw.randint(1, 3))}


# The writes. Each stores a list of rows.


def _create(client, notes, rows):
    for row in rows:
        client.data_object.create(row, notes)


def _upsert(client, notes, rows):
    for row in rows:
        client.data_object.replace(row, notes, upsert=True)


def _add_to_batch(client, notes, rows):
    with client.batch(raise_on_error=True) as batch:
        for row in rows:
            batch.add_data_object(row, notes)


def _replace(client, notes, rows):
    for row in rows:
        client.data_object.replace(row, notes)


def _update(client, notes, rows):
    for row in rows:
        client.data_object.update(row, notes)


def _update_matches(client, notes, rows):
    for row in rows:
        client.batch.update_objects(notes, row, where=notes.uuid == row.uuid, progress=False)


CREATING_WRITES = {
    "create": _create,
    "upsert": _upsert,
    "batch": _add_to_batch,
    "import": lambda client, notes, rows: client.batch.import_objects(rows, notes, progress=False),
    "import a generator": lambda client, notes, rows: client.batch.import_objects(iter(rows), notes, progress=False),
    "upsert rows": lambda client, notes, rows: client.batch.update_objects(notes, rows, upsert=True, progress=False),
}
CHANGING_WRITES = {
    "replace": _replace,
    "update": _update,
    "update rows": lambda client, notes, rows: client.batch.update_objects(notes, rows, progress=False),
    "update matches": _update_matches,
}
WRITES = CREATING_WRITES | CHANGING_WRITES


# The differences that the manual names


def is_stored_as_given(stored, given, *, is_new_key=False):
    """reference/typed-classes.md: a date can come back in another spelling, and so can a text that looks like a uuid."""
    if isinstance(stored, dict) and isinstance(given, dict):
        return stored.keys() == given.keys() and all(
            is_stored_as_given(stored[key], given[key], is_new_key=is_new_key or key.startswith("new_"))
            for key in given
        )
    if isinstance(stored, list) and isinstance(given, list):
        return len(stored) == len(given) and all(
            is_stored_as_given(*pair, is_new_key=is_new_key) for pair in zip(stored, given, strict=True)
        )
    if stored == given or not (isinstance(stored, str) and isinstance(given, str)):
        return stored == given
    if given in DATES:
        return datetime.fromisoformat(stored) == datetime.fromisoformat(given)
    return is_new_key and UUID(stored) == UUID(given)


def over_graphql(values):
    """server-bugs.md: an int beyond 32 bits is None in a list, and missing in a nested object."""

    def without_large_size(nested):
        return {name: value for name, value in nested.items() if not (name == "size" and value in LARGE_INTS)}

    shown = dict(values)
    if "many_int" in values:
        shown["many_int"] = [None if value in LARGE_INTS else value for value in values["many_int"]]
    if "file" in values:
        shown["file"] = without_large_size(values["file"])
    if "parts" in values:
        shown["parts"] = [without_large_size(part) for part in values["parts"]]
    return shown


# The check


def differences(clients, name, write, *, count, seed):
    """Store `count` sets in a new class, and return a line for each wrong value.

    `clients` has a client for each value of `query_api` that the server supports. They share the writes.
    """
    draw = random.Random(f"{seed} {write}")
    sets = {uid(number): draw_metadata(draw, number) for number in range(count)}
    notes = with_class_name(Note, name)
    _store(list(clients.values()), notes, write, sets)

    admin = next(iter(clients.values()))
    stored = {uuid: extra_properties(admin.data_object.get_by_id(uuid, class_name=notes)) for uuid in sets}
    lines = [
        f"{write}: {sets[uuid]!r} is stored as {stored[uuid]!r}"
        for uuid in sets
        if not is_stored_as_given(stored[uuid], sets[uuid])
    ]
    for api, client in clients.items():
        hits = client.query.get(notes).with_all_properties().with_limit(count).do()
        found = {str(hit.uuid): extra_properties(hit) for hit in hits}
        for uuid, values in stored.items():
            expected = over_graphql(values) if api == "graphql" else values
            if found.get(uuid) != expected:
                lines.append(f"{write}: {api} returns {found.get(uuid)!r} for {values!r}")
    return lines


def _store(clients, notes, write, sets):
    admin = clients[0]
    admin.schema.create_class({"class": notes.__collection__, "properties": [prop("text", "text"), *SHARED_KEYS]})
    if write in CHANGING_WRITES:
        admin.batch.import_objects([notes(uuid=uuid, text="old") for uuid in sets], notes, progress=False)
    rows = [with_extra_properties(notes(uuid=uuid, text="new"), values) for uuid, values in sets.items()]
    for position, client in enumerate(clients):
        WRITES[write](client, notes, rows[position :: len(clients)])
