"""Model-written programs for `weaviate-typed check`, each below its name. `# !` marks a finding with its text."""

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
## methods that only typed queries have
client.query.get("Article", "title").first()  # ! has no method first: use do
client.query.get(class_name="Article", properties="title").with_limit(3).count()  # ! has no method count
client.query.aggregate(name()).with_meta_count().count()  # ! has no method count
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
        query.with_where({"path": "id", "operator": "ContainsAny", "valueText": ids})  # ! already has a filter
    return query.do()
## second filter in independent branches
def search(request):
    query = client.query.get("Article", "title")
    if request.args.get("recent"):
        query = query.with_where(RECENT)
    if request.args.get("tides"):
        query = query.with_where(TIDES)  # ! already has a filter
    return query.do()
## second filter that includes the first
def search(title, recent):
    where = {"path": ["title"], "operator": "Equal", "valueText": title}
    query = client.query.get("Article", "title").with_where(where)
    if recent:
        query = query.with_where({"operator": "And", "operands": [where, RECENT]})  # ! already has a filter
    return query.do()
## second filter in a loop
def search(filters):
    query = client.query.get("Article", "title")
    for name, value in filters.items():
        query = query.with_where({"path": [name], "operator": "Equal", "valueText": value})  # ! already has a filter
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
## a computed class, and a property that no class has
def search(name, text):
    return (
        client.query.get(name, ["titel", "name"])  # ! the schema has no property titel, did you mean 'title'
        .with_where({"path": ["yaer"], "operator": "Equal", "valueInt": 1})  # ! no property yaer
        .with_bm25(text, properties=["txet^2"])  # ! no property txet
        .do()
    )
client.query.aggregate(name()).with_fields("yaer { mean }").do()  # ! no property yaer
client.query.raw("{ Get { %s { titel } } }" % name())  # ! no property titel
client.batch.delete_objects(name(), {"path": ["yaer"], "operator": "Equal", "valueInt": 1})  # ! no property yaer
client.query.get("Art" + rest(), "name").do()  # ! class Art. has no property name
## a filter that is collected in a dict, and used if it has operands
def search(title, year):
    where = {"operator": "And", "operands": []}
    if title is not None:
        where["operands"].append({"path": ["titel"], "operator": "Equal", "valueText": title})
    query = client.query.get("Article", "title")
    if where["operands"]:
        query = query.with_where(where)  # ! no property titel
    return query.do()
## the default of a setting
INDEX = os.getenv("INDEX", "Article")
def search():
    client.query.get(INDEX, "name").do()  # ! field 'name' on type 'Article'
    client.query.get(os.environ.get("INDEX") or "article", "name").do()  # ! field 'name' on type 'Article'
    client.query.get(os.getenv("INDEX", "Elsewhere"), "nme").do()  # ! the schema has no property nme
## the default of a constructor or a field
DEFAULT = "Article"
class Settings(BaseSettings):
    index: str = "Article"
class Store:
    def __init__(self, first="Article", *, second=DEFAULT):
        self.first, self.second = first, second
    def search(self):
        client.query.get(self.first, "name").do()  # ! field 'name' on type 'Article'
        client.query.get(class_name=self.second, properties="name").do()  # ! field 'name' on type 'Article'
        client.query.get(Settings().index, "name").do()  # ! field 'name' on type 'Article'
## a default in one of two branches
def search(index="Article", other=None):
    client.query.get(other if other else index, "titel").do()  # ! field 'titel' on type 'Article'
## with_ask in any form
def ask(query, name, fields, content):
    client.query.get(name, fields).with_ask({"question": content}).do()  # ! needs the GraphQL API.*with_generate
    client.query.get("Article", "title").with_ask(content).do()  # ! needs the GraphQL API
    query.with_ask(content=content)  # ! needs the GraphQL API
    client.query.raw('{ Get { %s(ask: {question: "a"}) { title } } }' % name)  # ! needs the GraphQL API
    return partial(query.with_ask, content)  # ! needs the GraphQL API
## a direct post
ENDPOINT = "http://localhost:8080/v1/graphql"  # ! python -m weaviate.gateway
def post(url, text):
    requests.post(f"{url}/v1/graphql", json={"query": text}).json()  # ! needs the GraphQL API.*gateway
    assert httpx.post(urljoin(url, "v1/graphql/batch"), json=[text]).status_code == 200  # ! gateway
## a cursor with a filter, a sort or an offset
def page(cursor):
    query = client.query.get("Article", "title").with_limit(50).with_where(RECENT)
    if cursor:
        query = query.with_after(cursor)  # ! after can't be combined with where: use data_object.iterate
    query.do()
    client.query.get(name(), "title").with_after(cursor).with_sort({"path": "year"}).with_limit(5).do()  # ! with sort
    client.query.get("Article", "title").with_after(cursor).with_offset(5).with_limit(5).do()  # ! with offset
    client.query.raw('{ Get { Article(after: "%s", limit: 5, offset: 5) { title } } }' % cursor)  # ! with offset
