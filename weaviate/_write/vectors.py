"""Rules that keep the vectors of an object fitting its values."""

from operator import length_hint

from weaviate._core.arguments import has_rows, property_name_of
from weaviate._core.definitions import (
    MULTI_VECTORIZERS,
    UNNAMED,
    base_type_of,
    is_multi_vector,
    module_of,
    section,
    vector_title,
    vectors_by_name,
)
from weaviate._core.objects import vector_fields, vectors_of
from weaviate._core.server_faults import DEAD_NAMED_VECTOR
from weaviate._core.uuids import is_blank
from weaviate._write import marks
from weaviate._write.vector_rules import VectorRules, indexed_vectors
from weaviate._write.write import ALL, PATCHES, UNREADABLE, Rule, Target, Write
from weaviate.connect.flow import Flow
from weaviate.exceptions import WriteRefusedError
from weaviate.types import JsonObject, is_list, is_object

_MAY_EMPTY = marks.NONE | marks.BLANK | marks.EMPTY


def _refuse_rows(target: Target, write: Write) -> Flow[None]:
    """The server stores the object before its index rejects the rows, and a queue drops the vectors beside them."""
    for name, vector in write.vectors.items():
        if vector is None or not has_rows(vector):
            continue
        if name == UNNAMED:  # the server would reject the whole request
            raise WriteRefusedError(
                "vector must be a list of numbers, a list of lists was given: pass one row, such as vectors[0]. "
                'A multi-vector needs its name, as in {"tokens": vectors}'
            )
        settings = vectors_by_name((yield from target.definition())).get(name)
        if settings and not (is_multi_vector(settings) or module_of(settings).startswith(MULTI_VECTORIZERS)):
            raise WriteRefusedError(
                f"{vector_title(name)} of {target.class_name} must be a list of numbers, a list of lists was given: "
                "pass one row, such as vectors[0]"
            )


VECTOR_SHAPE = Rule("", ALL, marks.ROWS, _refuse_rows)


def _remove_by_batch(target: Target, write: Write) -> Flow[None]:
    """Work around `DEAD_NAMED_VECTOR`: unlike a replacement, a batch updates the indexes of all named vectors.

    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_put.go#L68
    """
    if not (target.has_server_faults and DEAD_NAMED_VECTOR.is_in(target.connection.apis.release)):
        return
    definition = yield from target.definition()
    indexed = indexed_vectors(definition)
    if not indexed:
        return
    rules = VectorRules(target.class_name, definition)
    filled = {name: value for name, value in write.values.items() if marks.plain(value) not in (None, "", [])}
    given = vectors_of({"vectors": write.vectors})
    if UNNAMED in given and len(vectors_by_name(definition)) == 1:
        return
    if lacking := indexed - given.keys() - rules.computed_from(filled):
        stored = yield from target.stored(write)  # which also proves that the batch creates no object
        write.as_batch = not lacking.isdisjoint(vectors_of(stored or {}))


DEAD_VECTOR = Rule("dead-vector", {"replace"}, marks.ALWAYS, _remove_by_batch)


def computed_patch(
    target: Target, values: JsonObject, vectors: JsonObject
) -> Flow[tuple[VectorRules, JsonObject] | None]:
    """Return the rules of a class with a vectorizer, and the patch as they take it. Return None for other classes."""
    if not (target.has_server_faults and target.connection.apis.has_modules and values):
        return None
    rules = VectorRules(target.class_name, (yield from target.definition()))
    if not rules.computed:
        return None
    properties = {property_name_of(name): value for name, value in values.items()}
    body = {"properties": properties, **vector_fields(vectors)}
    if target.tenant:
        body["tenant"] = target.tenant
    return rules, body


def _refuse_kept_part(target: Target, write: Write) -> Flow[None]:
    """A multimodal vector has a part for each text, also for an empty one. Only an empty list has none."""
    patch = yield from computed_patch(target, write.values, write.vectors)
    if patch is None:
        return
    rules, body = patch
    for name in rules.removed_parts(body):
        stored = yield from target.stored(write)
        if stored and rules.plan(body, stored, target.connection.apis.release).placeholders.get(name, []) != []:
            raise WriteRefusedError(
                f"Weaviate would remove {target.class_name}.{name} but keep a text in its place in the multimodal "
                "vector. Write the object without it by data_object.replace, or pass vector="
            )


def _refuse_kept_text(target: Target, write: Write) -> Flow[None]:
    """The server embeds before it removes. A None for a text that the object lacks removes nothing, and passes."""
    patch = yield from computed_patch(target, write.values, write.vectors)
    if patch is None:
        return
    rules, body = patch
    if not rules.keeps_removed_text(body):
        return
    stored = yield from target.stored(write)
    texts = section(stored, "properties")
    for name, value in body["properties"].items():
        removes = value is None and (stored is UNREADABLE or texts.get(name))
        if removes and rules.keeps_removed_text(body | {"properties": {name: None}}):
            raise WriteRefusedError(
                f"Weaviate would remove {target.class_name}.{name} but keep it in the vector, so searches would still "
                f"find the object by it. {(yield from _way_to_remove(target))}, or pass vector="
            )


