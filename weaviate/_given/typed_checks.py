"""Checks the arguments of a call against its typed class, before anything is sent. A class name is not looked up."""

from __future__ import annotations

from collections.abc import Mapping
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
from weaviate._core.value_errors import RefusedValueError
from weaviate.types import TypedClass, is_mapping

if TYPE_CHECKING:
    from weaviate.classes.record import Model


def check_typed_arguments(class_name: object, *arguments: object) -> None:
    """Raise `ValueError` if a typed class gets a filter or a property of another one. A plain name may be an alias."""
    if isinstance(class_name, type) and issubclass(class_name, TypedClass):
        from weaviate.classes.typed_conditions import check_own_properties

        check_own_properties(cast("Any", class_name), arguments)


def has_required(class_name: object) -> bool:
    """Return True for a typed class that has required properties, also inside its nested objects."""
    return bool(getattr(class_name, "_checked", None))


def check_declared(
    model: type[Model] | None,
    properties: Mapping[str, Any] | None = None,
    vector: Any = None,
    *,
    is_update: bool = False,
) -> None:
    """Raise `ValueError` if a write breaks what its typed class declares. Without a typed class, every write passes.

    A job checks the `properties` before it pays for an embedding, and the `vector` once it has that.
    """
    if model is None:
        return
    if properties is not None and has_required(model):
        _check_required(model, properties, is_update=is_update)
    if vector is not None:
        _check_vector_shapes(model, vector)


def _check_required(model: Any, properties: Mapping[str, Any], *, is_update: bool) -> None:
    from weaviate.classes.required import check_values

    check_values(model._checked, properties, is_update=is_update)


def _check_vector_shapes(model: type[Model], vector: Any) -> None:
    """Refuse a single vector for a multi-vector index, and the reverse.

    The server stores such an object before its index rejects the vector. With `ASYNC_INDEXING`, the write succeeds, and
    the index also drops the vectors that were queued beside it.
    """
    takes_rows = _declared_shapes(model)
    vectors: Mapping[str, Any] = vector if is_mapping(vector) else {UNNAMED: vector}
    for name, values in vectors.items():
        fits_both = name != UNNAMED and is_single_row(values)  # `fit_vectors` gives it the right shape
        if name in takes_rows and values is not None and not fits_both:
            given = False if type(values) is ColumnVector else has_rows(values)
            if given is not None and given != takes_rows[name]:
                raise RefusedValueError(_wrong_shape(model.__collection__, name, takes_rows=takes_rows[name]))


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
