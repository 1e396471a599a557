"""Every checker finds a forgotten tenant in each read and write of a typed class, with and without a stub."""

import re
import shutil
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple

import pytest
from weaviate_codegen.cli import main as codegen

from tests.releases.releases import LAST
from tests.typing import checkers

pytestmark = pytest.mark.tools

WITHOUT_STUB = ("one_file", "released_one_file")
MODULES = (*WITHOUT_STUB, "with_stub", "released_stub")
START = """\
import asyncio
from typing import Any
import weaviate
from weaviate.batch import Batch
from weaviate.data import DataObject
from weaviate.gql import Query
from {} import Article, AsyncTenantClient, AsyncTypedClient, Author, Note, TenantClient, TypedClient
uuid, note, options, maybe = str(), Note(), dict[str, Any](), dict[str, str]().get("tenant")
def plain(client: weaviate.Client, batch: Batch, data_object: DataObject, query: Query) -> None: ...
def for_tenant(client: TenantClient | AsyncTenantClient) -> None: ...
"""
COMBINED = [
    'await client.query.multi_get((client.query.get(Author), client.query.get(Note)<.with_tenant("a")>)).do()',
    'await client.query.multi_get([client.query.get(Note, [Note.text])<.with_tenant("a")>]).do()',
]
UPDATES = [
    'await client.batch.update_objects(Note, {"text": "a"}, where=Note.text.like("a*")<, tenant="a">)',
    'await client.batch.update_objects(Note, {"text": "a"}, where=Note.text == "a", exact=True<, tenant="a">)',
    'await client.batch.update_objects(Note, {"text": "a"}, all_objects=True, dry_run=True<, tenant="a">)',
]
CALLS = [
    'await client.query.get(Note)<.with_tenant("a")>.with_limit(3).do()',
    'await client.query.get(Note, [Note.text]).with_bm25("a")<.with_tenant("a")>.do()',
    'await client.query.aggregate(Note)<.with_tenant("a")>.with_meta_count().do()',
    "await client.data_object.create(note<, tenant=maybe>)",
    "await client.data_object.create(note, uuid=uuid<, **options>)",
    'await client.data_object.create({"text": "a"}, Note<, tenant="a">)',
    'await client.data_object.update({"text": "a"}, Note, uuid<, tenant="a">)',
    'await client.data_object.replace({"text": "a"}, Note, uuid<, None, None, "a">)',
    'await client.data_object.get_by_id(uuid, class_name=Note<, tenant="a">)',
    'await client.data_object.get(uuid, class_name=Note<, tenant="a">)',
    'await client.data_object.get(class_name=Note, limit=3<, tenant="a">)',
    'await client.data_object.exists(uuid, Note<, tenant="a">)',
    'await client.data_object.delete(uuid, Note<, None, "a">)',
    'client.data_object.iterate(Note<, tenant="a">)',
    'client.data_object.iterate(Note, properties=[Note.text]<, tenant="a">)',
    'client.data_object.iterate(Note, where=Note.text == "a", exact=True<, tenant="a">)',
    'client.data_object.export(Note<, tenant="a">)',
    'client.data_object.export(Note, properties=[Note.text], where=Note.text == "a", exact=True<, tenant="a">)',
    'await client.data_object.reference.add(uuid, "hasAuthors", uuid, Note, Author<, tenant="a">)',
    'await client.data_object.reference.delete(uuid, "hasAuthors", uuid, Note, Author<, None, "a">)',
    'await client.data_object.reference.update(uuid, "hasAuthors", [uuid], from_class_name=Note<, tenant="a">)',
    'await client.batch.configure(batch_size=9).add_data_object(note<, tenant="a">)',
    'await client.batch.add_data_object({"text": "a"}, Note<, tenant="a">)',
    'await client.batch.add_reference(uuid, Note, "hasAuthors", uuid, Author<, "a">)',
    'await client.batch.import_objects("notes.csv", Note, uuid=Note.text<, tenant="a">)',
    'await client.batch.delete_objects(Note, Note.text.like("a*")<, "minimal", False, "a">)',
    'await client.batch.delete_objects(Note, Note.text == "a", exact=True<, tenant="a">)',
    *COMBINED,
    *UPDATES,
]
"""Calls for asyncio. The part in angle brackets gives the tenant."""
CLIENTS = [
    'await client<.with_options(tenant="a")>.with_options(timeout=3).data_object.create(note)',
    'await client.with_options(tenant="a").with_options(tenant=None).data_object.create(note<, tenant="a">)',
    'for_tenant(client<.with_options(tenant="a")>)',
]
NEED_NO_TENANT = [
    "client.data_object.update(note); client.data_object.replace(note); client.data_object.delete(note)",
    'client.data_object.reference.add(note, "hasAuthors", uuid)',
    'client.batch.add_reference(note, Note, "hasAuthors", uuid)',
    "client.batch.update_objects(Note, [note])",
    'await asyncio.to_thread(client.data_object.create, note, tenant="a")',
    "await asyncio.to_thread(client.data_object.get_by_id, uuid, class_name=Article)",
    "plain(client, client.batch, client.data_object, client.query)",
]
WRAPPED = [
    'tenacity.retry(client.data_object.create)(note, tenant="a")',
    "tenacity.retry(client.data_object.update)(note)",
    'tenacity.retry(client.data_object.get_by_id)(uuid, class_name=Note, tenant="a")',
    'tenacity.retry(client.data_object.get)(uuid, class_name=Note, tenant="a")',
    'tenacity.retry(client.data_object.exists)(uuid, Note, tenant="a")',
    'tenacity.retry(client.data_object.delete)(uuid, Note, tenant="a")',
    'tenacity.retry(client.data_object.reference.add)(uuid, "hasAuthors", uuid, Note, tenant="a")',
    'tenacity.retry(client.batch.add_data_object)(note, tenant="a")',
    'tenacity.retry(client.batch.import_objects)([note], Note, tenant="a")',
    'tenacity.retry(client.batch.update_objects)(Note, [note], tenant="a")',
    'tenacity.retry(client.batch.delete_objects)(Note, Note.text.like("a*"), tenant="a")',
]


