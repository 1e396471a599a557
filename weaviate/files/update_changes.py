"""The changes of `batch.update_objects` for each object: from rows, typed objects, or one dict for all matches."""

from __future__ import annotations

from collections import deque
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from weaviate._core.arguments import check_type, class_name_of, get_valid_uuid, property_name_of
from weaviate._core.definitions import ABOUT, UNNAMED, properties_by_name, section
from weaviate._server.catalog import find_class, read_class, unless_hidden
from weaviate.connect import operations
from weaviate.connect.encoding import encode_json
from weaviate.connect.operations import expect
from weaviate.data import object_origin, objects
from weaviate.data.export import ObjectBatch
from weaviate.data.object_reader import ObjectReader
from weaviate.data.user_models import plain_object
from weaviate.exceptions import ObjectAlreadyExistsException, UnexpectedStatusCodeException
from weaviate.files.object_source import ObjectSource, detached
from weaviate.files.table_sources import open_table
from weaviate.types import is_list_or_tuple, is_mapping

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Mapping

    from weaviate._server.patience import Patience
    from weaviate.classes.record import Model
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.types import UUID, ClassName, JsonObject


class Change(NamedTuple):
    """The patch for one object, and the references to replace. `number` counts the rows or matches before it."""

    number: int
    body: JsonObject
    references: Mapping[str, list[JsonObject]]
    typed: Model | None = None

    @property
    def is_empty(self) -> bool:
        """True if there is nothing to change."""
        return not (self.body["properties"] or self.references or "vector" in self.body or "vectors" in self.body)

    @property
    def whole_body(self) -> JsonObject:
        """The body with the references in it."""
        return {**self.body, "properties": {**self.body["properties"], **self.references}}


def apply_change(change: Change, level: str | None, *, upsert: bool) -> Flow[bool]:
    """Patch an object, and return True if it had to be created. Repeating it has no further effect."""
    try:
        yield from objects.update_object(change.body, change.references, level, change.typed)
    except UnexpectedStatusCodeException as error:
        if not upsert or error.status_code != 404:
            raise
    else:
        return False
    try:
        yield from objects.create_object(_creation_body(change), level, change.typed)
    except ObjectAlreadyExistsException:  # another client was faster
        return (yield from apply_change(change, level, upsert=False))
    return True


def try_change(change: Change, level: str | None, *, upsert: bool) -> Flow[bool]:
    """Return what `apply_change` would, as far as that can be known without a write."""
    body = change.body
    encode_json(change.whole_body, "changes")
    response = yield operations.objects_class_head.build(
        body["class"], body["id"], consistency_level=level, tenant=body.get("tenant")
    )
    is_missing = response.status_code == 404
    if is_missing and upsert:
        _creation_body(change)
    else:
        expect(response, f"Update object {body['id']}{', which does not exist' if is_missing else ''}", 204)
    return is_missing


def _creation_body(change: Change) -> JsonObject:
    body = change.whole_body
    if change.typed is not None:  # all of it, not only what changed
        from weaviate.classes.record import additional_of

        vectors = _given(_stored_vectors(additional_of(change.typed)))
        body = objects.replacement_body(change.typed, body["class"], body["id"], vectors, body.get("tenant"))
    return {**body, "properties": {name: value for name, value in body["properties"].items() if value is not None}}


def _stored_vectors(stored: JsonObject) -> JsonObject:
    return {UNNAMED: stored.get("vector") or None, **section(stored, "vectors")}


def _given(vectors: JsonObject) -> Any:
    """Return vectors by name as writes take them, without those that are None."""
    given = {name: vector for name, vector in vectors.items() if vector is not None}
    return given[UNNAMED] if given.keys() == {UNNAMED} else given or None


def class_properties(class_name: str, *, may_be_missing: bool) -> Flow[Mapping[str, JsonObject] | None]:
    """Return the definitions of the properties of a class, or None if the user may not read them."""
    definition = yield from unless_hidden(find_class(class_name) if may_be_missing else read_class(class_name))
    return None if definition is None else properties_by_name(definition)


