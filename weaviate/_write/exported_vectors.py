"""The rule that keeps an edited export from storing a vectorizer's old embedding with a changed text.

Programs also give their own vectors in such columns. Only a comparison with the stored object tells the two apart.
"""

from array import array
from typing import Any

from weaviate._core.arguments import get_vector, has_rows
from weaviate._core.definitions import UNNAMED, omit, section
from weaviate._core.objects import vector_argument, vectors_of, with_default_vector
from weaviate._write import marks
from weaviate._write.vector_rules import VectorRules
from weaviate._write.write import PATCHES, Rule, Target, Write
from weaviate.connect.flow import Flow
from weaviate.types import JsonObject


def repeated_vectors(write: Write, stored: JsonObject) -> set[str]:
    """Return the names of the vectors of a write that equal the stored ones."""
    old = vectors_of(with_default_vector(stored))
    if len(named := vectors_of(stored)) == 1:  # an unnamed vector stands for the only one
        (old[UNNAMED],) = named.values()
    given = write.vectors
    return {name for name in given.keys() & old.keys() if given[name] is not None and _is_equal(old[name], given[name])}


def _is_equal(stored: list[Any], given: Any) -> bool:
    rows = get_vector(given)
    if has_rows(stored):
        return len(stored) == len(rows) and all(map(_is_equal, stored, rows))
    return array("f", stored) == array("f", rows)


def _drop_old_embeddings(target: Target, write: Write) -> Flow[None]:
    """Leave out a vector that equals the stored one although its source changes, so that the server embeds again."""
    stored = yield from target.stored(write)
    if not stored:
        return
    values = write.values
    if target.kind not in PATCHES:  # a whole write removes what it lacks
        values = dict.fromkeys(section(stored, "properties")) | values
    outdated = VectorRules(target.class_name, (yield from target.definition())).outdated(values, stored)
    if not outdated:
        return
    if len(vectors_of(stored)) == 1:
        outdated.add(UNNAMED)
    if dropped := outdated & repeated_vectors(write, stored):
        write.vector = vector_argument(omit(write.vectors, *dropped))


OLD_EMBEDDINGS = Rule("", {"import", "bulk patch"}, marks.VECTOR_COLUMN, _drop_old_embeddings)
