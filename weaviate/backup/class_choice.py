"""Choose the classes of a backup or restore, so that the server takes those that the caller means, and no others.

The server reads `include` and `exclude` in ways that a caller does not expect:

* It takes all classes if `include` is empty, or has only patterns that match nothing.
* It rejects an alias in `include`. In `exclude`, it ignores an alias and a misspelled name.
* It matches a pattern with stored names, so "*Log" misses "AuditLog" after `schema.apply` has made it "AuditLog_v2".
* A restore moves no alias unless it is told to, so a name can stay on the class that the backup should replace.

https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/backup/scheduler.go
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from fnmatch import fnmatchcase
from functools import partial
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import class_name_of
from weaviate._core.definitions import has_tenants, section
from weaviate._core.marks import is_later_version, marked_alias, marks_of, split_version
from weaviate._core.server_faults import BACKUP_OF_INACTIVE_TENANTS
from weaviate._server.catalog import (
    FIRST_WITH_ALIASES,
    hidden_alias_advice,
    is_hidden,
    look_up_class,
    read_aliases,
    read_classes,
    resolve,
    resolve_all,
    resolve_if_visible,
    still_has,
)
from weaviate._server.schema_calls import list_tenants
from weaviate.connect import operations
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.connect.operations import decode, object_or_none, require_server
from weaviate.connect.transport import Response
from weaviate.exceptions import BackupFailedException, UnexpectedStatusCodeException
from weaviate.types import JsonObject, is_list, is_list_or_tuple

if TYPE_CHECKING:
    from weaviate.connect.operations import Operation

# The patterns that Go's `path.Match` and `matches` read alike. For the server, a malformed one just matches nothing.
_PATTERN = re.compile(r"([\w:*?-]|\[\^?(\w(-\w)?)+\])+")

_NAMED_TENANTS = 10

_NEARLY_EQUAL = 0.8
"""The similarity of a name of five letters to one with a wrong letter."""


def chosen_classes(include: Any, exclude: Any, server_version: str) -> JsonObject:
    """Validate `include_classes` and `exclude_classes`, and return them as fields of the request body."""
    if include and exclude:
        raise TypeError("include_classes and exclude_classes can't be used together")
    if is_list_or_tuple(include) and not include and exclude is None:
        raise ValueError("include_classes is empty, which the server reads as all classes. If you mean that, pass None")
    included = _class_names(include, "include_classes", server_version)
    excluded = _class_names(exclude, "exclude_classes", server_version)
    # "acme*" can mean the class "AcmeOrder", and the namespace of "acme:Order", which is in lowercase.
    as_given = [name for name in _as_list(exclude) if isinstance(name, str) and _is_pattern(name)]
    return {"include": included, "exclude": _joined(excluded, as_given)}


def matches(name: str, patterns: Iterable[str]) -> bool:
    """Return True if a class name is among these names, or matches one of these wildcard patterns."""
    # Go's `path.Match` negates a set of characters with "^", and Python with "!".
    return any(fnmatchcase(name, pattern.replace("[^", "[!")) for pattern in patterns)


def patterns_among(names: Iterable[str]) -> list[str]:
    """Return the names that the server reads as wildcard patterns."""
    return [name for name in names if _is_pattern(name)]


def start_backup(connection: BaseConnection, storage: str, body: JsonObject) -> Flow[Response]:
    """Start a backup of the classes that the body means, and return the response."""
    side = "include" if body["include"] else "exclude"
    exclude: list[str] = body["exclude"]
    needs_classes = _suffix_patterns(body[side]) or _may_match_nothing(body["include"]) or _full_names(exclude)
    former_names: dict[str, str] = {}
    if connection.repairs and needs_classes:
        classes = yield from _classes_on_server()
        former_names = {name: _former_name(definition) for name, definition in classes.items()}
        body = body | {side: _with_renamed(body[side], former_names)}
        _check_some_match(body["include"], classes, "that this key may list (read_collections)")
        yield from _check_spelling(exclude, former_names)
    if connection.repairs and "inactive-tenants" not in connection.accepted:
        yield from _check_tenants_are_saved(connection.apis.release, body)
    build = partial(operations.backups_create.build, storage)
    response = yield from _send_with_stored_names(build, body, _names_on_server)
    if connection.repairs and response.status_code == 200 and connection.apis.release >= FIRST_WITH_ALIASES:
        taken = (object_or_none(response) or {}).get("classes") or ()
        for name in _full_names(exclude):
            copies = [each for each in taken if is_later_version(each, name) and each not in former_names]
            if copies and (yield from resolve_if_visible(name)) is None:
                yield from _cancel(storage, body, name, copies[0])
    return response


def _cancel(storage: str, body: JsonObject, alias: str, name: str) -> Flow[None]:
    """Cancel a backup that has the class `name`, which an excluded alias seems to hide, and raise.

    Before the start, nothing shows that class to a key that may read neither it nor the alias.
    """
    config = section(body, "config")
    location = {"bucket": config.get("Bucket"), "path": config.get("Path")}
    response = yield operations.backups_cancel.build(storage, body["id"], **location)
    outcome = "It is canceled" if response.status_code == 204 else "It could not be canceled, so delete its files"
    raise BackupFailedException(
        f"backup {body['id']} was started with {name}, although exclude_classes has {alias}. {outcome}. "
        f"{hidden_alias_advice(alias)}"
    )


def _check_spelling(exclude: list[str], former_names: Mapping[str, str]) -> Flow[None]:
    """Raise `ValueError` if an excluded name is no class, but nearly that of a class which is not excluded.

    Other unknown names pass, because one script can serve several servers.
    """
    taken = [
        former for name, former in former_names.items() if not (matches(name, exclude) or matches(former, exclude))
    ]
    for name in _full_names(exclude):
        if name in former_names or name in former_names.values():
            continue
        meant = [other for other in taken if _is_misspelling(name, other)]
        if meant and not (yield from look_up_class(name)).may_exist:
            raise ValueError(
                f"exclude_classes has {name!r}, which is no class: did you mean {meant[0]!r}? Correct or remove it. "
                "To send it as it is, use client.with_options(repairs=False)"
            )


def _is_misspelling(given: str, name: str) -> bool:
    """Return True if two names differ only in style, in a plural, or by a typo. "Log2025" is no typo of "Log2026"."""
    from difflib import SequenceMatcher

    one, other = (re.sub(r"(ies|es|s|y|e)$", "", each.replace("_", "").lower()) for each in (given, name))
    if one == other:
        return True
    if re.sub("[a-z]", "", given) != re.sub("[a-z]", "", name) or abs(len(given) - len(name)) > 1:
        return False
    return sorted(given) == sorted(name) or SequenceMatcher(None, given, name).ratio() >= _NEARLY_EQUAL


def _check_tenants_are_saved(release: tuple[int, ...], body: JsonObject) -> Flow[None]:
    """Raise `ValueError` if the server would leave inactive tenants out of a backup."""
    if not BACKUP_OF_INACTIVE_TENANTS.is_in(release):
        return
    classes = [name for name, definition in (yield from _classes_on_server()).items() if has_tenants(definition)]
    side = "include" if body["include"] else "exclude"
    named = body[side]
    if classes and release >= FIRST_WITH_ALIASES:
        named = yield from _names_on_server(named)
    found: list[str] = []
    for name in classes:
        is_chosen = matches(name, named) == (side == "include")
        if is_chosen and (tenants := (yield from _inactive_tenants(name))):
            more = f" and {len(tenants) - _NAMED_TENANTS:,} more" if len(tenants) > _NAMED_TENANTS else ""
            found.append(f"{', '.join(tenants[:_NAMED_TENANTS])}{more} of {name}")
    if found and (yield from still_has(BACKUP_OF_INACTIVE_TENANTS, release)):
        raise ValueError(
            f"no backup was started, because it would lack the tenants {'; '.join(found)}. Weaviate "
            f"{BACKUP_OF_INACTIVE_TENANTS.about()} Activate them with schema.update_class_tenants, or upgrade the "
            'server. For a backup without their objects, use client.with_options(accept=["inactive-tenants"])'
        )


def _inactive_tenants(name: str) -> Flow[list[str]]:
    """Return the inactive tenants that the key may list. A backup itself needs no such permission."""
    try:
        statuses = yield from list_tenants(name)
    except UnexpectedStatusCodeException as error:
        if not is_hidden(error) and error.status_code != 404:  # the class may have been deleted meanwhile
            raise
        return []
    return sorted(tenant for tenant, status in statuses.items() if status == "COLD")


class Restore:
    """Starts the restore of the classes that a request body means, and checks that their names lead to them."""

    def __init__(self, connection: BaseConnection, storage: str, backup_id: str, body: JsonObject) -> None:
        self._connection = connection
        self._storage = storage
        self._backup_id = backup_id
        self._body = body
        self._aliases: dict[str, str] = {}
        self._unchecked: dict[str, str] = {}
        """The aliases that `start` has listed, but could not compare with the backup's classes."""
        self._listed: list[str] | None = None

    def start(self) -> Flow[Response]:
        """Start the restore, and return the response. Raise `ValueError` first if it would not do what is meant."""
        body = self._body
        if self._connection.repairs:
            body = body | {"include": (yield from self._included()), "exclude": (yield from self._excluded())}
        if self._checks_aliases:
            yield from self._check_aliases()
        if self._connection.repairs and _full_names(self._body["exclude"]):
            yield from _check_spelling(self._body["exclude"], _without_versions((yield from self._known_classes())))
        build = partial(operations.backups_restore.build, self._storage, self._backup_id)
        return (yield from _send_with_stored_names(build, body, self._names_in_backup))

    def check_restored(self, classes: Collection[str]) -> Flow[None]:
        """Raise `BackupFailedException` if the name of a class that the server restores leads to another version.

        `start` can't see that if the server does not list the backup, or if the key may not list the alias.
        """
        if not self._checks_aliases:
            return
        stems = {split_version(name)[0] for name in classes if name not in self._body["include"]}
        unlisted = yield from resolve_all(sorted(stems.difference(classes, self._aliases)))
        for alias, current, name in self._stranded(self._unchecked | unlisted, classes):
            raise BackupFailedException(
                f"backup {self._backup_id} is restored with {name}, but {alias} still leads to {current}. To go back "
                f"to the backup's objects, call alias.update({alias!r}, {name!r}) once the restore is complete"
            )

    @property
    def _checks_aliases(self) -> bool:
        has_aliases = self._connection.apis.release >= FIRST_WITH_ALIASES
        return has_aliases and self._connection.repairs and not self._body.get("overwriteAlias")

    def _included(self) -> Flow[list[str]]:
        include: list[str] = self._body["include"]
        if _suffix_patterns(include) or _may_match_nothing(include):
            classes = yield from self._known_classes()
            include = _with_renamed(include, _without_versions(classes))
            _check_some_match(include, classes, "that backup.get_all lists for this backup and location")
        return include

    def _excluded(self) -> Flow[list[str]]:
        exclude: list[str] = self._body["exclude"]
        patterns = _suffix_patterns(exclude)
        if not patterns:
            return exclude
        if classes := (yield from self._known_classes()):
            return _with_renamed(exclude, _without_versions(classes))
        return exclude + [f"{pattern}_v[0-9]*" for pattern in patterns]

    def _check_aliases(self) -> Flow[None]:
        """Raise `ValueError` if the restore would bring back a class whose name then leads to another version."""
        self._aliases = yield from read_aliases(self._connection.apis.release)
        if not any(map(_has_version, self._aliases.values())):
            return
        classes = yield from self._known_classes()
        if not classes:
            self._unchecked = self._aliases
        for alias, current, name in self._stranded(self._aliases, classes):
            if name == alias:
                advice = f"delete the alias {alias} first"
            else:
                advice = f"pass overwrite_aliases=True. To restore it beside {current}, name {name} in include_classes"
            raise ValueError(
                f"{alias} leads to {current} now, and would stay there, but the backup has it as {name}. "
                f"To go back to the backup's objects, {advice}"
            )

    def _stranded(self, aliases: Mapping[str, str], classes: Collection[str]) -> Iterator[tuple[str, str, str]]:
        """Yield each alias that stays on a version which `classes` lack, with that class and the chosen version."""
        for alias, current in aliases.items():
            if current in classes or not _has_version(current):
                continue
            stem, _ = split_version(current)  # it differs from `alias` if the user has created that
            versions = [name for name in classes if split_version(name)[0] == stem]
            chosen = [name for name in versions if self._is_chosen_as(alias, name)]
            if chosen:
                yield alias, current, max(chosen, key=split_version)

    def _is_chosen_as(self, alias: str, name: str) -> bool:
        """Return True if the caller chose a class, and expects `alias` to lead to it."""
        include, exclude = self._body["include"], self._body["exclude"]
        if not include:
            return not (matches(alias, exclude) or matches(name, exclude))
        if name != alias and name in include:  # that is how callers ask for a restore beside the current version
            return False
        return matches(alias, include) or matches(name, include)

    def _names_in_backup(self, names: list[str]) -> Flow[list[str]]:
        """Return `names` with each alias replaced by its class in the backup, such as "Article_v2".

        The backup's class list decides, because an alias may have been deleted or switched since the backup. The
        current alias is used only if that list is unknown, or has no version of the class or several.
        """
        classes = yield from self._listed_classes()
        stored: list[str] = []
        for name in names:
            versions = [each for each in classes if is_later_version(each, name)]
            if _is_pattern(name) or name in classes:
                stored.append(name)
            elif len(versions) == 1:
                stored.append(versions[0])
            else:
                stored.append((yield from resolve(name)))
        return stored

    def _known_classes(self) -> Flow[list[str]]:
        """Return the names of the classes that the backup is known to have."""
        config = self._body["config"]
        if config.get("Bucket") or config.get("Path"):  # a listed backup with this id may be another one
            return []
        return (yield from self._listed_classes())

    def _listed_classes(self) -> Flow[list[str]]:
        if self._listed is None:
            self._listed = yield from _classes_in_backup(self._storage, self._backup_id)
        return self._listed


