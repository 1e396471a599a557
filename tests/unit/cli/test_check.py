"""`weaviate-typed check` finds the mistakes in a program's queries, and nothing else. The programs are model-written."""

import json
import re
from pathlib import Path
from textwrap import dedent

import pytest

import weaviate
from tests import local_mode

TYPES = {"title": "text", "year": "int", "published": "date", "author": "Author"}
CLASSES = [
    {"class": "Article", "properties": [{"name": name, "dataType": [kind]} for name, kind in TYPES.items()]},
    {"class": "Author", "properties": [{"name": "name", "dataType": ["text"]}]},
    {"class": "Note", "multiTenancyConfig": {"enabled": True}, "properties": [{"name": "text", "dataType": ["text"]}]},
]
PRELUDE = """
import weaviate
client = weaviate.Client("http://localhost:8080")
RECENT = {"path": ["year"], "operator": "GreaterThan", "valueInt": 2020}
TIDES = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
"""


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write({"schema.json": json.dumps({"classes": CLASSES})})


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(dedent(text))


def cases(text):
    """Programs, each below a line `## its name`."""
    parts = re.split(r"(?m)^## (.*)\n", text)[1:]
    return [pytest.param(PRELUDE + code, id=name) for name, code in zip(parts[::2], parts[1::2], strict=True)]


def notebook(*cells):
    return json.dumps({"cells": [{"cell_type": kind, "source": text.splitlines(True)} for kind, text in cells]})


MISTAKES = """
## class
client.query.get("Artcle", ["title"]).do()  # ! Did you mean 'Article'
## each clause at its own line
(
    client.query.get("Article", ["titel"])  # ! field 'titel'
    .with_where({"path": ["yaer"], "operator": "Equal", "valueInt": year()})  # ! no property yaer
    .with_sort({"path": ["publised"], "order": order()})  # ! no property publised
    .with_limit(0)  # ! at least 1
    .do()
)
## values that don't fit
articles = client.query.get("Article", "title")
articles.copy().with_where({"path": "year", "operator": "Equal", "valueText": year()}).do()  # ! takes valueInt
articles.copy().with_where({"path": "published", "operator": "Equal", "valueDate": "2020-01-01"}).do()  # ! a zone
## ignored key with a computed value
client.query.get(name(), "title").with_near_text({"concepts": [ask()], "max_distance": far()}).do()  # ! max_distance
## method and keyword
client.query.get("Article", "title").with_limt(3).do()  # ! did you mean 'with_limit'
client.query.get("Article", "title").with_generate(single_promt="x").do()  # ! single_promt
## no tenant
client.query.get("Note", "text").do()  # ! multi-tenant
## nothing selected
client.query.aggregate("Article").do()  # ! selects nothing
## needs GraphQL
client.query.get("Article", "title").with_ask({"question": ask()}).do()  # ! needs the GraphQL API.*with_generate
client.query.raw("{ Explore(nearVector: {vector: [1]}) { beacon } }")  # ! one query for each class
## raw
client.query.raw("{ Get { Article { titel } } }")  # ! field 'titel'
client.query.raw("{ Get { Article { title } }")  # ! Syntax Error
client.query.raw("{ Get { Article(limit: %d) { yaer } } }" % count())  # ! field 'yaer'
client.query.raw(f'{{ Get {{ Article(bm25: {{query: "{ask()}"}}) {{ nme }} }} }}')  # ! field 'nme'
## multi_get
first = client.query.get("Article", "titel")  # ! field 'titel'
client.query.multi_get([first, client.query.get("Article", "year")]).do()  # ! use with_alias
## delete_objects
client.batch.delete_objects("Article", {"path": ["yaer"], "operator": "Equal", "valueInt": 1})  # ! no property yaer
with client.batch as b:
    b.delete_objects(class_name=name(), where={**RECENT, "operater": "Equal"}, dry_run=True)  # ! 'operater'
## second filter in a branch
def search(ids):
    query = client.query.get("Article", "title").with_where(RECENT)
    if ids:
        query.with_where({"path": "id", "operator": "ContainsAny", "valueText": ids})  # ! replaces the earlier
    return query.do()
## second filter in independent branches
def search(request):
    query = client.query.get("Article", "title")
    if request.args.get("recent"):
        query = query.with_where(RECENT)
    if request.args.get("tides"):
        query = query.with_where(TIDES)  # ! replaces the earlier
    return query.do()
## second filter in a loop
def search(filters):
    query = client.query.get("Article", "title")
    for name, value in filters.items():
        query = query.with_where({"path": [name], "operator": "Equal", "valueText": value})  # ! replaces the earlier
    return query.do()
## one of several branches
def search(mode):
    if mode == "a":
        fields = ["title"]
    elif mode == "b":
        fields = ["titel"]
    else:
        raise ValueError(mode)
    return client.query.get("Article", fields + extra()).do()  # ! field 'titel'
## match, except and comprehension
def search(mode):
    match mode:
        case "a":
            return [client.query.get("Article", "titel").with_offset(n).do() for n in pages()]  # ! field 'titel'
        case _:
            try:
                return cached()
            except KeyError:
                return client.query.get("Article", "yaer" if is_old() else "year").do()  # ! field 'yaer'
## operands that branches collect
def search(year, title):
    operands = []
    if title:
        operands.append(TIDES)
    if year is not None:
        operands += [{"path": ["yaer"], "operator": "Equal", "valueInt": year}]
    query = client.query.get("Article", "title")
    if operands:
        query = query.with_where({"operator": "And", "operands": operands})  # ! no property yaer
    return query.do()
## loop over constants
for name in ("Article", "Autor"):
    client.query.aggregate(name).with_meta_count().do()  # ! field 'Autor'
## attributes
class Base:
    FIELDS = ["title", "yaer"]
class Store(Base):
    def __init__(self, db):
        self.db, self.name = db, "Article"
    @property
    def fields(self):
        return [*self.FIELDS, "published"]
    async def search(self):
        return await self.db.query.get(self.name, self.fields).do()  # ! field 'yaer'
## functions that return a filter or add a clause
def equal(name, value):
    return {"path": [name], "operator": "Equal", "valueText": value}
def ordered(query):
    return query.with_sort({"path": ["yaer"]})  # ! no property yaer
def search(text):
    return ordered(client.query.get("Article", "title").with_where(equal("titel", text))).do()  # ! no property titel
## arguments from a call in the same file
def search(name, fields):
    return client.query.get(name, fields).do()  # ! field 'titel'
search("Author", ["name"])
search("Article", fields=["titel"])
## reference
client.query.get("Article", [weaviate.LinkTo("author", "Author", ["nme"])]).do()  # ! field 'nme'
"""

