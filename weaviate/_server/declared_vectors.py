"""The argument `embed=` of a client: finds the declaration of a class, and computes the vectors of its writes."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from inspect import iscoroutinefunction
from typing import Any, NamedTuple

from weaviate._core.arguments import DEFAULT_VECTOR, class_name_of, get_vector, has_rows, property_name_of, type_name
from weaviate._core.definitions import (
    UNNAMED,
    data_type_of,
    module_of,
    multi_vector_names,
    properties_by_name,
    section,
    vector_title,
    vectors_by_name,
)
from weaviate._core.hints import describe_vectors, did_you_mean
from weaviate._core.objects import vector_fields, vectors_of
from weaviate._server.catalog import FIRST_WITH_ALIASES, Catalog, ClassLookUp, look_up_class, resolve, when_loaded
from weaviate._server.embed import Embed, call_model, joined_text, text_names
from weaviate._server.objects import get_object
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import WriteRefusedError
from weaviate.types import JsonObject, is_mapping

NO_VECTOR = "the embedding function gave no vector for its text"

_NOT_DECLARED = "not declared in embed"

_FIRST_TO_REMOVE_VECTORS = (1, 30)
"""The oldest version on which a patch with `vector: []` was seen to work. 1.27 fails with the status 500."""


class DeclaredVector(NamedTuple):
    """A vector that the client computes. `names` are those under which a write or a read can have it."""

    name: str
    names: frozenset[str]
    embed: Embed
    sources: Sequence[str]
    is_multi: bool
    is_removable: bool
    """True if the server removes the vector for a patch with an empty one."""

    def text(self, values: Mapping[str, Any]) -> str | None:
        """Return the text to embed for an object with these properties, or None if it is blank."""
        return joined_text(map(values.get, self.sources))

    def found_in(self, vectors: Mapping[str, Any]) -> Any:
        """Return this vector from an object's vectors by name, or None."""
        for name in self.names:
            if (found := vectors.get(name)) is not None:
                return found
        return None

    def compute(self, texts: Iterable[str]) -> Flow[dict[str, list[Any]]]:
        """Embed each different text once, in batches. A text that the model gave None for gets an empty vector."""
        different = list(dict.fromkeys(texts))
        vectors: dict[str, list[Any]] = {}
        for start in range(0, len(different), self.embed.batch_size):
            batch = different[start : start + self.embed.batch_size]
            vectors.update(zip(batch, map(self.fitted, (yield from call_model(self.embed, batch))), strict=True))
        return vectors

    def remove(self, patch: JsonObject, level: str | None) -> Flow[JsonObject]:
        """Return a patch that leaves no text, and now no vector either. Refuse the write if no patch can do that."""
        if self.is_removable:
            return patch | {"vector": []}
        name, tenant = patch["class"], patch.get("tenant")
        read = get_object(patch["id"], name, include="vector", consistency_level=level, tenant=tenant)
        stored = yield from when_loaded(name, read)
        if stored is None or self.found_in(vectors_of(stored)) is None:
            return patch
        raise WriteRefusedError(
            f"the update leaves no text for {vector_title(self.name)} of {name}, and the server can't remove that "
            "vector in an update. Write the whole object with data_object.replace, and pass any vectors that embed= "
            "does not compute as vector="
        )

    def fitted(self, vector: Any) -> list[Any]:
        """Return a checked vector, without the outer axis of the shape (1, n) unless it is a multi-vector."""
        values = get_vector(vector)
        is_one_row = len(values) == 1 and has_rows(values)
        return get_vector(values[0]) if is_one_row and not self.is_multi else values


