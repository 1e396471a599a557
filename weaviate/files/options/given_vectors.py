"""Vectors that the user passes beside the rows, as in `import_objects(chunks, Chunk, vector=embeddings)`."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from numbers import Number
from typing import Any, cast

from weaviate._core.arguments import DEFAULT_VECTOR, type_name
from weaviate._core.definitions import UNNAMED, vectors_by_name
from weaviate._core.hints import describe_vectors
from weaviate._core.objects import vectors_in
from weaviate._core.uuids import is_blank
from weaviate._server.declared_vectors import DeclaredVector
from weaviate._server.embed import Embed, text_name
from weaviate.files.values.column_names import ColumnFinder
from weaviate.types import JsonObject, is_mapping


class GivenVectors:
    """The lists and matrices in the argument `vector`. Each has one vector for each row, in the order of the rows.

    `by_name` has them by the name of the vector, which is "" for the unnamed vector. It is empty if the argument only
    names columns or is a function. `embeds` has each `Embed` in the same way. Raises `TypeError` or `ValueError` if the
    argument is invalid.
    """

    def __init__(self, argument: object, declared: Iterable[DeclaredVector]) -> None:
        self.by_name: dict[str, Any] = {}
        self.embeds: dict[str, Embed] = {}
        if isinstance(argument, Embed):
            self.embeds = {UNNAMED: argument}
        elif is_mapping(argument):
            self.embeds = {name: each for name, each in argument.items() if isinstance(each, Embed)}
            given = {name: each for name, each in argument.items() if not isinstance(each, (str, Embed))}
            self.by_name = {name: _indexable(each, f"vector[{name!r}]") for name, each in given.items()}
        elif not (argument is None or callable(argument) or isinstance(argument, str)):
            self.by_name = {UNNAMED: _indexable(argument, "vector")}
        self.declared = {vector.name: vector for vector in declared if vector.names.isdisjoint(self.embeds)}
        """The vectors of the client's `embed` for which the call has no `Embed` of its own."""
        self.embeds |= {name: vector.embed for name, vector in self.declared.items()}
        lengths = {name: len(vectors) for name, vectors in self.by_name.items()}
        if len(set(lengths.values())) > 1:
            found = " and ".join(f"{length:,} for {name!r}" for name, length in lengths.items())
            raise ValueError(f"vector must have one vector for each row under each name, but it has {found}")
        self.count = next(iter(lengths.values()), 0)

    def first(self) -> JsonObject:
        """Return the first value of each vector, by its name, as an example of its shape. `Embed` counts as flat."""
        found: JsonObject = {name: [0.0] for name in self.embeds}
        for name, vectors in self.by_name.items():
            example = next((each for each in map(_vector_in, vectors) if each is not None), None)
            found |= example if is_mapping(example) else {name: example}
        return found

    def of_row(self, number: int, from_columns: Any) -> Any:
        """Return the vector of the row with this index, or a dict of its named vectors, or None.

        `from_columns` is what the row's own columns gave, in the same form.
        """
        vectors = {name: _vector_in(each[number]) for name, each in self.by_name.items()} | vectors_in(from_columns)
        if len(vectors) == 1 and UNNAMED in vectors:
            return vectors[UNNAMED]
        return {name: vector for name, vector in vectors.items() if vector is not None} or None

    def check_names(self, definition: JsonObject) -> None:
        """Raise `ValueError` if a class lacks one of the vectors, or if multi-vectors have no name.

        The server would reject the rows too, but only after auto-schema has added their properties.
        """
        first = self.first()
        if has_token_vectors(first.get(UNNAMED)):
            names = describe_vectors(definition) if definition.get("vectorConfig") else ""
            raise ValueError(
                'multi-vectors need a name: pass them as vector={"name": ...}, '
                f"for a new class or one with a multi-vector of that name. {names}".rstrip()
            )
        known = vectors_by_name(definition).keys()
        accepted = set(known)
        if UNNAMED in known:
            accepted.add(DEFAULT_VECTOR)
        if len(known) == 1 or DEFAULT_VECTOR in known:
            accepted.add(UNNAMED)
        unknown = [name for name, vector in first.items() if vector is not None and name not in accepted]
        if known and unknown:
            lacking = f"vector named {unknown[0]!r}" if unknown[0] else "unnamed vector"
            raise ValueError(
                f"{definition['class']} has no {lacking}. "
                f'In vector={{"name": ...}}, use the names that the class has. {describe_vectors(definition)}'
            )

    def check_count(self, rows: int, *, is_complete: bool = True) -> None:
        """Raise `ValueError` unless there is one vector for each row. Without `is_complete`, more rows may follow."""
        if self.by_name and (rows > self.count or (is_complete and rows < self.count)):
            found = f"{rows:,}" if is_complete else f"at least {rows:,}"
            raise ValueError(
                f"the number of vectors is {self.count:,}, and the number of rows is {found}: "
                "vector must have one vector for each row, in the same order. Use None for a row without a vector"
            )


