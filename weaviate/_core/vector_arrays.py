"""Vectors as arrays of numpy, for `Config(vectors="numpy")`, and as parts of a table."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

import orjson

from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from weaviate.types import JsonObject


def as_array(vector: Any) -> Any:
    """Return numbers or packed 32-bit floats as a float32 array that can be changed. None stays None.

    A multi-vector, which is a list of either, gets two dimensions.
    """
    import numpy as np

    if isinstance(vector, bytes):
        return np.frombuffer(vector, "<f4").astype(np.float32)
    if is_list(vector) and vector and isinstance(vector[0], bytes):
        return as_array(b"".join(vector)).reshape(len(vector), -1)
    return None if vector is None else np.asarray(vector, np.float32)


def with_arrays(item: JsonObject) -> JsonObject:
    """Return an object of the REST API with its vectors as arrays."""
    arrays: JsonObject = {}
    if "vector" in item:
        arrays["vector"] = as_array(item["vector"])
    if named := item.get("vectors"):
        arrays["vectors"] = {name: as_array(vector) for name, vector in named.items()}
    return item | arrays


def with_lists(value: Any) -> Any:
    """Return JSON that may contain arrays with lists in their place, which can be compared and encoded."""
    if is_object(value):
        return {key: with_lists(item) for key, item in value.items()}
    if is_list(value):
        return value if value and isinstance(value[0], float) else [with_lists(item) for item in value]
    return value.tolist() if hasattr(value, "tolist") else value


class ColumnVector:
    """A vector of a table: 32-bit floats, all finite."""

    __slots__ = ("_floats",)

    def __init__(self, floats: memoryview) -> None:
        self._floats = floats

    def packed(self) -> bytes:
        """Return the vector as messages have it."""
        return self._floats.tobytes()

    def json(self) -> bytes:
        """Return the vector as the REST API has it."""
        import numpy as np

        return orjson.dumps(np.frombuffer(self._floats, "<f4"), option=orjson.OPT_SERIALIZE_NUMPY)

    def tolist(self) -> list[float]:
        """Return the numbers."""
        return cast("list[float]", self._floats.tolist())
