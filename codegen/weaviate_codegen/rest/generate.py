"""Generates the REST package: openapi-python-client reads the document and renders the templates in `templates/`.

None of its own templates is used. Its internals change between releases, so exactly one release is accepted.
"""

from __future__ import annotations

import copy
import io
import tempfile
from collections import Counter
from contextlib import redirect_stdout
from functools import partial
from importlib import metadata
from itertools import product
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

from weaviate.version import install_command
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.output import Files, format_folder, header, read_tree
from weaviate_codegen.rest.names import check_properties, name_operations, pascal_case
from weaviate_codegen.rest.openapi import schemas
from weaviate_codegen.rest.plain_json import plain_json_modules
from weaviate_codegen.rest.summaries import summary

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

    from openapi_python_client import Project
    from openapi_python_client.parser.errors import GeneratorError
    from openapi_python_client.parser.openapi import Endpoint

    from weaviate_codegen.rest.names import OperationName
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
)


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
    names = name_operations(document)
    check_properties(document)
    version: str = document["info"]["version"]
    prepared = _prepare(document, names)
    if documents_fields:
        _add_descriptions(prepared, served or {}, names)
    with tempfile.TemporaryDirectory(prefix="weaviate-codegen-") as folder:
        package = Path(folder) / "package"
        project = _project(prepared, package)
        cast("Json", project.env.globals).update(
            summary=partial(summary, served=served or {}), shares_unset=shares_unset
        )
        views = _views(project, names)
        _build(project, views, version)
        _extra_modules(project, list(views.values()))
        format_folder(package)
        files = read_tree(package)
    for name in _UNUSED:
        del files[name]
    start = header("rest").encode()
    files = {name: start + (b"\n" + content if content else b"") for name, content in files.items()}
    files |= {"py.typed": b"", **plain_json_modules(document)}
    _verify(files, views.values())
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


def _prepare(document: Mapping[str, Any], names: tuple[OperationName, ...]) -> Json:
    """Return a copy of the document, adjusted for openapi-python-client.

    String formats are removed, because dates and UUIDs stay strings. Nullable properties become optional, because the
    templates treat null as a missing property. Operations and tags get the names that they have in the package.
    """
    prepared = copy.deepcopy(dict(document))
    found = [schema for _, schema in schemas(prepared)]
    for schema in found:
        properties = schema.get("properties", {})
        if "required" in schema:
            required = [name for name in schema["required"] if not properties.get(name, {}).get("nullable")]
            schema["required"] = required
    for schema in found:
        schema.pop("nullable", None)
        if schema.get("type") == "string":
            schema.pop("format", None)
    for name in names:
        operation = prepared["paths"][name.path][name.method.lower()]
        operation["operationId"] = name.module
        operation["tags"] = [name.tag]
    return prepared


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


def _describe(schema: Json, source: Mapping[str, Any]) -> None:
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


def _project(document: Json, package: Path) -> Project:
    from openapi_python_client import Project
    from openapi_python_client.config import ClassOverride, Config, ConfigFile, MetaType
    from openapi_python_client.parser import GeneratorData
    from openapi_python_client.parser.errors import GeneratorError

    settings = ConfigFile(
        literal_enums=True,
        post_hooks=[],
        class_overrides={
            name: ClassOverride.model_validate({"class_name": f"{name}Model", "module_name": f"{name}Model"})
            for name in _RESERVED
        },
    )
    config = Config.from_sources(settings, MetaType.NONE, package, "utf-8", overwrite=False, output_path=package)
    data = GeneratorData.from_dict(document, config=config)
    if isinstance(data, GeneratorError):
        raise CodegenError(f"openapi-python-client cannot read the document: {_text(data)}")
    return Project(openapi=data, config=config, custom_template_path=_TEMPLATES)


def _text(error: GeneratorError) -> str:
    return " - ".join(" ".join(part.split()) for part in (error.header, error.detail) if part)


def _views(project: Project, names: tuple[OperationName, ...]) -> dict[str, OperationView]:
    """Return the template data of each operation by its JSON pointer."""
    from weaviate_codegen.rest.view import operation_view

    by_module = {(name.tag, name.module): name for name in names}
    return {
        name.pointer: operation_view(endpoint, name)
        for collection in project.openapi.endpoint_collections_by_tag.values()
        for endpoint in collection.endpoints
        for name in [by_module[collection.tag, endpoint.name]]
    }


def _build(project: Project, views: Mapping[str, OperationView], version: str) -> None:
    """Render all templates. A warning of openapi-python-client is an error, because something would be missing."""
    from weaviate_codegen.rest.view import model_view

    shown = {(view.name.tag, view.name.module): view for view in views.values()}

    def operation_view(endpoint: Endpoint) -> OperationView:
        return shown[endpoint.tags[0], endpoint.name]

    classes = [item.class_info for item in [*project.openapi.models, *project.openapi.enums]]
    known = cast("Json", project.env.globals)
    known |= {
        "model_view": model_view,
        "operation_view": operation_view,
        "spec_version": version,
        "classes": sorted((item.module_name, item.name) for item in classes),
    }
    with redirect_stdout(io.StringIO()):
        errors = project.build()
    if errors:
        raise CodegenError(f"openapi-python-client: {'; '.join(_text(error) for error in errors)}")


def _extra_modules(project: Project, views: list[OperationView]) -> None:
    """Render the modules that openapi-python-client does not generate.

    These are `operation.py`, `operations.py`, the stubs for checked request bodies, and the facades.
    """
    from weaviate_codegen.rest.checked_bodies import CheckedBodies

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


def _verify(files: Mapping[str, bytes], views: Iterable[OperationView]) -> None:
    """Raise an error unless there is one module for each operation and all modules are valid Python."""
    expected = {f"api/{view.name.tag}/{view.name.module}.py": view.name.pointer for view in views}
    found = {name for name in files if name.startswith("api/") and not name.endswith("/__init__.py")}
    for name in sorted(expected.keys() - found):
        raise CodegenError(f"openapi-python-client did not generate {name}", expected[name])
    for name in sorted(found - expected.keys()):
        raise CodegenError(f"openapi-python-client generated {name}, which belongs to no operation")
    for name, content in files.items():
        if name.endswith((".py", ".pyi")):
            try:
                compile(content, name, "exec", dont_inherit=True)
            except SyntaxError as error:
                raise CodegenError(
                    f"the generated {name} has a syntax error in line {error.lineno}: {error.msg}"
                ) from error