def text_column(
    embed: Embed, columns: Collection[str], properties: Mapping[str, str | None], in_python: Mapping[str, str]
) -> str:
    """Return the column that an `Embed` names, by its own name or by that of its property. Raises `ValueError`.

    If `rename` makes these two different columns, a string means the column, and a typed property means the property.
    A string can also be a Python name. `in_python` maps those to the server's names, which the row of a model has.
    """
    name = str(text_name(embed))
    if isinstance(embed.text, str) and name in columns:
        return name
    found = next((each for each in columns if properties.get(each) == name), name)
    if found not in columns and isinstance(embed.text, str):
        found = ColumnFinder(columns, in_python).find(name)
    if found not in columns:
        shown = ", ".join(map(str, columns))
        raise ValueError(f"Embed names {name!r}, which is not among the columns: {shown}")
    return found


def has_token_vectors(value: Any) -> bool:
    """Return True for a multi-vector, which may be a nested list, an array or the text of a cell."""
    if isinstance(value, str):
        return value.replace(" ", "").startswith("[[")
    if hasattr(value, "shape"):
        return sum(size > 1 for size in value.shape) > 1
    return hasattr(value, "__getitem__") and any(hasattr(row, "__len__") for row in list(value)[:1])


def _vector_in(item: Any) -> Any:
    """Convert an item of a list or a series to a vector. Return None if it is missing.

    pandas has NaN or NA for a missing vector, and an array of arrays for a multi-vector.
    """
    if is_blank(item):
        return None
    holds_objects = getattr(getattr(item, "dtype", None), "kind", "") == "O"
    return list(item) if holds_objects else item


def _indexable(vectors: Any, name: str) -> Any:
    """Return a list or a matrix in a form whose items are its vectors. Arrays and tensors are not copied."""
    kind = type_name(vectors)
    if hasattr(vectors, "to_pylist"):  # Arrow
        vectors = vectors.to_pylist()
    elif hasattr(vectors, "to_numpy"):  # pandas and polars, whose index is not the position
        vectors = vectors.to_numpy()
    is_array = hasattr(vectors, "__array__") and bool(getattr(vectors, "shape", ()))
    if not is_array and (not isinstance(vectors, Sequence) or isinstance(vectors, (bytes, bytearray))):
        fix = ". For a generator, use list(...)" if hasattr(vectors, "__next__") else ""
        raise TypeError(
            f"{name} must be the name of a column, a list or a matrix with one vector for each row, a dict of those, "
            f"or a function of the row, {kind} was given{fix}"
        )
    items = cast("Any", vectors)
    if len(items) and not (_vector_in(items[0]) is None or is_mapping(items[0]) or _has_items(items[0])):
        raise TypeError(
            f"{name} must have one vector for each row, but its first item is {items[0]!r:.80}. "
            "For a single row, put its vector into a list"
        )
    if len(getattr(items, "shape", ())) < 2:
        _check_dimensions(items, name)
    return items


def _check_dimensions(vectors: Iterable[Any], name: str) -> None:
    """Raise `ValueError` if vectors differ in length. Multi-vectors and dicts of named vectors are not checked."""
    first_rows: dict[int, int] = {}
    for row, vector in enumerate(vectors):
        if _has_items(vector) and len(vector) not in first_rows and isinstance(next(iter(vector), None), Number):
            first_rows[len(vector)] = row
        if len(first_rows) > 1:
            found = " and ".join(f"{name}[{first}] has {length:,}" for length, first in first_rows.items())
            raise ValueError(f"all vectors must have the same dimensions, but {found}. Use one model for all rows")


def _has_items(value: Any) -> bool:
    """Return True for a sequence or an array, and False for a string, a number or an array without axes."""
    if hasattr(value, "shape"):
        return bool(value.shape)
    return hasattr(value, "__len__") and not isinstance(value, (str, bytes))