## a depth
client.query.get("Article", "title").with_bm25("tides", depth=0).do()  # ! bm25.depth is 0
client.query.get("Article", "title").with_bm25("tides", depth=9).with_group_by(["title"], 2, 2).do()  # ! with groupBy
## a prompt
client.query.get("Article", "title").with_generate(f"{ask()}: {{ titel }}").do()  # ! prompt: .* no property titel
client.query.get(name(), "title").with_generate(single_prompt="Translate {txet}").do()  # ! no property txet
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
client.query.get("Article", "title").with_bm25("tides", depth=1000).with_offset(10).do()
client.query.get("Article", "title").with_hybrid("tides", depth=number()).do()
client.query.get("Article", "title").with_hybrid("tides", depth=300).with_sort({"path": "year"}).do()
client.query.get(Article).with_bm25("tides", depth=300).with_sort(Article.year.asc()).with_limit(20).page()
client.query.aggregate("Article").with_hybrid("tides", depth=100, fusion_type="rankedFusion").with_meta_count().do()
client.query.aggregate("Article").with_bm25("tides", depth=1000).with_meta_count().do()
client.query.aggregate("Article").with_near_vector([0.5], distance=0.3).with_meta_count().do()
client.query.get("Article", "title").with_where(RECENT).and_where(TIDES).with_sort({"path": "year"}).do()
client.query.get("Article", "title").with_where({"path": "title", "operator": "ContainsAny", "valueText": []}).do()
## a file that is not opened
client.query.get("Article", "title").with_near_image({"image": "missing.png"}).do()
## typed classes
client.query.get(Article, [Article.title]).first().to_dict()
client.query.get(Article).with_limit(3).count()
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
## a second filter by and_where
def search(title, recent):
    where = {"path": ["title"], "operator": "Equal", "valueText": title}
    query = client.query.get("Article", "title").with_where(where)
    if recent:
        query = query.and_where(RECENT)
    return query.do()
## a computed class that may be any class
def search(name, prefix):
    client.query.get(name, ["title", "_additional { id }"]).with_near_text({"concepts": ["a"]}).do()
    client.query.get(name, "text").with_where({"path": "id", "operator": "Equal", "valueText": prefix}).do()
    client.query.get(name, "year").with_where({"path": "year", "operator": "Equal", "valueText": prefix}).do()
    client.query.aggregate(name).with_group_by_filter(["year"]).with_fields("groupedBy { value } meta { count }").do()
    client.query.get(f"Upload_{prefix}", "pages").do()
## a default that the program replaces
class Store:
    def __init__(self, index="Article"):
        self.index = index
    def names(self):
        return client.query.get(self.index, "name").do()
Store("Author").names()
## a default that a subclass replaces
class Store:
    def __init__(self, index="Article"):
        self.index = index
class People(Store):
    def __init__(self):
        super().__init__(os.environ["PEOPLE"])
    def names(self):
        return client.query.get(self.index, "name").do()
## an option for other classes than the default
def count(index="Article", tenant=None):
    query = client.query.aggregate(index).with_meta_count()
    if tenant:
        query = query.with_tenant(tenant)
    return query.do()
## a class that the program creates for a while
def try_out(name):
    client.schema.create_class({"class": name, "properties": [{"name": "score", "dataType": ["int"]}]})
    client.query.get(name, "score").do()
    client.schema.delete_class(name)
## a default that a test rules out
def search(index="Article"):
    if index != "Article":
        return client.query.get(index, "name").do()
## a cursor or a filter
def page(cursor=None, recent=False, offset=0):
    query = client.query.get("Article", "title").with_limit(50).with_after(cursor).with_offset(offset)
    if recent:
        query = query.with_where(RECENT)
    return query.do()
client.query.get("Article", "title").with_after(None).with_where(RECENT).do()
## braces in prompts
def generate(name, prompt):
    client.query.get("Article", "title").with_generate('{year} as {"a": 1}', grouped_task="Fill {slot}").do()
    client.query.get("Article", "title").with_generate("{question} {{title}}".format(question=prompt)).do()
    client.query.get("Article", "title").with_generate("Translate {" + name + "}").do()
## other uses of the address and of the name with_ask
@app.post("/v1/graphql")
def serve(request, mock):
    "Answers /v1/graphql"
    client.query.get("Article", "title").do()
    logger.info("sent to %s", "/v1/graphql")
    responses.add("POST", "http://localhost:8080/v1/graphql")
    mock.query.get().with_ask().do.return_value = mock.with_ask.return_value = quote.with_ask(1.5)
    return request.path == "/v1/graphql"
def orders():
    return requests.post("https://shop.example/v1/graphql", json={"query": "query { orders { id } }"})
## a branch that a constant rules out
IS_OLD = False
client.query.get("Article", "headline" if IS_OLD else "title").do()
## a text that is too large
client.query.get("Article", "title").with_bm25("%99999999999999999d" % 1).do()
client.query.get("Article", "title").with_bm25("{:999999999}".format(1) + json.dumps([1], indent=999999999)).do()
## a value that contains itself
fields = ["title"]
fields.append(fields)
client.query.get("Article", fields).do()
"""
