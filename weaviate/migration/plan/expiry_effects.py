"""Describe a new or shorter time to live in a plan: its duration, and how many stored objects expire at once."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta

from weaviate._core.arguments import count_text, release_numbers
from weaviate._core.definitions import has_any_index, has_tenants, properties_by_name, section
from weaviate._core.server_faults import NO_TIME_TO_LIVE
from weaviate._core.time_to_live import TimeToLive
from weaviate._query.conditions import combined
from weaviate._query.query_api import QueryApi
from weaviate._server import schema_calls
from weaviate._server.catalog import Inventory, read_meta
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.migration.checks.role_checks import read_permissions
from weaviate.migration.definitions.class_comparison import compare_class
from weaviate.migration.definitions.wanted_schema import WantedClass
from weaviate.migration.migration_plan import LOG, ClassPlan
from weaviate.types import JsonObject

_LONGEST = timedelta(days=200 * 365)
"""The longest duration for which objects are counted. Servers compare dates wrongly before 1678 and after 2261."""

_TOO_LONG = "the duration is too long for the server's dates"


@dataclass
class _Count:
    """The number of objects that are known to expire at once. `omissions` has the reasons why there may be more."""

    objects: int = 0
    omissions: list[str] = field(default_factory=list[str])

    def __str__(self) -> str:
        if not self.omissions:
            if not self.objects:
                return "No stored object expires at once."
            return f"The server deletes {count_text(self.objects, 'stored object')} at once."
        reasons = ", and ".join(self.omissions)
        if not self.objects:
            return f"The number of stored objects that expire at once is unknown: {reasons}."
        return f"The server deletes at least {count_text(self.objects, 'stored object')} at once: {reasons}."


def with_expiry(
    connection: BaseConnection, plan: ClassPlan, wanted: WantedClass, inventory: Inventory
) -> Flow[ClassPlan]:
    """Return the plan with an effect for a time to live that is new or shorter, or counts from another date.

    Any other plan is returned as it is, without a request.
    """
    stored = inventory.classes.get(plan.stored_as)
    new = TimeToLive.of(compare_class(wanted, stored, inventory.version).definition if stored else wanted.definition)
    if new is None:
        return plan
    text = f"Each object expires {new}."
    if stored is None:
        return replace(plan, effects=(*plan.effects, text))
    sources = _sources(new, stored, wanted.renames)
    if _is_no_shorter(new, stored, sources) or NO_TIME_TO_LIVE.is_in(inventory.version):
        return plan
    count = _Count()
    if plan.order and new.is_by_timestamp and new.is_too_long:
        count.omissions.append(_TOO_LONG)
        text += f" {count}"
    elif plan.order and new.is_by_timestamp:
        text += " No stored object expires at once, because the time counts from its copy."
    else:
        count = yield from _count_expired(connection, stored, sources, new.seconds, inventory.version)
        text += f" {count}"
    return replace(
        plan, effects=(*plan.effects, text), expiring_objects=None if count.omissions else count.objects, expiry=text
    )


def describe_expiry_of_update(connection: BaseConnection, stored: JsonObject, new: TimeToLive) -> Flow[str | None]:
    """Describe the objects that may expire at once if an update gives a class this time to live, or return None."""
    sources = _sources(new, stored, {})
    # The server rejects an update whose date it can't filter by, and its error says what is missing.
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/schema/class.go#L554
    if _is_no_shorter(new, stored, sources) or any(_why_no_filter(stored, source) for source in sources):
        return None
    version = connection.apis.release
    if NO_TIME_TO_LIVE.is_in(version):  # the server may have been upgraded since the client's start
        version = release_numbers((yield from read_meta())["version"])
    if NO_TIME_TO_LIVE.is_in(version):
        return None
    count = yield from _count_expired(connection, stored, sources, new.seconds, version)
    return f"Each object would expire {new}. {count}" if count.objects or count.omissions else None


def _is_no_shorter(new: TimeToLive, stored: JsonObject, sources: list[str]) -> bool:
    """Return True if a class has a time to live already, and no object expires earlier under the `new` one."""
    old = TimeToLive.of(stored)
    if old is None or sources != [old.start]:
        return False
    return new == old or (new.seconds >= old.seconds and not new.is_too_long)


def _sources(ttl: TimeToLive, stored: JsonObject, renames: Mapping[str, str]) -> list[str]:
    """Return the timestamp, or the stored properties, that have the dates from which a time to live will count."""
    if ttl.is_by_timestamp:
        return [ttl.start]
    return [name for name in properties_by_name(stored) if renames.get(name, name) == ttl.start]


def _count_expired(
    connection: BaseConnection, stored: JsonObject, sources: list[str], seconds: int, version: tuple[int, ...]
) -> Flow[_Count]:
    """Count the objects whose date in one of the `sources` is at least `seconds` old. Skip inactive tenants."""
    name = stored["class"]
    count = _Count(omissions=[reason for source in sources if (reason := _why_no_filter(stored, source))])
    if abs(seconds) > _LONGEST.total_seconds():
        count.omissions.append(_TOO_LONG)
    if count.omissions or not sources:  # no object has a value for a new property
        return count
    # The server's own filter: https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/index_objects_ttl.go
    latest = (datetime.now(UTC) - timedelta(seconds=seconds)).isoformat()
    filters = [{"path": [source], "operator": "LessThanEqual", "valueDate": latest} for source in sources]
    where = filters[0] if len(filters) == 1 else combined("Or", *filters)
    try:
        for tenant in (yield from _tenants_to_count(stored, count, version)):
            # The expiry has the server's bugs, so the count must have them too.
            count.objects += yield from QueryApi(connection).count(name, tenant, where, as_written=True)
    except WeaviateBaseError as error:
        LOG.info("The objects of %s that expire could not be counted: %s", name, error)
        count.omissions.append(f"the count failed ({error!s:.200})")
    return count


def _tenants_to_count(stored: JsonObject, count: _Count, version: tuple[int, ...]) -> Flow[list[str | None]]:
    """Return the active tenants, or `[None]` for a class without tenants. Note in `count` if some are left out."""
    if not has_tenants(stored):
        return [None]
    tenants = yield from schema_calls.read_tenants(stored)
    active: list[str | None] = [name for name, status in tenants.items() if status == "HOT"]
    if inactive := len(tenants) - len(active):
        count.omissions.append(f"the count leaves out {count_text(inactive, 'inactive tenant')}")
    if (yield from read_permissions(version)).may_miss_tenants(stored["class"]):
        count.omissions.append("you may not read all tenants")
    return active


def _why_no_filter(stored: JsonObject, source: str) -> str | None:
    """Return the reason why a class can't be filtered by the dates of a property or timestamp, or None."""
    item = properties_by_name(stored).get(source)
    if item is None:
        return (
            None if section(stored, "invertedIndexConfig").get("indexTimestamps") else "the class lacks indexTimestamps"
        )
    if item["dataType"] != ["date"]:
        return f"{source} is not stored as a date"
    return None if has_any_index(item) else f"{source} has no index"
