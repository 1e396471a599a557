"""Chooses the computed fields of pydantic models that become columns of an update."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import properties_by_name
from weaviate._server.embed import text_names
from weaviate.data.computed_fields import computed_columns, takes_computed
from weaviate.files.values.column_names import ColumnNames

if TYPE_CHECKING:
    from weaviate._server.catalog import ClassLookUp
    from weaviate.files.sources.import_request import ImportRequest


class ComputedColumns:
    """The computed fields in the rows of an update without `upsert`. An upsert's rows have all of them."""

    def __init__(self, request: ImportRequest, found: ClassLookUp) -> None:
        self._request = request
        self._found = found
        self._class_name = request.given_class or request.class_name
        self._is_used: dict[str, bool] = {}

    def fields_of(self, item: object) -> list[str]:
        """Return the computed fields that the row of a model needs. The others may be costly, or raise."""
        columns = computed_columns(item, self._class_name)
        for column in columns.values():
            if column not in self._is_used:
                self._is_used[column] = self._has_use(column)
        return [name for name, column in columns.items() if self._is_used[column]]

    def would_add_property(self, column: str, property_: str | None) -> bool:
        """Return True if a column comes from a computed field, and the class lacks its property."""
        is_computed = self._is_used.get(column.partition(".")[0], False)
        return is_computed and not takes_computed(property_, self._class_name, self._found)

    def _has_use(self, column: str) -> bool:
        """Return True if a column has a property, may hold vectors, or is named by an option other than `uuid`."""
        request = self._request
        roles = request.roles
        names = ColumnNames([column], properties_by_name(self._found.definition or {}), roles, is_file=False)
        if names.vectors_of(column) or (column == "vectors" and request.vector is None):
            return True
        texts = [name for embed in request.given_vectors.embeds.values() for name in text_names(embed)]
        paths = [*texts, *(name for name in roles.all_columns() if name != roles.uuid)]
        named = [str(path).partition(".")[0] for path in paths]
        if any(roles.column_for(name, [column]) == column for name in named):
            return True
        return takes_computed(names.property_of(column), self._class_name, self._found)