class Case(NamedTuple):
    module: str
    group: str
    client: str
    code: str


def forgotten(calls: list[str]) -> list[str]:
    return [re.sub("<.*>", "", call) for call in calls]


def cases(module: str) -> list[Case]:
    for_articles = [call.replace("Note", "Article").replace("text", "title") for call in forgotten(CALLS)]
    groups = [
        ("forgotten", "{}TypedClient", forgotten(CALLS + CLIENTS)),
        ("given", "{}TypedClient", [re.sub("[<>]", "", call) for call in CALLS + CLIENTS]),
        ("default tenant", "{}TenantClient", forgotten(CALLS)),
        ("class without tenants", "{}TypedClient", [call.replace("(note", "(Article()") for call in for_articles]),
    ]
    if module == "one_file":
        groups.append(("plain client", "weaviate.{}Client", forgotten(CALLS)))
    return [
        Case(module, group, client.format(prefix), code if prefix else code.removeprefix("await "))
        for group, client, calls in groups
        for prefix in ("", "Async")
        for code in calls
    ] + [Case(module, "not needed", "TypedClient", code) for code in NEED_NO_TENANT]


def write_modules(folder: Path) -> None:
    schema = f"--schema={LAST / 'pages/library.schema.json'}"
    codegen(["classes", "--strict", schema, f"--out={folder / 'one_file.py'}"])
    codegen(["classes", "--strict", "--client", schema, f"--out={folder / 'with_stub.py'}"])
    shutil.copy(LAST / "pages/one_file/library.py", folder / "released_one_file.py")
    for suffix in ".py", ".pyi":
        shutil.copy(LAST / f"pages/strict/library{suffix}", folder / f"released_stub{suffix}")


