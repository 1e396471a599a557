"""Compare a wanted class with a stored class, to find the changes, their costs, and the resulting definition."""

import math
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any, Literal, NamedTuple, cast

import orjson

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import (
    COMPUTED_SETTINGS,
    NEW_VECTOR,
    STOPWORDS,
    UNNAMED,
    VECTOR_KEYS,
    base_type_of,
    data_type_of,
    dropped_vectors,
    has_any_index,
    has_both_kinds,
    has_tenants,
    is_generated_description,
    module_of,
    module_settings,
    omit,
    properties_by_name,
    section,
    vector_title,
    vectors_by_name,
    with_vectors,
    without_dropped_vectors,
)
from weaviate._core.marks import with_marks
from weaviate._core.server_faults import FIRST_INDEX, has_change
from weaviate.migration.definitions.renames import (
    may_move,
    rename_hints,
    replacing_vectors,
    unclear_move,
    unused_rename_hints,
    wrong_renames,
)
from weaviate.migration.definitions.wanted_schema import WantedClass, fitted_to_type, vector_path
from weaviate.migration.migration_plan import Cost, SchemaChange
from weaviate.types import JsonObject, is_object

type _Path = tuple[str, ...]
type _CostOf = Callable[[_Path, Any, Any], Cost]

_FIRST_WITH_DESCRIPTION_UPDATES = ((1, 26, 18), (1, 27, 15), (1, 28, 9), (1, 29, 1))
"""https://github.com/weaviate/weaviate/blob/v1.27.27/usecases/schema/parser.go#L257"""

_FIRST_THAT_LOWERS_FACTOR = ((1, 31, 20), (1, 32, 17))
"""Before these releases, an update can only raise the replication factor. From them on, it can only lower it.

https://github.com/weaviate/weaviate/blob/v1.31.20/usecases/schema/class.go#L283-L290
"""

_FIRST_WITH_ADDED_VECTORS = (1, 31)
_FIRST_WITH_DERIVED_ASYNC = (1, 38)
"""From this version on, the server ignores a given `asyncEnabled`, and derives it from the replication factor.

https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/rest/restcompat/wrappers.go#L40
"""

_INDEX_FLAGS = frozenset({"indexNullState", "indexPropertyLength", "indexTimestamps"})
_OPTIONAL = (
    _INDEX_FLAGS
    | {"asyncConfig", "bm25", "description", "moduleConfig", "objectTtlConfig", "stopwordPresets"}
    | {"textAnalyzer", "vectorizer"}
)
"""The settings that the server reports only if they are set.

If any other setting is missing from a stored class, that version of the server does not support the setting.
"""

_FIXED_IN_INDEX = frozenset(
    {"bits", "cleanupIntervalSeconds", "distance", "efConstruction", "maxConnections", "multivector", "skip"}
    | {"centering", "replicas", "skipDefaultQuantization"}
)
_COMPRESSIONS = frozenset({"bq", "pq", "rq", "sq"})
_PROPERTY_INDEXES = frozenset({"indexFilterable", "indexRangeFilters", "indexSearchable", "tokenization"})
_WITHOUT_LENGTH = frozenset({"boolean", "date", "int", "number"})


class Mismatch(NamedTuple):
    """A setting, property or vector in which a stored class differs from the expected definition."""

    kind: Literal["value", "type", "unset", "missing property", "missing vector", "new property", "new vector"]
    place: str
    stored: Any = None
    expected: Any = None

    @property
    def text(self) -> str:
        """The difference in words, such as "title.tokenization is 'field', not 'word'"."""
        if self.expected is None:
            return f"{self.place} is {self.kind.split()[0]}"
        return f"{self.place} is {self.stored!r}, not {self.expected!r}"


@dataclass(frozen=True)
class ClassDifference:
    """The result of comparing a wanted class with a stored class.

    `definition` is the stored class with all changes applied. `kept_vectors` maps the new name of each vector whose
    values are copied to its old name. `hints` point out the changes that may be meant as renames.
    """

    changes: tuple[SchemaChange, ...]
    obstacles: tuple[str, ...]
    definition: JsonObject
    kept_vectors: dict[str, str]
    mismatches: tuple[Mismatch, ...]
    hints: tuple[str, ...]

    def taking(self, *costs: Cost) -> list[str]:
        """Return the descriptions of the changes that have one of these costs, such as "copy"."""
        return [change.text for change in self.changes if change.takes in costs]


