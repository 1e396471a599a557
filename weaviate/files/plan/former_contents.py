"""Rebuilds the content from which version 0.23.0 derived the uuid of a row, where that differs from today's content.

An import with `uuid="content"` looks that uuid up too, so that a row replaces the object that it gave then.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import omit
from weaviate.files.values.cell_formats import ShownCell

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping

    from weaviate.files.plan.content_uuids import ContentUuids
    from weaviate.files.plan.import_plan import ImportPlan
    from weaviate.types import JsonObject


class FormerUuid(str):  # noqa: SLOT000 - strings can't have slots
    """The uuid of a former content. `unhashed` are the properties of the row that this content lacks.

    Rows that differ only in these properties had the same uuid, so its object may belong to another row by now.
    """

    unhashed: Collection[str]


class FormerContents:
    """Knows the three kinds of values that 0.23.0 did not hash as they are read today.

    * A merged cell of a sheet was empty, except in its first row.
    * A number in a format such as 00000 had no leading zeros.
    * A column was left out if `columns` listed only its property: `water_level` for `waterLevel`.

    `properties`: the name of the property of each column.
    """

    def __init__(self, plan: ImportPlan, properties: Mapping[str, str | None], uuids: ContentUuids) -> None:
        self._is_sheet = plan.source.is_sheet
        self._properties = {key: place for place, key in uuids.hashed_names.items()}
        self._keys = {name: uuids.hashed_names.get(place, place) for name, place in properties.items() if place}
        self._left_out = [key for name, key in self._keys.items() if plan.names.is_property_listed(name)]

    def of(self, row: JsonObject, content: JsonObject) -> JsonObject | None:
        """Return the former content of a row, or None if it equals `content`, which is today's."""
        if not (self._is_sheet or self._left_out):
            return None
        former = omit(content, *self._left_out)
        for name, key in self._keys.items():
            cell = row.get(name)
            if not isinstance(cell, ShownCell):
                continue
            if not cell.saved:
                former.pop(key, None)
            elif isinstance(former.get(key), str):
                former[key] = cell.saved
        return None if former == content else former

    def marked(self, uuids: Iterable[str], former: JsonObject, content: JsonObject) -> list[FormerUuid]:
        """Return the uuids of a former content, each with the properties that only today's `content` has."""
        unhashed = [self._properties.get(key, key) for key in content.keys() - former.keys()]
        marked = list(map(FormerUuid, uuids))
        for uuid in marked:
            uuid.unhashed = unhashed
        return marked
