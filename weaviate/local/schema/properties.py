"""Validate property definitions and text analysis settings, and fill in their defaults."""

import re
import unicodedata
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from weaviate._core.arguments import property_name_of
from weaviate._core.definitions import STOPWORDS, data_type_of, omit
from weaviate.local.exchange import Refusal, invalid, lacking
from weaviate.local.json_values import check_unchanged, excerpt, mapping, objects, sequence
from weaviate.types import JsonObject

Definition = dict[str, Any]
CLASS = re.compile(r"[A-Z][_0-9A-Za-z]{0,254}")
PROPERTY = re.compile(r"[_A-Za-z][_0-9A-Za-z]{0,230}")
RESERVED = frozenset({"id", "_id", "_additional"})
INDEX_SUFFIXES = ("_searchable", "_rangeable", "_temp", "__meta_count", "_propertyLength", "_nullState")
WORKING_FOLDER = re.compile(r"__(.*_)?(backup|ingest|map|reindex)(_\d+)?$")
"""The end of a name that a server could mistake for a folder in which it rebuilds another property's index."""
TEXT = frozenset({"text", "text[]"})
STRING = frozenset({"string", "string[]"})
NESTED = frozenset({"object", "object[]"})
SCALARS = frozenset(
    {*TEXT, *NESTED, "int", "int[]", "number", "number[]", "boolean", "boolean[]", "date", "date[]"}
    | {"uuid", "uuid[]", "blob", "blobHash"}
)
TOP_LEVEL = frozenset({*STRING, "geoCoordinates", "phoneNumber"})
"""Data types that nested properties can't have."""
RANGED = frozenset({"int", "number", "date"})
TOKENIZATIONS = ("word", "lowercase", "whitespace", "field", "trigram")
ASIAN_TOKENIZATIONS = ("gse", "kagome_kr", "kagome_ja", "gse_ch")
FLAGS = ("indexFilterable", "indexSearchable", "indexRangeFilters")


def capitalised(name: str) -> str:
    """Return a class name as it is stored, with an uppercase first letter."""
    return name[:1].upper() + name[1:]


def check_tokenizations(bodies: Iterable[Mapping[str, Any]]) -> None:
    """Raise status 422 if a property definition, or a nested property in it, has an unknown tokenization."""
    for body in bodies:
        if body.get("tokenization") and body["tokenization"] not in TOKENIZATIONS + ASIAN_TOKENIZATIONS:
            raise invalid(
                606, f"tokenization must be one of {', '.join(TOKENIZATIONS)}, '{body['tokenization']}' was given"
            )
        check_tokenizations(objects(body.get("nestedProperties")))


def check_suffixes(definitions: list[Definition]) -> None:
    """Raise `Refusal` if a new property's name ends with a suffix that servers reserve for indexes.

    Properties that are already stored may have such names.
    """
    for each in definitions:
        if each["name"].endswith(INDEX_SUFFIXES):
            raise Refusal(
                f"'{each['name']}' is not a valid property name: it can't end with {', '.join(INDEX_SUFFIXES)}"
            )
        if WORKING_FOLDER.search(each["name"]):
            raise Refusal(
                f"'{each['name']}' is not a valid property name: a name with __ can't end with backup, ingest, map or"
                " reindex"
            )


def complete_all(
    bodies: Iterable[Mapping[str, Any]], existing: Iterable[str], class_exists: Callable[[str], bool]
) -> list[Definition]:
    """Validate new property definitions, and return them with defaults. `existing` has the class's property names."""
    taken = {name.lower() for name in existing}
    finished: list[Definition] = []
    for body in bodies:
        name = property_name_of(body.get("name") or "")
        if name in RESERVED or not PROPERTY.fullmatch(name):
            raise Refusal(f"'{name}' is not a valid property name: use up to 231 letters, digits and _, but not id")
        if name.lower() in taken:
            raise Refusal(f"property '{name}' already exists")
        taken.add(name.lower())
        finished.append(_complete(body, name, name, class_exists))
        finished[-1].update({key: body[key] for key in ("bucketGeneration", "moduleConfig") if body.get(key)})
        if body.get("disableDuplicatedReferences") is not None:
            finished[-1]["disableDuplicatedReferences"] = body["disableDuplicatedReferences"]
    return finished


def updated_properties(stored: list[Definition] | None, bodies: Sequence[Mapping[str, Any]]) -> list[Definition] | None:
    """Validate the property definitions `bodies` in an update of a class, and return the updated definitions.

    An update can change descriptions, and add settings for another module. Any other change raises `Refusal`.
    """
    given = [complete_all([each], (), lambda _name: True)[0] for each in bodies]
    before, after = ({each["name"]: each for each in items} for items in (stored or [], given))
    if len(given) != len(before) or before.keys() != after.keys():
        raise Refusal("an update of a class can't add or remove properties: add new ones with schema.property.create")
    for name, old in before.items():
        old_modules, new_modules = (mapping(each.get("moduleConfig")) for each in (old, after[name]))
        for module, settings in old_modules.items():
            check_unchanged(f"moduleConfig.{module} of property '{name}'", settings, new_modules.get(module))
        _check_same_settings(name, omit(old, "moduleConfig"), omit(after[name], "moduleConfig"))
    _check_nothing_dropped(bodies)
    return stored and [after[name] for name in before]


