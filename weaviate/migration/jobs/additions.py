"""`schema.ensure`: of all differences from a wanted schema, add only the missing classes and top-level properties."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from weaviate._core.definitions import properties_by_name, reference_targets, referred_classes
from weaviate._core.marks import marked_alias
from weaviate._server import empty_rq, schema_calls
from weaviate._server.catalog import Catalog, Inventory, find_class, look_up_class, read_inventory
from weaviate._server.class_creation import is_freed_by_migration, remember_created
from weaviate._server.definition_checks import DefinitionChecks
from weaviate._server.error_texts import is_rejected_after_storing
from weaviate.classes.missing_values import MissingValues
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.checkpoints import REFILL_MARK, has_checkpoint_class
from weaviate.migration.definitions.class_comparison import compare_class
from weaviate.migration.definitions.wanted_schema import WantedClass
from weaviate.migration.plan.planning import under_aliases
from weaviate.migration.steps.changes_in_place import create_without_conflict, why_broken
from weaviate.types import JsonObject
from weaviate.warnings import Warnings, warn_caller


@dataclass
class _Additions:
    """The missing classes, and the missing properties of each class that exists."""

    classes: list[JsonObject] = field(default_factory=list["JsonObject"])
    properties: dict[str, list[JsonObject]] = field(default_factory=dict[str, list["JsonObject"]])

    def __bool__(self) -> bool:
        return bool(self.classes or self.properties)

    def property_names(self) -> set[tuple[str, str]]:
        """Return the name of the class and the name of the property, for each missing property."""
        return {(name, item["name"]) for name, items in self.properties.items() for item in items}


def ensure_schema(connection: BaseConnection, classes: Sequence[WantedClass]) -> Flow[None]:
    """Add the classes and properties that the server lacks, then warn once of all other differences.

    Other programs may add or migrate classes at the same time. So the schema is read again after each round, and an
    error of the server is raised only if the same classes and properties are still missing.
    """
    yield from DefinitionChecks(connection).check_expiry_exists(wanted.definition for wanted in classes)
    attempted = _Additions()
    added: set[tuple[str, str]] = set()
    new_classes: set[str] = set()
    rejection: Exception | None = None
    while True:
        inventory = yield from read_inventory(connection.apis.release)
        classes = under_aliases(classes, inventory)
        inventory = yield from _with_unlisted(classes, inventory)
        if not attempted:
            _refuse_taken_names(classes, inventory)
        additions = _find_additions(classes, inventory)
        if not additions:
            break
        if additions == attempted:
            if rejection is not None:
                raise rejection
            break
        yield from _check_additions(connection, additions, inventory)
        attempted = additions
        added |= additions.property_names()
        new_classes |= {definition["class"] for definition in additions.classes}
        rejection = yield from _try_to_add(connection, additions)
    remember_created(connection, [found for name in new_classes if (found := inventory.find(name))])
    differences: list[str] = []
    for wanted in classes:
        yield from _warn_of_missing_values(connection, wanted, added, inventory)
        stored = inventory.find(wanted.name)
        if stored and (reason := (yield from why_broken(connection, stored, stored, inventory.version))):
            warn_caller(f"{wanted.name}: {reason}.")
        elif text := (yield from _describe_difference(connection, wanted, inventory)):
            differences.append(text)
    if differences:
        Warnings.schema_differs(" ".join(differences))


def _refuse_taken_names(classes: Sequence[WantedClass], inventory: Inventory) -> None:
    """Raise `ValueError` if a wanted name, such as `Docs_v2`, belongs to the class behind a migration's alias.

    The user probably wants a new class, and would get the objects of `Docs`. The name is allowed if the definition has
    the mark of the migration, so that it was saved from the server. It is also allowed if a cross-reference leads to
    it, because a reference can't lead to an alias.
    """
    for wanted in classes:
        alias = marked_alias(inventory.classes.get(wanted.name, {}))
        if not alias or inventory.resolve(alias) != wanted.name or marked_alias(wanted.definition):
            continue
        if wanted.name not in referred_classes(*inventory.classes.values(), *(each.definition for each in classes)):
            raise ValueError(
                f"{wanted.name} is not a class of its own: schema.apply made it for {alias}, so both names lead to the "
                "same objects, and deleting one deletes both. For a new class, choose another name. For these objects, "
                f"use the name {alias}"
            )


def _with_unlisted(classes: Sequence[WantedClass], inventory: Inventory) -> Flow[Inventory]:
    """Return the inventory with the wanted classes that it lacks, but that a lookup by name finds.

    Such a name can be an alias that has just moved, or that a role hides from the list.
    """
    definitions = dict(inventory.classes)
    aliases = dict(inventory.aliases)
    for wanted in classes:
        if inventory.find(wanted.name) or _is_migrating(wanted.name, inventory):
            continue
        if stored := (yield from find_class(wanted.name)):
            definitions[stored["class"]] = stored
            if stored["class"] != wanted.name:
                aliases[wanted.name] = stored["class"]
    return replace(inventory, classes=definitions, aliases=aliases)


def _is_migrating(name: str, inventory: Inventory) -> bool:
    """Return True if a class has an unfinished migration, under its own name or that of an alias."""
    stored_name = inventory.resolve(name)
    aliases = [alias for alias, target in inventory.aliases.items() if target == stored_name]
    if any(has_checkpoint_class(each, inventory) for each in (stored_name, *aliases)):
        return True
    # A role can hide the checkpoint.
    return inventory.classes.get(stored_name, {}).get("description") == REFILL_MARK


def _find_additions(classes: Sequence[WantedClass], inventory: Inventory) -> _Additions:
    additions = _Additions()
    for wanted in classes:
        if _is_migrating(wanted.name, inventory):
            continue
        stored = inventory.find(wanted.name)
        if stored is None:
            additions.classes.append(wanted.definition)
            continue
        mismatches = compare_class(wanted, stored, inventory.version).mismatches
        paths = {each.place for each in mismatches if each.kind == "missing property"}
        missing = [item for name, item in properties_by_name(wanted.definition).items() if name in paths]
        if addable := [item for item in missing if _can_add(item, stored, inventory)]:
            additions.properties[wanted.name] = addable
    return additions


def _can_add(item: JsonObject, stored: JsonObject, inventory: Inventory) -> bool:
    """Return True if a property can be added now. Some need a migration, or would stop one that is running."""
    # The server allows no two names that differ only in case, and no reference to an alias.
    if item["name"].lower() in map(str.lower, properties_by_name(stored)):
        return False
    targets = referred_classes({"properties": [item]})
    return not any(target in inventory.aliases or _is_migrating(target, inventory) for target in targets)


def _check_additions(connection: BaseConnection, additions: _Additions, inventory: Inventory) -> Flow[None]:
    """Raise `ValueError` if a new class would be unusable or incomplete, or a new property would lose its `skip`."""
    checks = DefinitionChecks(connection, warns=connection.validation != "off")
    for name, items in additions.properties.items():
        checks.check_skips(name, (inventory.find(name) or {}) | {"properties": items})
    new_names = {definition["class"] for definition in additions.classes}
    for definition in additions.classes:
        checks.check_usable(definition["class"], definition)
        for name, targets in reference_targets(definition).items():
            for target in targets:
                if target not in new_names and (reason := (yield from _why_no_target(target, inventory))):
                    raise ValueError(
                        f"schema.ensure can't create {definition['class']}, because its cross-reference {name} leads "
                        f"to {target}, {reason}"
                    )


def _why_no_target(name: str, inventory: Inventory) -> Flow[str | None]:
    """Return an error text if `name` can't be the target of a new cross-reference, or else None."""
    if _is_migrating(name, inventory):
        return "whose migration is running or was interrupted. Finish it with schema.apply"
    stored = inventory.find(name)
    if stored is None:
        found = yield from look_up_class(name)  # a role can hide a class or an alias
        if not found.may_exist:
            return "which does not exist. Add that class to the schema"
        stored = found.definition
    if stored and stored["class"] != name:
        return (
            f"an alias of {stored['class']}. Run schema.apply with both classes, which turns the alias into a class, "
            f"or let the cross-reference lead to {stored['class']}"
        )
    return None