@pytest.fixture(scope="module", params=["mypy", "basedpyright", "ty", "pyrefly"])
def checker(request: pytest.FixtureRequest) -> str:
    pytest.importorskip(request.param)
    return str(request.param)


@pytest.fixture(scope="module")
def errors(checker: str, tmp_path_factory: pytest.TempPathFactory) -> dict[Case, str]:
    """The text of the errors for each case that has some."""
    folder, places = tmp_path_factory.mktemp("tenants"), dict[tuple[str, int], Case]()
    write_modules(folder)
    for module in MODULES:
        lines = list[str](START.format(module).splitlines())
        for case in cases(module):
            lines.append(f"async def case_{len(lines)}(client: {case.client}) -> None: {case.code}")
            places[f"use_{module}.py", len(lines)] = case
        folder.joinpath(f"use_{module}.py").write_text("\n".join(lines) + "\n")
    files = ["one_file.py", *(f"use_{module}.py" for module in MODULES)]
    messages: list[checkers.Message] = getattr(checkers, checker)(folder, *files)
    texts: dict[Case, str] = defaultdict(str)
    for item in messages:
        if item.is_error:
            texts[places.get((item.file, item.line), Case(item.file, "", "", ""))] += item.text
    return dict(texts)


@pytest.mark.each_commit
@pytest.mark.parametrize("module", MODULES)
def test_a_forgotten_tenant_is_reported(errors: dict[Case, str], module: str) -> None:
    unchecked = [] if module in WITHOUT_STUB else COMBINED + UPDATES

    missed = [case.code for case in cases(module) if case.group == "forgotten" and case not in errors]

    assert missed == [call.removeprefix("await ") for call in forgotten(unchecked)] + forgotten(unchecked)


def test_pyrefly_accepts_a_wrapped_import(tmp_path: Path) -> None:
    write_modules(tmp_path)
    call = "tenacity.retry(client.batch.import_objects)([Article()], Article)"
    for module in MODULES:
        functions = [
            f"def for_{n}(client: {name}) -> None: {call}" for n, name in enumerate(["weaviate.Client", "TypedClient"])
        ]
        tmp_path.joinpath(f"use_{module}.py").write_text(
            "\n".join(["import tenacity", START.format(module), *functions])
        )

    messages = checkers.pyrefly(tmp_path, *(f"use_{module}.py" for module in MODULES))

    assert [item.text for item in messages if item.is_error] == []


@pytest.mark.parametrize("prefix", ["", "Async"])
def test_mypy_accepts_a_wrapped_call_with_a_tenant(prefix: str, tmp_path: Path) -> None:
    write_modules(tmp_path)
    lines = ["import tenacity", START.format("one_file"), f"async def wrapped(client: {prefix}TypedClient) -> None:"]
    lines += [f"    {'await ' if prefix else ''}{call}" for call in WRAPPED]
    tmp_path.joinpath("use_wrapped.py").write_text("\n".join(lines))

    messages = checkers.mypy(tmp_path, "use_wrapped.py")

    assert [item.text for item in messages if item.is_error] == []


def test_nothing_else_is_reported(errors: dict[Case, str]) -> None:
    assert {case: text for case, text in errors.items() if case.group != "forgotten"} == {}


def test_the_messages_name_the_tenant(errors: dict[Case, str], checker: str) -> None:
    unclear = {case: text for case, text in errors.items() if not re.search("Tenant|Untenanted|add tenant", text)}

    if checker == "ty":  # it names no argument if several overloads take as many as the call has
        unclear = {case: text for case, text in unclear.items() if "no-matching-overload" not in text}
    if checker == "basedpyright":  # beside typed filters or properties, it reports the overload for a class name
        unclear = {case: text for case, text in unclear.items() if not re.search(r"(iterate|export)\(Note,", case.code)}
    assert {case: text for case, text in unclear.items() if case.module == "one_file"} == {}
