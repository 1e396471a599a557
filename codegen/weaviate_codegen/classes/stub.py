"""`--client`: the stub file that type checkers read in place of the module. It also declares `TypedClient`."""

import hashlib
import re
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from weaviate_codegen.classes.api_package import api_import, api_of, check_api, rest_types
from weaviate_codegen.classes.module import CLIENTS, class_sources, is_strict, module, read_module
from weaviate_codegen.classes.module_check import differences
from weaviate_codegen.classes.schema import Class
from weaviate_codegen.classes.stub_client import client_sections
from weaviate_codegen.classes.stub_dicts import Dicts
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.output import header, replace_file
from weaviate_codegen.wrapping import wrap

_TOP = '''\
# The types of a schema take less than those that they override, on purpose.
# mypy: ignore-errors
# pyright: basic, reportIncompatibleMethodOverride=false, reportIncompatibleVariableOverride=false
# pyright: reportOverlappingOverload=false, reportInvalidTypeVarUse=false, reportPrivateImportUsage=false
# pyright: reportRedeclaration=false, reportGeneralTypeIssues=false, reportMissingModuleSource=false
# pyrefly: ignore-errors
# ty: ignore
# ruff: noqa: PGH004
# ruff: noqa
# fmt: off
"""Typed classes and `TypedClient`. Type checkers and editors read this file, Python reads the module beside it."""

import datetime
import typing
from collections.abc import Sequence as _Sequence_
from typing import Any as _Any_, Never as _Never_, overload as _overload_
from typing import ReadOnly as _ReadOnly_, TypedDict as _TypedDict_, TypeVar as _TypeVar_

from weaviate import classes as wv
from weaviate.classes.client_types import UUID as _UUID_, LinkTo as _LinkTo_, SequenceNotStr as _SequenceNotStr_
from weaviate.classes.client_types import AsyncRestT_co as _AsyncRestT_co_, RestT_co as _RestT_co_
from weaviate.classes.client_types import COMPUTED as _COMPUTED_, Computed as _Computed_, Unlisted as _Unlisted_
from weaviate.classes.client_types import NoResult as _NoResult_
from weaviate.classes.client_types import checker, checks, dicts, queries, resources, tables
'''
_VARIABLES = """\
_State = _TypeVar_("_State", bound=queries.TenantMissing)
_AnyState = _TypeVar_("_AnyState", bound=queries.TenantMissing, default=typing.Any)
_Vector = _TypeVar_("_Vector", bound=str)
_Pages = _TypeVar_("_Pages")
"""


def write_module(
    out: Path, classes: Sequence[Class], *, with_client: bool, api: str | None = None, strict: bool = False
) -> None:
    """Write the module, and its stub. A module that has a stub keeps it, because an outdated one would hide it."""
    if strict := is_strict(read_module(out)) or strict:  # reading refuses a file that was not generated
        classes = [replace(item, is_strict=True) for item in classes]
    beside = out.with_suffix(".pyi")
    if with_client := with_client or api is not None or _is_generated(beside):
        earlier = api_of(read_module(beside) or "")
        if api := api or earlier:
            check_api(api, beside)
        replace_file(beside, stub(classes, api).encode())
    replace_file(out, module(classes, with_client=with_client, api=api, strict=strict).encode())


def check_module(
    out: Path, classes: Sequence[Class], *, with_client: bool, api: str | None = None, strict: bool = False
) -> list[str]:
    """Return a line for each difference between the schema and the module, or its stub."""
    old, beside = read_module(out), out.with_suffix(".pyi")
    lines = [f"missing  {out}"] if old is None else differences(old, module(classes))
    if old is not None and strict and not is_strict(old):
        lines.append(f"{out} was generated without --strict")
    if lines or not (with_client or api or _is_generated(beside)):
        return lines
    text = read_module(beside)
    if text is None:
        return [f"missing  {beside}"]
    return [] if _digest(classes) in text and api in {None, api_of(text)} else [f"differs  {beside}"]


def _is_generated(path: Path) -> bool:
    return path.is_file() and path.read_bytes().startswith(header("classes").rstrip().encode())


def _digest(classes: Sequence[Class]) -> str:
    """Return a line that changes with what a stub says about the schema, and not with the generator's version."""
    facts = [
        (item.name, item.vectors, item.multi_tenant, sorted((each.attribute, each.type) for each in part.properties))
        for item in classes
        for part in item.parts
    ]
    required = [
        (part.identifier, each.name)
        for item in classes
        for part in item.parts
        for each in part.properties
        if each.is_required
    ]
    return f"# Schema: {hashlib.sha256(repr([*facts, *required]).encode()).hexdigest()[:16]}\n"


def stub(classes: Sequence[Class], api: str | None = None) -> str:
    """Return the source code of the stub. `api` is the package with the types of queries, or None for the installed."""
    if taken := sorted({each.identifier for item in classes for each in item.parts} & set(CLIENTS)):
        raise CodegenError(f"--client needs the name {taken[0]}, which a class has: leave it out of the schema's file")
    dicts = Dicts(classes)
    declarations = [part for item in classes for part in class_sources(item, is_stub=True)]
    types = "\n".join([_VARIABLES, *dicts.sections(), *client_sections(classes, dicts)])
    body = "\n".join([*map(_wrapped, declarations), _wrapped(types)])
    return f"{header('classes')}{_digest(classes)}{_TOP}{api_import(api)}{rest_types(api)}\n{body}"


def _wrapped(text: str) -> str:
    """Wrap the long lines that are outside of docstrings."""
    parts = re.split(r'(""".*?(?<!\\)(?:\\\\)*""")', text, flags=re.DOTALL)
    parts[::2] = ["\n".join(map(wrap, code.split("\n"))) for code in parts[::2]]
    return "".join(parts)
