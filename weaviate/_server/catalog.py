"""The server's classes, aliases and nodes. Every call that needs to know one of them asks here.

The functions read afresh. `Catalog` remembers classes for the callers that can bear an old answer, but no alias, which
can move at any time.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

from weaviate._core.arguments import SingleRow, release_numbers
from weaviate._core.definitions import multi_vector_names
from weaviate._core.hints import did_you_mean
from weaviate._server.error_texts import class_of_hidden_alias, is_missing_on_a_node
from weaviate.connect import operations
from weaviate.connect.flow import intercept
from weaviate.connect.operations import decode_object, expect, object_or_none, unexpected_status
from weaviate.connect.startup import META, READY
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError

if TYPE_CHECKING:
    from collections.abc import Collection, Hashable, Iterable, Mapping

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow, FlowStep
    from weaviate.connect.server_apis import ServerApis
    from weaviate.connect.transport import Response
    from weaviate.exceptions import HasStatusAndBody
    from weaviate.types import JsonObject

T = TypeVar("T")

FIRST_WITH_ALIASES = (1, 32)

_MOST_ENTRIES = 256


class ClassNotLoadedError(UnexpectedStatusCodeException):
    """A node that is starting did not find what it was asked for. Jobs wait for it."""

    @classmethod
    def of(cls, name: str, response: HasStatusAndBody) -> ClassNotLoadedError:
        """Return the error for the response of such a node."""
        return cls(f"Use class {name}, which a node has not loaded yet", response)


# Classes. Status 404 means that a class is missing. A role, or a proxy, may also hide it from a client.


def find_class(name: str, *, from_leader: bool = True) -> Flow[JsonObject | None]:
    """Return the definition of a class, also by its alias. None if it does not exist.

    Without `from_leader`, any node answers with the definition by which it runs queries.
    """
    operation = operations.schema_objects_get.build(name, consistency=None if from_leader else False)
    response = expect((yield operation), f"Get class {name}", 200, 404)
    return None if response.status_code == 404 else decode_object(response, f"Get class {name}")


def class_exists(name: str) -> Flow[bool]:
    """Return True if a class or an alias exists. The status tells that, so a mock needs no body."""
    return expect((yield operations.schema_objects_get.build(name)), f"Get class {name}", 200, 404).status_code == 200


def read_class(name: str, *, suggest: bool = True) -> Flow[JsonObject]:
    """`find_class`, but a missing class is an error. With `suggest`, it names the most similar class."""
    response = yield operations.schema_objects_get.build(name)
    if suggest:
        if response.status_code == 404 and (definition := (yield from _behind_alias(name)).definition):
            return definition
        return decode_object(response, (yield from reading_context(name, response)))
    return decode_object(response, f"Get class {name}{', which does not exist' * (response.status_code == 404)}")


class ClassLookUp(NamedTuple):
    """The definition of a class, if the client can see it. A class that is hidden `may_exist`."""

    definition: JsonObject | None
    may_exist: bool


def look_up_class(name: str, *, follows_alias: bool = True) -> Flow[ClassLookUp]:
    """`find_class` for calls that go on if the class is hidden."""
    try:
        definition = yield from find_class(name)
    except UnexpectedStatusCodeException as error:
        if not is_hidden(error):
            raise
        return ClassLookUp(None, may_exist=True)
    if definition is None and follows_alias:
        return (yield from _behind_alias(name))
    return ClassLookUp(definition, may_exist=definition is not None)


def _behind_alias(name: str) -> Flow[ClassLookUp]:
    """Ask the leader for the class of an alias. Each node resolves aliases itself, and a starting one has none:

    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/schema/class.go#L66-L88
    """
    stored = _class_of_alias(name, (yield operations.aliases_get_alias.build(name)))
    if stored is None:
        return ClassLookUp(None, may_exist=False)
    return (yield from look_up_class(stored, follows_alias=False))


def visible_class(name: str) -> Flow[JsonObject | None]:
    """Return the definition of a class. None if it is missing or hidden."""
    return (yield from look_up_class(name)).definition


def is_hidden(error: UnexpectedStatusCodeException) -> bool:
    """Return True if a look-up failed because the client may not make it."""
    return error.status_code in {403, 405, 422}


def read_schema() -> Flow[JsonObject]:
    """Return `{"classes": [...]}`."""
    return decode_object((yield operations.schema_dump.build()), "Get schema")


def read_classes() -> Flow[dict[str, JsonObject]]:
    """Return all classes by their names."""
    classes: list[JsonObject] = (yield from read_schema()).get("classes") or []
    return {item["class"]: item for item in classes}


def reading_context(name: str, response: Response) -> Flow[str]:
    """Return the context for errors in the response to a read. It says if the class does not exist."""
    context = f"Read class {name}"
    if response.status_code != 404:
        return context
    try:
        classes = yield from read_classes()
    except WeaviateBaseError:
        return context
    if name in classes:  # the tenant is missing, or the node is starting
        return context
    return f"The class {name} does not exist{did_you_mean(name, classes) or '.'} {context}"


@dataclass(frozen=True)
class Inventory:
    """The version, the classes and the aliases of a server at one moment."""

    version: tuple[int, ...]
    classes: Mapping[str, JsonObject]
    aliases: Mapping[str, str]

    def resolve(self, name: str) -> str:
        """Return the class that a name stands for."""
        return self.aliases.get(name, name)


def read_meta() -> Flow[JsonObject]:
    """Return the server's version and modules."""
    return decode_object((yield META), "Get meta")