@dataclass(frozen=True)
class DeclaredClass:
    """The declared vectors of a class. `properties` is None if the client may not read the class."""

    name: str
    vectors: Sequence[DeclaredVector]
    definition: JsonObject | None
    properties: Collection[str] | None

    def check_sources(self, given: Collection[str]) -> None:
        """Raise `ValueError` for a misspelled source: one that is neither in the class nor among the `given` names."""
        if self.properties is None:
            return
        for source in (source for vector in self.vectors for source in vector.sources):
            if source not in self.properties and source not in given:
                hint = did_you_mean(source, [*self.properties, *given]) or "."
                raise ValueError(f"embed names {source!r}, but {self.name} has no such property{hint}")

    def values_of(self, properties: JsonObject) -> JsonObject:
        """Return the properties of a write under the server's names. Raises as `check_sources` does."""
        values = {property_name_of(name): value for name, value in properties.items()}
        self.check_sources(values)
        return values

    def lacking(self, body: JsonObject) -> list[DeclaredVector]:
        """Return the declared vectors that a write does not give."""
        given = vectors_of(body)
        return [vector for vector in self.vectors if vector.found_in(given) is None]

    def embed_whole(self, body: JsonObject) -> Flow[JsonObject]:
        """Return the body of `create` or `replace` with the vectors that it lacks."""
        values = self.values_of(body["properties"])
        for vector in self.lacking(body):
            if text := vector.text(values):
                body = with_vector(body, vector, (yield from vector.compute([text]))[text])
        return body

    def embed_patch(self, body: JsonObject, level: str | None) -> Flow[JsonObject]:
        """Return a patch with the vectors whose sources it writes. The object is read only for the other sources."""
        values = self.values_of(body["properties"])
        outdated = [vector for vector in self.lacking(body) if not values.keys().isdisjoint(vector.sources)]
        if any(source not in values for vector in outdated for source in vector.sources):
            read = get_object(body["id"], body["class"], consistency_level=level, tenant=body.get("tenant"))
            stored = yield from when_loaded(body["class"], read)
            if stored is None:
                return body  # the patch reports the missing object
            values = section(stored, "properties") | values
        texts = [(vector, vector.text(values)) for vector in outdated]
        for vector, text in texts:  # first, so that a refusal costs no embedding
            if text is None:
                body = yield from vector.remove(body, level)
        for vector, text in texts:
            if text:
                body = with_vector(body, vector, (yield from vector.compute([text]))[text])
        return body


def with_vector(body: JsonObject, vector: DeclaredVector, numbers: list[Any]) -> JsonObject:
    """Return a write with a computed vector. Raises `ValueError` if the model gave none."""
    if not numbers:
        raise ValueError(NO_VECTOR)
    return body | vector_fields(vectors_of(body) | {vector.name: numbers})


class _Declaration(NamedTuple):
    """An `Embed`, and the server's names of its sources."""

    embed: Embed
    sources: Sequence[str]


class Declarations:
    """The checked argument `embed`: for each name of a class, an `Embed`, or one for each name of a vector."""

    def __init__(self, argument: Any, *, is_async: bool) -> None:
        if not is_mapping(argument):
            raise TypeError(
                f'embed must be a dict such as {{"Article": Embed(function, "title")}}, {type_name(argument)} was given'
            )
        self._by_class: dict[str, dict[str, _Declaration]] = {}
        self._typed_classes = frozenset(key for key in argument if isinstance(key, type))
        for model in self._typed_classes:
            _other_names(model)
        for key, given in argument.items():
            name = class_name_of(key, "each key of embed")
            if name in self._by_class:
                raise ValueError(f"embed has two entries for {name}: keep one")
            by_vector = given if is_mapping(given) else {UNNAMED: given}
            self._by_class[name] = {
                vector: _declaration(embed, key, is_async=is_async) for vector, embed in by_vector.items()
            }

    def may_declare(self, connection: BaseConnection, name: str, model: object) -> bool:
        """Return False if `find` is known to return None. No request is sent."""
        return bool(self._declared_names(name, model)) or _may_be_alias(Catalog.of(connection), name)

    def find(self, connection: BaseConnection, name: str, model: object) -> Flow[DeclaredClass | None]:
        """Return the declaration for a class or an alias, or None. `model` is the call's typed class, if it has one."""
        catalog = Catalog.of(connection)
        names = self._declared_names(name, model)
        if len(names) > 1:
            raise ValueError(
                f"with_class_name has given the name {name} to {' and '.join(names)}, which both have a model in "
                f"embed: pass the typed class in place of the name, or give {name!r} its own entry in embed"
            )
        declared_name = names[0] if names else (yield from self._other_name(catalog, name))
        if declared_name is None:
            return None
        key = "embed", name, declared_name
        known = catalog.recall(key)
        if known.is_current:
            found: DeclaredClass = known.value
            return found
        found = self._fit(name, declared_name, (yield from look_up_class(name, node_first=True)), catalog.apis.release)
        sources = {source for vector in found.vectors for source in vector.sources}
        if found.properties is None or sources.issubset(found.properties):  # auto-schema may soon add the others
            catalog.keep(key, found)
        return found

    def _declared_names(self, name: str, model: object) -> list[str]:
        """Return `name` if it is declared, or else the declared classes that `with_class_name` has given this name."""
        if name in self._by_class:
            return [name]
        original = getattr(model, "__original__", None)
        if original is not None and class_name_of(original) in self._by_class:
            if original not in self._typed_classes:  # `embed` names it by a string
                self._typed_classes |= {original}
                _other_names(original)
            return [class_name_of(original)]
        if isinstance(model, type):  # the call says that the class is another one
            return []
        named = (each for each in self._typed_classes if name in _other_names(each))
        return sorted({class_name_of(each) for each in named})

    def _other_name(self, catalog: Catalog, name: str) -> Flow[str | None]:
        """Return a declared name that leads to the same class as `name`.

        Only None is cached. An alias that has just moved to a class with another model must not get the former model.
        """
        if not _may_be_alias(catalog, name):
            return None
        stored = yield from resolve(name)
        if stored in self._by_class:
            return stored
        for declared_name in self._by_class:
            if (yield from resolve(declared_name)) == stored:
                return declared_name
        catalog.keep((_NOT_DECLARED, name), value=True)
        return None

    def _fit(self, name: str, declared_name: str, found: ClassLookUp, release: tuple[int, ...]) -> DeclaredClass:
        """Check a declaration against its class. Raises `ValueError` if it can't give the right vectors."""
        definition = found.definition or {}
        vectors: list[DeclaredVector] = []
        declarations = self._by_class[declared_name]
        for given_name, (embed, sources) in declarations.items():
            stored_name = _stored_name(given_name, definition, is_alone=len(declarations) == 1)
            _check_fit(name, definition, stored_name, sources)
            vectors.append(
                DeclaredVector(
                    stored_name,
                    _all_names({given_name, stored_name}, vectors_by_name(definition).keys()),
                    embed,
                    sources,
                    is_multi=stored_name in multi_vector_names(definition),
                    is_removable=stored_name == UNNAMED and release >= _FIRST_TO_REMOVE_VECTORS,
                )
            )
        is_hidden = found.may_exist and found.definition is None
        return DeclaredClass(name, vectors, found.definition, None if is_hidden else properties_by_name(definition))


