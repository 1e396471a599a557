"""Gives the objects of a `with` block the vectors of the client's `embed`, just before their request is sent.

The objects wait in the ordinary queue until then, so they keep their order, and every kind of flush sends them.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate._core.objects import vector_argument, vectors_of
from weaviate._server.declared_vectors import with_vector
from weaviate.batch.item_encoding import encode_object
from weaviate.batch.items import SENT
from weaviate.exceptions import WeaviateBaseError

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate._server.declared_vectors import DeclaredClass
    from weaviate.batch.items import Item
    from weaviate.batch.queue import ItemQueue
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow, Steps


def embed_items(connection: BaseConnection, queue: ItemQueue, items: Sequence[Item]) -> Steps[list[Exception]]:
    """Embed the items that need it. Return the errors of the model, whose items are marked as failed.

    A failed lookup raises, so that the delivery tries again.
    """
    groups: dict[tuple[str, object], list[Item]] = {}
    for item in items:
        if item.form.embed_as is not None:
            groups.setdefault((item.class_name, item.form.embed_as), []).append(item)
    errors: list[Exception] = []
    for (name, subject), group in groups.items():
        try:
            yield from connection.steps(_embed_group(connection, queue, name, subject, group))
        except WeaviateBaseError:
            raise
        except Exception as error:  # noqa: BLE001 - the program's next call of the batch raises it
            queue.mark_failed([item for item in group if item.form.embed_as is not None], f"not embedded: {error!r}")
            errors.append(error)
    return errors


def _embed_group(
    connection: BaseConnection, queue: ItemQueue, name: str, subject: object, items: list[Item]
) -> Flow[None]:
    if declared := connection.embeds and (yield from connection.embeds.find(connection, name, subject)):
        size = min((vector.embed.batch_size for vector in declared.vectors), default=len(items))
        for start in range(0, len(items), size):
            yield from _embed_batch(declared, queue, items[start : start + size])


def _embed_batch(declared: DeclaredClass, queue: ItemQueue, items: Sequence[Item]) -> Flow[None]:
    bodies = {item: item.json for item in items}
    values = {item: declared.values_of(body) for item, body in bodies.items()}
    for vector in declared.vectors:
        texts: dict[Item, str] = {}
        for item, body in bodies.items():
            try:
                if item.state is SENT and vector in declared.lacking(body) and (text := vector.text(values[item])):
                    texts[item] = text
            except TypeError as error:
                queue.mark_failed([item], f"no text to embed: {error}")
        computed = yield from vector.compute(texts.values())
        for item, text in texts.items():
            try:
                bodies[item] = with_vector(bodies[item], vector, computed[text])
            except ValueError as error:
                queue.mark_failed([item], str(error))
    for item, body in bodies.items():
        vectors = vector_argument(vectors_of(body))
        item.payload, form = encode_object(
            body["properties"],
            item.class_name,
            item.uuid,
            vectors,
            item.tenant,
            as_message=item.form.is_message,
        )
        item.form = replace(form, has_single_row=item.form.has_single_row)