def compare_class(
    wanted: WantedClass, stored: JsonObject, version: tuple[int, ...], *, in_place: bool = False
) -> ClassDifference:
    """Compare a wanted class with a stored class. Settings that `wanted` omits keep their stored values.

    `version` is the version of the server, which determines the cost of each change. `in_place` is True if the server
    can rebuild property indexes and drop named vectors without a copy.
    """
    return _ClassComparer(wanted, with_marks(stored, ()), version, in_place=in_place).compare()


def mismatches(expected: JsonObject, stored: JsonObject) -> tuple[Mismatch, ...]:
    """Return the differences between a stored class and the definition that it is expected to have."""
    return compare_class(WantedClass(expected, {}), stored, ()).mismatches


def without_unused_compressions(settings: JsonObject) -> JsonObject:
    """Return a definition in which each compression that is off has no further settings."""
    result = dict(settings)
    for key, value in settings.items():
        if is_object(value):
            is_unused = key in _COMPRESSIONS and value.get("enabled") is False
            result[key] = {"enabled": False} if is_unused else without_unused_compressions(value)
    return result


def vector_obstacles(vectors: Collection[str], version: tuple[int, ...]) -> Iterator[str]:
    """Yield an obstacle if a server of this version can't have a class with the vectors of these names."""
    if has_both_kinds(vectors) and version < _FIRST_WITH_ADDED_VECTORS:
        yield (
            "before Weaviate 1.31, a class with named vectors can't have vectorizer, vectorIndexType or "
            "vectorIndexConfig: move them into vectorConfig"
        )
    elif UNNAMED in vectors and DEFAULT_VECTOR in vectors:
        yield (
            "a class can't have both an unnamed vector and one named default: leave one out of the wanted class. "
            "If the server has that vector, also remove it with --drop, or move it with --rename"
        )


