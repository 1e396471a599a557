"""v3's classes for filters and searches, their constants, and the builder base class `GraphQL`.

Each class checks its content when it is made, and `str()` returns its text in a query.
"""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from copy import deepcopy
from enum import Enum
from typing import Any

from weaviate.gql import searches
from weaviate.gql.argument_checker import WHERE_OPERATORS, checked_mapping, default_checker
from weaviate.gql.builder import GraphQL
from weaviate.gql.document import argument_node, print_node
from weaviate.gql.searches import argument_text
from weaviate.gql.where import VALUE_KEYS, where_node
from weaviate.types import AnyDict
from weaviate.warnings import Warnings

__all__ = [
    "ALL_VALUE_TYPES",
    "VALUE_ARRAY_TYPES",
    "VALUE_LIST_TYPES",
    "VALUE_PRIMITIVE_TYPES",
    "VALUE_TYPES",
    "WHERE_OPERATORS",
    "Ask",
    "Filter",
    "GraphQL",
    "MediaType",
    "NearAudio",
    "NearDepth",
    "NearIMU",
    "NearImage",
    "NearMedia",
    "NearObject",
    "NearText",
    "NearThermal",
    "NearVector",
    "NearVideo",
    "Sort",
    "Where",
]

ALL_VALUE_TYPES = frozenset(VALUE_KEYS)
VALUE_ARRAY_TYPES = frozenset(key for key in VALUE_KEYS if key.endswith("Array"))
VALUE_LIST_TYPES = frozenset(key for key in VALUE_KEYS if key.endswith("List"))
VALUE_PRIMITIVE_TYPES = frozenset(VALUE_KEYS.values())
VALUE_TYPES = VALUE_ARRAY_TYPES | VALUE_PRIMITIVE_TYPES


class MediaType(Enum):
    """The type of media to search by."""

    IMAGE = "image"
    AUDIO = "audio"
    VIDEO = "video"
    THERMAL = "thermal"
    DEPTH = "depth"
    IMU = "imu"


_MEDIA_SEARCHES = {MediaType(key): search for search, key in searches.MEDIA_KEYS.items()}


class Filter(ABC):
    """The base of v3's classes that each represent one query argument, such as `where` or `nearText`."""

    def __init__(self, content: AnyDict) -> None:
        self._content: dict[str, Any] = deepcopy(dict(checked_mapping(content, type(self).__name__)))
        self._text = self._build()

    @property
    def content(self) -> dict[str, Any]:
        """A copy of the dict that was given."""
        return self._content

    def __str__(self) -> str:
        return self._text

    @abstractmethod
    def _build(self) -> str:
        """Check the content and return its text."""


class Where(Filter):
    """A filter: `{"path": ["wordCount"], "operator": "GreaterThan", "valueInt": 1000}` or `{"operator": "And", ...}`.

    >>> from weaviate.gql.filter import Where
    >>> print(Where({"path": ["title"], "operator": "Equal", "valueText": "Tides"}))
    where:{path:["title"] operator:Equal valueText:"Tides"}
    """

    def _build(self) -> str:
        return print_node(argument_node("where", where_node(self._content, default_checker())))


class NearText(Filter):
    """A search by meaning: `{"concepts": [...]}`."""

    def _build(self) -> str:
        return argument_text("nearText", searches.near_text_content(self._content))


class NearVector(Filter):
    """A search by vector: `{"vector": [...]}`."""

    def _build(self) -> str:
        return argument_text("nearVector", searches.near_vector_content(self._content))


class NearObject(Filter):
    """A search for objects similar to another one: `{"id": uuid}` or `{"beacon": ...}`."""

    def __init__(self, content: AnyDict, is_server_version_14: bool) -> None:
        super().__init__(content)
        if is_server_version_14 and searches.has_beacon_without_class(self._content):
            Warnings.beacon_without_class(self._content["beacon"])

    def _build(self) -> str:
        return argument_text("nearObject", searches.near_object_content(self._content))


class Ask(Filter):
    """A search for answers: `{"question": "..."}`."""

    def _build(self) -> str:
        return argument_text("ask", searches.ask_content(self._content))


class NearMedia(Filter):
    """A search by media in base64: `{"image": "..."}`."""

    def __init__(self, content: AnyDict, media_type: MediaType) -> None:
        self._media_type = media_type
        super().__init__(content)

    def _build(self) -> str:
        search = _MEDIA_SEARCHES[self._media_type]
        return argument_text(search, searches.near_media_content(self._content, search, encode=False))


class NearImage(NearMedia):
    """The `nearImage` argument of a query, which searches by an image in base64."""

    def __init__(self, content: AnyDict) -> None:
        super().__init__(content, MediaType.IMAGE)


class NearVideo(NearMedia):
    """The `nearVideo` argument of a query, which searches by a video in base64."""

    def __init__(self, content: AnyDict) -> None:
        super().__init__(content, MediaType.VIDEO)


class NearAudio(NearMedia):
    """The `nearAudio` argument of a query, which searches by audio in base64."""

    def __init__(self, content: AnyDict) -> None:
        super().__init__(content, MediaType.AUDIO)


class NearDepth(NearMedia):
    """The `nearDepth` argument of a query, which searches by a depth image in base64."""

    def __init__(self, content: AnyDict) -> None:
        super().__init__(content, MediaType.DEPTH)


class NearThermal(NearMedia):
    """The `nearThermal` argument of a query, which searches by a thermal image in base64."""

    def __init__(self, content: AnyDict) -> None:
        super().__init__(content, MediaType.THERMAL)


class NearIMU(NearMedia):
    """The `nearIMU` argument of a query, which searches by the data of a motion sensor in base64."""

    def __init__(self, content: AnyDict) -> None:
        super().__init__(content, MediaType.IMU)


class Sort(Filter):
    """The order of results: `{"path": ["title"], "order": "desc"}` or a list of these."""

    def __init__(self, content: AnyDict | Sequence[AnyDict]) -> None:
        super().__init__({"sort": searches.sort_content(content)})

    def add(self, content: AnyDict | Sequence[AnyDict]) -> None:
        """Add properties to sort by when objects are equal in the earlier sort properties."""
        super().__init__({"sort": [*self._content["sort"], *searches.sort_content(content)]})

    def _build(self) -> str:
        return argument_text("sort", self._content["sort"])