def _as_list(names: Any) -> list[Any]:
    if names is None:
        return []
    return list(names) if is_list_or_tuple(names) else [names]


def _class_names(given: Any, argument: str, server_version: str) -> list[str]:
    names = [class_name_of(name, argument) for name in _as_list(given)]
    for name in names:
        if _is_pattern(name):  # older servers ignore it in `exclude`, and look for a class of that name in `include`
            require_server("1.36", f"the pattern {name!r} in {argument}", server_version)
            if not _PATTERN.fullmatch(name):
                raise ValueError(
                    f"{name!r} in {argument} is no valid pattern: use the characters of a name, the wildcards * and ?, "
                    "and sets such as [A-C] or [^A]"
                )
        elif "," in name:  # in `exclude`, it would exclude nothing
            raise ValueError(f"{name!r} in {argument} is no class name: pass a list with one name in each item")
        elif "[" in name:
            raise ValueError(f"{name!r} in {argument} is no pattern for the server: add * or ?, or name each class")
    return names


def _has_version(name: str) -> bool:
    return split_version(name)[0] != name


def _is_pattern(name: str) -> bool:
    return "*" in name or "?" in name


def _full_names(names: list[str]) -> list[str]:
    return [name for name in names if not _is_pattern(name)]


def _suffix_patterns(names: list[str]) -> list[str]:
    """Return the patterns that fix the end of a name, and so stop matching when a class gets a version suffix."""
    return [pattern for pattern in patterns_among(names) if not pattern.endswith("*")]