class _ClassComparer:
    """Merges a wanted class into a stored class, and records each change with its cost."""

    def __init__(self, wanted: WantedClass, stored: JsonObject, version: tuple[int, ...], *, in_place: bool) -> None:
        self._in_place = in_place
        self._mismatches: list[Mismatch] = []
        self._wanted = wanted
        self._stored = stored
        self._version = version
        self._changes: list[SchemaChange] = []
        self._obstacles: list[str] = []
        self._hints: list[str] = []
        self._kept_vectors: dict[str, str] = {}
        self._modules_with_new_input: set[str] = set()

    def compare(self) -> ClassDifference:
        stored = self._stored
        wanted = with_marks(without_dropped_vectors(self._wanted.definition), ())
        if stored.get("vectorizer") in section(wanted, "moduleConfig") and not wanted.get("vectorConfig"):
            wanted = {"vectorizer": stored["vectorizer"], **wanted}
        self._obstacles += wrong_renames(self._wanted, without_dropped_vectors(stored))
        properties = self._properties(stored, wanted, "")
        before = vectors_by_name(stored)
        dropped = dropped_vectors(stored)  # they are no difference, but an update in place must keep them
        vectors = dropped | self._vectors(omit(before, *dropped), vectors_by_name(wanted))
        old_modules = {module_of(vector) for vector in before.values()}
        new_modules = {module_of(vector) for vector in vectors.values()}
        vectorizers = old_modules | new_modules
        old = self._with_renamed_ttl_property(_class_settings(stored, vectorizers))
        new = self._with_renamed_ttl_property(_class_settings(wanted, vectorizers))
        new = _without_preset_stopwords(old, new)
        settings = self._settings("", _without_replaced_modules(old, new), new, self._class_cost)
        if has_tenants(settings) != has_tenants(stored):
            self._obstacles.append("multi-tenancy can't be turned on or off: import the objects into another class")
        properties = [_for_modules(item, old_modules, new_modules) for item in properties]
        definition = with_vectors({**settings, "class": stored["class"], "properties": properties}, vectors)
        return ClassDifference(
            changes=tuple(self._changes),
            obstacles=tuple(self._obstacles),
            definition=definition,
            kept_vectors=self._kept_vectors,
            mismatches=tuple(self._mismatches),
            hints=tuple(self._hints),
        )

    def _note(self, text: str, takes: Cost, mismatch: Mismatch | None = None) -> None:
        self._changes.append(SchemaChange(text, takes))
        if mismatch is not None:
            self._mismatches.append(mismatch)

    def _with_renamed_ttl_property(self, settings: JsonObject) -> JsonObject:
        """Return class settings in which `objectTtlConfig.deleteOn` has the new name, if its property is renamed."""
        ttl = section(settings, "objectTtlConfig")
        name = self._wanted.renames.get(ttl.get("deleteOn", ""))
        return settings if name is None else settings | {"objectTtlConfig": ttl | {"deleteOn": name}}

    def _in_place_since(self, *patches: tuple[int, ...]) -> Cost:
        """Return the cost of a change that only newer servers can make in place: "call" on these, and else "copy".

        `patches` has the first release of each minor version that can make the change.
        """
        return "call" if has_change(self._version, patches) else "copy"

    def _settings(self, owner: str, old: JsonObject, new: JsonObject, cost: _CostOf, parents: _Path = ()) -> JsonObject:
        """Merge the settings `new` into `old` recursively, record each change, and return the result.

        `owner` names the property or vector that has the settings, and is "" for the class. `cost` returns the cost of
        a change. `parents` is the path of keys that leads to these settings.
        """
        result = dict(old)
        for key, value in new.items():
            path = (*parents, key)
            before = old.get(key)
            if value is None or key in COMPUTED_SETTINGS or _is_same(before, value):
                continue
            if key == "description" and is_generated_description(value):
                continue
            if key == "skipDefaultQuantization" and before:  # this setting only matters when a class is created
                continue
            if path == ("replicationConfig", "asyncEnabled") and self._version >= _FIRST_WITH_DERIVED_ASYNC:
                continue
            name = ".".join(path) + (f" of {owner}" if owner else "")
            if key not in old and _OPTIONAL.isdisjoint(path):
                self._note(f"ignore {name}, which the server does not have", "nothing")
            elif is_object(value) and (value or before):
                result[key] = self._settings(owner, section(old, key), value, cost, path)
            else:
                result[key] = value
                place = ".".join(filter(None, (owner.removeprefix("the "), *path)))
                mismatch = Mismatch("value" if key in old else "unset", place, before, value)
                self._note(
                    f"change {name} from {_shown(before)} to {_shown(value)}", cost(path, before, value), mismatch
                )
        return result

    def _class_cost(self, path: _Path, old: Any, new: Any) -> Cost:
        if path[0] == "moduleConfig":
            # Some earlier patches update these too, but only if the module is enabled. A copy works without it.
            return self._in_place_since((1, 28)) if path[1].startswith(("generative-", "reranker-")) else "copy"
        if path == ("replicationConfig", "factor"):
            is_raised = new > old
            can_only_raise = not has_change(self._version, _FIRST_THAT_LOWERS_FACTOR)
            return "call" if is_raised == can_only_raise else "copy"
        return "copy" if path[0] == "shardingConfig" or path[-1] in _INDEX_FLAGS else "call"

    def _properties(self, stored: JsonObject, wanted: JsonObject, prefix: str) -> list[JsonObject]:
        """Return the merged properties of a class or an object property. `prefix` is "" or a path like "details."."""
        old = properties_by_name(stored)
        new = properties_by_name(wanted)
        result: dict[str, JsonObject] = {}
        for name, item in old.items():
            path = prefix + name
            new_name = self._wanted.renames.get(path, name)
            if new_name != name and (new_name in old or new_name in result):
                self._note(f"move the values of {path} to {new_name}", "copy")
            elif new_name in new:
                if new_name != name:
                    self._note(f"rename {path} to {new_name}", "copy")
                result[new_name] = self._property(path, item | {"name": new_name}, new[new_name])
            elif self._keeps(path, path):
                result[name] = self._property(path, item, item)
        added = omit(new, *result)
        self._hints += rename_hints(f"{self._wanted.name}.{prefix}", omit(result, *new), added)
        for name, item in added.items():
            self._note(
                f"add {prefix}{name} ({_type_text(item)})",
                "copy" if prefix else "call",
                Mismatch("missing property", prefix + name),
            )
            result[name] = item
        return list(result.values())

    def _keeps(self, path: str, title: str, cost: Cost = "copy") -> bool:
        """Return True to keep a stored property or vector that the wanted class omits, or False if the user drops it.

        Either decision is recorded as a change. `cost` is that of dropping it.
        """
        if path in self._wanted.drops:
            self._note(f"drop {title} with its values", cost)
            return False
        text = f"keep {title}, which only the server has (--drop {self._wanted.name}.{path} removes it)"
        self._note(text, "nothing", Mismatch("new property" if path == title else "new vector", title))
        return True

    def _property(self, path: str, old: JsonObject, new: JsonObject) -> JsonObject:
        given = omit(new, "dataType", "nestedProperties")
        if sorted(old["dataType"]) == sorted(new["dataType"]):
            # A new class gets `skip` on these by itself. It changes no vector of a new object, and is worth no copy.
            if base_type_of(old) in {"date", "uuid"} and (modules := section(given, "moduleConfig")):
                given |= {"moduleConfig": {name: omit(section(modules, name), "skip") for name in modules}}
            in_place = self._in_place and "." not in path and self._can_index_in_place(old, new)
            result = self._settings(path, old, given, partial(self._property_cost, in_place=in_place))
        else:
            before = _type_text(old)
            after = _type_text(new)
            self._note(f"convert {path} from {before} to {after}", "copy", Mismatch("type", path, before, after))
            inherited = old if data_type_of(old).startswith("text") else omit(old, "indexSearchable")
            result = fitted_to_type(inherited | given | {"dataType": new["dataType"]})
        if data_type_of(new).startswith("object"):
            dropped = [name for name in properties_by_name(new) if f"{path}.{name}" in self._wanted.drops]
            nested = {"nestedProperties": list(omit(properties_by_name(new), *dropped).values())}
            result["nestedProperties"] = self._properties(old, nested, f"{path}.")
        return result

    def _can_index_in_place(self, old: JsonObject, new: JsonObject) -> bool:
        """Return True if the server can safely change the indexes of a property in place.

        That is the case if the property already has an index. A first index is only safe if the class settings don't
        require a null-state index or a length index for the property.
        """
        if has_any_index(old) or (_asks_for_index(new) and not FIRST_INDEX.is_in(self._version)):
            return True
        # The server does not create the null-state and length indexes along with a property's first index, and later
        # writes fail. A copy avoids that.
        # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_init_properties.go#L103-L105
        settings = section(self._stored, "invertedIndexConfig")
        needs_length = settings.get("indexPropertyLength") and data_type_of(old) not in _WITHOUT_LENGTH
        return _asks_for_index(new) and not settings.get("indexNullState") and not needs_length

    def _property_cost(self, path: _Path, _old: Any, _new: Any, *, in_place: bool) -> Cost:
        """Return the cost of changing the property setting at `path`: "call" for a change in place, or "copy".

        For a setting in `moduleConfig`, also record that the input of its module changes. `in_place` is True if the
        server can change the property's indexes in place.
        """
        if in_place and path[0] in _PROPERTY_INDEXES:
            return "call"
        if path[0] == "moduleConfig":
            self._modules_with_new_input.update(path[1:2])
        return self._in_place_since(*_FIRST_WITH_DESCRIPTION_UPDATES) if path == ("description",) else "copy"

    def _vectors(self, old: Mapping[str, JsonObject], new: Mapping[str, JsonObject]) -> dict[str, JsonObject]:
        result: dict[str, JsonObject] = {}
        for name, vector in old.items():
            new_name, *others = replacing_vectors(self._wanted, name, old, new)
            if new_name != name:
                self._note(
                    f"turn {vector_title(name)} into {vector_title(new_name)}",
                    "copy",
                    Mismatch("missing vector", vector_title(new_name)),
                )
                if new_name in old or new_name in result:
                    self._obstacles.append(f"{vector_title(new_name)} exists already: choose another name")
            is_dropped = vector_path(name) in self._wanted.drops
            is_kept_by_default = not new and not is_dropped  # the wanted class says nothing about vectors
            drop_cost: Cost = "call" if self._in_place and name != UNNAMED else "copy"
            if new_name in new or is_kept_by_default or self._keeps(vector_path(name), vector_title(name), drop_cost):
                result[new_name] = self._vector(name, new_name, vector, new.get(new_name, {}))
            if others or (new_name in self._kept_vectors and not may_move(self._wanted, name, new_name)):
                can_keep = self._version >= _FIRST_WITH_ADDED_VECTORS
                self._obstacles.append(unclear_move(self._wanted, self._stored, name, new_name, can_keep=can_keep))
        for name, vector in omit(dict(new), *result).items():
            result[name] = NEW_VECTOR | vector
            if name in dropped_vectors(self._stored):
                self._obstacles.append(
                    f"the server is dropping {vector_title(name)}: leave it out of the wanted class. To add it anew, "
                    "apply the schema again when the stored class no longer has it"
                )
            is_empty = name != UNNAMED and module_of(vector) == "none"
            self._note(
                f"add {vector_title(name)}",
                self._in_place_since(_FIRST_WITH_ADDED_VECTORS) if is_empty else "copy",
                Mismatch("missing vector", vector_title(name)),
            )
        self._hints += unused_rename_hints(self._wanted, old, new)
        if result.keys() != old.keys():
            self._obstacles += vector_obstacles(result, self._version)
        return result

    def _vector(self, name: str, new_name: str, old: JsonObject, new: JsonObject) -> JsonObject:
        """Return the merged definition of a vector, and record the vector as kept if its values can be copied."""
        title = vector_title(new_name)
        for key in omit(new, *VECTOR_KEYS, *old):
            self._note(f"ignore {key} of {title}, which the server does not have", "nothing")
        module = module_of(old)
        before = {"vectorizer": {module: self._with_new_names(module_settings(old))}}
        after = {"vectorizer": new.get("vectorizer") or before["vectorizer"]}
        if module_of(after) == module:
            after = self._settings(title, before, after, lambda _path, _old, _new: "copy")
        else:
            self._note(
                f"change the vectorizer of {title} from {module} to {module_of(after)}",
                "copy",
                Mismatch("value", f"the vectorizer of {title}", module, module_of(after)),
            )
        if module_of(after) == "none" or (after == before and module not in self._modules_with_new_input):
            self._kept_vectors[new_name] = name
        return self._index(title, old, new) | after

    def _with_new_names(self, settings: JsonObject) -> JsonObject:
        """Return the settings of a vectorizer, with renames and drops applied to its lists of property names."""
        renames = self._wanted.renames
        drops = self._wanted.drops
        lists = [key for key, value in settings.items() if value and (key == "properties" or key.endswith("Fields"))]
        return settings | {
            key: [renames.get(name, name) for name in settings[key] if name not in drops] for key in lists
        }

    def _index(self, title: str, old: JsonObject, new: JsonObject) -> JsonObject:
        kind = old.get("vectorIndexType")
        new_kind = new.get("vectorIndexType") or kind
        before = section(old, "vectorIndexConfig")
        given = section(new, "vectorIndexConfig")
        if new_kind == kind:
            settings = self._settings(title, before, _with_one_compression(before, given), partial(_index_cost, kind))
        else:
            self._note(
                f"change the index of {title} from {kind} to {new_kind}",
                "copy",
                Mismatch("value", f"the index of {title}", kind, new_kind),
            )
            settings = {key: value for key, value in before.items() if key == "distance"} | given
        return {"vectorIndexType": new_kind, "vectorIndexConfig": settings}