def read_inventory(version: tuple[int, ...] = ()) -> Flow[Inventory]:
    """Read the classes and aliases, and the version unless it is given."""
    version = version or release_numbers((yield from read_meta())["version"])
    aliases = yield from read_aliases(version)
    return Inventory(version, (yield from read_classes()), aliases)


def read_aliases(version: tuple[int, ...]) -> Flow[dict[str, str]]:
    """Return the class of each alias that the client may see."""
    if version < FIRST_WITH_ALIASES or (response := (yield operations.aliases_get.build())).status_code in {403, 404}:
        return {}
    return {item["alias"]: item["class"] for item in decode_object(response, "Get aliases").get("aliases") or ()}


def resolve(name: str) -> Flow[str]:
    """Return the class that an alias leads to. Any other name is returned as it is."""
    response = yield operations.aliases_get_alias.build(name)
    stored = _class_of_alias(name, response)
    if stored is None and response.status_code == 403:  # a role that may read the class learns it from the definition
        stored = ((yield from look_up_class(name, follows_alias=False)).definition or {}).get("class")
    return stored or name


def _class_of_alias(name: str, response: Response) -> str | None:
    if response.status_code == 403:
        return class_of_hidden_alias(response.text)
    if response.status_code == 429 or response.status_code >= 500:
        raise unexpected_status(response, f"Check if {name} is an alias")
    found = object_or_none(response) if response.status_code == 200 else None
    return (found or {}).get("class")


def resolve_all(names: Iterable[str]) -> Flow[dict[str, str]]:
    """Return the class for each name."""
    classes: dict[str, str] = {}
    for name in dict.fromkeys(names):
        classes[name] = yield from resolve(name)
    return classes


def with_aliases(schema: Mapping[str, Any], names: Iterable[str]) -> Flow[JsonObject]:
    """Return a schema that also lists those of `names` that are aliases."""
    classes: dict[str, JsonObject] = {item.get("class", ""): item for item in schema.get("classes") or ()}
    for name, stored in (yield from resolve_all([name for name in names if name not in classes])).items():
        if stored in classes:
            classes[name] = classes[stored] | {"class": name}
    return {"classes": list(classes.values())}


# Nodes


def read_nodes(class_name: str | None = None) -> Flow[list[JsonObject] | None]:
    """Return the nodes, with the shards of a class if one is given. None if the client may not read them."""
    if class_name is None:
        response = yield operations.nodes_get.build(output="minimal")
    else:
        # Servers list shards only in the verbose output.
        response = yield operations.nodes_get_class.build(class_name, output="verbose")
    if response.status_code == 403:
        return None
    return decode_object(response, f"Get the nodes{f' of class {class_name}' if class_name else ''}").get("nodes") or []


