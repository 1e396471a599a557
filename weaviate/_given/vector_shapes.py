"""Refuse a single vector for a typed class's multi-vector index, and the reverse, before it is sent.

The server stores such an object before its index rejects the vector. With `ASYNC_INDEXING`, the write succeeds, and
the index also drops the vectors that were queued beside it. A class that a string names is not looked up for this.
"""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import has_rows, is_single_row
from weaviate._core.definitions import (
    MULTI_VECTORIZERS,
    UNNAMED,
    is_multi_vector,
    module_of,
    vector_title,
    vectors_by_name,
)
from weaviate._core.objects import ColumnVector
from weaviate.types import TypedClass, is_mapping

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate.classes.record import Model


def check_vector_shapes(vector: Any, data_object: object, class_name: object) -> None:
    """Raise `ValueError` if the argument `vector` of a write has a shape that its index rejects.

    The typed class is that of `data_object`, or else `class_name`. Without a typed class, every shape passes.
    """
    model = type(data_object) if isinstance(data_object, TypedClass) else class_name
    if vector is None or not (isinstance(model, type) and issubclass(model, TypedClass)):
        return
    typed = cast("type[Model]", model)
    takes_rows = _declared_shapes(typed)
    vectors: Mapping[str, Any] = vector if is_mapping(vector) else {UNNAMED: vector}
    for name, values in vectors.items():
        fits_both = name != UNNAMED and is_single_row(values)  # `fit_vectors` gives it the right shape
        if name in takes_rows and values is not None and not fits_both:
            given = False if type(values) is ColumnVector else has_rows(values)
            if given is not None and given != takes_rows[name]:
                raise ValueError(_wrong_shape(typed.__collection__, name, takes_rows=takes_rows[name]))


@lru_cache(maxsize=1000)
def _declared_shapes(model: type[Model]) -> dict[str, bool]:
    """Map the name of each vector to True for a multi-vector. An early generator stored no settings, which omits it."""
    from weaviate.classes.class_definition import definition_of

    vectors = vectors_by_name(definition_of(model))
    shapes = {
        name: is_multi_vector(vector) or module_of(vector).startswith(MULTI_VECTORIZERS)
        for name, vector in vectors.items()
        if vector
    }
    if len(vectors) == len(shapes) == 1:  # the server stores an unnamed vector under the only name
        (shapes[UNNAMED],) = shapes.values()
    return shapes


def _wrong_shape(class_name: str, name: str, *, takes_rows: bool) -> str:
    subject = f"{vector_title(name)} of {class_name}"
    if takes_rows:
        return f"{subject} is a multi-vector, a single vector was given: pass a list of lists, such as [vector]"
    return f"{subject} must be a list of numbers, a list of lists was given: pass one row, such as vectors[0]"