def _check_same_settings(path: str, old: Definition, new: Definition) -> None:
    for key in sorted(omit(old | new, "description", "nestedProperties")):
        check_unchanged(f"{key} of property '{path}'", old.get(key), new.get(key))
    before, after = (objects(each.get("nestedProperties")) for each in (old, new))
    check_unchanged(f"nestedProperties of '{path}'", *([each["name"] for each in items] for items in (before, after)))
    for inner, changed in zip(before, after, strict=True):
        _check_same_settings(f"{path}.{inner['name']}", inner, changed)


def _check_nothing_dropped(bodies: Iterable[Mapping[str, Any]]) -> None:
    """Raise `Refusal` if an update has a property setting that servers drop when they create a property.

    A server compares the update with the stored property, so it sees such a setting as a change.
    """
    for body in bodies:
        if body.get("searchableBlockmax") is not None:
            raise Refusal(f"property '{body['name']}': only the server sets searchableBlockmax, so leave it out")
        if body.get("textAnalyzer") is not None and not analyzer_settings(body["textAnalyzer"]):
            raise Refusal(f"property '{body['name']}': its textAnalyzer turns nothing on, so leave it out")
        _check_nothing_dropped(objects(body.get("nestedProperties")))


def complete_nested(body: Mapping[str, Any], parent: str) -> Definition:
    """Validate the definition of a nested property of `parent`, and return it with defaults filled in."""
    name: str = body.get("name") or ""
    if not PROPERTY.fullmatch(name):
        raise Refusal(f"'{name}' is not a valid name for a nested property of '{parent}': use letters, digits and _")
    return _complete(body, name, f"{parent}.{name}", None)


def _complete(body: Mapping[str, Any], name: str, path: str, class_exists: Callable[[str], bool] | None) -> Definition:
    """Validate a property definition, and return it with defaults filled in.

    `path` names the property in errors. `class_exists` is None for a nested property, which can't be a cross-reference.
    """
    data_type = [each or "" for each in sequence(body.get("dataType"))]
    _check_data_type(data_type, path, class_exists)
    definition: Definition = {"name": name, "dataType": data_type}
    _complete_indexes(definition, body, path)
    _complete_tokenization(definition, body, path)
    if analyzer := analyzer_settings(body.get("textAnalyzer")):
        tokenization = definition.get("tokenization")
        if tokenization is None or ("stopwordPreset" in analyzer and tokenization != "word"):
            raise Refusal(f"property '{path}': textAnalyzer is for texts, its stopwordPreset for the tokenization word")
        definition["textAnalyzer"] = analyzer
    nested = objects(body.get("nestedProperties"))
    if bool(nested) != (data_type[0] in NESTED):
        raise Refusal(f"property '{path}': object and object[] need nestedProperties, other data types can't have them")
    if nested:
        definition["nestedProperties"] = [complete_nested(each, path) for each in nested]
    if body.get("description"):
        definition["description"] = body["description"]
    return definition


def _check_data_type(data_type: list[str], path: str, class_exists: Callable[[str], bool] | None) -> None:
    """Raise `Refusal` unless `data_type` is a known type or lists existing classes.

    `class_exists` is None for a nested property, which can't be a cross-reference or have a `TOP_LEVEL` type.
    """
    if len(data_type) == 1 and (data_type[0] in SCALARS or (class_exists and data_type[0] in TOP_LEVEL)):
        return
    for each in data_type or [""]:
        if not CLASS.fullmatch(each):
            raise Refusal(f"property '{path}' has the unknown dataType {data_type}")
        if class_exists is None:
            raise Refusal(f"property '{path}' can't be a reference, because it is inside of an object")
        if not class_exists(each):
            raise Refusal(f"property '{path}' refers to class '{each}', which does not exist")


def _complete_indexes(definition: Definition, body: Mapping[str, Any], path: str) -> None:
    """Validate the index flags in `body`, such as `indexFilterable`, and set them or their defaults in `definition`."""
    data_type = data_type_of(definition)
    inverted = body.get("indexInverted")
    if inverted is not None and any(body.get(flag) is not None for flag in FLAGS):
        raise Refusal(f"property '{path}': indexInverted is deprecated, and can't be used with {', '.join(FLAGS)}")
    if body.get("indexSearchable") and data_type not in TEXT | STRING:
        raise Refusal(f"property '{path}': indexSearchable is only for text and text[]")
    if body.get("indexRangeFilters") and data_type not in RANGED:
        raise Refusal(f"property '{path}': indexRangeFilters is only for int, number and date")
    wanted = inverted is not False
    for flag, default in zip(FLAGS, (wanted, wanted and data_type in TEXT | STRING, False), strict=True):
        definition[flag] = default if body.get(flag) is None else body[flag]


