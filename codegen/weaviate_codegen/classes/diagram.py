"""A schema as a Mermaid diagram: classes with their properties, and arrows for references and nested objects."""

from collections.abc import Iterator, Sequence

from weaviate_codegen.classes.schema import Class, Property


def diagram(classes: Sequence[Class]) -> str:
    """Return the Mermaid source of a diagram with these classes."""
    boxes = [(item.name, item.properties, item.multi_tenant) for item in classes]
    boxes += [(inner.identifier, inner.properties, False) for item in classes for inner in item.nested]
    lines = [line for name, properties, multi_tenant in boxes for line in _box(name, properties, multi_tenant)]
    lines += [line for name, properties, _ in boxes for item in properties for line in _arrows(name, item)]
    return "classDiagram\n    direction LR\n" + "".join(f"    {line}\n" for line in lines)


def _box(name: str, properties: Sequence[Property], multi_tenant: bool) -> Iterator[str]:
    yield f"class {name} {{"
    if multi_tenant:
        yield "    <<multi-tenant>>"
    for item in properties:
        if not item.type.startswith(("Object", "Reference")):
            name = item.name.replace("_", "#95;")  # Markdown would make __name__ bold
            yield f"    {name}: {item.data_types[0]}"
    yield "}"


def _arrows(owner: str, item: Property) -> Iterator[str]:
    if item.type.startswith("Reference"):
        yield from (f"{owner} --> {target} : {item.name}" for target in item.data_types)
    elif item.type.startswith("Object"):
        yield f"{owner} *-- {item.arguments[0]} : {item.name}"
