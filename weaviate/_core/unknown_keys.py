"""Find the keys of a class definition that the server ignores, and the key and place that were probably meant.

The functions take the table `KEYS` of a generated REST package. The generator uses them too, with a table of its own.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cache, lru_cache
from typing import Any, NamedTuple

from weaviate.types import is_list_or_tuple, is_mapping

type KeyTable = Mapping[str, Mapping[str, str]]
"""For each kind of section, its keys with the kind of their value, or "". "*Kind" is a dict of sections by name."""

_CLOSED = frozenset(
    {"Class", "InvertedIndexConfig", "MultiTenancyConfig", "NestedProperty", "ObjectTtlConfig", "Property"}
    | {"ReplicationConfig"}
)
"""The sections in which every unknown key is reported.

Other sections gain keys with most versions and modules, so there a key is reported only if a known one was meant.
"""

_MODULE_LISTS = frozenset({"ModuleConfig", "PropertyModuleConfig", "VectorizerConfig"})
"""The sections whose keys are names of modules."""

_OF_VECTORIZERS = frozenset({"PropertyVectorizerSettings", "VectorizerSettings"})

OF_MODULES = _MODULE_LISTS | _OF_VECTORIZERS | {"ModuleSettings"}
"""The sections that servers store and return as they got them, with the keys and values that they ignore."""

_NEARLY_EQUAL = 0.85
"""The similarity of a key of seven letters to one with a wrong letter."""

_CASE_SENSITIVE = _MODULE_LISTS | {"ShardingConfig", "VectorIndexConfig"}
"""The sections that servers decode into maps. They decode the others into Go structs, whose keys match in any case."""

_UNCHECKED = frozenset(
    {"CompressionConfig", "MultivectorConfig", "MuveraConfig", "PropertyVectorizerSettings", "VectorIndexConfig"}
)
"""The sections in which servers accept a value of the wrong type, and read it as False or 0.

https://github.com/weaviate/weaviate/blob/v1.39.0/entities/vectorindex/common/config.go#L46-L98
"""

_MISTAKEN_FOR: Mapping[str, Collection[str]] = {
    "ModuleSettings": (),
    "PropertyVectorizerSettings": ("VectorizerSettings",),
    "VectorizerSettings": ("PropertyVectorizerSettings", "VectorConfig"),
}
"""For the settings of a module, the only other sections whose keys are reported there.

A module may have a setting of its own that is named like one of an index, such as `threshold`.
"""

_VERSION_4: Mapping[str, tuple[str, str]] = {
    "bm25_b": ("BM25Config", "b"),
    "bm25_k1": ("BM25Config", "k1"),
    "distance_metric": ("VectorIndexConfig", "distance"),
    "encoder_distribution": ("EncoderConfig", "distribution"),
    "encoder_type": ("EncoderConfig", "type"),
    "encoding": ("MultivectorConfig", "muvera"),
    "generative_config": ("Class", "moduleConfig"),
    "internal_bit_compression": ("CompressionConfig", "bitCompression"),
    "multi_vector_config": ("VectorIndexConfig", "multivector"),
    "name": ("Class", "class"),
    "property_name": ("ObjectTtlConfig", "deleteOn"),
    "quantizer": ("VectorIndexConfig", "bq pq rq sq"),
    "references": ("Class", "properties"),
    "reranker_config": ("Class", "moduleConfig"),
    "skip_vectorization": ("PropertyVectorizerSettings", "skip"),
    "source_properties": ("VectorizerSettings", "properties"),
    "stopwords_additions": ("StopwordConfig", "additions"),
    "stopwords_preset": ("StopwordConfig", "preset"),
    "stopwords_removals": ("StopwordConfig", "removals"),
    "target_collection": ("Property", "dataType"),
    "target_collections": ("Property", "dataType"),
    "time_to_live": ("ObjectTtlConfig", "defaultTtl"),
    "ttl_offset": ("ObjectTtlConfig", "defaultTtl"),
    "vectorize_collection_name": ("VectorizerSettings", "vectorizeClassName"),
    "vectorizer_config": ("Class Property", "moduleConfig"),
    "vectorizer_configs": ("Property", "moduleConfig"),
}
"""The names of weaviate-client 4 that differ from the server's by more than case and underscores.