def _joined(names: list[str], others: Iterable[str]) -> list[str]:
    """Return both lists as one, without the duplicates that servers reject."""
    return list(dict.fromkeys([*names, *others]))


def _former_name(definition: JsonObject) -> str:
    """Return the name that a class had before `schema.apply` copied it. Any other class only has its own name."""
    name: str = definition["class"]
    if not marks_of(definition):  # users also call their classes "Article_v2"
        return name
    return marked_alias(definition) or split_version(name)[0]  # a copy behind a user's own alias names no alias


def _without_versions(classes: Iterable[str]) -> dict[str, str]:
    """Map each class to its name without a version suffix. The list of a backup has no marks that could tell more."""
    return {name: split_version(name)[0] for name in classes}


def _with_renamed(names: list[str], former_names: Mapping[str, str]) -> list[str]:
    """Return `names`, and the classes that one of its patterns matches only by their former names.

    The patterns stay, because a key can save and restore classes that it may not list.
    """
    patterns = patterns_among(names)
    renamed = [name for name, former in former_names.items() if matches(former, patterns)]
    return names + [name for name in renamed if not matches(name, names)]


def _may_match_nothing(include: list[str]) -> bool:
    """Return True for a list of only patterns. With a full name, the server either finds that class or refuses."""
    return bool(include) and "*" not in include and all(map(_is_pattern, include))