RIGHT_PROGRAMS = """
## computed values
def search(a, b, c, **more):
    client.query.get(a, b).with_where(c).with_limit(a).with_after(b).with_additional(c).with_sort(a).do()
    client.query.get("Article", ["title", a, *b]).with_near_vector({"vector": a, "certainty": b, "distance": c}).do()
    client.query.get("Article", "title").with_hybrid(a, alpha=b, vector=c, properties=a, fusion_type=b).do()
    client.query.get("Article", "title").with_near_text(a, **more).with_generate(a, model=b).with_rerank(c).do()
    client.query.get("Article", "title").with_where({"path": a, "operator": b, "valueBoolean": c}).do()
    client.query.get("Article", "title").with_where({"path": "year", "operator": "Equal", a: b}).do()
    client.query.get("Article", "title").with_where({"path": "published", "operator": "Equal", "valueDate": a}).do()
    client.query.get("Article", "title").with_where({"path": "id", "operator": "ContainsAny", "valueTextArray": a}).do()
    client.query.get("Article", "title").with_where({"operator": "Or", "operands": [*a, RECENT]}).do()
    client.query.get("Article", f"author {a}").with_near_object({"id": a, "beacon": b}).with_consistency_level(c).do()
    client.query.get(*a).with_boost({"conditions": [{"timeDecay": {"property": a, "scale": b}}], "weight": c}).do()
    client.query.aggregate("Article").with_fields(a).with_group_by_filter([b]).with_tenant(*c).do()
    client.query.raw("{ Get { Article %s { title } } }" % a)
    client.query.raw("{ Get { Article(nearVector: {vector: " + str(a) + "}) { title } } }")
    client.batch.delete_objects("Note", a, tenant=b)
## clauses that the client rewrites
client.query.aggregate("Article").with_bm25("tides").with_meta_count().do()
client.query.aggregate("Article").with_near_vector([0.5], distance=0.3).with_meta_count().do()
client.query.get("Article", "title").with_where(RECENT).and_where(TIDES).with_sort({"path": "year"}).do()
client.query.get("Article", "title").with_where({"path": "title", "operator": "ContainsAny", "valueText": []}).do()
## a file that is not opened
client.query.get("Article", "title").with_near_image({"image": "missing.png"}).do()
## typed classes
client.query.get(Article).with_where(Article.year > 2020).into(Hit).do()
client.query.aggregate(Article).with_fields(Article.year.mean, Article.year.sum).do()
## the types of a newer server
newer = weaviate.Client(url(), api=my_api)
newer.query.get("Article", "title").with_argument("ef", 64).with_near_vector({"vector": [1], "probes": 2}).do()
## opposite tests
def search(recent, mode):
    query = client.query.get("Article", "title")
    if recent:
        query.with_where(RECENT)
    if not recent:
        query.with_where(TIDES)
    return query.do()
## tests of one variable
def search(mode):
    query, is_tides = client.query.get("Article", "title"), mode.startswith("t")
    is_recent = mode == "recent"
    if is_recent:
        query.with_where(RECENT)
    if mode.length > 9:
        query.with_where(TIDES)
    return query.do()
## either a text or a vector
def search(text=None, vector=None):
    query = client.query.get("Article", "title")
    if text:
        query = query.with_near_text({"concepts": [text]})
    if vector:
        query = query.with_near_vector({"vector": vector})
    return query.do()
## branches that belong together
def search(kind):
    name = "Article" if kind == "article" else "Author"
    if kind.startswith("au"):
        fields = ["name"]
    else:
        fields = ["title"]
    client.query.get(name, fields).do()
    if kind in ("author", "writer"):
        client.query.get(name, ["name"]).do()
## a key for each type
def search(name, value):
    where = {"path": [name], "operator": "Equal"}
    if isinstance(value, str):
        where["valueText"] = value
    if isinstance(value, int):
        where["valueInt"] = value
    return client.query.get("Article", "title").with_where(where).do()
## an early return
def search(year):
    if year:
        where = RECENT
    else:
        where = {}
    if not year:
        return []
    return client.query.get("Article", "title").with_where(where).do()
## a builder that is used again
query = client.query.get("Article", "title")
query.with_where(RECENT).do()
query.with_where(TIDES).do()
for title in titles():
    show(query.with_where({"path": "title", "operator": "Equal", "valueText": title}))
## a builder that other code completes
def base():
    return client.query.get("Note")
def search():
    query = client.query.aggregate("Note")
    library.complete(query)
    return query.do()
## a tenant of the client
client.with_options(tenant="a").query.get("Note", "text").do()
## containers that other code changes
TEMPLATE = {"path": ["year"], "operator": "Equal"}
def prepare():
    TEMPLATE["valueInt"] = 1
def search():
    where = {"operator": "And", "operands": []}
    library.fill(where["operands"])
    client.query.get("Article", "title").with_where(where).do()
    client.query.get("Article", "title").with_where(TEMPLATE).do()
## containers and builders that inner functions and methods fill
def search():
    first, second, query = [], [], client.query.aggregate("Article")
    add = first.append
    def complete():
        add(RECENT), library.fill(second), query.with_meta_count()
    complete()
    query.with_where({"operator": "Or", "operands": [{"operator": "And", "operands": first}, *second]}).do()
class Search:
    def __init__(self):
        self.where = {"operator": "And", "operands": []}
    def run(self):
        client.query.get("Article", "title").with_where(self.where).do()
## names that the program asks for first
if client.schema.exists("Draft"):
    client.query.get("Draft", "title").do()
for name in ("title", "headline"):
    if name in stored_names():
        client.query.get("Article", name).do()
## introspection, which works without GraphQL
client.query.raw("{ __schema { types { name } } }")
## names that change
NAME, OTHER = "Unset", "Article"
def configure(name):
    global NAME
    NAME = name
def search(OTHER):
    client.query.get(NAME, "title").do()
    client.query.get(OTHER, "name").do()
    client.query.get(os.environ.get("CLASS", "Default"), "title").do()
## attributes that change
class Base:
    name = "Abstract"
    def __init__(self):
        self.first, self.second, self.third = "Unset", "Unset", None
    def use(self, name):
        self.first = name
    def fields(self):
        return ["abstract"]
    def search(self):
        for name in (self.name, self.first, self.second, self.third, Settings().name):
            client.query.get(name, "title").do()
        client.query.get("Article", self.fields()).do()
class Middle(Base):
    pass
class Articles(Middle):
    name = "Article"
    def fields(self):
        return ["title"]
class Settings(BaseSettings):
    name: str = "Default"
Articles().second = "Article"
## a test that expects an error
with pytest.raises(ValueError):
    client.query.get("Nope", "x").do()
## comments
client.query.get("Nope", "x").do()  # weaviate: ignore
# weaviate: ignore
client.query.get("Article", "titel") \\
    .with_limit(0).do()
## arguments from another kind of query
def search(request, query):
    client.query.get("Article", "title").with_bm25(request.query.get("q")).with_limit(query.get("limit", 10)).do()
    client.query.get(query.get("class"), query.get("fields", ["title"])).do()
## methods with the names of built-in functions
def search(model):
    client.query.get("Article", model.list()).with_where(model.dict(exclude_none=True)).do()
## a method that the program asks for first
query = client.query.get("Article", "title")
if hasattr(query, "with_magic"):
    query.with_magic()
## a second filter that includes the first
def search(title, recent):
    where = {"path": ["title"], "operator": "Equal", "valueText": title}
    query = client.query.get("Article", "title").with_where(where)
    if recent:
        query = query.with_where({"operator": "And", "operands": [where, RECENT]})
    return query.do()
## a text that is too large
client.query.get("Article", "title").with_bm25("%99999999999999999d" % 1).do()
## a value that contains itself
fields = ["title"]
fields.append(fields)
client.query.get("Article", fields).do()
"""


