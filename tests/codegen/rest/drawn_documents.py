"""A small Swagger 2.0 document, to which a seed adds operations and fields of every kind, valid or not."""

import random

from tests.codegen.rest.support import operation, swagger

PLAIN_NAMES = ["size", "colorName", "shard", "UUIDs", "bm25", "text2vec", "queue_length"]
ODD_NAMES = [
    *("class", "import", "None", "self", "cls", "type", "list", "dict", "str", "license", "filter", "client", "url"),
    *("toDict", "from_dict", "additionalProperties", "body", "body_", "build", "parse", "operation", "Operation"),
    *("Any", "UNSET", "unset", "NEW_DICT", "new_dict", "NOTHING", "nothing", "Model", "Literal", "TypedDict", "MYPY"),
    *("cached_property", "rest", "RestApi", "ThingsApi", "asyncThings", "DataType", "properties", "items", "schema"),
    *("fooBar", "foo_bar", "foo-bar", "FOOBar", "FooBar", "foo.bar", "ThingState", "thing", "things", "things.get"),
    *("", " ", "_", "__init__", "2d", "a b", "a/b", "a~b", "a#b", "a%20b", "$ref", "@id", "{x}", "*", "x-more"),
    *('a"b', "a'b", "a\\b", "a\nb", "größe", "数据", "ﬁle", "😀"),
]
FORMATS = {
    "string": ["byte", "binary", "date", "date-time", "password", "uuid", "uri", "duration", "new"],
    "integer": ["int32", "int64", "uint64", "new"],
    "number": ["float", "double", "int64", "new"],
    "boolean": ["new"],
}
ENUMS = [["a", "b"], ["a", None], [None], [], [1, 2], [1.5], [True], ["a", 1], [["a"]], [{}], ["", " ", '"', "\\", "ü"]]
ENUMS += [["a\nb"], ["'''", '"""', "{{ x }}"]]
ODD_SCHEMAS = [
    *(True, None, "string", [], {"type": "file"}, {"type": "null"}, {"type": "decimal"}, {"type": {}}),
    *({"type": ["string", "null"]}, {"type": ["string", "integer"]}, {"type": "array"}, {"type": "object"}),
    *({"type": "array", "items": [{"type": "string"}]}, {"items": {"type": "string"}}, {"allOf": []}, {"allOf": {}}),
    *({"properties": []}, {"type": "string", "required": True}, {"type": "number", "format": 1}, {"enum": "a"}),
    *({"$ref": "#/definitions/Gone"}, {"$ref": "other.json#/definitions/Thing"}, {"$ref": "#"}, {"$ref": 1}),
    *({"$ref": "#/definitions/Thing/properties/name"}, {"$ref": "#/parameters/Limit"}, {"const": "a"}),
]
RULES = [
    *({"x-nullable": True}, {"nullable": True}, {"readOnly": True}, {"default": "a"}, {"default": {"schema": 1}}),
    *({"minimum": 1, "exclusiveMinimum": True}, {"maxLength": -1}, {"pattern": 1}, {"discriminator": "kind"}),
    *({"description": 'Says """ and \\'}, {"description": 1}, {"title": "Thing"}, {"x-deprecated": True}),
]
MEDIA_TYPES = ["application/json", "application/yaml", "multipart/form-data", "text/event-stream", "application/x-new"]
STATUSES = ["200", "200", "201", "202", "204", "2XX", "302", "404", "4XX", "500", "default", "999", "ok", "x-more"]
METHODS = ["get", "post", "put", "patch", "delete", "head", "options", "trace"]


def reference(name, section="definitions"):
    return {"$ref": f"#/{section}/{name.replace('~', '~0').replace('/', '~1')}"}


def small_document():
    thing = {"properties": {"name": {"type": "string"}, "state": {"type": "string", "enum": ["on", "off"]}}}
    class_ = {"properties": {"class": {"type": "string"}}}
    return swagger(
        {"/things": {"get": operation("things.get", schema=reference("Thing"))}},
        {"Thing": thing, "Class": class_},
        parameters={"Limit": {"in": "query", "name": "limit", "type": "integer"}},
        responses={"Failure": {"description": "", "schema": reference("ErrorResponse")}},
    )


def drawn_document(seed):
    return _Drawing(seed).document()


