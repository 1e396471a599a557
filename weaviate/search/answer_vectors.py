"""Find the vectors in the answer to a query, and convert them to lists of floats or to numpy arrays.

Vectors stay packed as bytes while the rows are read, because converting many vectors at once takes half the time.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Any

from weaviate._core.objects import as_array
from weaviate.connect.floats import read_all_floats
from weaviate.types import JsonObject, is_list, is_object

if TYPE_CHECKING:
    from weaviate.search.fields import SelectedField

type KeyPath = tuple[str, ...]


def vector_paths(fields: Iterable[SelectedField], parent: str = "") -> Iterator[KeyPath]:
    """Yield the path of keys to each selected vector in the answer, including vectors in cross-references and groups.

    An example of a path is `("Get", "Article", "_additional", "vector")`. `parent` is the name of the field that
    contains `fields`.
    """
    for field in fields:
        if parent == "_additional" and field.name == "vector":
            yield (field.key,)
        elif parent == "_additional" and field.name == "vectors":
            yield from ((field.key, named.key) for named in field.fields)
        elif field.selection is not None:
            yield from ((field.key, *path) for path in vector_paths(field.selection.every_field(), field.name))


def convert_vectors(data: JsonObject, paths: Iterable[KeyPath], *, arrays: bool) -> None:
    """Convert the vectors at `paths` in the data of an answer, in place.

    Vectors that are packed as bytes become lists of floats. With `arrays=True`, all vectors become numpy arrays,
    including vectors that are already lists.
    """
    for *keys, last in paths:
        found = [(owner, owner.get(last)) for owner in objects_at(data, keys)]
        numbers = read_all_floats([vector for _, vector in found if isinstance(vector, bytes)])
        for owner, vector in found:
            if isinstance(vector, bytes):
                owner[last] = as_array(vector) if arrays else next(numbers)
            elif is_list(vector) and arrays:
                owner[last] = as_array(vector)
            elif is_list(vector) and vector and isinstance(vector[0], bytes):
                owner[last] = list(read_all_floats(vector))


def objects_at(data: JsonObject, keys: Iterable[str]) -> list[JsonObject]:
    """Follow a path of keys from `data`, and return all dicts at its end.

    If a key leads to a list, the path continues in each item of the list. Missing and null values are skipped.
    """
    objects = [data]
    for key in keys:
        values: list[Any] = [item.get(key) for item in objects]
        objects = [item for value in values for item in (value if is_list(value) else (value,)) if is_object(item)]
    return objects