@pytest.mark.parametrize("code", cases(MISTAKES))
def test_each_mistake_is_reported_at_its_line(command, code):
    write({"app.py": code})
    marks = [(number, line.partition("# ! ")[2]) for number, line in enumerate(code.splitlines(), 1) if "# ! " in line]

    finished = command("check", "app.py", "--schema", "schema.json")

    findings = finished.out.splitlines()[:-1]
    assert (finished.status, len(findings)) == (1, len(marks)), finished.out
    for finding, (number, message) in zip(findings, marks, strict=True):
        assert re.match(rf"app\.py:{number}: .*{message}", finding)


@pytest.mark.parametrize("code", cases(RIGHT_PROGRAMS))
def test_a_right_program_has_no_findings(command, code):
    write({"app.py": code})

    finished = command("check", "app.py", "--schema", "schema.json")

    assert (finished.status, finished.err) == (0, ""), finished.out
    assert "0 whole, 0 in part, 0 not at all" not in finished.out


def test_a_format_string_reads_no_attribute(command):
    code = """client.query.get("Article", ["{0.link_on}".format(weaviate.LinkTo("secret", "B", ["c"]))]).do()"""
    write({"app.py": PRELUDE + code})

    assert "secret" not in command("check", "app.py", "--schema", "schema.json").out


