"""Generates the REST package: openapi-python-client reads the document and renders the templates in `templates/`.

None of its own templates is used. Its internals change between releases, so exactly one release is accepted.
"""

from __future__ import annotations

import copy
import io
import re
import tempfile
from collections import Counter
from collections.abc import Callable, Mapping
from contextlib import redirect_stdout
from dataclasses import dataclass
from functools import partial
from importlib import metadata
from itertools import product
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

from weaviate.version import install_command
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.installed import newest_snapshot
from weaviate_codegen.output import Files, format_folder, header, read_tree
from weaviate_codegen.rest.names import OperationName, name_operations, pascal_case
from weaviate_codegen.rest.openapi import load, operations, resolve, schemas
from weaviate_codegen.rest.plain_json import plain_json_modules
from weaviate_codegen.rest.pruning import pruned
from weaviate_codegen.rest.summaries import summary
from weaviate_codegen.rest.swagger import LIMITS

if TYPE_CHECKING:
    from openapi_python_client import Project
    from openapi_python_client.config import Config
    from openapi_python_client.parser import GeneratorData
    from openapi_python_client.parser.errors import GeneratorError

    from weaviate_codegen.rest.view import OperationView

Json = dict[str, Any]

TOOLS = {"openapi-python-client": "0.29.1", "ruff": "0.17.5"}
"""The tool versions that `generated/` is built with. They are recorded in the lock file."""

_OLDEST_RUFF = "0.8"  # projects have their own, and its versions differ only in the layout of the code
_TEMPLATES = Path(__file__).parent / "templates"
_UNUSED = ("client.py", "errors.py")
# Classes that a generated module imports from elsewhere under the same name.
_RESERVED = (
    *("Any", "Iterator", "Literal", "Mapping", "Self", "Sequence"),
    *("Model", "Operation", "QueryValue", "Transport", "Unset"),
    *("Iterable", "LiteralString", "Protocol", "TypeAlias", "TypedDict", "TypeVar", "UNSET"),
    *("AsyncTransport", "BuiltDict", "COMPUTED", "Computed", "Either", "Or", "Unpacked"),
)


@dataclass(frozen=True, slots=True)
class _Translation:
    """The data for the templates, and the modules that have no template."""

    data: GeneratorData
    views: list[OperationView]
    plain_modules: Files


def translatable(document: Json, described: Mapping[str, Any] | None = None) -> Json:
    """Return a normalized document without the parts that `generate` would refuse, and report them to `omissions`.

    `described` is the server's original document, if `generate` will take the docstrings of fields from it.
    """
    check_tools()
    return pruned(document, load(str(newest_snapshot("openapi"))), partial(_translate, described=described))


def generate(
    document: Mapping[str, Any],
    served: Mapping[str, Any] | None = None,
    *,
    shares_unset: bool = False,
    documents_fields: bool = False,
) -> Files:
    """Return the files of the REST package for a normalized OpenAPI document.

    `served` is the server's original document, which still has summaries and descriptions. With `documents_fields`, its
    descriptions become the docstrings of model fields. With `shares_unset`, the package imports `UNSET` from the
    installed REST package instead of defining its own.
    """
    check_tools()
    from openapi_python_client import Project

    translation = _translate(document, served if documents_fields else None)
    with tempfile.TemporaryDirectory(prefix="weaviate-codegen-") as folder:
        package = Path(folder) / "package"
        project = Project(openapi=translation.data, config=_config(package), custom_template_path=_TEMPLATES)
        cast("Json", project.env.globals).update(
            summary=partial(summary, served=served or {}), shares_unset=shares_unset
        )
        _build(project, document["info"]["version"])
        _extra_modules(project, translation.views)
        format_folder(package)
        files = read_tree(package)
    for name in _UNUSED:
        del files[name]
    start = header("rest").encode()
    files = {name: start + (b"\n" + content if content else b"") for name, content in files.items()}
    files |= {"py.typed": b"", **translation.plain_modules}
    _compile(files)
    return files


def check_tools() -> None:
    """Raise an error if a tool is missing or has another version than the templates need."""
    generator = "openapi-python-client"
    _check_tool(generator, TOOLS[generator], lambda found: found == TOOLS[generator])
    _check_tool("ruff", f"{_OLDEST_RUFF} or newer", lambda found: _minor(found) >= _minor(_OLDEST_RUFF))


def _check_tool(name: str, wanted: str, fits: Callable[[str], bool]) -> None:
    try:
        found = metadata.version(name)
    except metadata.PackageNotFoundError:
        found = None
    if found is None or not fits(found):
        state = "it is not installed" if found is None else f"{found} is installed"
        raise CodegenError(f"{name} {wanted} is needed, but {state}: {install_command('codegen')}")


def _minor(version: str) -> list[int]:
    return [int(part) for part in version.split(".")[:2]]