def _other_names(model: Any) -> set[str]:
    """Return the names that `with_class_name` gives a class. From the first call on, it keeps them for good.

    A class without a declared model keeps none, so that a program can use any number of names.
    """
    if "__other_names__" not in vars(model):
        model.__other_names__ = set[str]()
        in_use = (each for each in model.__subclasses__() if getattr(each, "__original__", None) is model)
        model.__other_names__.update(map(class_name_of, in_use))
    names: set[str] = model.__other_names__
    return names


def _may_be_alias(catalog: Catalog, name: str) -> bool:
    """Return True if a name that is not declared may lead to the class of one that is."""
    return catalog.apis.release >= FIRST_WITH_ALIASES and not catalog.recall((_NOT_DECLARED, name)).is_current


def _check_fit(class_name: str, definition: JsonObject, name: str, sources: Iterable[str]) -> None:
    module = module_of(vectors_by_name(definition).get(name, {}))
    if module != "none":
        raise ValueError(f"{module} computes {vector_title(name)} of {class_name}: leave it out of embed")
    properties = properties_by_name(definition)
    for source in sources:
        if source in properties and (data_type := data_type_of(properties[source])) not in {"string", "text"}:
            raise ValueError(f"embed names {class_name}.{source}, which has the type {data_type}: name only texts")


def _all_names(names: set[str], of_class: Collection[str]) -> frozenset[str]:
    """Add the names that the server takes for a vector: the unnamed one and `default` can stand for each other."""
    interchangeable = {UNNAMED, DEFAULT_VECTOR}
    if len(of_class) == 1 or names & interchangeable:
        return frozenset(names | interchangeable.difference(of_class))
    return frozenset(names)


def _stored_name(name: str, definition: JsonObject, *, is_alone: bool) -> str:
    """Return the class's name for a declared vector. `is_alone` is True if no other vector of it is declared."""
    known = vectors_by_name(definition)
    if name in known or not known:
        return name
    if name == UNNAMED and is_alone and len(known) == 1:
        return next(iter(known))
    if name == UNNAMED and DEFAULT_VECTOR in known:
        return DEFAULT_VECTOR
    raise ValueError(
        f"{definition['class']} lacks {vector_title(name)}: in embed, pass a dict with an Embed for each name. "
        f"{describe_vectors(definition)}".rstrip()
    )


def _declaration(embed: object, owner: object, *, is_async: bool) -> _Declaration:
    """Check one value of the argument `embed`. `owner` is its key."""
    if not isinstance(embed, Embed):
        raise TypeError(f'embed must have values such as Embed(model.encode, "title"), {type_name(embed)} was given')
    if not text_names(embed):
        raise TypeError("in embed, the text must be a property or a list of properties, so that updates can follow it")
    if not is_async and (iscoroutinefunction(embed.function) or iscoroutinefunction(embed.query)):
        raise TypeError("the embedding function is a coroutine function: use AsyncClient, or a blocking function")
    return _Declaration(embed, [_server_name(source, owner) for source in text_names(embed)])


def _server_name(source: str, owner: object) -> str:
    """Return the server's name of a property, which a string may give by its Python name in a typed class."""
    path = getattr(getattr(owner, source, None), "path", None)
    return str(path()[0]) if path else property_name_of(source)
