"""Properties that hold a value, or a list of values."""

from __future__ import annotations

import datetime
import uuid
from typing import TYPE_CHECKING, Any, Generic, TypeVar, overload

from weaviate.classes.expressions import (
    BooleanExpression,
    Comparable,
    DateExpression,
    GeoExpression,
    IntExpression,
    ListExpression,
    NumberExpression,
    PhoneExpression,
    Selectable,
    TextExpression,
)
from weaviate.classes.property import (
    BLOB,
    BOOLEAN,
    DATE,
    GEO,
    INT,
    NUMBER,
    PHONE,
    TEXT,
    UUID,
    GeoCoordinates,
    MutableProperty,
    PhoneNumber,
    TypedProperty,
)

if TYPE_CHECKING:
    from weaviate.classes.expressions import R
    from weaviate.classes.record import M, Record
    from weaviate.classes.relations import Path
    from weaviate.types import SequenceNotStr

V = TypeVar("V")
I = TypeVar("I")  # noqa: E741


class Text(TypedProperty):
    """A text."""

    data_type = "text"
    expression_type = TextExpression
    codec = TEXT

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> TextExpression[M]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> TextExpression[R]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> str | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: str | None, /) -> None: ...


class Int(TypedProperty):
    """An int. Queries return None for one that needs more than 32 bits, `get_by_id` and `iterate` return its value."""

    data_type = "int"
    expression_type = IntExpression
    codec = INT

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> IntExpression[M]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> IntExpression[R]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> int | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: int | None, /) -> None: ...


class Number(TypedProperty):
    """A float."""

    data_type = "number"
    expression_type = NumberExpression
    codec = NUMBER

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> NumberExpression[M]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> NumberExpression[R]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> float | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: float | None, /) -> None: ...


class Boolean(TypedProperty):
    """A bool."""

    data_type = "boolean"
    expression_type = BooleanExpression
    codec = BOOLEAN

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> BooleanExpression[M]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> BooleanExpression[R]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> bool | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: bool | None, /) -> None: ...


class Date(TypedProperty):
    """A datetime with a time zone."""

    data_type = "date"
    expression_type = DateExpression
    codec = DATE

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> DateExpression[M]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> DateExpression[R]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> datetime.datetime | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: datetime.datetime | None, /) -> None: ...


class Uuid(TypedProperty):
    """A UUID."""

    data_type = "uuid"
    expression_type = Comparable
    codec = UUID

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> Comparable[M, uuid.UUID | str]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> Comparable[R, uuid.UUID | str]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> uuid.UUID | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: uuid.UUID | str | None, /) -> None: ...


class Blob(TypedProperty):
    """Bytes, which servers store as base64 text."""

    data_type = "blob"
    expression_type = Selectable
    codec = BLOB

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> Selectable[M]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> Selectable[R]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> bytes | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: bytes | None, /) -> None: ...


class BlobHash(Text):
    """Bytes of which servers store only a hash. Written as base64 text, read as the hash."""

    data_type = "blobHash"


class Geo(TypedProperty):
    """Geographic coordinates."""

    data_type = "geoCoordinates"
    expression_type = GeoExpression
    codec = GEO

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> GeoExpression[M]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> GeoExpression[R]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> GeoCoordinates | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: GeoCoordinates | None, /) -> None: ...


class Phone(TypedProperty):
    """A phone number."""

    data_type = "phoneNumber"
    expression_type = PhoneExpression
    codec = PHONE

    def payload(self, raw: Any) -> Any:
        """Return the number without what the server filled in."""
        return PhoneNumber.from_dict(raw).to_dict()

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> PhoneExpression[M]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> PhoneExpression[R]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> PhoneNumber | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: PhoneNumber | None, /) -> None: ...


class ListProperty(MutableProperty, Generic[V, I]):
    """A list. Values of type `V` are read, those of type `I` can be written."""

    expression_type = ListExpression

    def encode(self, value: Any) -> Any:
        """Return the JSON for a list."""
        expected = f"a list of {self.codec.expected}"
        items = self.items(value, expected)
        raw = [self.codec.encode(item) for item in items]
        if None in raw:
            raise self.wrong_type(items[raw.index(None)], expected)
        return raw

    def decode(self, raw: Any, *, complete: bool) -> Any:  # noqa: ARG002 - only nested objects use it
        """Return a list of Python values."""
        if None in raw:
            raise ValueError(
                f"{self.owner}.{self.attribute} has an int of more than 32 bits, which queries return as null: "
                "read the object with get_by_id"
            )
        decode = self.codec.decode
        return list(raw) if decode is None else [decode(item) for item in raw]

    if TYPE_CHECKING:

        @overload
        def __get__(self, instance: None, owner: type[M], /) -> ListExpression[M, I]: ...
        @overload
        def __get__(self, instance: Path[R], owner: object, /) -> ListExpression[R, I]: ...
        @overload
        def __get__(self, instance: Record, owner: object, /) -> list[V] | None: ...
        def __get__(self, instance: Any, owner: object, /) -> Any: ...
        def __set__(self, instance: Record, value: SequenceNotStr[I] | None, /) -> None: ...


class TextList(ListProperty[str, str]):
    """A list of texts."""

    data_type = "text[]"
    codec = TEXT


class IntList(ListProperty[int, int]):
    """A list of ints."""

    data_type = "int[]"
    codec = INT


class NumberList(ListProperty[float, float]):
    """A list of floats."""

    data_type = "number[]"
    codec = NUMBER


class BooleanList(ListProperty[bool, bool]):
    """A list of bools."""

    data_type = "boolean[]"
    codec = BOOLEAN


class DateList(ListProperty[datetime.datetime, datetime.datetime]):
    """A list of datetimes with time zones."""

    data_type = "date[]"
    codec = DATE


class UuidList(ListProperty[uuid.UUID, "uuid.UUID | str"]):
    """A list of UUIDs."""

    data_type = "uuid[]"
    codec = UUID
