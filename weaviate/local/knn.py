"""kNN classification: objects without a reference get the reference that most of their nearest neighbors have.

This implements `/v1/classifications`. A classification is finished when its request is answered, and GET returns the
stored result.
"""

import uuid
from array import array
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from weaviate._core.definitions import is_reference
from weaviate.local.batch import show_filter
from weaviate.local.exchange import LocalRequest, LocalResponse, Refusal, lacking, or_404
from weaviate.local.json_values import excerpt, mapping, optional_object, sequence
from weaviate.local.objects.beacons import parse
from weaviate.local.search.filters import Evaluation, WhereClause, parse_filter
from weaviate.local.search.vectors import nearest
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.partition import Partition, StoredObject
from weaviate.local.storage.store import Store
from weaviate.types import is_object

KNN = "knn"
DEFAULT_NEIGHBORS = 3
NEVER = "0001-01-01T00:00:00.000Z"


def create(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Answer POST /v1/classifications."""
    body: dict[str, Any] = request.body or {}
    classifier = Classifier.from_body(server.store, body)
    shown = {name: body[name] for name in ("basedOnProperties", "class", "classifyProperties")}
    filters = {name: show_filter(where) for name, where in mapping(body.get("filters")).items() if is_object(where)}
    if filters:
        shown["filters"] = filters
    settings = {"k": classifier.neighbors} if classifier.kind == KNN else body.get("settings")
    if settings is not None:
        shown["settings"] = settings
    shown.update(id=classifier.id, type=classifier.kind)
    meta = {"started": _now(), "completed": NEVER}
    server.store.save_classification(shown["id"], {**shown, **_outcome(classifier, meta)})
    return LocalResponse(201, {**shown, "status": "running", "meta": meta})


def get(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Answer GET /v1/classifications/{id}."""
    return LocalResponse(200, or_404(server.store.classifications.get(request.path["id"])))


def _outcome(classifier: Classifier, meta: dict[str, Any]) -> dict[str, Any]:
    """Run a classification. Return the fields `status`, `meta` with the counts, and `error` if it failed."""
    try:
        succeeded, errors = classifier.run()
    except Refusal as refusal:
        return {"status": "failed", "error": f"classification failed: {refusal.message}", "meta": meta}
    meta = {**meta, "completed": _now(), "count": succeeded + len(errors)}
    if succeeded:
        meta["countSucceeded"] = succeeded
    if not errors:
        return {"status": "completed", "meta": meta}
    meta["countFailed"] = len(errors)
    return {"status": "failed", "error": f"classification failed: {', '.join(errors)}", "meta": meta}


def _now() -> str:
    """Return the time in the server's format."""
    return datetime.now(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


@dataclass(frozen=True, slots=True)
class Classifier:
    """A validated classification request for a class without tenants.

    `properties` are the reference properties to fill in. `sources` filters the objects to classify, and `training`
    filters the training objects. `neighbors` is k.
    """

    store: Store
    collection: Collection
    kind: str
    properties: Sequence[str]
    sources: WhereClause | None
    training: WhereClause | None
    neighbors: int
    id: str = field(default_factory=lambda: str(uuid.uuid4()))

    @classmethod
    def from_body(cls, store: Store, body: Mapping[str, Any]) -> Classifier:
        """Build a classifier from a request body. Raises status 400 if the request is invalid."""
        try:
            kind: str = body.get("type") or KNN
            collection, filters = _checked_collection(store, body), mapping(body.get("filters"))
            sources, training = (
                parse_filter(filters[name], collection, store) if filters.get(name) else None
                for name in ("sourceWhere", "trainingSetWhere")
            )
            neighbors = _neighbors_of(body.get("settings")) if kind == KNN else 0
            return cls(store, collection, kind, body["classifyProperties"], sources, training, neighbors)
        except Refusal as refusal:
            raise Refusal(refusal.message, 400) from refusal

    @property
    def partition(self) -> Partition:
        """The objects of the class."""
        return self.collection.partition("")

    def run(self) -> tuple[int, list[str]]:
        """Classify every object that has no value in any of the reference properties to fill in.

        Return the number of classified objects, and an error message for each object that failed.
        """
        if self.kind != KNN:
            raise Refusal(lacking(f"classification of the type {self.kind}"))
        sources = self._objects(self.sources, labeled=False)
        if not sources:
            raise Refusal("there are no objects to classify: all have the references already")
        training = {stored.document for stored in self._objects(self.training, labeled=True)}
        errors: list[str] = []
        for stored in sources:
            try:
                self._classify(stored, training)
            except Refusal as refusal:
                errors.append(f"{self.collection.name}/{stored.id}: {refusal.message}")
        return len(sources) - len(errors), errors

    def _objects(self, clause: WhereClause | None, *, labeled: bool) -> list[StoredObject]:
        """Return the objects that match the filter `clause`, and that are either labeled or unlabeled.

        A labeled object has a value in every reference property to fill in. An unlabeled object has a value in none.
        """
        documents = None if clause is None else Evaluation(self.collection, "", self.store).found(clause)
        return [
            stored
            for stored in self.partition.inserted(self.partition.documents if documents is None else documents)
            if all(bool(stored.properties.get(name)) == labeled for name in self.properties)
        ]

    def _classify(self, stored: StoredObject, training: set[int]) -> None:
        """Give an object the references that most of its neighbors have. In a tie, the nearest neighbor's wins."""
        vector = self.partition.vector(stored.document, "")
        if vector is None:
            raise Refusal("the object has no vector")
        neighbors = self._neighbors(vector, training)
        if not neighbors:
            return
        # The server shows this as metadata of the object, see `Collection.classification`.
        classification = {"completed": _now(), "id": self.id, "scope": self.properties}
        found = {
            name: [{**parse(_most_frequent(name, neighbors)).stored, "classification": classification}]
            for name in self.properties
        }
        self.store.set_properties(self.collection, "", stored, found)

    def _neighbors(self, vector: array[float], training: set[int]) -> list[StoredObject]:
        if self.neighbors < 1:
            raise Refusal(f"k must be at least 1, {self.neighbors} was given")
        metric: str = self.collection.vector_indexes[""]["vectorIndexConfig"]["distance"]
        found = nearest(self.partition, "", metric, vector, training, limit=self.neighbors)
        return [self.partition.documents[document] for document, _ in found]


def _most_frequent(name: str, neighbors: Sequence[StoredObject]) -> str:
    """Return the most common beacon in the neighbors' reference property `name`."""
    beacons: dict[str, str] = {}
    for neighbor in neighbors:
        if len(neighbor.properties[name]) != 1:
            raise Refusal(f"training object {neighbor.id} must have exactly one reference in '{name}'")
        beacons[neighbor.id] = neighbor.properties[name][0]["beacon"]
    ((beacon, _),) = Counter(beacons.values()).most_common(1)
    return beacon


def _checked_collection(store: Store, body: Mapping[str, Any]) -> Collection:
    """Return the class to classify. Raises `Refusal` if the request's properties or filters are not valid for it."""
    if (body.get("type") or KNN) == KNN and mapping(body.get("filters")).get("targetWhere"):
        raise Refusal("knn takes no targetWhere: limit the training data with trainingSetWhere")
    collection = store.require(body.get("class") or "", by_alias=False)
    based_on, classified = sequence(body.get("basedOnProperties")), sequence(body.get("classifyProperties"))
    for each in (*based_on, *classified):
        collection.require_property(each)
    if len(based_on) != 1 or collection.properties[based_on[0]]["dataType"] != ["text"]:
        raise Refusal(f"basedOnProperties must be one property of type text, {excerpt(based_on)} was given")
    if not classified or not all(is_reference(collection.properties[each]) for each in classified):
        raise Refusal(f"classifyProperties must be one or more references, {excerpt(classified)} was given")
    return collection


def _neighbors_of(settings: Any) -> int:
    """Return `k`, the number of neighbors, from a classification's settings, or the default."""
    k = optional_object("settings", settings).get("k")
    if k is None:
        return DEFAULT_NEIGHBORS
    if isinstance(k, bool) or not isinstance(k, int | float):
        raise Refusal(f"settings.k must be a number, {excerpt(k)} was given")
    return int(k)
