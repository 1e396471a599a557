"""Add cross-references that could not be sent with their object, so that the server's indexes stay right.

Imports, copies and migrations send references with their object. The server refuses that if a target does not exist.
They then store the object without them, and add them later, when all other objects are stored.
A target in the same request counts as missing, so sorting the rows does not help.

The reference batch is the cheapest way to do that, and the only one that accepts a missing target. But it updates only
the indexes of the targets and of their count. For filters, the property stays null and keeps its length, and the object
keeps its update time. So a class with one of these indexes gets a request for each property instead.
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_batch_references.go
"""

import logging
from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from weaviate._core.arguments import beacon_of, reference_source, target_of
from weaviate._core.definitions import has_class_index, section
from weaviate._server.error_texts import is_target_missing, lacks_vector
from weaviate._server.objects import despite_other_writes, get_object
from weaviate.connect import operations
from weaviate.connect.flow import Flow, concurrently
from weaviate.connect.operations import decode_list, expect, unexpected_status
from weaviate.connect.retry import will_pass
from weaviate.connect.transport import Response
from weaviate.exceptions import UnexpectedStatusCodeException, item_error
from weaviate.types import JsonObject

_LOG = logging.getLogger("weaviate")

_REQUESTS_AT_ONCE = 8
_NO_OBJECT = "00000000-0000-0000-0000-000000000000"


def is_batch_enough(definition: JsonObject) -> bool:
    """Return True if the reference batch keeps all indexes of a class right."""
    return not (_indexes_lengths(definition) or has_class_index(definition, "indexTimestamps"))


def _indexes_lengths(definition: JsonObject) -> bool:
    return has_class_index(definition, "indexNullState") or has_class_index(definition, "indexPropertyLength")


class Unlinked(NamedTuple):
    """A stored object, with the beacons that it should have in each of some reference properties."""

    definition: JsonObject
    tenant: str | None
    uuid: str
    beacons: Mapping[str, Sequence[str]]

    @property
    def class_name(self) -> str:
        name: str = self.definition["class"]
        return name


class Linked(NamedTuple):
    """The result for one object. `rest` has the beacons that the reference batch must still add, by property."""

    rest: Mapping[str, Sequence[str]]
    error: str | None = None


def link_before_batch(objects: Sequence[Unlinked], level: str | None) -> Flow[list[Linked]]:
    """Store the references that the reference batch would index wrongly, and return what remains for each object.

    This replaces the named properties, so it is idempotent. No other value changes, and nothing is embedded.
    """
    if all(is_batch_enough(each.definition) for each in objects):
        return [Linked(each.beacons) for each in objects]
    return (yield from concurrently([_link_object(each, level) for each in objects], _REQUESTS_AT_ONCE))


def has_stand_ins(class_name: str, uuid: str, stored: Sequence[str], wanted: Sequence[str]) -> bool:
    """Return True if the beacons `stored` of an object are what an interrupted `link_before_batch` leaves behind."""
    return any(stored[: len(wanted)] == each for each in _stand_ins(class_name, uuid, wanted))


def _stand_ins(class_name: str, uuid: str, wanted: Sequence[str]) -> list[list[str]]:
    """Return the lists that a property has before `wanted`. Each is as long, and shares no beacon with the next.

    The first needs an existing target, so it refers to the object itself.
    """
    itself = beacon_of(uuid, class_name)
    beacons = [itself, beacon_of(_NO_OBJECT, class_name)] if itself in wanted else [itself]
    return [[beacon] * len(wanted) for beacon in beacons]


def _link_object(item: Unlinked, level: str | None) -> Flow[Linked]:
    """Link one property after the other, because the server reads and rewrites the whole object for each."""
    if is_batch_enough(item.definition):
        return Linked(item.beacons)
    try:
        rest: dict[str, Sequence[str]] = {}
        for name in item.beacons:
            rest[name] = yield from _link_property(item, name, level)
    except UnexpectedStatusCodeException as error:
        if isinstance(error.response, Response) and will_pass(error.response):
            raise
        return Linked({}, f"the server refused them: {error}")
    return Linked(rest)


def _link_property(item: Unlinked, name: str, level: str | None) -> Flow[Sequence[str]]:
    """Store the references of a property, and return those that are left for the batch."""
    try:
        return (yield from _link_at_once(item, name, level))
    except UnexpectedStatusCodeException as error:
        if not lacks_vector(str(error)):
            raise
    return (yield from _link_one_by_one(item, name, level))


