"""The flows of `create`, `update` and `replace`: the client's `embed`, the rules for writes, and then the request.

Each is one flow, so that a call has one span, and asks a header function once.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from weaviate._core.definitions import omit
from weaviate._core.objects import vector_argument, vectors_of
from weaviate.data import objects
from weaviate.data.own_vectors import update_one
from weaviate.types import is_mapping

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from weaviate._given.typed_objects import Sent
    from weaviate._server.declared_vectors import Declarations
    from weaviate._write.write import Target
    from weaviate.connect.flow import Flow
    from weaviate.data.expired_objects import ExpiringClass
    from weaviate.types import JsonObject


class SingleWrite(NamedTuple):
    """The write of one object. `vector` and `given` are the call's arguments `vector` and `data_object`."""

    target: Target
    body: JsonObject
    vector: Any
    given: object
    sent: Sent | None
    unloaded: Mapping[str, Collection[str]] | None = None

    def create(self, expiring: ExpiringClass | None) -> Flow[str]:
        """Create the object, and return its uuid."""
        body, _ = yield from self._prepared()
        apis = self.target.connection.apis
        return (yield from objects.create_object(apis, body, self.target.level, self.sent, expiring))

    def update(self, references: Mapping[str, list[JsonObject]]) -> Flow[None]:
        """Patch the object, and replace these references."""
        body, _ = yield from self._prepared()
        yield from update_one(self.target, body, references, self.sent)

    def replace(self, expiring: ExpiringClass | None, *, upsert: bool) -> Flow[None]:
        """Replace the object. With `upsert`, create it if it is missing."""
        body, as_batch = yield from self._prepared()
        write = objects.upsert_object if upsert else objects.replace_object
        yield from write(self.target.connection.apis, body, self.target.level, self.sent, expiring, as_batch=as_batch)

    def _prepared(self) -> Flow[tuple[JsonObject, bool]]:
        """Do as `checked_body`, after adding the vectors of the client's `embed`, which the rules must not miss."""
        target, body, vector = self.target, self.body, self.vector
        embeds: Declarations | None = target.connection.embeds
        if embeds and (declared := (yield from embeds.find(target.connection, target.class_name, target.model))):
            before = vectors_of(body)
            is_patch = target.kind == "patch"
            body = yield from (declared.embed_patch(body, target.level) if is_patch else declared.embed_whole(body))
            if added := omit(vectors_of(body), *before):
                vector = vector_argument((dict(vector) if is_mapping(vector) else before) | added)
        return (yield from objects.checked_body(target, body, vector, self.given, self.unloaded))
