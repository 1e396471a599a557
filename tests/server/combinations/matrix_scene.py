"""The scene of one cell of the matrix: its stored objects, its client, and the checks of its call."""

import inspect
import re
from collections import defaultdict
from contextlib import nullcontext
from operator import attrgetter

import weaviate
from tests.server.combinations import matrix_rules as rules
from tests.server.combinations.matrix_data import (
    CLASSES,
    EXTRA_KEY,
    Data,
    as_argument,
    edit,
    new_object,
    plain,
    read_object,
    stored_definition,
)
from tests.server.combinations.matrix_table import TABLE
from tests.server.combinations.workbench import check, messages
from tests.support.definitions import prop
from weaviate.classes import with_class_name

_LEVEL_IN_MESSAGES = {"BatchObjects": b"\x10\x03", "BatchReferences": b"\x10\x03", "BatchDelete": b"\x28\x03"}
"""The field `consistency_level` with the value ALL, as protobuf writes it."""


class Refused(Exception):
    """The call gave an error that `matrix_rules.refusals` allows."""


def make_call(client, call, arguments, keywords):
    with client.batch if call.endswith("to batch") else nullcontext():
        return attrgetter(TABLE[call].method)(client)(*arguments, **keywords)


class Matrix:
    """What lasts from cell to cell. `contents` has the objects of each class that the next cell can use again."""

    def __init__(self, bench, make_call=make_call):
        self.bench = bench
        self.make_call = make_call
        self.contents = {}
        self.passed_keywords = defaultdict(set)