def _complete_tokenization(definition: Definition, body: Mapping[str, Any], path: str) -> None:
    """Set the tokenization in `definition`. The old type `string` becomes `text` with the equivalent tokenization."""
    given: str = body.get("tokenization") or ""
    data_type = data_type_of(definition)
    if given in ASIAN_TOKENIZATIONS:
        raise Refusal(lacking(f"the tokenization '{given}'"))
    if data_type in STRING and given in ("", "word", "field"):
        definition["dataType"] = [data_type.replace("string", "text")]
        definition["tokenization"] = "field" if given == "field" else "whitespace"
    elif data_type in TEXT:
        definition["tokenization"] = given or "word"
    elif given:
        raise Refusal(f"property '{path}': data type {data_type} can't have the tokenization '{given}'")


# The settings that decide how texts become tokens: stop words, `tokenizerUserDict` and `textAnalyzer`.


def stopword_settings(given: Mapping[str, Any]) -> JsonObject:
    """Validate and return `stopwords` and `stopwordPresets` of an `invertedIndexConfig`."""
    presets = mapping(given.get("stopwordPresets"))
    for name, words in presets.items():
        if not words or not all((word or "").strip() for word in (name, *words)):
            raise Refusal(f"a stopword preset needs a name and no empty words, {excerpt({name: words})} was given")
    return {"stopwords": _stopwords(mapping(given.get("stopwords")))} | (
        {"stopwordPresets": presets} if presets else {}
    )


def _stopwords(given: Mapping[str, Any]) -> JsonObject:
    """Validate `stopwords` settings, and return them with defaults. Additions that are in the preset are dropped."""
    preset: str = given.get("preset") or "en"
    if preset not in STOPWORDS:
        raise Refusal(f"the stopwords preset must be {' or '.join(STOPWORDS)}, '{preset}' was given")
    additions: list[str] | None = given.get("additions")
    removals: list[str] | None = given.get("removals")
    if not all((word or "").strip() for word in (additions or []) + (removals or [])):
        raise Refusal("additions and removals of stopwords can't be empty words")
    if both := set(additions or []) & set(removals or []):
        raise Refusal(f"additions and removals of stopwords have the same words: {', '.join(sorted(both))}")
    kept = None if additions is None else [word for word in additions if word not in STOPWORDS[preset]]
    return {"preset": preset, "additions": kept, "removals": removals}


def user_dictionaries(given: Mapping[str, Any]) -> JsonObject:
    """Validate `tokenizerUserDict` of an `invertedIndexConfig`, and return a dict with only that key, or `{}`.

    The setting is stored but has no effect, because local mode does not have the tokenizers that use it.
    """
    dictionaries = objects(given.get("tokenizerUserDict"))
    names = [each.get("tokenizer") for each in dictionaries]
    if len(set(names) & {"kagome_ja", "kagome_kr"}) != len(names):
        raise Refusal(f"tokenizerUserDict takes kagome_ja and kagome_kr, each once, {excerpt(names)} was given")
    for each in dictionaries:
        sources = [item.get("source") or "" for item in objects(each.get("replacements"))]
        if len({source for source in sources if source.strip()}) != len(sources):
            raise Refusal(f"each replacement needs a source of its own, {excerpt(sources)} was given")
    return {"tokenizerUserDict": dictionaries} if dictionaries else {}


def analyzer_settings(given: Any) -> JsonObject:
    """Validate a `textAnalyzer`, and return it without the settings that are off."""
    settings = {
        key: given[key] for key in ("asciiFold", "asciiFoldIgnore", "stopwordPreset") if mapping(given).get(key)
    }
    for letter in sequence(settings.get("asciiFoldIgnore")):
        if "asciiFold" not in settings or len(unicodedata.normalize("NFC", letter or "")) != 1:
            raise Refusal(
                f"asciiFoldIgnore needs asciiFold, and takes single characters, {excerpt(settings)} was given"
            )
    return settings


def check_presets(definitions: Any, inverted_index: Mapping[str, Any]) -> None:
    """Raise `Refusal` if a property names a stopword preset that is neither built in nor in `inverted_index`."""
    known = STOPWORDS.keys() | mapping(inverted_index.get("stopwordPresets"))
    for definition in objects(definitions):
        preset = mapping(definition.get("textAnalyzer")).get("stopwordPreset")
        if preset and preset not in known:
            raise Refusal(f"unknown stopword preset '{preset}': add it to stopwordPresets, or use en or none")
        check_presets(definition.get("nestedProperties"), inverted_index)