def _translate(document: Mapping[str, Any], described: Mapping[str, Any] | None) -> _Translation:
    """Do all that can fail because of a document's content, without writing a file."""
    from weaviate_codegen.rest.view import model_views, operation_view

    names = {name.pointer: name for name in name_operations(document)}
    prepared = _prepare(document, tuple(names.values()))
    if described:
        _add_descriptions(prepared, described, tuple(names.values()))
    data = _parse(prepared)
    views = [
        operation_view(endpoint, names[endpoint.summary.get_untrusted_value()])
        for collection in data.endpoint_collections_by_tag.values()
        for endpoint in collection.endpoints
    ]
    data.endpoint_collections_by_tag.clear()  # `_extra_modules` writes the operations, under our names
    model_views(data.models)
    _check_classes(data, {name.tag for name in names.values()})
    plain_modules = plain_json_modules(document)
    _compile(plain_modules)
    return _Translation(data, views, plain_modules)


def _prepare(document: Mapping[str, Any], names: tuple[OperationName, ...]) -> Json:
    """Return a copy of the document, adjusted for openapi-python-client.

    String formats are removed, because dates and UUIDs stay strings. Nullable properties become optional, because the
    templates treat null as a missing property. What the templates don't use is removed too.
    """
    _refuse_circular_aliases(document)
    prepared = copy.deepcopy(dict(document))
    prepared.pop("security", None)
    found = [schema for _, schema in schemas(prepared)]
    for schema in found:
        properties = schema.get("properties", {})
        if "required" in schema:
            required = [name for name in schema["required"] if not properties.get(name, {}).get("nullable")]
            schema["required"] = required
    for schema in found:
        for key in ("nullable", *LIMITS):
            schema.pop(key, None)
        if schema.get("type") == "string":
            schema.pop("format", None)
    for name in names:
        operation = prepared["paths"][name.path][name.method.lower()]
        operation["operationId"] = name.module
        operation["tags"] = [name.tag]
        operation["summary"] = name.pointer  # the only value that openapi-python-client leaves as it is
        operation.pop("security", None)
    for at, _, _, operation in operations(prepared):
        parameters = operation.get("parameters", ())
        operation["parameters"] = [
            resolve(prepared, item["$ref"], at) if "$ref" in item else item for item in parameters
        ]
    prepared["components"] = {"schemas": prepared["components"]["schemas"]}
    return prepared


def _refuse_circular_aliases(document: Mapping[str, Any]) -> None:
    """Raise an error if models only refer to each other. openapi-python-client would never return."""
    for name, schema in document["components"]["schemas"].items():
        seen: set[str] = set()
        while reference := schema.get("$ref"):
            if reference in seen:
                raise CodegenError(f"the references of {name} go in a circle")
            seen.add(reference)
            schema = resolve(document, reference, "")  # noqa: PLW2901


def _add_descriptions(prepared: Json, served: Mapping[str, Any], names: tuple[OperationName, ...]) -> None:
    """Copy the descriptions of named schemas and inline request bodies from `served` to `prepared`."""
    for name, schema in prepared["components"]["schemas"].items():
        _describe(schema, served.get("definitions", {}).get(name, {}))
    for name in names:
        source = served.get("paths", {}).get(name.path, {}).get(name.method.lower(), {})
        bodies = [each["schema"] for each in source.get("parameters", ()) if each.get("in") == "body"]
        contents = prepared["paths"][name.path][name.method.lower()].get("requestBody", {}).get("content", {})
        for content, body in product(contents.values(), bodies):
            _describe(content["schema"], body)


def _describe(schema: Json, source: Any) -> None:
    if not isinstance(source, dict):  # typed as `Any`
        return
    source = cast("Json", source)
    if isinstance(source.get("description"), str):
        if "$ref" in schema:  # a reference can't have other keys
            schema["allOf"] = [{"$ref": schema.pop("$ref")}]
        schema["description"] = source["description"]
    for name, inner in schema.get("properties", {}).items():
        _describe(inner, source.get("properties", {}).get(name, {}))
    for inner, served in zip(schema.get("allOf", ()), source.get("allOf", ()), strict=False):
        _describe(inner, served)
    if "items" in schema:
        _describe(schema["items"], source.get("items", {}))


def _config(package: Path) -> Config:
    from openapi_python_client.config import ClassOverride, Config, ConfigFile, MetaType

    settings = ConfigFile(
        literal_enums=True,
        post_hooks=[],
        class_overrides={
            name: ClassOverride.model_validate({"class_name": f"{name}Model", "module_name": f"{name}Model"})
            for name in _RESERVED
        },
    )
    return Config.from_sources(settings, MetaType.NONE, package, "utf-8", overwrite=False, output_path=package)


