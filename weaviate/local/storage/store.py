"""The data of a local server. The store applies every change in memory, and records it in the journal."""

import threading
from array import array
from collections.abc import Callable, Generator, Iterable, Mapping
from contextlib import contextmanager
from typing import Any

from weaviate._core.arguments import release_numbers
from weaviate._core.server_faults import Fault
from weaviate.local.exchange import VERSION, Refusal, ServerError
from weaviate.local.storage.collection import ONLY, Collection, History
from weaviate.local.storage.partition import Partition, StoredObject
from weaviate.local.storage.stale_states import follow_references


class Journal:
    """The interface for persisting changes. This base class is for in-memory data, and records nothing."""

    is_read_only = False

    def save_class(self, collection: Collection) -> None:
        """Record a new or changed definition."""

    def drop_class(self, name: str) -> None:
        """Record that a class was deleted with all its objects."""

    def save_partition(self, class_name: str, tenant: str, status: str, partition: Partition) -> None:
        """Record a new partition, which is a tenant or a class without multi-tenancy, or a change of the partition.

        Its status can change, and so can its counts of removed texts, which BM25 needs.
        """

    def drop_partition(self, class_name: str, tenant: str) -> None:
        """Record that a tenant was deleted with all its objects."""

    def save_object(
        self, class_name: str, tenant: str, stored: StoredObject, vectors: Mapping[str, array[float]]
    ) -> None:
        """Record a new or changed object."""

    def drop_object(self, class_name: str, tenant: str, document: int) -> None:
        """Record that an object was deleted."""

    def save_alias(self, alias: str, class_name: str | None) -> None:
        """Record a new or changed alias. None deletes it."""

    def save_classification(self, id: str, document: Mapping[str, Any]) -> None:
        """Record a finished classification."""

    def commit(self) -> None:
        """Persist all changes since the last commit. If that fails, roll them back and raise status 500."""

    def load(self, store: Store) -> None:
        """Read everything into an empty store."""

    def close(self) -> None:
        """Close the file."""