Each has the kinds of section and the keys that stand for it, separated by spaces.
"""

_MISSPELLED_BY_SERVERS = (
    ("baseUrl", "https://api.cohere.ai"),
    ("baseUrl", "https://integrate.api.nvidia.com"),
)
"""Defaults that servers add to the settings of a module under a key that the module does not read.

https://github.com/weaviate/weaviate/blob/v1.39.0/modules/text2vec-cohere/config.go#L30
"""

_STEP_IN, _STEP_OUT = 2, 3
"""The distances from a section to one inside it and to the one around it. A setting is more often too far out."""

_REACH = 2 * _STEP_OUT + 2 * _STEP_IN
"""The longest distance at which a setting is looked for: from a named vector's module to a property's module."""

_VAGUE = frozenset({"description", "enabled", "name", "type"})
"""Keys that say too little to be looked for in other sections."""

_EVERYDAY = frozenset(
    {"endpoint", "frequency", "function", "instruction", "key", "location", "method", "options", "region", "service"}
    | {"source", "strategy", "target", "weights"}
)
"""Settings whose names people also use for notes of their own. In another section, they only may be a mistake."""

_DEFAULTS: Mapping[str, object] = {
    "distance": "cosine",
    "ef": -1,
    "efConstruction": 128,
    "skip": False,
    "vectorizeClassName": True,
    "vectorizePropertyName": False,
}
"""The defaults that programs often repeat in the wrong place."""

_NEVER_EMBEDDED = frozenset({"boolean", "geoCoordinates", "int", "number", "phoneNumber"})
"""The data types that a vectorizer leaves out. An update can embed a date or a uuid as a text."""


class UnknownKey(NamedTuple):
    """A key that the server ignores. `meant` is the right key, with its place if that differs, or ""."""

    key: str
    place: str
    meant: str
    is_lost: bool
    """True if `meant` is no guess, and that setting does not have the key's value anyway."""
    is_stored: bool
    """True if servers keep the key, so that it can be in a definition that was read from one."""

    def __str__(self) -> str:
        return f"{self.key!r} in {self.place}" + (f" (did you mean {self.meant}?)" if self.meant else "")


def unknown_keys(
    definition: Mapping[str, Any], kind: str, owner: str, keys: KeyTable, *, only_mistaken: bool = False
) -> list[UnknownKey]:
    """Return the unknown keys of a definition at any depth.

    `kind` is a name in `keys`, such as "Class", and `owner` describes the definition, as in "class Article". With
    `only_mistaken`, a key that resembles no known setting is left out, because it may come from a newer server. In a
    time to live, it is still reported.
    """
    reported = {"ObjectTtlConfig"} if only_mistaken else _CLOSED
    return list(_unknown(_Section(keys, kind, definition, owner), reported))


def unchecked_values(
    definition: Mapping[str, Any], kind: str, owner: str, keys: KeyTable
) -> Iterator[tuple[str, str, Any, str]]:
    """Yield the kind of section, the key, the value and the place of each setting whose type servers don't check."""
    waiting = [_Section(keys, kind, definition, owner)]
    while waiting:
        section = waiting.pop(0)
        for key, value in section.given.items():
            if inner := section.members.get(key):
                items = value if is_list_or_tuple(value) else [value]
                waiting += [section.inner(key, inner, item) for item in items]
            if section.kind in _UNCHECKED or (section.kind, key) == ("VectorizerSettings", "vectorizeClassName"):
                yield section.kind, key, value, section.place


def with_known_case(value: Any, kind: str, keys: KeyTable) -> Any:
    """Return a definition in which the keys that servers match in any case have their usual spelling.

    A key stays as it is if the usual spelling is there too.
    """
    if not kind or kind in _CASE_SENSITIVE:
        return value
    if is_list_or_tuple(value):
        return [with_known_case(item, kind, keys) for item in value]
    if not is_mapping(value):
        return value
    known = _members(keys, kind, value)
    absent = {key.lower(): key for key in known if key not in value}
    respelled: dict[str, Any] = {absent.get(str(key).lower()) or key: item for key, item in value.items()}
    return {key: with_known_case(item, known.get(key, ""), keys) for key, item in respelled.items()}