def _check_some_match(include: list[str], classes: Iterable[str], which: str) -> None:
    """Raise `ValueError` unless `include` is known to select a class. `which` says what `classes` are."""
    if _may_match_nothing(include) and not any(matches(name, include) for name in classes):
        raise ValueError(
            f"include_classes={include} matches no class {which}. Without a match, the server takes all classes. "
            "Name at least one class in full, or leave out include_classes to get all"
        )


def _send_with_stored_names(
    build: Callable[..., Operation[Any]], body: JsonObject, stored_names: Callable[[list[str]], Flow[list[str]]]
) -> Flow[Response]:
    """Start a backup or restore, with aliases in the body replaced by class names, and return the response.

    `stored_names` resolves aliases. The names in `exclude` are resolved before the request. The names in `include` are
    resolved only if the server returns 403 or 422, and the request is then sent again if a name has changed.
    """
    if body["exclude"]:
        # The given names stay excluded, because an alias may have been a class at the time of the backup.
        body = body | {"exclude": _joined(body["exclude"], (yield from stored_names(body["exclude"])))}
    response = yield build(body=body)
    if response.status_code not in {403, 422} or not body["include"]:
        return response
    include = yield from stored_names(body["include"])
    if include == body["include"]:
        for name in include:
            if not _is_pattern(name) and name in response.text and (yield from resolve_if_visible(name)) is None:
                return replace(response, note=hidden_alias_advice(name))
        return response
    # A pattern may have added the class of an alias already.
    return (yield build(body=body | {"include": list(dict.fromkeys(include))}))


def _names_on_server(names: list[str]) -> Flow[list[str]]:
    """Return `names` with each alias replaced by the class that it points to now. Wildcard patterns are unchanged."""
    classes = yield from resolve_all(name for name in names if not _is_pattern(name))
    return [classes.get(name, name) for name in names]


def _classes_on_server() -> Flow[dict[str, JsonObject]]:
    """Return the definitions of the classes that the key may list."""
    try:
        return (yield from read_classes())
    except UnexpectedStatusCodeException as error:
        if not is_hidden(error):
            raise
        return {}


def _classes_in_backup(storage: str, backup_id: str) -> Flow[list[str]]:
    """Return the names of the classes in a backup, or an empty list if the server does not list that backup."""
    response = yield operations.backups_list.build(storage)
    if response.status_code in {403, 404, 405, 422, 501}:  # not for this role, or not in this version
        return []
    backups = decode(response, "List backups")
    # Servers leave out the backups that the caller may not read, so there may be none:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/backup/scheduler.go#L587-L590
    found = [item for item in backups if item.get("id") == backup_id] if is_list(backups) else []
    return [name for item in found for name in item.get("classes") or ()]