def test_the_summary_says_how_much_was_checked(command):
    code = """
    client.query.get("Article", "title").with_bm25(ask()).with_limit(count()).do()
    client.query.get("Article", "title").with_where(where()).do()
    client.query.get(name(), "title").do()
    client.query.raw(text())
    """
    write({"app.py": PRELUDE + dedent(code)})

    assert command("check", ".").out.splitlines() == [
        "0 findings. Queries checked: 1 whole, 2 in part, 1 not at all.",
        "Classes and properties were not checked: add --url or --schema.",
    ]


def test_calls_of_other_libraries_are_not_counted(command):
    code = """
    request.query.get("page")
    request.query.get("tags", ["a"]).copy()
    User.query.get(1).with_parent(owner)
    WeaviateSource.query.get(key).to_dict()
    mock.query.get("Article").with_near_text().do.return_value = {}
    chain = client.query.get().with_limit()
    db.query.raw("select 1")
    s3.delete_objects(Bucket="b", Delete={"Objects": []})
    """
    write({"app.py": PRELUDE + dedent(code)})

    assert command("check", ".").out.startswith("0 findings. Queries checked: 0 whole, 0 in part, 0 not at all.")


def test_a_query_with_very_many_branches_is_checked_in_part(command):
    branches = "".join(f"    if a{n}:\n        query.with_limit({n + 1})\n" for n in range(40))
    write({"app.py": f'def f():\n    query = client.query.get("Article", "titel")\n{branches}    query.do()'})

    assert "1 finding. Queries checked: 0 whole, 1 in part" in command("check", ".", "--schema", "schema.json").out