def _members(keys: KeyTable, kind: str, value: Mapping[str, Any]) -> Mapping[str, str]:
    return dict.fromkeys(value, kind[1:]) if kind.startswith("*") else keys[kind]


@dataclass(frozen=True)
class _Section:
    """A dict in a definition. `path` leads to it from the class or property `owner`."""

    keys: KeyTable
    kind: str
    given: Mapping[str, Any]
    owner: str
    path: str = ""
    outer: _Section | None = None

    @property
    def members(self) -> Mapping[str, str]:
        """The keys that this section may have, with the kinds of their values."""
        return _members(self.keys, self.kind, self.given)

    @property
    def place(self) -> str:
        """The section in words, such as "invertedIndexConfig.bm25 of class Article"."""
        return f"{self.path} of {self.owner}" if self.path else self.owner

    @property
    def is_by_name(self) -> bool:
        """True if the keys are names of vectors or modules, and not settings."""
        return self.kind.startswith("*") or self.kind in _MODULE_LISTS

    def inner(self, key: str, kind: str, value: object) -> _Section:
        """Return the section that is under `key`, or would be there."""
        given: Mapping[str, Any] = value if is_mapping(value) else {}
        if kind.endswith("Property"):
            owner = f"property {self.owner.partition(' ')[2]}.{given.get('name', '<name>')}"
            return _Section(self.keys, kind, given, owner, "", self)
        return _Section(self.keys, kind, given, self.owner, f"{self.path}.{key}".lstrip("."), self)


def _unknown(section: _Section, reported: Collection[str]) -> Iterator[UnknownKey]:
    """Yield the keys that were mistaken for a known one, and all unknown keys of the `reported` kinds of section."""
    members = section.members
    for key, value in section.given.items():
        if key not in members and not (isinstance(value, str) and (key, value) in _MISSPELLED_BY_SERVERS):
            meant = _meant(str(key), section)
            if meant or section.kind in reported:
                is_lost = bool(meant) and _is_lost(str(key), value, section)
                yield UnknownKey(key, section.place, meant, is_lost, section.kind in OF_MODULES)
    for key, kind in members.items():
        if kind and key in section.given:
            value = section.given[key]
            for item in value if is_list_or_tuple(value) else [value]:
                yield from _unknown(section.inner(key, kind, item), reported)


def _meant(key: str, section: _Section) -> str:
    """Return the setting that an unknown key probably stands for, or "" if there is none."""
    if names := _names_for(key, section):
        return _alternatives(names)
    if section.kind in _CLOSED:
        ending = key[:1].upper() + key[1:]
        if longer := [name for name in section.members if key and name.endswith(ending)]:  # "type" for "dataType"
            return _alternatives(longer)
    places = (
        f"{_alternatives(names)} in {other.path if other.path and other.owner == section.owner else other.place}"
        for other, names in _elsewhere(key, section)
    )
    return " or ".join(dict.fromkeys(places)) or _alternatives(_similar(key, section))


def _is_lost(key: str, value: object, section: _Section) -> bool:
    """Return True if an unknown key plainly stands for a setting, and the class would differ without the mistake."""
    if value is None or ((is_list_or_tuple(value) or is_mapping(value)) and not value):
        return False
    if names := _names_for(key, section):
        places = [(section, names)]
    elif places := _elsewhere(key, section):
        if key in _EVERYDAY:
            return False
    else:
        places = [(section, [name for name in _similar(key, section) if _is_misspelling(key, name, section)])]
    settings = [(place, name) for place, names in places for name in names]
    return bool(settings) and not any(_changes_nothing(value, place, name) for place, name in settings)


def _is_misspelling(key: str, name: str, section: _Section) -> bool:
    import difflib

    if section.kind in _MODULE_LISTS:  # a new module can have nearly the name of another
        return False
    has_same_letters = sorted(_plain(key)) == sorted(_plain(name))
    return has_same_letters or difflib.SequenceMatcher(None, _plain(key), _plain(name)).ratio() >= _NEARLY_EQUAL


