"""Beacons: the URIs of references, such as `weaviate://localhost/Article/<uuid>`."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any
from urllib.parse import unquote, urlsplit

from weaviate._core.definitions import data_type_of
from weaviate.local.exchange import Refusal, invalid
from weaviate.local.json_values import UUID
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.store import Store


@dataclass(frozen=True, slots=True)
class BeaconTarget:
    """The object that a beacon points to. `class_name` can be empty."""

    host: str
    class_name: str
    id: str

    @property
    def beacon(self) -> str:
        """The beacon as it is stored."""
        return "weaviate://localhost" + self._path

    @property
    def stored(self) -> dict[str, str]:
        """A reference as it is stored in a property."""
        return {"beacon": self.beacon, "href": "/v1/objects" + self._path}

    @property
    def _path(self) -> str:
        return f"/{self.class_name}/{self.id}" if self.class_name else f"/{self.id}"


def check_uri(text: str | None, name: str) -> str:
    """Return `text`, or "" for None. Raises status 422 if it is not a URI. `name` is the field's name for the error."""
    if text and not _is_uri(text):
        raise invalid(601, f"{name} must be a URI, '{text}' was given")
    return text or ""


def _is_uri(text: str) -> bool:
    """Return True for a URI."""
    try:
        parts = urlsplit(text)
    except ValueError:
        return False
    return " " not in text and (bool(parts.scheme) or text.startswith("/"))


def parse(beacon: str) -> BeaconTarget:
    """Return the target of a beacon."""
    host, names = _split(beacon)
    if len(names) not in (1, 2) or not UUID.fullmatch(names[-1]):
        raise Refusal(f"'{beacon}' is not a valid beacon: use weaviate://localhost/<class>/<uuid>")
    return BeaconTarget(host, names[0] if len(names) == 2 else "", names[-1].lower())


def source_beacon(class_name: str, id: str, name: str) -> str:
    """Return the beacon for the source of a reference: the property `name` of the object `id`."""
    return f"weaviate://localhost/{class_name}/{id}/{name}"


def parse_source(beacon: str) -> tuple[str, str, str]:
    """Parse the source beacon of a cross-reference into (class name, object id, property name)."""
    _, names = _split(beacon)
    if len(names) != 3 or not UUID.fullmatch(names[1]) or not names[0][:1].isupper() or not names[2]:
        raise Refusal(f"'{beacon}' is not a valid source: use weaviate://localhost/<Class>/<uuid>/<property>")
    return names[0], names[1].lower(), names[2]


def _split(beacon: str) -> tuple[str, list[str]]:
    """Return the host and the path segments of a beacon."""
    try:
        parts = urlsplit(beacon)
    except ValueError:
        return "", []
    first, *names = unquote(parts.path).split("/")
    return parts.netloc, [] if first else names


def classed(target: BeaconTarget, definition: Mapping[str, Any]) -> BeaconTarget:
    """Fill in the class name of a beacon's target, if it is missing and the reference property has only one class."""
    # The server completes such a beacon before it stores it:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/references.go#L29-L35
    if target.class_name or len(definition["dataType"]) > 1:
        return target
    return BeaconTarget(target.host, data_type_of(definition), target.id)


def require_target(store: Store, beacon: str, definition: Mapping[str, Any], tenant: str) -> dict[str, str]:
    """Return the reference to store for `beacon`. Raises `Refusal` unless its target object exists on this server."""
    target = classed(parse(beacon), definition)
    if target.host != "localhost":
        raise Refusal(f"the host of a beacon must be localhost, '{target.host}' was given")
    if not _exists(store, target, tenant):
        raise Refusal(f"reference '{definition['name']}' points to {target.beacon}, which does not exist")
    return target.stored


def _exists(store: Store, target: BeaconTarget, tenant: str) -> bool:
    """Return True if a target exists. Without a class name, it can be in any class."""
    if not target.class_name:
        return any(holds(each, target.id, tenant) for each in store.collections.values())
    collection = store.find(target.class_name, by_alias=False)
    if collection is None:
        return False
    return target.id in collection.partition(tenant if collection.multi_tenant else "").objects


def holds(collection: Collection, id: str, tenant: str) -> bool:
    """Return True if a class has an object with this id."""
    partition = collection.partitions.get(tenant if collection.multi_tenant else "")
    return partition is not None and id in partition.objects