class Store:
    """All data of a local server: classes with their objects, aliases and classifications.

    `now` returns the time in milliseconds. `journal` persists the changes.
    """

    def __init__(self, now: Callable[[], int], journal: Journal | None = None) -> None:
        self.now = now
        self.journal = journal or Journal()
        self.collections: dict[str, Collection] = {}
        self.aliases: dict[str, str] = {}
        self.classifications: dict[str, Mapping[str, Any]] = {}
        self.version = 0
        """Counts the changes of the schema."""
        self.ahead = False
        """True after a failed commit, until memory is read from the journal again."""
        self.lock = threading.RLock()
        """Held during each request."""
        self.users = 0
        """The number of clients that have the file of this store open."""
        self.refusal = ""
        """The reason why this store can't be used anymore, or "" while it is usable."""
        self.faults: list[str] = []
        """Descriptions of the bugs that a real server would hit in the current request."""
        self.next_expiry = 0
        """The earliest time at which a request deletes expired objects again, in milliseconds."""

    @contextmanager
    def transaction(self) -> Generator[None]:
        """Hold the lock for one request, then commit. As on the server, changes persist even if the request fails."""
        with self.lock:
            self.recover()
            try:
                yield
            finally:
                self.commit()

    def note_fault(self, fault: Fault, *values: object) -> None:
        """Warn of a bug after the request, if the server version that local mode reports has it."""
        if fault.is_in(release_numbers(VERSION)):
            self.faults.append(fault.about(*values))

    def recover(self) -> None:
        """After a failed commit, reload the data from the journal. Raises status 500 if the file can't be read."""
        if self.ahead:
            self.collections.clear()
            self.aliases.clear()
            self.classifications.clear()
            self.journal.load(self)
            self.ahead = False

    def commit(self) -> None:
        """Persist all changes. If that fails, raise status 500; the next transaction then undoes them in memory."""
        for collection in self.collections.values():
            while collection.activated and not self.journal.is_read_only:
                self.save_tenant(collection, collection.activated.pop(), "HOT")
        try:
            self.journal.commit()
        except ServerError:
            self.ahead = True
            raise

    def find(self, name: str, *, by_alias: bool = True) -> Collection | None:
        """Return a class by its name or alias. The first letter can be lower-case.

        Servers follow aliases to read anything and to write objects, but not to change a class or its tenants.
        """
        name = name[:1].upper() + name[1:]
        return self.collections.get(self.aliases.get(name, name) if by_alias else name)

    def require(self, name: str, status: int = 422, *, by_alias: bool = True) -> Collection:
        """Return a class by its name or alias, as `find` does. Raises `Refusal` with `status` if it does not exist."""
        collection = self.find(name, by_alias=by_alias)
        if collection is None:
            target = self.find(name)
            advice = "" if target is None else f": this request takes no alias, use the name {target.name}"
            raise Refusal(f"class '{name}' does not exist{advice}", status)
        return collection

    def name_conflict(self, name: str) -> str:
        """Return an error message if a class or alias already has this name, ignoring case. Otherwise return ""."""
        for kind, names in (("alias", self.aliases), ("class", self.collections)):
            if existing := next((other for other in names if other.lower() == name.lower()), None):
                return f"{kind} '{existing}' already exists"
        return ""

    def create_class(self, document: dict[str, Any]) -> Collection:
        """Add a class with a complete definition."""
        collection = Collection(document)
        collection.history = History(text_rule=2)
        self.save_class(collection)
        self.collections[collection.name] = collection
        if not collection.multi_tenant:
            partition = collection.partitions[ONLY] = Partition(collection.new_shard_names())
            self.journal.save_partition(collection.name, ONLY, "HOT", partition)
        return collection

    def adopt(self, collection: Collection) -> None:
        """Add a class from another store, with all its objects.

        The class is not copied, so the two stores share its data. Only one of the stores may be used afterward.
        """
        self.collections[collection.name] = collection
        self.save_class(collection)
        for tenant, partition in collection.partitions.items():
            self.journal.save_partition(collection.name, tenant, collection.tenants.get(tenant, "HOT"), partition)
            self._save_objects(collection.name, tenant, partition)

    def save_class(self, collection: Collection) -> None:
        """Record a new or changed class definition in the journal, and clear the caches that depend on it."""
        collection.changed()
        self.version += 1
        self.journal.save_class(collection)

    def add_properties(self, collection: Collection, definitions: list[dict[str, Any]]) -> None:
        """Add property definitions to a class. They must already be validated and have their defaults."""
        collection.document["properties"] = [*collection.properties.values(), *definitions]
        if collection.document["invertedIndexConfig"].get("indexNullState"):
            partitions, now = collection.partitions.items(), self.now()
            before = {tenant: [each.next_document, now] for tenant, each in partitions if each.objects}
            collection.history.late_properties |= {each["name"]: before for each in definitions}
        self.save_class(collection)

    def drop_vector(self, collection: Collection, name: str) -> None:
        """Delete a named vector from a class, and from the objects of all its tenants, also of inactive ones."""
        del collection.document["vectorConfig"][name]
        if not collection.document["vectorConfig"]:
            del collection.document["vectorConfig"]
        self.save_class(collection)
        for tenant, partition in collection.partitions.items():
            if partition.columns.pop(name, None) is not None:
                self._save_objects(collection.name, tenant, partition)

    def _save_objects(self, class_name: str, tenant: str, partition: Partition) -> None:
        for stored in partition.documents.values():
            self.journal.save_object(class_name, tenant, stored, partition.vectors(stored.document))

    def drop_class(self, name: str) -> None:
        """Delete a class with all its objects."""
        del self.collections[name]
        self.version += 1
        self.journal.drop_class(name)

    def save_tenant(self, collection: Collection, tenant: str, status: str) -> None:
        """Add a tenant, or change its status."""
        partition = collection.partitions.setdefault(tenant, Partition(tenant))
        collection.tenants[tenant] = status
        if status != "HOT":
            partition.open_shards()
        self.journal.save_partition(collection.name, tenant, status, partition)

    def drop_tenants(self, collection: Collection, tenants: Iterable[str]) -> None:
        """Delete tenants with all their objects. Unknown tenants are ignored."""
        for tenant in tenants:
            if collection.tenants.pop(tenant, None) is not None:
                del collection.partitions[tenant]
                self.journal.drop_partition(collection.name, tenant)

    def put(
        self,
        collection: Collection,
        tenant: str,
        id: str,
        properties: Mapping[str, Any],
        vectors: Mapping[str, array[float]],
        *,
        new_creation_time: bool = False,
        reindex: bool = True,
    ) -> StoredObject:
        """Add an object, or replace the object with the same id. Return the stored object.

        A new object goes to the end of the insertion order, and so does an object whose vectors or geo coordinates have
        changed. A replaced object keeps its creation time, unless `new_creation_time` is True. `reindex` is False for a
        batch of references, the only write for which a server does not index the texts again.
        """
        partition = collection.partition(tenant)
        partition.check_writable(id)
        partition.check_dimensions(vectors)
        now = self.now()
        stored = StoredObject(id, partition.next_document, now, now, properties)
        previous = partition.objects.get(id)
        if previous is not None:
            if not new_creation_time:
                stored.created = previous.created
            # The server keeps the document id only if vectors and coordinates are unchanged. That id breaks ties:
            # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_put.go#L649-L677
            if partition.vectors(previous.document) == vectors and all(
                previous.properties.get(name) == properties.get(name) for name in collection.geo_properties
            ):
                stored.document = previous.document
            if reindex or stored.document != previous.document:
                self._replace(collection, tenant, partition, previous, stored)
        follow_references(collection, partition, previous, stored, reindex=reindex)
        self.journal.save_object(collection.name, tenant, stored, vectors)
        partition.put(stored, vectors, collection.unindexed_vectors)
        return stored

    def set_properties(
        self, collection: Collection, tenant: str, stored: StoredObject, new: Mapping[str, Any], *, reindex: bool = True
    ) -> None:
        """Set the properties in `new` on an object. Its other properties and its vectors are kept."""
        vectors = collection.partition(tenant).vectors(stored.document)
        self.put(collection, tenant, stored.id, {**stored.properties, **new}, vectors, reindex=reindex)

    def remove(self, collection: Collection, tenant: str, id: str) -> None:
        """Delete an object, if it exists."""
        partition = collection.partition(tenant)
        partition.check_writable(id)
        stored = partition.objects.get(id)
        if stored is not None:
            self._replace(collection, tenant, partition, stored, None)
            follow_references(collection, partition, stored, None, reindex=True)
            partition.remove(id)

    def _replace(
        self, collection: Collection, tenant: str, partition: Partition, old: StoredObject, new: StoredObject | None
    ) -> None:
        """Do the bookkeeping for an object that `new` replaces, or that is deleted if `new` is None.

        Updates the BM25 statistics. Deletes the old object's row from the file, unless `new` keeps its document number.
        """
        if new is None or new.document != old.document:
            self.journal.drop_object(collection.name, tenant, old.document)
        if collection.count_lost_texts(partition, old, new):
            self.journal.save_partition(collection.name, tenant, collection.tenants.get(tenant, "HOT"), partition)

    def save_classification(self, id: str, document: Mapping[str, Any]) -> None:
        """Store the result of a finished classification."""
        self.classifications[id] = document
        self.journal.save_classification(id, document)

    def save_alias(self, alias: str, class_name: str | None) -> None:
        """Add or change an alias. None deletes it."""
        if class_name is None:
            del self.aliases[alias]
        else:
            self.aliases[alias] = class_name
        self.version += 1
        self.journal.save_alias(alias, class_name)