def is_loading(name: str) -> Flow[bool | None]:
    """Return True if a node has not loaded a class, and so finds none of its objects. None if the class is gone.

    The leader answers for the definition, and all nodes for their status. So a load balancer can't hide the node:
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/nodes.go#L45
    """
    try:
        response = yield operations.nodes_get_class.build(name, output="minimal")
        if response.status_code != 404:
            return response.status_code != 200 and (yield READY).status_code >= 500
        if not (definition := (yield from visible_class(name))):
            return None
        if definition["class"] != name:  # behind an alias
            return (yield from is_loading(definition["class"]))
        if is_missing_on_a_node(response.text):
            return True
        # Status 404 says nothing if a mock or a proxy has it for the nodes without a class too.
        has_endpoint = (yield operations.nodes_get.build(output="minimal")).status_code != 404
        return has_endpoint or (yield READY).status_code >= 500
    except WeaviateBaseError:
        return True


def check_loaded(name: str, response: Response) -> Flow[bool]:
    """Raise the status 404 of a response if a node is starting.

    Return True if the request has to be sent again, because such a node may have finished meanwhile.
    """
    if response.status_code != 404 or (is_starting := (yield from is_loading(name))) is None:
        return False
    if is_starting:
        raise ClassNotLoadedError.of(name, response)
    return True


def send_when_loaded(name: str, step: FlowStep) -> Flow[Response]:
    """Send a request for a class. Status 404 means that something is missing: that of a starting node is raised."""
    response = yield step
    return (yield step) if (yield from check_loaded(name, response)) else response


def when_loaded(name: str, flow: Flow[T]) -> Flow[T]:
    """Run a flow with `send_when_loaded` for each of its requests."""
    return intercept(flow, partial(send_when_loaded, name))


# What a client remembers


class Recalled(NamedTuple):
    """A remembered value. It is not current if it has expired, or if the client has changed the schema since."""

    value: Any = None
    is_current: bool = False


class Catalog:
    """A cache of the server's classes, for one credential. Safe for use by several threads."""

    def __init__(self, apis: ServerApis) -> None:
        self.apis = apis
        self._entries: dict[Hashable, tuple[tuple[int, float], Any]] = {}
        self.warned: set[Hashable] = set()
        """The keys of the warnings that are given only once."""

    @classmethod
    def of(cls, connection: BaseConnection) -> Catalog:
        """Return the catalog that a connection shares with those of `with_options` that have its credentials."""
        return connection.apis.for_credential(connection.headers, cls)

    def recall(self, key: Hashable) -> Recalled:
        """Return what `learn` has kept under a key."""
        entry = self._entries.get(key)
        return Recalled() if entry is None else Recalled(entry[1], self.apis.is_current(entry[0]))

    def learn(self, key: Hashable, look_up: Flow[T]) -> Flow[T]:
        """Run a look-up, and keep its result under a key. An empty result, or an error, leaves nothing there."""
        stamp = self.apis.stamp()
        self._entries.pop(key, None)
        if value := (yield from look_up):
            self.keep(key, value, stamp)
        return value

    def keep(self, key: Hashable, value: object, stamp: tuple[int, float] | None = None) -> None:
        """Keep a value under a key. `stamp` is from the time when its look-up began."""
        if len(self._entries) >= _MOST_ENTRIES:
            self._entries.clear()
        self._entries[key] = stamp or self.apis.stamp(), value

    def recent_class(self, name: str, *, fresh: bool = False) -> Flow[JsonObject | None]:
        """`visible_class`, but unless it is `fresh`, the definition may be a minute old. It must not be changed."""
        known = self.recall(name)
        return known.value if known.is_current and not fresh else (yield from self.learn(name, visible_class(name)))

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.apis,)


# Named vectors that came as an array with one row. Only their class knows if that is a vector or a multi-vector.
# Trying one form first is no option: servers store an object before its index refuses the vector.


def with_rows(body: JsonObject, names: Collection[str]) -> JsonObject:
    """Return an object in which the vectors with these names are lists of rows."""
    vectors: dict[str, list[Any]] = body["vectors"]
    flat = [name for name in names if vectors.get(name) and not isinstance(vectors[name][0], list)]
    return {**body, "vectors": vectors | {name: [vectors[name]] for name in flat}}


def fit_vectors(body: JsonObject) -> Flow[JsonObject]:
    """Turn each `SingleRow` of an object into a multi-vector if its class needs one. Only these cost a request."""
    if "vectors" in body and SingleRow in map(type, body["vectors"].values()):
        return with_rows(body, multi_vector_names((yield from visible_class(body["class"]))))
    return body
