"""Corrections of the server's OpenAPI document, for properties that servers send but do not describe.

If a correction no longer fits the document, the run stops: remove the correction or change it.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from weaviate_codegen.errors import CodegenError, pointer

Json = dict[str, Any]


@dataclass(frozen=True, slots=True)
class AddProperty:
    """A correction that adds a missing property to a schema, for server version `since` and later.

    `why` documents the entry. No code reads it.
    """

    schema: str
    name: str
    value: Mapping[str, Any]
    since: tuple[int, int, int]
    why: str

    def apply(self, document: Json) -> None:
        """Add the property. Raises an error if the schema is missing or already has it."""
        at = pointer("/components/schemas", self.schema, "properties")
        properties: Json | None = document["components"]["schemas"].get(self.schema, {}).get("properties")
        if properties is None or self.name in properties:
            state = "is missing" if properties is None else f"already has the property {self.name!r}"
            raise CodegenError(
                f"{self.schema} {state}: remove or change the correction that adds it, in rest/patches.py", at
            )
        properties[self.name] = dict(self.value)


PATCHES = (
    AddProperty(
        "ErrorResponse",
        "code",
        {"type": "integer"},
        since=(1, 0, 0),
        why="errors 401 and 422 that come from the HTTP layer have a code and a message",
    ),
    AddProperty("ErrorResponse", "message", {"type": "string"}, since=(1, 0, 0), why="see `code`"),
    AddProperty(
        "ReplicationConfig",
        "asyncEnabled",
        {"type": "boolean"},
        since=(1, 38, 0),
        why="removed from the document in 1.38, but still sent with every class for older clients",
    ),
)


def apply(document: Json, *, strict: bool = True) -> None:
    """Apply the corrections for the document's server version, in place.

    With `strict`, a correction that no longer fits raises an error. Otherwise it is skipped, because users of an
    installed package can't change `PATCHES`.
    """
    version: str = document["info"]["version"]
    release, _, stage = version.partition("-")
    numbers = tuple(int(number) for number in release.split(".")[:3] if number.isdigit())
    for patch in PATCHES:
        if numbers > patch.since or (numbers == patch.since and not stage):
            try:
                patch.apply(document)
            except CodegenError:
                if strict:
                    raise
