"""Consent: a change that harms the stored objects of a class is refused until `accept` names the class and the harm.

A plan lists each harm without consent as an obstacle, so `schema.apply` stops before its first change.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from weaviate._core.arguments import class_name_of
from weaviate._core.definitions import (
    base_type_of,
    has_any_index,
    has_class_index,
    has_searchable_index,
    has_tenants,
    properties_by_name,
    section,
    vector_title,
    vectors_by_name,
)
from weaviate._core.marks import marked_alias
from weaviate._core.time_to_live import TimeToLive
from weaviate._query.query_api import QueryApi
from weaviate._server import schema_calls
from weaviate._server.catalog import Inventory
from weaviate._server.patience import may_pass
from weaviate._server.shard_check import ShardCheck
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.migration.checks.role_checks import read_own_permissions
from weaviate.migration.definitions.class_comparison import ClassDifference, compare_class
from weaviate.migration.definitions.wanted_schema import WantedClass
from weaviate.migration.migration_plan import RISKS, ApplyOptions, ClassPlan, accept_argument, checked_word
from weaviate.migration.objects.object_access import ObjectAccess
from weaviate.migration.plan.expiry_effects import describe_expiry_of_update
from weaviate.types import JsonObject

_FIRST_WITH_NESTED_FILTERS = (1, 38)


class _Harm(NamedTuple):
    """What a change does to stored objects. `name` is one of `HARMS`."""

    name: str
    text: str
    effect: str = ""
    """What the plan says once the harm is accepted, unless another of its effects says that."""


# The argument `accept`


def accepted_words(accept: Iterable[str], classes: Sequence[WantedClass]) -> frozenset[str]:
    """Validate the argument `accept`, and return its words, each harm with its class: "Order.expire" for "expire"."""
    words = [accept] if isinstance(accept, str) else accept
    return frozenset(_with_class(checked_word(word), classes) for word in words)


def _with_class(word: str, classes: Sequence[WantedClass]) -> str:
    if word in RISKS:
        return word
    owner, _, harm = word.rpartition(".")
    names = [each.name for each in classes]
    if not owner and len(names) == 1:
        return f"{names[0]}.{harm}"
    if not owner:
        raise ValueError(f"accept needs Class.{harm} in place of {word!r}: the wanted schema has {', '.join(names)}")
    owner = class_name_of(owner)
    if owner not in {*names, *(marked_alias(each.definition) for each in classes)}:
        raise ValueError(f"can't accept {word}: the wanted schema has no class {owner}, it has {', '.join(names)}")
    return f"{owner}.{harm}"


def _is_accepted(harm: _Harm, plan: ClassPlan, accept: frozenset[str]) -> bool:
    # A time to live starts again because the objects get new times, so consent to that covers the times.
    names = ("times", "ttl") if harm.name == "times" else (harm.name,)
    return any(f"{owner}.{name}" in accept for owner in (plan.name, plan.stored_as) for name in names)


# Refusals


def with_consent(
    connection: BaseConnection, plan: ClassPlan, wanted: WantedClass, inventory: Inventory, options: ApplyOptions
) -> Flow[ClassPlan]:
    """Return the plan with an effect for each accepted harm, and an obstacle for each other one.

    An empty class needs no consent. Neither does an interrupted switch: the old class is out of use already.
    """
    stored = inventory.classes.get(plan.stored_as)
    if stored is None or not plan or plan.is_switched:
        return plan
    difference = compare_class(wanted, stored, inventory.version)
    changes = [*_changed_texts(wanted, stored, difference.definition), *_skipped_vectors(stored, difference)]
    nested = dict(_changed_nested_texts(wanted, stored, difference.definition))
    if nested and (yield from _may_filter_nested(connection, stored, min(nested), inventory.version)):
        changes += nested.values()
    harms = list(_harms(plan, changes, difference, options))
    refused = [harm for harm in harms if not _is_accepted(harm, plan, options.accept)]
    is_counted = bool(plan.objects or plan.expiring_objects)
    if refused and not is_counted and not (yield from _may_have_objects(connection, stored, inventory.version)):
        return plan
    effects = [harm.effect for harm in harms if harm.effect and harm not in refused]
    obstacles = {f"{plan.name}.{harm.name}": harm.text for harm in refused}
    return replace(
        plan,
        effects=(*plan.effects, *effects),
        obstacles=(*plan.obstacles, *(f"{text} ({word})" for word, text in obstacles.items())),
        unaccepted=tuple(obstacles),
    )


def check_update(connection: BaseConnection, name: str, stored: JsonObject, changed: JsonObject) -> Flow[None]:
    """Raise `ValueError` if an update of the class `stored` to `changed` harms its objects."""
    if TimeToLive.of(changed) != TimeToLive.of(stored):
        yield from _check_expiry(connection, name, stored, changed)
    yield from _check_skip(connection, name, stored, changed)


def _check_skip(connection: BaseConnection, name: str, stored: JsonObject, changed: JsonObject) -> Flow[None]:
    """Raise `ValueError` if an update changes the setting `skip` of a vector index, and the class has objects.

    At its next start, the server would drop the index, or begin a new one without the stored objects.
    """
    old_vectors = vectors_by_name(stored)
    for vector, after in vectors_by_name(changed).items():
        if _is_skipped(after) == _is_skipped(old_vectors.get(vector, after)):
            continue
        if (yield from _may_have_objects(connection, stored, connection.apis.release)):
            consent = f", and {accept_argument([f'{name}.filters'])}" if _is_skipped(after) else ""
            raise ValueError(
                f"{name} was not changed. After an update of skip, searches by {vector_title(vector)} would miss the "
                f"stored objects. Make this change with client.schema.apply, which copies the class{consent}"
            )


def _check_expiry(connection: BaseConnection, name: str, stored: JsonObject, changed: JsonObject) -> Flow[None]:
    """Raise `ValueError` if an update of the class `stored` to `changed` may let its objects expire at once.

    `update_config` has v3's signature, without `accept`. So the error has the call of `schema.apply` that does it.
    """
    ttl = TimeToLive.of(changed)
    if ttl is None:
        return
    expiry = yield from describe_expiry_of_update(connection, stored, ttl)
    if expiry is None or not (yield from _may_have_objects(connection, stored, connection.apis.release)):
        return
    settings = section(changed, "objectTtlConfig") | {"defaultTtl": ttl.seconds}
    wanted = {"class": name, "objectTtlConfig": settings}
    raise ValueError(
        f"{name} was not changed. {expiry} defaultTtl is in seconds. If you mean that, set the time to live with "
        f"client.schema.apply({wanted!r}, {accept_argument([f'{name}.expire'])})"
    )


def _may_have_objects(connection: BaseConnection, stored: JsonObject, version: tuple[int, ...]) -> Flow[bool]:
    """Return True unless a class is proved to be empty. An inactive tenant is not read, and may have objects."""
    name = stored["class"]
    try:
        tenants = yield from schema_calls.read_tenants(stored)
        if any(status != "HOT" for status in tenants.values()):
            return True
        for tenant in tenants if has_tenants(stored) else [None]:
            access = ObjectAccess(stored, tenant, shards=ShardCheck(connection, name, tenant, stored))
            if (yield from access.next_page(vectors=False)):
                return True
        return has_tenants(stored) and (yield from read_own_permissions(version)).may_miss_tenants(name)
    except WeaviateBaseError as error:
        if may_pass(error):  # a job waits for the server, and plans again
            raise
        return True


# Harms


def _harms(plan: ClassPlan, changes: list[str], difference: ClassDifference, options: ApplyOptions) -> Iterator[_Harm]:
    """Yield each harm that a plan does to stored objects. `changes` describes how filters and searches change."""
    if plan.expiring_objects != 0:
        yield _Harm("expire", plan.expiry.removesuffix("."))
    is_saved = options.backup is not None or options.keep_old
    if plan.discarded_vectors and not is_saved:
        titles = " and ".join(map(vector_title, plan.discarded_vectors))
        yield _Harm("vectors", f"the values that you stored in {titles} are discarded, and no backup saves them")
    if changes:
        text = "; ".join(changes)
        yield _Harm("filters", text, effect=f"After the change, {text}.")
    if plan.order:
        yield from _new_times(difference.definition)


def _new_times(definition: JsonObject) -> Iterator[_Harm]:
    """Yield a harm if the new class uses creation or update times, because a copy gives each object new ones."""
    ttl = TimeToLive.of(definition)
    if ttl and ttl.is_by_timestamp:
        text = (
            f"the time to live (TTL) counts from {ttl.start}, which a copy sets anew, so objects would expire too "
            "late, unless it counts from a date property"
        )
        yield _Harm("ttl", text, effect="The time to live (TTL) of each object starts again.")
    elif has_class_index(definition, "indexTimestamps"):
        yield _Harm("times", "a copy sets the creation and update times anew, so filters by them match other objects")


def _changed_texts(wanted: WantedClass, old: JsonObject, new: JsonObject) -> Iterator[str]:
    """Describe each change of a text property that silently changes the results of filters or keyword searches."""
    old_properties = properties_by_name(old)
    new_properties = properties_by_name(new)
    for name, before in old_properties.items():
        new_name = wanted.renames.get(name, name)
        after = new_properties.get(new_name)
        is_merged = new_name != name and new_name in old_properties  # that property has its own turn
        if after is None or is_merged or base_type_of(after) != "text":
            continue
        if has_any_index(before) and has_any_index(after):  # without an index, a filter is an error
            yield from _changed_matching(name, before, after)
        if has_searchable_index(before) and not has_searchable_index(after):
            yield f"keyword searches leave out {name}"


def _changed_nested_texts(
    wanted: WantedClass, old: JsonObject, new: JsonObject, parent: str = ""
) -> Iterator[tuple[str, str]]:
    """Yield the path and the change of each nested text by which a filter would match other objects."""
    new_properties = properties_by_name(new)
    for name, before in properties_by_name(old).items():
        path = f"{parent}{name}"
        after = new_properties.get(wanted.renames.get(path, name))
        if after is None:
            continue
        yield from _changed_nested_texts(wanted, before, after, f"{path}.")
        if parent and (changes := list(_changed_matching(path, before, after))):
            yield path, "; ".join(changes)


def _may_filter_nested(
    connection: BaseConnection, stored: JsonObject, path: str, version: tuple[int, ...]
) -> Flow[bool]:
    """Return True if the server may allow filters on nested properties. Sends a query, since nothing else shows it."""
    if version < _FIRST_WITH_NESTED_FILTERS:
        return False
    where = {"path": [path], "operator": "Equal", "valueText": "probe"}
    try:
        yield from QueryApi(connection).count(stored["class"], None, where, as_written=True)
    except WeaviateBaseError as error:
        if may_pass(error):
            raise
        return "WEAVIATE_PREVIEW_NESTED_FILTERING" not in str(error)
    return True


def _changed_matching(name: str, before: JsonObject, after: JsonObject) -> Iterator[str]:
    tokenization = _tokenization(after)
    if tokenization not in {_tokenization(before), "field"}:
        yield f"filters and deletes compare {name} by its tokens ({tokenization}), and can match other objects"
    if _folds_accents(after) and not _folds_accents(before):
        yield f"filters and deletes ignore the accents in {name}, and can match more objects"


def _tokenization(item: JsonObject) -> str:
    """Return the tokenization that filters use for a property. It is "field" for all types other than text."""
    if base_type_of(item) != "text":
        return "field"
    return item.get("tokenization") or "word"


def _folds_accents(item: JsonObject) -> bool:
    return bool(section(item, "textAnalyzer").get("asciiFold"))


def _skipped_vectors(stored: JsonObject, difference: ClassDifference) -> Iterator[str]:
    """Yield a text for each stored vector that loses its index by the setting `skip`."""
    old_vectors = vectors_by_name(stored)
    for name, after in vectors_by_name(difference.definition).items():
        before = old_vectors.get(difference.kept_vectors.get(name, name))
        if before is not None and _is_skipped(after) and not _is_skipped(before):
            yield f"searches can't use {vector_title(name)}, which has no index"


def _is_skipped(vector: JsonObject) -> bool:
    return bool(section(vector, "vectorIndexConfig").get("skip"))
