"""Find stored objects that lack a required property, for `verify`, `schema.ensure` and the plans of `schema.apply`.

Only reading all objects could prove that none does. So the first objects are read, which come in the order of their
uuids and are a fair sample. Numbers and dates are also counted, because a sort by them loses objects in silence.
"""

import logging
from collections.abc import Mapping, Sequence
from typing import Any

from weaviate._core.arguments import count_text
from weaviate._core.definitions import data_type_of, has_any_index, properties_by_name
from weaviate._query.conditions import VALUE_KEYS, has_any_value
from weaviate._query.query_api import QueryApi
from weaviate._server.objects import Pager
from weaviate._server.schema_calls import active_tenants
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import JsonObject, is_list, is_object

_SAMPLE = 100
_MOST_TENANTS = 10

LOG = logging.getLogger("weaviate")


class MissingValues:
    """The search for objects of one stored class that lack a required property.

    `paths` has the required properties, such as "title" and "details.isbn". `renames` maps stored paths to the names
    that a migration gives them. A class or tenant with more than `count_up_to` objects is only sampled.
    """

    def __init__(
        self,
        stored: JsonObject,
        paths: Sequence[str],
        renames: Mapping[str, str] | None = None,
        count_up_to: int | None = None,
    ) -> None:
        self._stored = stored
        self._paths = paths
        self._renames = renames or {}
        self._count_up_to = count_up_to
        self._found: dict[str, str] = {}

    def describe(self, connection: BaseConnection, name: str) -> Flow[list[str]]:
        """Return a message for each property that objects lack. `name` is the name of the class in programs.

        If the objects can't be read, that is only logged: the right to read or change a schema must be enough.
        """
        if not self._paths:
            return []
        try:
            for tenant in (yield from active_tenants(self._stored))[:_MOST_TENANTS]:
                if (yield from self._sample(tenant)):
                    yield from self._count(QueryApi(connection), tenant)
        except WeaviateBaseError as error:
            LOG.warning("The objects of %s could not be checked for required properties: %s", name, error)
        return [
            f"{name}.{path} is required, but {self._found[path]}. Give such objects a value with batch.update_objects, "
            "or generate the module with a --required that leaves the property out"
            for path in self._paths
            if path in self._found
        ]

    def _sample(self, tenant: str | None) -> Flow[bool]:
        """Check the first objects. Return True if there are any."""
        objects = yield from Pager(self._stored["class"], tenant, _SAMPLE).next_page()
        for item in objects:
            values = self._renamed(item.get("properties") or {})
            for path in self._paths:
                if _lacks(values, path.split(".")):
                    self._found.setdefault(path, f"stored objects lack it, such as {item['id']}{_in(tenant)}")
        return bool(objects)

    def _count(self, api: QueryApi, tenant: str | None) -> Flow[None]:
        """Compare the number of all objects with the number of those that have each number or date."""
        name = self._stored["class"]
        filters = {path: where for path in self._paths if path not in self._found and (where := self._with_value(path))}
        if not filters:
            return
        total = yield from api.count(name, tenant, None)
        if self._count_up_to is not None and total > self._count_up_to:
            return
        for path, where in filters.items():
            with_value = yield from api.count(name, tenant, where, as_written=True)
            if with_value < total:  # objects may have been deleted in between
                total = min(total, (yield from api.count(name, tenant, None)))
            if with_value < total:
                self._found[path] = f"it is missing in {count_text(total - with_value, 'stored object')}{_in(tenant)}"

    def _with_value(self, path: str) -> JsonObject | None:
        """Return a filter for the objects that have a property, if that is a number or a date with an index."""
        stored = properties_by_name(self._stored)
        sources = [name for name in stored if self._renames.get(name, name) == path]
        if len(sources) != 1:
            return None
        item = stored[sources[0]]
        data_type = data_type_of(item)
        if data_type not in VALUE_KEYS or not has_any_index(item):
            return None
        return has_any_value(item["name"], data_type)

    def _renamed(self, value: Any, prefix: str = "") -> Any:
        """Return a stored value with the names that its properties have after the migration."""
        if self._renames and is_list(value):
            return [self._renamed(item, prefix) for item in value]
        if self._renames and is_object(value):
            return {
                self._renames.get(prefix + key, key): self._renamed(item, f"{prefix}{key}.")
                for key, item in value.items()
                if item is not None
            }
        return value


def _lacks(value: Any, steps: Sequence[str]) -> bool:
    """Return True if an object lacks the last step of a path. A nested object that is absent lacks nothing."""
    if is_list(value):
        return any(_lacks(item, steps) for item in value)
    if not is_object(value):
        return False
    return _lacks(value.get(steps[0]), steps[1:]) if steps[1:] else value.get(steps[0]) is None


def _in(tenant: str | None) -> str:
    return "" if tenant is None else f" in the tenant {tenant}"