def _try_to_add(connection: BaseConnection, additions: _Additions) -> Flow[Exception | None]:
    """Add the missing classes and properties. Return None, or a rejection that another program may have caused."""
    try:
        yield from _add(connection, additions)
    except (MigrationError, UnexpectedStatusCodeException) as error:
        if is_rejected_after_storing(str(error)):
            raise
        return error
    return None


def _add(connection: BaseConnection, additions: _Additions) -> Flow[None]:
    """Create the classes, and add the properties. The next round adds the cross-references of the new classes."""
    for definition in additions.classes:
        if (yield from is_freed_by_migration(definition["class"])):  # it has begun after the schema was read
            continue
        yield from create_without_conflict(connection, definition)
    for name, properties in additions.properties.items():
        yield from schema_calls.add_missing_properties(name, properties)


def _warn_of_missing_values(
    connection: BaseConnection, wanted: WantedClass, added: set[tuple[str, str]], inventory: Inventory
) -> Flow[None]:
    """Warn of each required property that this call has added, if stored objects lack it."""
    stored = inventory.find(wanted.name)
    paths = [path for path in wanted.required if (wanted.name, path) in added]
    if not stored or not paths:
        return
    search = MissingValues(stored, paths, count_up_to=0)  # all older objects lack a new property, so a sample is enough
    for text in (yield from search.describe(connection, wanted.name)):
        Warnings.required_missing(f"{text}.")


def _describe_difference(connection: BaseConnection, wanted: WantedClass, inventory: Inventory) -> Flow[str | None]:
    """Return a sentence that says what `schema.apply` would do with a class, or None if it would do nothing."""
    if _is_migrating(wanted.name, inventory):
        return f"{wanted.name}: finish its migration, which is running or was interrupted."
    stored = inventory.find(wanted.name)
    if stored is None:
        return f"{wanted.name}: create the class."
    postponed = yield from empty_rq.postponed_vectors(stored, wanted.definition)
    wanted = replace(wanted, definition=empty_rq.without_rq(wanted.definition, postponed))
    changes = compare_class(wanted, stored, inventory.version).taking("call", "copy")
    if not changes:
        return None
    Catalog.of(connection).keep(wanted.name, stored)  # queries then stop trusting a declared "field" that is split
    return f"{wanted.name}: {'; '.join(changes)}."
