"""Derives the uuids of `uuid="content"` from the class, the tenant and the properties of a row."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.arguments import PROPERTY_NAME
from weaviate._core.uuids import derived_uuid
from weaviate.connect.encoding import encode_json
from weaviate.files.values.column_names import EXTRA_COLUMN, property_name

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate.files.plan.import_plan import ImportPlan
    from weaviate.types import JsonObject


class ContentUuids:
    """Derives uuids from the content of rows. The content is the dict of properties that is hashed.

    These uuids must never change, because a repeated import relies on them to avoid duplicates.
    `properties`: the name of the property of each column.
    """

    def __init__(self, plan: ImportPlan, properties: Mapping[str, str | None]) -> None:
        self._is_file = plan.source.is_file
        self._properties = properties
        self._class_name = plan.request.class_name
        self._tenant = plan.request.tenant
        row_names = plan.request.row_names
        self._references = row_names.references if row_names else set[str]()
        self.hashed_names = hashed_names(properties, is_file=self._is_file)

    def content(self, row: JsonObject, values: JsonObject, *, is_converted: bool) -> JsonObject:
        """Return the dict to hash for a row.

        For a file, the dict has the converted `values`. For other sources, it has the property values as the user gave
        them in `row`. `is_converted` is False if `values` is known to have the same values as `row`.
        """
        content = values
        if is_converted and not self._is_file:
            places = self._properties.items()
            content = {place: row[name] for name, place in places if place and row.get(name) is not None}
        if EXTRA_COLUMN in row:
            content = content | {name: value for name, value in row[EXTRA_COLUMN].items() if value is not None}
        if self._references:
            from weaviate.classes.dict_values import with_target_uuids

            content = content | {name: with_target_uuids(content[name]) for name in self._references & content.keys()}
        if not self.hashed_names:
            return content
        return {self.hashed_names.get(place, place): value for place, value in content.items()}

    def uuid(self, content: JsonObject, class_name: str | None = None) -> str:
        """Return the uuid for this content in the import's tenant. `class_name` replaces the import's class name.

        The order of the keys does not matter. Raises `TypeError` or `ValueError` if the content is not valid JSON.
        """
        try:
            text = encode_json(sorted(content.items()), "properties").decode()
        except (TypeError, ValueError):
            encode_json(content, "properties")  # raises the same error, but with the name of the property
            raise
        return derived_uuid(text, f"{class_name or self._class_name}/{self._tenant or ''}/")


def hashed_names(properties: Mapping[str, str | None], *, is_file: bool) -> dict[str, str]:
    """Map each property that is hashed under the name of its column, instead of its own name, to that column.

    For example, the column `Title` is stored as `title` but hashed as `Title`, as in all released versions.
    This applies to columns whose names are valid property names. For a file, it applies only if column and property
    differ in the case of the first letter.
    `properties`: the name of the property of each column.
    """
    return {
        place: name
        for name, place in properties.items()
        if place and place != name and PROPERTY_NAME.fullmatch(name) and (not is_file or property_name(name) == place)
    }
