"""Gives the held writes of a block the vectors of the client's `embed`, after they have passed the rules."""

from collections.abc import Iterable, Sequence

from weaviate._core.objects import vector_argument
from weaviate._server.declared_vectors import NO_VECTOR, Declarations, DeclaredClass, DeclaredVector
from weaviate._write.held_writes import HeldWrite
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow, Steps
from weaviate.exceptions import WeaviateBaseError


def by_class(held: Iterable[HeldWrite]) -> Iterable[list[HeldWrite]]:
    """Split writes into groups for `embed`, in which they keep their order."""
    groups: dict[object, list[HeldWrite]] = {}
    for each in held:
        groups.setdefault((each.class_name, each.model), []).append(each)
    return groups.values()


def embed(connection: BaseConnection, group: Sequence[HeldWrite]) -> Steps[Exception | None]:
    """Give each write its vectors, or a `refusal`. Return the error of the model or the declaration, if there is one.

    Only a failed lookup of the class raises. The group can then be embedded later, because nothing is paid yet.
    """
    embeds: Declarations = connection.embeds
    try:
        declared = yield from connection.steps(embeds.find(connection, group[0].class_name, group[0].model))
    except WeaviateBaseError:  # some of these are a `ValueError` too
        raise
    except ValueError as error:
        return _refuse(group, error)
    if declared is None:
        return None
    size = min((vector.embed.batch_size for vector in declared.vectors), default=len(group))
    for start in range(0, len(group), size):
        try:
            yield from connection.steps(_embed_batch(declared, group[start : start + size]))
        except Exception as error:  # noqa: BLE001 - the program's next call of the batch raises it
            return _refuse(group[start:], error)
    return None


def _refuse(group: Iterable[HeldWrite], error: Exception) -> Exception:
    for each in group:
        each.refusal = f"not embedded: {error!r}"
    return error


def _embed_batch(declared: DeclaredClass, batch: Sequence[HeldWrite]) -> Flow[None]:
    for vector in declared.vectors:
        texts = {each: text for each in batch if (text := _text_to_embed(declared, vector, each))}
        computed = yield from vector.compute(texts.values())
        for each, text in texts.items():
            if computed[text]:
                each.write.vector = vector_argument(each.write.vectors | {vector.name: computed[text]})
            else:
                each.refusal = NO_VECTOR


def _text_to_embed(declared: DeclaredClass, vector: DeclaredVector, held: HeldWrite) -> str | None:
    if held.refusal is not None or vector.found_in(held.write.vectors) is not None:
        return None
    values = declared.values_of(held.write.values)
    try:
        return vector.text(values)
    except TypeError as error:
        held.refusal = f"no text to embed: {error}"
        return None
