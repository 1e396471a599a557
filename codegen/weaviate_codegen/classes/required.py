"""`--required`: the properties that every object must have. Schemas can't say that, so the user names them."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate._core.hints import did_you_mean
from weaviate_codegen.classes.class_settings import stored_name
from weaviate_codegen.classes.schema import stored_class_name
from weaviate_codegen.errors import CodegenError

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping, Sequence

    from weaviate_codegen.classes.schema import Class, Property


def with_required(classes: Sequence[Class], options: Iterable[str]) -> list[Class]:
    """Return the classes with `is_required` set on the properties that the `--required` options name.

    An option is `Article.title` or `Article.details.isbn`. A `*` as the last part means all properties at that level,
    except cross-references. A property can be given by its name on the server or in Python.
    """
    owners = {item.name: item.properties for item in classes}
    owners |= {nested.place: nested.properties for item in classes for nested in item.nested}
    places = {place for option in options for place in _places(option, owners)}
    return [
        replace(
            item,
            properties=_marked(item.name, item.properties, places),
            nested=tuple(replace(it, properties=_marked(it.place, it.properties, places)) for it in item.nested),
        )
        for item in classes
    ]


def _marked(owner: str, properties: Iterable[Property], places: Collection[str]) -> tuple[Property, ...]:
    return tuple(replace(item, is_required=f"{owner}.{item.name}" in places) for item in properties)


def _places(option: str, owners: Mapping[str, Sequence[Property]]) -> list[str]:
    """Return the properties that an option names, as "Class.property" with the names of the schema."""
    if "." not in option or not all(option.split(".")):
        raise CodegenError(f"--required {option}: expected Class.property or Class.*, such as Article.title")
    class_name, *steps, last = option.split(".")
    owner = stored_class_name(class_name)
    if owner not in owners:
        hint = did_you_mean(owner, [name for name in owners if "." not in name])
        raise CodegenError(f"--required {option}: the schema has no class {owner}{hint}")
    for step in steps:
        owner += f".{_find(step, owner, owners[owner], option).name}"
        if owner not in owners:
            raise CodegenError(f"--required {option}: {owner} is not a nested object, so it has no properties")
    if last == "*":
        return [f"{owner}.{item.name}" for item in owners[owner] if not _is_reference(item)]
    found = _find(last, owner, owners[owner], option)
    if _is_reference(found):
        raise CodegenError(
            f"--required {option}: a cross-reference can't be required, because it reads as None "
            "once its targets are deleted. Leave it out"
        )
    return [f"{owner}.{found.name}"]


def _find(name: str, owner: str, properties: Sequence[Property], option: str) -> Property:
    """Return the property with this name. A name on the server takes precedence over a name in Python."""
    known = {spelling: item for item in properties for spelling in (item.attribute, stored_name(item.name))}
    known |= {item.name: item for item in properties}
    if name not in known:
        hint = did_you_mean(name, known) or f": it has {', '.join(item.name for item in properties) or 'none'}"
        raise CodegenError(f"--required {option}: {owner} has no property {name!r}{hint}")
    return known[name]


def _is_reference(item: Property) -> bool:
    return item.type.startswith("Reference")