@dataclass(frozen=True, slots=True)
class ChangeReader:
    """Makes changes of what users give. `known` has the properties of the class, `uuid` says where rows have theirs."""

    class_name: ClassName
    tenant: str | None
    default_tenant: str | None
    uuid: str | Callable[[Any], UUID] | None
    known: Mapping[str, JsonObject] | None

    def for_all(self, changes: Any) -> Change:
        """Return the change for all matches of a filter, without a uuid."""
        tenant = self._tenant_of(changes)
        _, properties = objects.class_and_properties(changes, self.class_name, tenant)
        if not properties:
            raise ValueError('changes is empty: give the new values, such as {"status": "archived"}')
        values = dict(properties)
        vectors = self._pop_vectors(values)
        encode_json(values, "changes")
        return self._change(0, values, None, _given(vectors), tenant)

    def uuid_of(self, row: Any) -> Any:
        """Return the uuid of a row, unchecked. None for an object of a typed class, which knows its own."""
        if callable(self.uuid):
            return self.uuid(row)
        if objects.typed_object(row):
            return None
        key = self.uuid or "id"
        found = (row.get(key) or section(row, ABOUT).get(key)) if is_mapping(row) else getattr(row, key, None)
        if found is None:
            raise ValueError(f'the row has no uuid under {key!r}: add it, or name its key with uuid="..."')
        return found

    def of_row(self, number: int, row: Any, uuid: Any) -> Change:
        """Return the change that a row or a typed object asks for."""
        tenant = self._tenant_of(row)
        if typed := objects.typed_object(row):
            return Change(number, *objects.update_body(typed, self.class_name, uuid, None, tenant), typed)
        row, _ = plain_object(row, self.class_name, None, only_given=True)
        values = detached(ObjectSource((), self.class_name, None).row_of(row))
        if isinstance(values, Exception):
            raise values
        if object_origin.is_stored_object(values) and "properties" not in (self.known or ()):
            properties, vectors = values["properties"], _stored_vectors(values)
        else:
            properties = {
                key: value
                for key, value in values.items()
                if key != self.uuid and key.partition(".")[0] not in {"id", ABOUT}
            }
            vectors = self._pop_vectors(properties)
        return self._change(number, properties, get_valid_uuid(uuid), _given(vectors), tenant)

    def _pop_vectors(self, values: JsonObject) -> JsonObject:
        """Remove `vector` and `vectors.NAME`, unless the class has such a property, and return the vectors by name."""
        keys = [key for key in map(str, values) if key == "vector" or key.startswith("vectors.")]
        return {key.partition(".")[2]: values.pop(key) for key in keys if key not in (self.known or ())}

    def _change(
        self, number: int, given: Mapping[str, Any], uuid: str | None, vector: Any, tenant: str | None
    ) -> Change:
        """Servers append the references of a patch. They are replaced instead, so that an update can be repeated."""
        properties: JsonObject = {}
        references: dict[str, list[JsonObject]] = {}
        for key, value in given.items():
            name = property_name_of(check_type(key, str, "the name of a property"))
            if self._is_reference(name, value):
                references[name] = [_reference(name, item) for item in value]
            elif isinstance(value, float) and value.is_integer() and self._data_type(name) == "int":
                properties[name] = int(value)  # pandas makes floats of a column with gaps
            else:
                properties[name] = value
        return Change(number, objects.object_body(properties, self.class_name, uuid, vector, tenant), references)

    def _tenant_of(self, row: object) -> str | None:
        tenant = object_origin.tenant_of(self.tenant, self.default_tenant, row, self.class_name)
        return object_origin.check_tenant(row, tenant) if self.tenant is None else tenant

    def _data_type(self, name: str) -> str | None:
        return self.known[name]["dataType"][0] if self.known and name in self.known else None

    def _is_reference(self, name: str, value: Any) -> bool:
        if data_type := self._data_type(name):
            return is_list_or_tuple(value) and data_type[0].isupper()
        if self.known is not None and not isinstance(self.class_name, str):
            # Auto-schema would add a misspelled or a Python name to the class for good.
            raise ValueError(
                f"{class_name_of(self.class_name)} has no property {name!r}, it has {', '.join(self.known)}"
            )
        return is_list_or_tuple(value) and any(is_mapping(item) and "beacon" in item for item in value)


def _reference(name: str, item: Any) -> JsonObject:
    """Check a reference before the patch is sent, so that a wrong one leaves the whole object as it is."""
    beacon = item.get("beacon") if is_mapping(item) else item
    if not isinstance(beacon, str) or "://" not in beacon:
        raise ValueError(
            f'the reference {item!r:.80} in {name} is not a beacon: give "weaviate://localhost/CLASS/UUID", '
            "or leave the property out to keep its references"
        )
    return {"beacon": beacon}


def rows_of(rows: Any) -> Iterator[Any]:
    """Yield the rows of an iterable, an export or a table. Empty cells of a table change nothing."""
    if (table := open_table(rows)) is None:
        for item in rows:
            yield from cast("Iterable[Any]", item) if isinstance(item, ObjectBatch) else [item]
        return
    for part in table.parts(1000, ()):
        for row in part.rows:
            yield {name: cell for name, cell in row.items() if cell is not None}


class Matches:
    """The objects that get the same change, in the order of their uuids.

    Each range of uuids is read once, before its objects change. So it does not matter whether they still match.
    """

    def __init__(
        self,
        connection: BaseConnection,
        where: JsonObject | None,
        change: Change,
        level: str | None,
        patience: Patience,
    ) -> None:
        self.change = change
        self.reader = ObjectReader(
            connection,
            change.body["class"],
            where=where,
            properties=[],
            vectors=False,
            tenant=change.body.get("tenant"),
            batch_size=10_000,  # uuids are small, and after an import each range costs the server much time
            consistency_level=level,
            patience=patience,
        )
        self.reader.read_only_uuids()
        # Through a reference, the change of one object can decide whether another one matches.
        self._reads_ahead = where is not None and _follows_references(where)
        self._pages = deque[str]()

    def next_uuids(self) -> Flow[list[str]]:
        """Return the next uuids, and none at the end."""
        while (self._reads_ahead or not self._pages) and (page := (yield from self.reader.next_page())):
            self._pages.append(" ".join(item["id"] for item in page))
        return self._pages.popleft().split() if self._pages else []


def _follows_references(where: JsonObject) -> bool:
    return len(where.get("path", ())) > 1 or any(map(_follows_references, where.get("operands", ())))