def _changes_nothing(value: object, section: _Section, name: str) -> bool:
    """Return True if it makes no difference whether the setting `name` of a section gets this value."""
    if name in {"class", "description"} or section.given.get(name, _DEFAULTS.get(name)) == value:
        return True
    whole = section
    while whole.outer is not None and not _is_never_embedded(whole):
        whole = whole.outer
    if _is_never_embedded(whole):
        return name == "skip"
    embeds_nothing = whole.given.get("vectorizer") == "none" and not whole.given.get("vectorConfig")
    return embeds_nothing and section.kind in _OF_VECTORIZERS


def _is_never_embedded(section: _Section) -> bool:
    """Return True for a property that only a vector's list of sources can embed. `skip` has no effect on that list."""
    given = section.given.get("dataType") if section.kind == "Property" else None
    if not (is_list_or_tuple(given) and given and isinstance(given[0], str)):
        return False
    return given[0].removesuffix("[]") in _NEVER_EMBEDDED or given[0][:1].isupper()  # or a cross-reference


def _names_for(key: str, section: _Section) -> list[str]:
    """Return the settings of a section that `key` names in another style, or by the name of version 4."""
    plain = _plain(key)
    kinds, settings = _version_4_names().get(plain, ("", ""))
    if section.kind in kinds.split():
        return settings.split()
    return [name for name in section.keys.get(section.kind, ()) if _plain(name) == plain]


def _elsewhere(key: str, start: _Section) -> list[tuple[_Section, list[str]]]:
    """Return the nearest other sections that have the setting, each with its names there."""
    if key in _VAGUE:
        return []
    allowed = _MISTAKEN_FOR.get(start.kind)
    places: dict[int, list[tuple[_Section, list[str]]]] = {}
    for distance, section in _nearby(start):
        if (allowed is None or section.kind in allowed) and (names := _names_for(key, section)):
            places.setdefault(distance, []).append((section, names))
    return places[min(places)] if places else []


def _nearby(start: _Section) -> Iterator[tuple[int, _Section]]:
    """Yield the sections within `_REACH`, also those that the definition lacks, each with its distance."""
    distance = 0
    section: _Section | None = start
    while section is not None:
        yield from _within(section, distance)
        distance += 0 if section.is_by_name else _STEP_OUT
        section = section.outer


def _within(section: _Section, distance: int) -> Iterator[tuple[int, _Section]]:
    if distance <= _REACH:
        yield distance, section
        for inner in _possible_sections(section):
            yield from _within(inner, distance + (0 if section.is_by_name else _STEP_IN))


def _possible_sections(section: _Section) -> Iterator[_Section]:
    """Yield the sections that can be directly inside one. A placeholder stands for a name that is not given."""
    members = [(key, kind) for key, kind in section.members.items() if kind]
    if section.kind in _MODULE_LISTS:
        named = [(key, kind) for key, kind in members if key in section.given]
        missing = {kind for _, kind in members} - {kind for _, kind in named}
        members = named + [("<module>", kind) for kind in sorted(missing)]
    for key, kind in members:
        if not _is_for_other_vectors(section, key, kind):
            yield section.inner(key, kind, section.given.get(key))


def _is_for_other_vectors(section: _Section, key: str, kind: str) -> bool:
    """Return True if a member of a section configures the unnamed vector, but the class has named vectors."""
    if section.kind == "ModuleConfig" and section.outer is not None:
        return kind == "VectorizerSettings" and bool(section.outer.given.get("vectorConfig"))
    return section.kind == "Class" and key == "vectorIndexConfig" and bool(section.given.get("vectorConfig"))


def _similar(key: str, section: _Section) -> list[str]:
    import difflib

    is_module = "-" in key  # their names are all alike
    cutoff = 0.6 if section.kind in _CLOSED else 0.92 if is_module else 0.72
    same_letters = [name for name in section.members if sorted(name.lower()) == sorted(key.lower())]
    return same_letters[:1] or difflib.get_close_matches(key, section.members, 1, cutoff)


@cache
def _version_4_names() -> dict[str, tuple[str, str]]:
    return {_plain(name): target for name, target in _VERSION_4.items()}


@lru_cache(maxsize=1024)
def _plain(name: str) -> str:
    return name.replace("_", "").lower()


def _alternatives(names: Collection[str]) -> str:
    return " or ".join(map(repr, names))