def _asks_for_index(item: JsonObject) -> bool:
    """Return True if a wanted property turns on an index. A setting that it leaves out keeps its stored value."""
    return any(item.get(flag) for flag in _PROPERTY_INDEXES - {"tokenization"})


def _with_one_compression(old: JsonObject, new: JsonObject) -> JsonObject:
    """Return the new settings of a vector index, extended to turn off a compression that they replace.

    An index has only one compression. A dynamic index has one for each of its two parts.
    """
    parts = {
        key: _with_one_compression(section(old, key), new[key]) for key in ("flat", "hnsw") if is_object(new.get(key))
    }
    replaced = _compressions(old) - _compressions(new) if _compressions(new) else set[str]()
    return new | parts | {key: section(new, key) | {"enabled": False} for key in sorted(replaced)}


def _compressions(index: JsonObject) -> set[str]:
    return {key for key in _COMPRESSIONS if is_object(index.get(key)) and index[key].get("enabled")}


def _index_cost(kind: str | None, path: _Path, _old: Any, new: Any) -> Cost:
    if not _COMPRESSIONS.isdisjoint(path) and path[-1] not in {"rescoreFactor", "rescoreLimit"}:
        is_turned_off = path[-1] == "enabled" and not new
        if is_turned_off or "flat" in {kind, path[0]}:
            return "copy"
    return "call" if _FIXED_IN_INDEX.isdisjoint(path) else "copy"


