"""Runs drawn jobs with `Embed`, and compares their results, objects and calls of the provider with the oracle."""

import asyncio

from tests.server.combinations.embed_cases import CLASSES, REJECTED, TEXT_OF, Case
from tests.server.combinations.embed_rules import Expected, comparable, has_text, vector_of
from tests.server.combinations.matrix_data import as_argument, plain
from tests.server.combinations.workbench import check, messages, workbench
from tests.support.indexes import assert_searchable
from weaviate import Embed


class Provider:
    """An embedding service that raises in the call with the number `failing_call`. `paid` has the embedded texts."""

    def __init__(self, case, failing_call=None):
        self.case = case
        self.failing_call = failing_call
        self.calls = 0
        self.paid = []

    @property
    def has_failed(self):
        return self.calls == self.failing_call

    def function(self, name):
        """Return the embedding function for the vector with this name."""

        def embed(texts):
            self._charge(name, texts)
            vectors = [None if text.endswith(REJECTED) else vector_of(name, text) for text in texts]
            return iter(vectors) if self.case.returns == "generator" else vectors

        async def embed_later(texts):
            await asyncio.sleep(0)
            return embed(texts)

        return embed_later if self.case.returns == "coroutine" else embed

    def _charge(self, name, texts):
        has_failed = self.has_failed
        self.calls += 1
        assert not has_failed, "a call after an error"
        assert 0 < len(texts) <= self.case.batch_sizes[name], f"a call with {len(texts)} texts"
        assert all(map(has_text, texts)), "a call with a blank text"
        if self.has_failed:
            raise self.case.error("over quota")
        self.paid += texts


class Job:
    """A case on a server. `stored` has the values of the objects after the latest run, by key."""

    def __init__(self, bench, case):
        self.bench = bench
        self.case = case
        self.stored = case.before

    def prepare(self):
        case, admin = self.case, self.bench.admin
        admin.schema.delete_class(case.class_name)
        if case.class_exists:
            admin.schema.create_class(CLASSES[case.class_name] | {"multiTenancyConfig": {"enabled": bool(case.tenant)}})
            if case.tenant:
                admin.schema.add_class_tenants(case.class_name, [case.tenant])
        if rows := list(case.before.values()):
            vector = as_argument({name: [vector_of(name, row[TEXT_OF[name]]) for row in rows] for name in case.vectors})
            admin.batch.import_objects(rows, case.class_name, uuid="key", tenant=case.tenant, vector=vector)

    def run(self, provider):
        """Run the job once, and check it."""
        expected = Expected(self.case, self.stored)
        with messages():
            result = self._result(provider)
        objects = self._read_objects()
        self.stored = {each.values["key"]: each.values for each in objects}

        check("duplicate objects", len(objects) - len(self.stored), 0)
        check("texts that were embedded twice", len(provider.paid) - len(set(provider.paid)), 0)
        check("embedded texts of invalid or skipped rows", expected.unpaid.intersection(provider.paid), set())
        self._check_vectors(objects)
        self._check_counts(result)
        if not provider.has_failed:
            self._check_complete(result, expected)

    def check_searches(self):
        if any(vectors for _, vectors in self._read_objects()):
            assert_searchable(self.bench.admin, self.case.class_name, self.case.tenant)

    def _result(self, provider):
        try:
            result = self._call(provider)
        except self.case.error as error:
            if not provider.has_failed:
                raise
            return error.result
        assert not provider.has_failed, "the provider's error was not raised"
        return result

    def _call(self, provider):
        case = self.case
        model = getattr(self.bench.models, case.class_name)
        class_ = model if case.is_typed else case.class_name
        source = case.source(model, self.bench.folder)
        embeds = {
            name: Embed(provider.function(name), case.text_argument(name, model), batch_size=size)
            for name, size in case.batch_sizes.items()
        }
        batch = self.bench.clients[case.client].batch
        batch.configure(batch_size=case.request_size, raise_on_error=False)
        if case.is_update:
            return batch.update_objects(class_, source, vector=as_argument(embeds), **case.keywords())
        return batch.import_objects(source, class_, vector=as_argument(embeds), **case.keywords())

    def _read_objects(self):
        case, admin = self.case, self.bench.admin
        if not admin.schema.exists(case.class_name):
            return []
        items = admin.data_object.iterate(case.class_name, include=["vector"], tenant=case.tenant)
        return [stored for _, stored in map(plain, items)]

    def _check_vectors(self, objects):
        for values, vectors in objects:
            for name in self.case.vectors:
                text = values.get(TEXT_OF[name])
                check(
                    f"vector {name!r} of {values}", vectors.get(name), vector_of(name, text) if has_text(text) else None
                )

    def _check_counts(self, result):
        """Check that each row that was read is counted once, and is stored unless it has failed."""
        if self.case.is_update:
            read, succeeded = result.matches, result.updated + result.created + result.unchanged
        else:
            read, succeeded = result.read, result.stored + result.skipped + result.replaced
        check("counted rows", succeeded + len(result.failed), read)
        failed = {item.index for item in result.failed}
        keys = {row["key"] for index, row in enumerate(self.case.rows[:read]) if index not in failed}
        check("lost rows", keys - self.stored.keys(), set())

    def _check_complete(self, result, expected):
        if self.case.is_update:
            check("read rows", result.matches, self.case.size)
        else:
            check("read and skipped rows", (result.read, result.skipped), (self.case.size, len(expected.skipped)))
        check("failed rows", sorted(item.index for item in result.failed), expected.failed)
        check("missing or extra keys", self.stored.keys() ^ expected.objects.keys(), set())
        for key, values in self.stored.items():
            check(f"values of {key}", comparable(values), comparable(expected.objects[key]))


def check_case(bench, case):
    """Run a job, and run it again if the provider has stopped it."""
    job = Job(bench, case)
    job.prepare()
    provider = Provider(case, case.failing_call)
    job.run(provider)
    if provider.has_failed:
        job.run(Provider(case))
        job.check_searches()


def failing_cases(address, seeds):
    """Yield a line for each seed that fails."""
    with workbench(address, list(CLASSES.values()), vectorizer=None) as bench:
        for seed in seeds:
            case = Case(seed)
            bench.wire.requests.clear()
            try:
                check_case(bench, case)
            except Exception as error:
                yield f"seed {seed}: {type(error).__name__}: {error} ({case})"