class _Drawing(random.Random):
    def document(self):
        document = small_document()
        new = [name for name in self.some(self.name, 1, 5) if name not in document["definitions"]]
        self.models = [*document["definitions"], *new, *new]
        for name in new:
            document["definitions"][name] = self.schema(2)
        for model in ("Thing", "Class"):
            document["definitions"][model]["properties"] |= self.properties(2)
        document["parameters"][self.name()] = self.parameter()
        self.shared = [*document["parameters"], "Gone"]
        for path, item in self.some(self.path, 2, 5):
            document["paths"].setdefault(path, item)
        return document | self.maybe(0.2, {"webhooks": {}, "securityDefinitions": {"key": {"type": "apiKey"}}})

    def some(self, draw, least, most):
        return [draw() for _ in range(self.randint(least, most))]

    def maybe(self, chance, keys):
        return keys if self.random() < chance else {}

    def name(self):
        return self.choice(self.choice([PLAIN_NAMES, ODD_NAMES]))

    def scalar(self):
        kind = self.choice(list(FORMATS))
        format_, enum = self.choice(FORMATS[kind]), self.choice(ENUMS)
        return {"type": kind} | self.maybe(0.4, {"format": format_}) | self.maybe(0.2, {"enum": enum})

    def properties(self, depth):
        names = self.some(self.name, 0, 4)
        twins = [self.choice([name.upper(), name.lower(), f"_{name}"]) for name in names if self.random() < 0.2]
        return {name: self.schema(depth) for name in [*names, *twins]}

    def schema(self, depth):
        def inner():
            return self.schema(depth - 1)

        def object_():
            properties = self.properties(depth - 1)
            required = {"required": [*list(properties)[:2], self.name()]}
            return {"properties": properties} | self.maybe(0.7, {"type": "object"}) | self.maybe(0.4, required)

        leaves = [
            self.scalar,
            lambda: reference(self.choice(self.models)),
            lambda: reference(self.choice(self.models)),
            lambda: {"enum": self.choice(ENUMS)} | self.maybe(0.7, {"type": "string"}),
            lambda: self.choice(ODD_SCHEMAS),
        ]
        branches = [
            object_,
            object_,
            lambda: object_() | {"additionalProperties": self.choice([True, False, inner()])},
            lambda: {"type": "object", "additionalProperties": inner()},
            lambda: {"type": "array", "items": inner()},
            lambda: {"allOf": self.some(inner, 1, 3)},
            lambda: {"allOf": [reference(self.choice(self.models)), object_()]},
            lambda: {self.choice(["oneOf", "anyOf"]): self.some(inner, 1, 2)} | self.maybe(0.3, object_()),
            lambda: {"not": inner()},
        ]
        schema = self.choice([*leaves, *branches] if depth else leaves)()
        return schema | self.maybe(0.3, self.choice(RULES)) if isinstance(schema, dict) else schema

    def parameter(self):
        place = self.choice([*["query"] * 8, *["header"] * 3, "body", "body", "body", "path", "formData", "cookie"])
        start = {"in": place, "name": self.name()} | self.maybe(0.3, {"required": True})
        if place == "body":
            return start | self.maybe(0.95, {"schema": self.schema(2)})
        style = self.maybe(0.4, {"collectionFormat": self.choice(["csv", "ssv", "tsv", "pipes", "multi"])})
        lists = {"type": "array", "items": self.choice([self.scalar(), self.schema(1)])} | style
        odd = self.choice([{"type": "file"}, {"type": "object"}, {}, {"schema": {}, "style": "deepObject"}])
        return start | self.choice([*[self.scalar()] * 5, lists, lists, odd])

    def parameters(self):
        shared = [reference(self.choice(self.shared), "parameters")] if self.random() < 0.3 else []
        return [*self.some(self.parameter, 0, 3), *shared]

    def response(self):
        answer = {"description": ""} | self.maybe(0.7, {"schema": self.schema(2)})
        return self.choice([*[answer] * 20, reference("Failure", "responses"), reference("Gone", "responses"), None])

    def path(self):
        names = self.some(self.name, 0, 2) if self.random() < 0.4 else []
        start = self.choice([*PLAIN_NAMES, "things", self.name()])
        path = "".join([f"/{start}", *(f"/{{{name}}}" for name in names)])
        own = [{"in": "path", "name": name, "required": True} | self.scalar() for name in names]
        if self.random() < 0.2:
            return path, {"parameters": own, self.choice(METHODS): self.operation([])}
        return path, {method: self.operation(own) for method in self.sample(METHODS, 2)}

    def operation(self, in_path):
        statuses = self.sample(self.choice([STATUSES, *[STATUSES[:-3]] * 4]), self.randint(0, 3))
        return {
            "parameters": [*in_path, *self.parameters()],
            "responses": {status: self.response() for status in statuses},
            **self.maybe(0.8, {"operationId": self.choice([self.name(), f"{self.name()}.{self.name()}"])}),
            **self.maybe(0.8, {"tags": self.some(self.name, 0, 2)}),
            **self.maybe(0.15, {self.choice(["consumes", "produces"]): self.sample(MEDIA_TYPES, 2)}),
            **self.maybe(0.2, self.choice([{"deprecated": True}, {"security": 1}, {"summary": '"""'}, {"tags": 1}])),
            **self.maybe(0.05, self.choice([{"callbacks": {}}, {"operationId": 1}, {"parameters": None}])),
        }
