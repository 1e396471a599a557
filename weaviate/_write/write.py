"""What a rule gets: the `Target` of a call, and each `Write` to it."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any, Literal, NamedTuple, TypeAlias

from weaviate._core.definitions import UNNAMED, properties_by_name, vectors_by_name
from weaviate._server.catalog import Catalog, ClassLookUp, look_up_class
from weaviate._server.error_texts import is_forbidden
from weaviate._server.listed_vectors import ListedVectors
from weaviate._server.objects import Pager, get_object
from weaviate.data.refused_reads import read_with_fallback
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError
from weaviate.types import TypedClass, is_mapping

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Mapping

    from weaviate.classes.record import Model
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject

Kind: TypeAlias = Literal["create", "replace", "add", "import", "patch", "bulk patch"]
WHOLE: frozenset[Kind] = frozenset({"create", "replace", "add", "import"})
PATCHES: frozenset[Kind] = frozenset({"patch", "bulk patch"})
ALL = WHOLE | PATCHES

UNREADABLE: JsonObject = {}
"""Stands for an object that the client may not read."""

_HIDDEN = ClassLookUp(None, may_exist=True)


class Refusal(ValueError):  # noqa: N818
    """A write would lose or change data. The message has the value, the harm and the way out."""


@dataclass(slots=True)
class Write:
    """One object, before it is encoded. A rule assigns new `values` or a new `vector`: they may be the user's own.

    `given` is the user's typed object, model or dict. `vector` has the form of the argument of that name.
    """

    uuid: str | None
    values: JsonObject
    vector: Any
    given: object
    marks: int
    as_batch: bool = False
    """True if a replacement must be sent as a batch of one."""
    stored: list[JsonObject | None] | None = None

    @property
    def vectors(self) -> JsonObject:
        """The given vectors by name, including empty ones."""
        if self.vector is None:
            return {}
        return dict(self.vector) if is_mapping(self.vector) else {UNNAMED: self.vector}

    def lacks(self, names: Collection[str], definition: JsonObject) -> list[str]:
        """Return those vectors that the write does not give. An unnamed one stands for the only one of a class."""
        given = self.vectors
        if UNNAMED in given and len(vectors_by_name(definition)) == 1:
            return []
        return [name for name in names if name not in given]


class Rule(NamedTuple):
    """Corrects a write, or raises `Refusal`. It runs for writes of these `kinds` that have one of the `triggers`.

    `name` is what `accept` takes, or "" if there is nothing to accept.
    """

    name: str
    kinds: Collection[Kind]
    triggers: int
    run: Callable[[Target, Write], Flow[None]]


@dataclass(slots=True)
class Target:
    """The class and tenant of a call. It reads the class and the stored objects only when a rule asks."""

    connection: BaseConnection
    kind: Kind
    class_name: str
    model: type[Model] | None
    tenant: str | None
    level: str | None = None
    found: ClassLookUp | None = field(default=None)
    """The class, if the caller has looked it up."""
    gets_vectors_later: bool = False
    """True in an import that names its vectors, because `Embed` runs after the rules."""
    embedded: Mapping[str, Collection[str]] | None = None
    """The properties that an `Embed` of the call reads, by the name of its vector."""

    @property
    def has_server_faults(self) -> bool:
        """True if rules should work around the bugs of real servers."""
        return self.connection.repairs and not self.connection.apis.is_local_mode

    def look_up(self) -> Flow[ClassLookUp]:
        """Return the class as the server had it within the last minute, also if it was missing or hidden."""
        if self.found is None:
            catalog, key = Catalog.of(self.connection), ("written to", self.class_name)
            known = catalog.recall(key)
            self.found = known.value if known.is_current else (yield from catalog.learn(key, self._ask(known.value)))
        return self.found

    def _ask(self, earlier: ClassLookUp | None) -> Flow[ClassLookUp]:
        try:
            return (yield from look_up_class(self.class_name, node_first=True))
        except WeaviateBaseError:
            if earlier is None and self.kind != "add":
                raise
            return earlier or _HIDDEN  # a block survives a restart of the server

    def definition(self) -> Flow[JsonObject]:
        """Return the server's class, or else that of the typed class, or else {}."""
        found = yield from self.look_up()
        return found.definition or (declared(self.model) if self.model else {})

    def property_of(self, name: str) -> Flow[JsonObject]:
        """Return a property as the server has it, or else as the typed class will create it, or else {}."""
        name = name[:1].lower() + name[1:]
        found = properties_by_name((yield from self.definition())).get(name)
        return found or properties_by_name(declared(self.model) if self.model else {}).get(name, {})

    def stored(self, write: Write) -> Flow[JsonObject | None]:
        """Return the stored object with its vectors, None if there is none, or `UNREADABLE`."""
        if write.stored is None:
            write.stored = [(yield from self._read(write.uuid))]
        return write.stored[0]

    def read_ahead(self, writes: Collection[Write]) -> Flow[None]:
        """Read the stored objects of many writes by pages. If that is refused, `stored` reads them one by one."""
        if len(writes) > 1 and (yield from self.look_up()).may_exist:
            vectors = ListedVectors.of(self.connection, raises=lambda _: False)
            pager = Pager(self.class_name, self.tenant, 500, vectors=vectors)
            with suppress(UnexpectedStatusCodeException):
                listed = yield from pager.listed(sorted({write.uuid or "" for write in writes}), "vector")
                found = {item["id"]: item for item in listed}
                for write in writes:
                    write.stored = [found.get(write.uuid)]

    def _read(self, uuid: str | None) -> Flow[JsonObject | None]:
        catalog, key = Catalog.of(self.connection), ("may not read", self.class_name, self.tenant)
        if uuid is None or not (yield from self.look_up()).may_exist:
            return None
        if catalog.recall(key).is_current:
            return UNREADABLE
        try:
            read = partial(get_object, uuid, self.class_name, consistency_level=self.level, tenant=self.tenant)
            return (yield from read_with_fallback(self.connection, read, "vector", self.tenant))
        except UnexpectedStatusCodeException as error:
            if error.status_code == 422:  # the write itself creates the tenant, or reports it
                return None
            if error.status_code != 403 and not is_forbidden(str(error)):
                raise
            catalog.keep(key, value=True)
            return UNREADABLE


def model_of(data_object: object, class_name: object) -> Any:
    """Return the typed class of a call, or None."""
    if isinstance(data_object, TypedClass):
        return type(data_object)
    return class_name if isinstance(class_name, type) and issubclass(class_name, TypedClass) else None


@lru_cache(maxsize=1000)
def declared(model: type[Model]) -> JsonObject:
    """Return the definition of a typed class. It is shared, so the caller must not change it."""
    from weaviate.classes.class_definition import definition_of

    return definition_of(model)
