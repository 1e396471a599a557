"""Send references that start from an alias to servers before 1.38, whose batches refuse them.

A reference first goes out as it was added. Only a refused one is sent again, from the class of its alias. The alias is
looked up before and after that request, because it can move at any time.

https://github.com/weaviate/weaviate/blob/v1.37.14/usecases/objects/batch_references_add.go
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from weaviate._core.arguments import reference_source
from weaviate._server.catalog import misses_aliases, resolve_all
from weaviate._server.error_texts import is_source_class_missing
from weaviate.batch._engine.chunks import Chunk
from weaviate.batch._engine.item_encoding import AS_JSON
from weaviate.batch._engine.items import Item
from weaviate.batch._engine.outcomes import Answer
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Steps
from weaviate.exceptions import WeaviateBaseError


def follow_aliases(
    connection: BaseConnection, chunk: Chunk, answers: list[Answer]
) -> Steps[tuple[list[Answer], list[Chunk], set[str]]]:
    """Find the references that were refused because they start from an alias.

    Return the answers for all other items, the chunks that send these references from their classes, and the names
    whose lookup has failed. Such a name may be an alias, so its references are worth a retry.
    """
    refused = [item for item, _, reason in answers if _lacks_source_class(item, reason)]
    if not (refused and misses_aliases(connection.apis)):
        return answers, [], set()
    try:
        sources = yield from _classes_of_aliases(connection, refused)
    except WeaviateBaseError:
        return answers, [], {item.class_name for item in refused}
    redirected = dict.fromkeys(item for item in refused if item.class_name in sources)
    if not redirected:
        return answers, [], set()
    others = [answer for answer in answers if answer[0] not in redirected]
    return others, [replace(chunk, items=list(redirected), sources=sources)], set()


def from_class(reference: Item, sources: Mapping[str, str]) -> Item:
    """Return a copy of a reference whose payload starts from the class that `sources` has for its alias."""
    sent = reference.json
    property_name = sent["from"].rpartition("/")[2]
    source = reference_source(reference.uuid, sources[reference.class_name], property_name)
    return replace(reference, payload=encode_json(sent | {"from": source}, "item"), form=AS_JSON)


def mark_if_alias_moved(
    connection: BaseConnection, references: Sequence[Item], sources: Mapping[str, str]
) -> Steps[bool]:
    """Mark references as doubtful if their alias has left the class in `sources`, and return True in that case.

    They were just sent to that class, so they may be only in the old class, which a migration can keep. They also
    become doubtful if the lookup raises an error.
    """
    may_have_moved = True
    try:
        current = yield from _classes_of_aliases(connection, references)
        may_have_moved = any(current.get(item.class_name) != sources[item.class_name] for item in references)
    finally:
        if may_have_moved:
            for item in references:
                item.doubtful = True
    return may_have_moved


def _lacks_source_class(item: Item, reason: str | None) -> bool:
    # The error of an object can quote any text.
    return item.kind == "reference" and reason is not None and is_source_class_missing(reason, item.class_name)


def _classes_of_aliases(connection: BaseConnection, references: Sequence[Item]) -> Steps[dict[str, str]]:
    """Map each alias that these references start from to its class."""
    lookup = resolve_all(item.class_name for item in references)
    classes = yield from connection.steps(lookup)
    return {name: stored for name, stored in classes.items() if stored != name}
