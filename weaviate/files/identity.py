"""The uuids of imported objects."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any
from uuid import UUID

from weaviate.arguments import get_valid_uuid
from weaviate.connect.encoding import encode_json
from weaviate.util import generate_uuid5

if TYPE_CHECKING:
    from weaviate.types import JsonObject

_VARIANTS = dict(zip("0123456789abcdef", "89ab" * 4, strict=True))

CONTENT = "content"
"""The value of `uuid` that derives uuids from the objects."""


def random_uuid() -> str:
    """Return a random version 4 uuid, in half the time of `str(uuid.uuid4())`."""
    return _uuid4(os.urandom(16).hex())


def random_uuids(number: int) -> list[str]:
    """Return several random uuids."""
    digits = os.urandom(16 * number).hex()
    return [_uuid4(digits[start : start + 32]) for start in range(0, len(digits), 32)]


def _uuid4(digits: str) -> str:
    return f"{digits[:8]}-{digits[8:12]}-4{digits[13:16]}-{_VARIANTS[digits[16]]}{digits[17:20]}-{digits[20:]}"


def content_uuid(properties: JsonObject, class_name: str, tenant: str | None) -> str:
    """Return the same uuid for the same properties, class and tenant."""
    try:
        content = encode_json(sorted(properties.items()), "properties").decode()
    except (TypeError, ValueError):
        encode_json(properties, "properties")  # raises the same error with the name of the property
        raise
    return generate_uuid5(content, f"{class_name}/{tenant or ''}/")


def is_uuid(value: Any) -> bool:
    """Return True for everything that can be the uuid of an object."""
    if isinstance(value, UUID):
        return True
    try:
        return isinstance(value, str) and bool(get_valid_uuid(value.strip()))
    except ValueError:
        return False


def read_uuid(value: Any) -> str:
    """Return a value from a column of uuids. Raises `ValueError` if it is not a uuid."""
    if not is_uuid(value):
        raise ValueError("a uuid, as in the first row")
    return get_valid_uuid(value.strip() if isinstance(value, str) else value)