def _class_settings(definition: JsonObject, vectorizers: set[str]) -> JsonObject:
    return _without_modules(omit(definition, "class", "properties", "vectorConfig", *VECTOR_KEYS), vectorizers)


def _for_modules(item: JsonObject, old: set[str], new: set[str]) -> JsonObject:
    """Return a property without its settings for the vectorizers that the class no longer has.

    If one of these skipped the property, the new text vectorizers skip it too.
    """
    given = section(item, "moduleConfig")
    if any(section(given, name).get("skip") is True for name in old - new):
        added = sorted(name for name in new - old if name.startswith("text2"))
        item = item | {"moduleConfig": given | {name: {"skip": True} | section(given, name) for name in added}}
    return _without_modules(item, old - new)


def _without_modules(definition: JsonObject, names: set[str]) -> JsonObject:
    modules = omit(section(definition, "moduleConfig"), *names)
    return omit(definition, "moduleConfig") | ({"moduleConfig": modules} if modules else {})


def _without_replaced_modules(old: JsonObject, new: JsonObject) -> JsonObject:
    """Return the old class settings without a generative or reranker module that the new settings replace.

    A class can have only one module of each of these two kinds.
    """
    wanted = section(new, "moduleConfig")
    kinds = tuple(kind for kind in ("generative-", "reranker-") if any(name.startswith(kind) for name in wanted))
    replaced = {name for name in section(old, "moduleConfig") if name.startswith(kinds) and name not in wanted}
    return _without_modules(old, replaced)


def _without_preset_stopwords(old: JsonObject, new: JsonObject) -> JsonObject:
    """Return the new class settings without the `stopwords.additions` that are already in the preset.

    The server removes these words when it stores a class, so they would otherwise always count as a difference.
    """
    before = section(section(old, "invertedIndexConfig"), "stopwords")
    after = section(section(new, "invertedIndexConfig"), "stopwords")
    if not after.get("additions") or after["additions"] == before.get("additions"):
        return new
    preset = STOPWORDS.get((before | after).get("preset") or "en", frozenset[str]())
    stopwords = after | {"additions": [word for word in after["additions"] if word not in preset]}
    return new | {"invertedIndexConfig": new["invertedIndexConfig"] | {"stopwords": stopwords}}


def _is_same(stored: Any, wanted: Any) -> bool:
    if isinstance(stored, float) and isinstance(wanted, float):  # the server stores some settings as 32-bit floats
        return math.isclose(stored, wanted, rel_tol=1e-6)
    if stored is None:
        return wanted in (False, "", [])
    return cast("bool", stored == wanted)


def _type_text(item: JsonObject) -> str:
    return " or ".join(item["dataType"])


def _shown(value: Any) -> str:
    return "nothing" if value is None else orjson.dumps(value).decode()