def _link_one_by_one(item: Unlinked, name: str, level: str | None) -> Flow[Sequence[str]]:
    """Append the references that an object lacks. Unlike a replacement, that works without a vector before 1.30."""
    lacking = yield from _lacking(item, name, level)
    missing: list[str] = []
    for position, beacon in enumerate(lacking):
        addition = operations.objects_class_references_create.build(
            item.class_name, item.uuid, name, body={"beacon": beacon}, consistency_level=level, tenant=item.tenant
        )
        response = yield from despite_other_writes(addition)
        if response.status_code == 404 or not is_target_missing(response.text, target_of(beacon)[1]):
            expect(response, _context(item, name), 200)
        elif item.tenant is None:
            _LOG.warning("%s: a target is missing, so IsNull and len() can be wrong for them", _context(item, name))
            return lacking[position:]  # in their order
        else:
            missing.append(beacon)
    return missing


def _lacking(item: Unlinked, name: str, level: str | None) -> Flow[list[str]]:
    """Return the wanted beacons of a property, without those that an interrupted attempt has stored."""
    stored = yield from get_object(item.uuid, item.class_name, consistency_level=level, tenant=item.tenant)
    references: list[JsonObject] = section(stored, "properties").get(name) or []
    targets = [target_of(each["beacon"])[1] for each in references]  # the server may add the class to a beacon
    lacking: list[str] = []
    for beacon in item.beacons[name]:
        if (uuid := target_of(beacon)[1]) in targets:
            targets.remove(uuid)
        else:
            lacking.append(beacon)
    return lacking


def _link_at_once(item: Unlinked, name: str, level: str | None) -> Flow[Sequence[str]]:
    wanted = item.beacons[name]
    missing = yield from _replace(item, name, wanted, level)
    if missing is None:
        return []
    if item.tenant is None:
        if not _indexes_lengths(item.definition):
            return wanted
        yield from _link_to_missing(item, name, level)
        return []
    storable = wanted
    while missing:  # with tenants, the batch refuses a missing target too. The caller judges its error
        storable = [beacon for beacon in storable if beacon != missing]
        missing = (yield from _replace(item, name, storable, level)) if storable else None
    return [beacon for beacon in wanted if beacon not in storable]


def _link_to_missing(item: Unlinked, name: str, level: str | None) -> Flow[None]:
    """Store references of which some lead to missing objects, with the right null state and length in the indexes.

    A list of stand-ins sets these indexes. The batch then appends the references, and a delete removes the stand-ins.
    """
    wanted = item.beacons[name]
    stand_ins = _stand_ins(item.class_name, item.uuid, wanted)
    source = reference_source(item.uuid, item.class_name, name)
    context = _context(item, name)
    yield from _replace(item, name, stand_ins[0], level)
    for old, new in pairwise([*stand_ins, wanted]):
        body = [{"from": source, "to": beacon} for beacon in new]
        added = yield operations.batch_references_create.build(body=body, consistency_level=level)
        removal = operations.objects_class_references_delete.build(
            item.class_name, item.uuid, name, body={"beacon": old[0]}, consistency_level=level
        )
        removed = yield from despite_other_writes(removal)
        expect(removed, context, 204)
        if any(map(item_error, decode_list(added, context))):
            raise unexpected_status(added, context)


def _replace(item: Unlinked, name: str, beacons: Sequence[str], level: str | None) -> Flow[str | None]:
    """Replace the references of a property. If the server refuses a missing target, return the beacon of that one."""
    body = [{"beacon": beacon} for beacon in beacons]
    replacement = operations.objects_class_references_put.build(
        item.class_name, item.uuid, name, body=body, consistency_level=level, tenant=item.tenant
    )
    response = yield from despite_other_writes(replacement)
    if response.status_code == 200:
        return None
    missing = [beacon for beacon in beacons if is_target_missing(response.text, target_of(beacon)[1])]
    if missing and response.status_code != 404:  # with that status, the object itself is missing
        return missing[0]
    raise unexpected_status(response, _context(item, name))


def _context(item: Unlinked, name: str) -> str:
    return f"Set the references {name} of object {item.uuid} of class {item.class_name}"