class Scene(Data):
    """`before` has the objects of each tenant ahead of the call, and `changes` what the call must do to them."""

    def __init__(self, matrix, cell):
        super().__init__(cell)
        self.matrix = matrix
        self.bench = matrix.bench
        self.admin = matrix.bench.admin
        self.model = self._model_of(self.class_name)
        self.class_ = self.model if cell.class_as == "type" else self.class_name
        self.before = self.old_objects()
        self.changes = {}
        self._restore(self.class_name, self.before)
        for twin in self.twins:
            self._restore(twin, self.old_objects(twin))
        self.client = self._configured_client()

    # Arrange

    def _model_of(self, name):
        if self.twins:
            return with_class_name(getattr(self.bench.models, self.twins[0]), name)
        return getattr(self.bench.models, name)

    def _restore(self, name, objects):
        """Store the objects of a class. Writing only those that differ takes much less time than a new class."""
        contents = self.matrix.contents.pop(name, {})
        if not contents:
            self.admin.schema.delete_class(name)
            self.admin.schema.create_class(stored_definition(self.shape, name))
            self.admin.schema.property.create(name, prop(EXTRA_KEY, "text"))
            if self.tenant:
                self.admin.schema.add_class_tenants(name, self.tenants)
        for tenant, wanted in objects.items():
            found = contents.get(tenant, {})
            for uuid in found:
                if found[uuid] != wanted.get(uuid):
                    self.admin.data_object.delete(uuid, name, tenant=tenant)
            for uuid, (values, vectors) in wanted.items():
                if found.get(uuid) != wanted[uuid]:
                    self.admin.data_object.create(values, name, uuid, as_argument(vectors), tenant=tenant)

    def _configured_client(self):
        parent = self.bench.clients[self.cell.client].with_options()
        if self.cell.level == "inherited":
            parent.batch.configure(consistency_level="ALL")
        client = parent.with_options(tenant={"default": "north", "keyword over default": "south"}.get(self.cell.tenant))
        if self.cell.level == "configure":
            client.batch.configure(consistency_level="ALL")
        if self.cell.level == "attribute":
            client.batch.consistency_level = "ALL"
        return client

    def item(self, number, *, has_key=True):
        """Return an edited object in the cell's container."""
        cell, uuid = self.cell, self.uuid(number, self.read_from)
        if cell.container == "uuid":
            return uuid
        model = self._model_of(self.twins[number % 2]) if cell.is_from_twin else self.model
        if cell.was_read:
            item = read_object(cell.container, self.admin, model, uuid, self.read_from)
            edit(item, self.edits(number))
            return item
        row = self.edits(number)
        if has_key:
            row["sku"] = f"k{number}"
        if has_key and cell.uuid in {"own", "id", "value over own"}:
            name = "uuid" if cell.container in {"typed new", "pydantic with uuid", "extra row"} else "id"
            row[name] = self.uuid(3) if cell.uuid == "value over own" else uuid
        if "field" in cell.vector:
            row["vector"] = self.new_vectors(number)[""] if cell.vector == "field" else [9.0, 9.0]
        return new_object(cell.container, model, row)

    def remove(self, number):
        self.admin.data_object.delete(self.uuid(number), self.class_name, tenant=self.tenant)
        del self.before[self.tenant][self.uuid(number)]

    def expect_write(self, number, *, of_item):
        uuid = f"copy of k{number}" if rules.stores_copies(self.cell) else self.uuid(number)
        self.changes[uuid] = rules.written(self, of_item, self.before[self.tenant].get(uuid))

    # Act

    def call(self, *arguments, then=lambda result: result, **keywords):
        """Call the cell's method, and check its messages and requests. `then` consumes a lazy result."""
        path = TABLE[self.cell.call].method
        keywords |= self._common_keywords()
        parameters = list(inspect.signature(attrgetter(path)(self.admin)).parameters)
        self.matrix.passed_keywords[path].update(parameters[: len(arguments)], keywords)
        self.bench.wire.requests.clear()
        with messages() as said:
            try:
                result = then(self.matrix.make_call(self.client, self.cell.call, arguments, keywords))
                errors = [each.reason for each in getattr(result, "failed", ())]
            except (TypeError, ValueError, weaviate.WeaviateBaseError) as error:
                result, errors = getattr(error, "result", None), [str(error)]
        if errors:
            assert all(any(text in each for text in rules.refusals(self.cell)) for each in errors), f"error: {errors}"
            # An upsert may refuse to create an object, and still update the others.
            written = self.before[self.tenant].keys() if getattr(result, "updated", 0) else set()
            if getattr(result, "stored", 0):  # an import may refuse to replace objects, and still add the others
                written = self.changes.keys() - self.before[self.tenant].keys()
            self.changes = {uuid: change for uuid, change in self.changes.items() if uuid in written}
            raise Refused
        assert not self.cell.is_from_twin, "the call took an object of another class"
        check("warnings", list(said.warned), [])
        if self.cell.level != "none":
            check("without the level", [each.target for each in self.bench.wire.requests if _lacks_level(each)], [])
        return result

    def _common_keywords(self):
        keywords = {}
        if self.cell.tenant in {"keyword", "keyword over default", "read from another"}:
            keywords["tenant"] = self.tenant
        if self.cell.level == "keyword":
            keywords["consistency_level"] = "ALL"
        if self.cell.is_dry:
            keywords["dry_run"] = True
        return keywords

    # Assert

    def stored(self, name):
        found = {}
        for tenant in self.tenants:
            page = self.admin.data_object.get(class_name=name, tenant=tenant, with_vector=True, limit=50)
            found[tenant] = dict(map(plain, page["objects"]))
        return found

    def check_stored(self):
        """Compare the class and the objects of all tenants with the oracle. The twins must be unchanged."""
        for twin in self.twins:
            self.matrix.contents[twin] = self.stored(twin)
            check(f"objects of {twin}", self.matrix.contents[twin], self.old_objects(twin))
        names = [each["name"] for each in self.admin.schema.get(self.class_name)["properties"]]
        declared = [each["name"] for each in CLASSES[self.shape]["properties"]]
        check("properties of the class", names, [*declared, EXTRA_KEY])
        found = self.matrix.contents[self.class_name] = self.stored(self.class_name)
        expected = dict(self.before)
        if not self.cell.is_dry:
            expected[self.tenant] = expected[self.tenant] | self.changes
        for tenant, wanted in expected.items():
            objects = {
                uuid if uuid in wanted else f"copy of {each.values.get('sku')}": each
                for uuid, each in found[tenant].items()
            }
            check(f"uuids in {tenant}", sorted(objects), sorted(uuid for uuid in wanted if wanted[uuid]))
            check(f"objects in {tenant}", len(found[tenant]), len(objects))
            for uuid, each in objects.items():
                check(f"values in {tenant}", each.values, wanted[uuid].values)
                check(f"vectors in {tenant}", each.vectors, wanted[uuid].vectors)


def _lacks_level(request):
    """Return True for a write or a single read without the level ALL. With one replica, lists and searches need none."""
    path, _, query = request.target.partition("?")
    if field := _LEVEL_IN_MESSAGES.get(path.rpartition("/")[2]):
        return b"Matrix" in request.content and field not in request.content
    if request.method == "DELETE" and b'"dryRun":true' in (body := request.content or b"") and b'"none"' in body:
        return False  # the flush of an index, whose filter matches nothing
    is_list = (request.method, path) == ("GET", "/v1/objects")
    return bool(re.match("/v1/(objects|batch)", path)) and not is_list and "consistency_level=ALL" not in query