def _parse(document: Json) -> GeneratorData:
    """Read a document with openapi-python-client. Its warnings are errors, because something would be missing."""
    from openapi_python_client.parser import GeneratorData
    from openapi_python_client.parser.errors import GeneratorError

    data = GeneratorData.from_dict(document, config=_config(Path()))
    if isinstance(data, GeneratorError):
        raise CodegenError(f"openapi-python-client cannot read the document: {_text(data)}")
    collections = data.endpoint_collections_by_tag.values()
    if errors := [*data.errors, *(error for collection in collections for error in collection.parse_errors)]:
        raise CodegenError(f"openapi-python-client: {_text(errors[0])}")
    return data


def _text(error: GeneratorError) -> str:
    detail = (error.detail or "").partition("\n\nFailure to process")[0]  # a list of models that we keep
    detail = re.sub(r" for status code <.*?>", "", detail)  # the `repr` of an object, with its address
    return " - ".join(" ".join(part.split()) for part in (error.header, detail) if part)


def _check_classes(data: GeneratorData, tags: set[str]) -> None:
    """Raise an error if a class has no usable name, or if two classes or their modules have the same name."""
    classes = [item.class_info for item in [*data.models, *data.enums]]
    facades = [f"{prefix}{pascal_case(tag)}Api" for tag in ("rest", *sorted(tags)) for prefix in ("", "Async")]
    names = [*facades, *(name for item in classes for name in (item.name, item.module_name))]
    for name, count in Counter(names).items():
        if not (name.isascii() and name.isidentifier()):
            raise CodegenError(f"{name!r} can't be the name of a class or a module")
        if count > 1:
            raise CodegenError(f"two classes or modules would both be called {name}")


def _build(project: Project, version: str) -> None:
    """Render the models, and the other modules that openapi-python-client has a place for."""
    from weaviate_codegen.rest.view import model_views

    classes = [item.class_info for item in [*project.openapi.models, *project.openapi.enums]]
    known = cast("Json", project.env.globals)
    known |= {
        "model_views": model_views(project.openapi.models),
        "spec_version": version,
        "classes": sorted((item.module_name, item.name) for item in classes),
    }
    with redirect_stdout(io.StringIO()):
        errors = project.build()
    if errors:
        raise CodegenError(f"openapi-python-client: {'; '.join(_text(error) for error in errors)}")


def _extra_modules(project: Project, views: list[OperationView]) -> None:
    """Render the modules that openapi-python-client does not generate.

    These are the modules of the operations, `operation.py`, `operations.py`, the stubs for checked request bodies,
    and the facades.
    """
    from weaviate_codegen.rest.checked_bodies import CheckedBodies

    for tag in {view.name.tag for view in views}:
        _render(project, "endpoint_init.py", f"api/{tag}/__init__.py")
    for view in views:
        _render(project, "endpoint_module.py", f"api/{view.name.tag}/{view.name.module}.py", view=view)
    checked = CheckedBodies(project.openapi.models, views)
    _render(project, "checked.pyi", "checked.pyi", tags=checked.tags, dicts=checked.dicts)
    _render(project, "computed_body.pyi", "computed_body.pyi")
    _render(project, "operation.py", "operation.py")
    uses = Counter(view.name.module for view in views)  # a name that two tags have is only found below its tag
    names = sorted((view.name for view in views if uses[view.name.module] == 1), key=lambda name: name.module)
    _render(project, "operations.py", "operations.py", names=names)
    for prefix in ("", "Async"):
        _facades(project, views, prefix)


def _facades(project: Project, views: list[OperationView], prefix: str) -> None:
    """Render `RestApi` and, for each tag, a facade: a class with a method for each operation.

    `prefix` is "Async" for the asyncio versions, and "" for the blocking ones.
    """
    tags, start = sorted({view.name.tag for view in views}), f"{prefix.lower()}_" if prefix else ""
    classes = {tag: f"{prefix}{pascal_case(tag)}Api" for tag in tags}
    _render(project, "rest_api.py", f"{start}rest_api.py", tags=classes.items(), prefix=prefix, folder=f"{start}facade")
    _render(project, "api_init.py", f"{start}facade/__init__.py")
    for tag, class_name in classes.items():
        own = sorted((view for view in views if view.name.tag == tag), key=lambda view: view.name.function)
        _render(
            project,
            "facade.py",
            f"{start}facade/{tag}.py",
            tag=tag,
            class_name=class_name,
            prefix=prefix,
            operations=own,
            imports=sorted({pair for view in own for pair in view.models_named}),
            hides_list=any(view.name.function == "list" for view in own),
        )


def _render(project: Project, template: str, name: str, **values: object) -> None:
    path = project.package_dir / name
    path.parent.mkdir(exist_ok=True)
    path.write_text(project.env.get_template(f"{template}.jinja").render(**values), encoding="utf-8")


def _compile(files: Mapping[str, bytes]) -> None:
    """Raise an error unless all modules are valid Python."""
    for name, content in files.items():
        if name.endswith((".py", ".pyi")):
            try:
                compile(content, name, "exec", dont_inherit=True)
            except SyntaxError as error:
                raise CodegenError(
                    f"the generated {name} has a syntax error in line {error.lineno}: {error.msg}"
                ) from error