@pytest.mark.parametrize(
    ("imports", "fields"),
    [
        ("from shop.names import FIELDS", "FIELDS"),
        ("from .names import FIELDS as SELECTED", "SELECTED"),
        ("from . import names", "names.FIELDS"),
        ("import shop.names", "shop.names.FIELDS"),
        ("from shop import FIELDS", "FIELDS"),
        ("from shop.names import *", "FIELDS"),
        ("from shop.names import Field", "[Field.TITLE.value]"),
    ],
)
def test_constants_are_followed_through_imports_without_running_them(command, imports, fields):
    write(
        {
            "src/shop/__init__.py": "from .names import FIELDS",
            "src/shop/names.py": 'open("ran", "w")\nFIELDS = ["titel"]\nclass Field(Enum):\n    TITLE = "titel"',
            "src/shop/search.py": f'{imports}\ndef search(client):\n    client.query.get("Article", {fields}).do()',
        }
    )

    finished = command("check", "src/shop/search.py", "--schema", "schema.json")

    assert finished.out.startswith(f"{Path('src/shop/search.py')}:3: Cannot query field 'titel'")
    assert not Path("ran").exists()


def test_the_cells_of_a_notebook_are_one_program(command):
    cells = [
        ("markdown", "# Tour"),
        ("code", '%pip install x\nfiles = !ls\nFIELDS = ["titel"]'),
        ("code", "%%bash\nls -l /tmp | wc"),
        ("code", "def unfinished("),
        ("code", '\nawait client.query.get("Article", FIELDS).do()'),
    ]
    write({"tour.ipynb": notebook(*cells)})

    finished = command("check", ".", "--schema", "schema.json")

    assert finished.out.startswith("tour.ipynb:cell 5:2: Cannot query field 'titel'")
    assert re.fullmatch(r"tour\.ipynb:cell 4:1: skipped, .*\n", finished.err)


def test_broken_files_are_named_and_environments_are_left_out(command):
    wrong = 'client.query.get("Article", "title").with_limit(0).do()'
    write({"old.py": "\nprint 'x'", "empty.ipynb": "[]", "env/pyvenv.cfg": "", "env/a.py": wrong, ".tox/a.py": wrong})
    Path("binary.py").write_bytes(b"\xff\x00")

    finished = command("check", ".")

    assert finished.status == 0
    assert sorted(line.partition(": skipped")[0] for line in finished.err.splitlines()) == [
        "binary.py",
        "empty.ipynb",
        "old.py:2",
    ]


def test_a_server_gives_the_same_finding_as_validation_at_run_time(command):
    write({"app.py": 'client.query.get("Article", "title").with_sort({"path": ["yaer"]}).do()'})
    with local_mode.serving({}) as url:
        with weaviate.Client(url, additional_config=weaviate.Config(validation="schema")) as client:
            client.schema.create("schema.json")
            with pytest.raises(ValueError, match="no property yaer") as raised:
                client.query.get("Article", "title").with_sort({"path": ["yaer"]}).do()

        finished = command("check", "app.py", "--url", url)

    assert str(raised.value).endswith(finished.out.splitlines()[0].removeprefix("app.py:1: "))


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["nope.py"], "nope.py does not exist"),
        ([".", "--schema", "nope.json"], "nope.json"),
        ([".", "--schema", "other.json"], "needs its name"),
        ([".", "--schema", "types.json"], "class definitions"),
        ([".", "--url", ":memory:"], "has no classes"),
        ([".", "--url", ":memory:", "--schema", "schema.json"], "not allowed with"),
    ],
)
def test_an_error_has_status_2(command, arguments, message):
    write({"other.json": "{}", "types.json": '{"class": "A", "properties": [{"name": "a", "dataType": 1}]}'})

    finished = command("check", *arguments)

    assert (finished.status, finished.out) == (2, "")
    assert message in finished.err


def test_the_guide_shows_what_the_command_prints(command):
    page = (Path(__file__).parents[3] / "docs" / "guides" / "check.md").read_text("utf-8")
    line, *shown = page.partition("```console\n")[2].partition("```")[0].splitlines()
    article = [{"name": "title", "dataType": ["text"]}, {"name": "wordCount", "dataType": ["int"]}]
    write(
        {
            "search.py": page.partition("```python no-run\n")[2].partition("```")[0],
            "schema.json": json.dumps({"class": "Article", "properties": article}),
        }
    )

    assert command(*line.split()[2:]).out.splitlines() == shown
