"""The ordered list of the rules for writes. A rule corrects a write or refuses it, and never warns.

Rules that change the schema come last, so that a refused write leaves nothing behind.
"""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Any

from weaviate._write import classes, exported_vectors, imported_rows, origins, values, vectors
from weaviate._write.marks import ALWAYS, READ, TYPED, marks_of
from weaviate._write.write import Refusal, Write
from weaviate.types import TypedClass

if TYPE_CHECKING:
    from collections.abc import Iterable

    from weaviate._write.write import Kind, Rule, Target
    from weaviate.connect.flow import Flow

RULES: tuple[Rule, ...] = (
    values.ROUNDED_INTEGER,
    values.PLACE_FIELDS,
    values.HASHED_TWICE,
    values.BLANK_TEXT,
    values.FAR_DATE,
    values.WHOLE_FLOATS,
    vectors.VECTOR_SHAPE,
    origins.UNREAD_VALUES,
    origins.PARTIAL_LISTS,
    origins.OWN_VECTORS,
    imported_rows.SECOND_COPY,
    imported_rows.OTHER_RECORD,
    imported_rows.ERASURE,
    exported_vectors.OLD_EMBEDDINGS,
    vectors.DEAD_VECTOR,
    vectors.STALE_VECTOR,
    vectors.KEPT_EMBEDDING,
    classes.DECLARED_CLASS,
)


def accepted_rules(names: Iterable[str]) -> frozenset[str]:
    """Check the argument `accept`."""
    known = sorted({rule.name for rule in RULES} - {""})
    if isinstance(names, str):
        raise TypeError(f"accept must be a list, a string was given: use [{names!r}]")
    accepted = frozenset(names)
    if unknown := accepted.difference(known):
        raise ValueError(f"accept takes {', '.join(known)}: {min(unknown)!r} was given")
    return accepted


@lru_cache
def triggers_of(kind: Kind) -> int:
    """Return the marks for which writes of this kind have a rule."""
    triggers = 0
    for rule in RULES:
        triggers |= rule.triggers if kind in rule.kinds else 0
    return triggers


def marked(kind: Kind, model: object, uuid: str | None, properties: Any, vector: Any, given: Any) -> Write | None:
    """Return the write if a rule may apply to it, and otherwise None. No request is sent."""
    if not hasattr(properties, "values"):  # sending it raises the error
        return None
    marks = marks_of(properties, vector) | ALWAYS
    if model is not None:
        marks |= TYPED | (READ if isinstance(given, TypedClass) and given._origin.was_read else 0)
    return Write(uuid, properties, vector, given, marks) if marks & triggers_of(kind) else None


def check(target: Target, write: Write) -> Flow[None]:
    """Run the rules on a write, which they may correct. Raises `Refusal`."""
    for rule in RULES:
        if rule.triggers & write.marks and target.kind in rule.kinds and rule.name not in target.connection.accepted:
            try:
                yield from rule.run(target, write)
            except Refusal as error:
                way = f'. If you mean it, use client.with_options(accept=["{rule.name}"])' if rule.name else ""
                raise Refusal(f"{error}{way}") from None