def _refuse_emptied_vector(target: Target, write: Write) -> Flow[None]:
    """If the last text of a vector becomes empty, the server keeps the vector, or leaves it dead in its index."""
    patch = yield from computed_patch(target, write.values, write.vectors)
    if patch is None:
        return
    rules, body = patch
    for name in rules.emptied_vectors(body):
        if name in vectors_of((yield from target.stored(write)) or {}):
            raise WriteRefusedError(
                f"Weaviate would delete the vector {name} of {target.class_name} but leave it in the index, where it "
                f"spoils searches. {(yield from _way_to_remove(target))}"
            )
    release = target.connection.apis.release
    if not rules.textless_vectors(body, {}, release):
        return
    stored = (yield from target.stored(write)) or {}
    outdated = rules.outdated(body["properties"], stored) & vectors_of(stored).keys()
    if kept := outdated & rules.textless_vectors(body, stored, release):
        raise WriteRefusedError(
            f"this update leaves {vector_title(min(kept))} of {target.class_name} without a text, but searches would "
            f"still find the object by its old one. {(yield from _way_to_remove(target))}"
        )


def _way_to_remove(target: Target) -> Flow[str]:
    can_read_class = bool((yield from target.look_up()).definition)  # which `update_objects` depends on
    if can_read_class:
        return "Use data_object.replace, or set the text to None with batch.update_objects"
    return "Use data_object.replace"


def _refuse_kept_value(target: Target, write: Write) -> Flow[None]:
    """A vector keeps a removed source that is no text, such as a number. Older servers also miss its change."""
    if target.kind == "patch" and not write.marks & (marks.TYPED | marks.NONE):
        return  # the update of a dict's number stays one request
    patch = yield from computed_patch(target, write.values, write.vectors)
    if patch is None:
        return
    rules, body = patch
    release = target.connection.apis.release
    for name in rules.ignored_sources(body, release):
        stored = yield from target.stored(write)
        value = body["properties"][name]
        if stored is None or (value is not None and rules.embeds_again(body, stored, release)):
            continue
        outdated = rules.outdated({name: value}, stored) & rules.left_to_server(body)
        if stored is UNREADABLE or outdated & vectors_of(stored).keys():
            raise WriteRefusedError(
                f"Weaviate would keep the former value of {target.class_name}.{name} in the vector, because it is no "
                "text. Delete the object and create it again, or pass vector="
            )


KEPT_PART = Rule("stale-vector", PATCHES, marks.NONE, _refuse_kept_part)
KEPT_TEXT = Rule("stale-vector", {"patch"}, marks.NONE, _refuse_kept_text)
EMPTIED_VECTOR = Rule("stale-vector", PATCHES, marks.BLANK | marks.EMPTY, _refuse_emptied_vector)
KEPT_VALUE = Rule("stale-vector", PATCHES, marks.ALWAYS, _refuse_kept_value)


def _refuse_empty_named_vector(target: Target, write: Write) -> Flow[None]:
    """An empty list removes an unnamed vector, but the server ignores it for a named one."""
    empty = [name for name, vector in write.vectors.items() if length_hint(vector, 1) == 0]
    if not (empty and target.connection.repairs):
        return
    known = vectors_by_name((yield from target.definition()))
    for given in empty:
        name = next(iter(known)) if given == UNNAMED and len(known) == 1 else given
        is_own = name != UNNAMED and name in known and module_of(known[name]) == "none"
        if is_own and name in vectors_of((yield from target.stored(write)) or {}):
            raise WriteRefusedError(
                f"an update can't remove {vector_title(name)} of {target.class_name}, because it has a name, so "
                "searches would still find the object by it. Pass the empty list to data_object.replace"
            )


EMPTY_NAMED_VECTOR = Rule("stale-vector", {"patch"}, marks.ALWAYS, _refuse_empty_named_vector)


def _refuse_kept_embedding(target: Target, write: Write) -> Flow[None]:
    """Only an `Embed` tells what an own vector is made of. A blank text gets no vector, so the old one would stay."""
    for name, sources in (target.embedded or {}).items():
        if name in write.vectors:
            continue
        if sources:
            is_blanked = all(is_blank(write.values.get(each)) for each in sources)
            source = next((each for each in sources if is_blanked and each in write.values), None)
        else:  # a function may have read any text
            source = yield from _emptied_text(target, write)
        stored = vectors_of((yield from target.stored(write)) or {}) if source else {}
        if name in stored or (name == UNNAMED and len(stored) == 1):
            ways = "batch.import_objects"
            if not sources:
                ways += ". If the vector is made of another property, give Embed that in place of a function"
            raise WriteRefusedError(
                f"this row leaves {target.class_name}.{source} without a text, but searches would still find the "
                f"object by its old one. To remove the vector too, replace the object with {ways}"
            )


def _emptied_text(target: Target, write: Write) -> Flow[str | None]:
    """Return a property in which a patch empties or removes a stored text, or None if there is none."""
    for name, value in write.values.items():
        if not marks.marks_of_values([value]) & _MAY_EMPTY:
            continue
        item = yield from target.property_of(name)
        if item and base_type_of(item) not in {"text", "string", "object"}:  # JSON has dates and uuids as strings
            continue
        stored = section((yield from target.stored(write)), "properties")
        if _count_texts(marks.plain(value)) < _count_texts(stored.get(property_name_of(name))):
            return name
    return None


def _count_texts(value: object) -> int:
    """Return the number of texts in a JSON value that are not blank."""
    if is_object(value):
        return sum(map(_count_texts, value.values()))
    if is_list(value):
        return sum(map(_count_texts, value))
    return int(isinstance(value, str) and not is_blank(value))


KEPT_EMBEDDING = Rule("stale-vector", {"bulk patch"}, _MAY_EMPTY, _refuse_kept_embedding)
