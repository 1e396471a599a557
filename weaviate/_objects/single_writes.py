"""The flows of `create`, `update` and `replace`: the client's `embed`, the rules for writes, and then the request.

Each is one flow, so that a call has one span, and asks a header function once.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from weaviate._core.definitions import omit
from weaviate._core.objects import vector_argument, vectors_of
from weaviate._given.entrance import Given
from weaviate._objects import objects
from weaviate._objects.expired_objects import ExpiringClass
from weaviate._objects.own_vectors import update_one
from weaviate._write.write import Kind, Target
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.types import ClassName, JsonObject, is_mapping

if TYPE_CHECKING:
    from weaviate._server.declared_vectors import Declarations


class SingleWrite(NamedTuple):
    """The write of one object, at the consistency level `level`."""

    connection: BaseConnection
    given: Given
    level: str | None

    def create(self, class_name: ClassName | None) -> Flow[str]:
        """Create the object, and return its uuid. `class_name` is the argument of the call."""
        body, _ = yield from self._prepared(self._target("create"))
        expiring = self._expiring(class_name)
        return (yield from objects.create_object(self.connection.apis, body, self.level, self.given.sent, expiring))

    def update(self) -> Flow[None]:
        """Patch the object, and replace its given references."""
        target = self._target("patch")
        body, _ = yield from self._prepared(target)
        yield from update_one(target, body, self.given.references, self.given.sent)

    def replace(self, class_name: ClassName | None, *, upsert: bool) -> Flow[None]:
        """Replace the object. With `upsert`, create it if it is missing."""
        write, expiring = objects.upsert_object if upsert else objects.replace_object, self._expiring(class_name)
        if upsert and expiring and self.given.uuid:  # before the rules, which would keep an expired object's vectors
            yield from expiring.make_room_for_replacement(self.given.uuid)
        body, as_batch = yield from self._prepared(self._target("replace"))
        yield from write(self.connection.apis, body, self.level, self.given.sent, expiring, as_batch=as_batch)

    def _target(self, kind: Kind) -> Target:
        given = self.given
        return Target(self.connection, kind, given.class_name, given.model, given.tenant, self.level)

    def _expiring(self, class_name: ClassName | None) -> ExpiringClass | None:
        model = self.given.model
        return ExpiringClass.of(self.connection, self.given.tenant, self.level, model, class_name) if model else None

    def _prepared(self, target: Target) -> Flow[tuple[JsonObject, bool]]:
        """Do as `checked_body`, after adding the vectors of the client's `embed`, which the rules must not miss."""
        body = body_of(self.given)
        vector: Any = self.given.vector
        embeds: Declarations | None = target.connection.embeds
        if embeds and (declared := (yield from embeds.find(target.connection, target.class_name, target.model))):
            before = vectors_of(body)
            is_patch = target.kind == "patch"
            body = yield from (declared.embed_patch(body, target.level) if is_patch else declared.embed_whole(body))
            if added := omit(vectors_of(body), *before):
                vector = vector_argument((dict(vector) if is_mapping(vector) else before) | added)
        return (yield from objects.checked_body(target, body, vector, self.given.traits))


def body_of(given: Given) -> JsonObject:
    """Return the body of the request that writes an object."""
    return objects.object_body(given.properties, given.class_name, given.uuid, given.vector, given.tenant)
