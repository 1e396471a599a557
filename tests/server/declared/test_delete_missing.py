"""`delete_missing` deletes what a complete source lacks, and nothing else."""

import re

import pytest

from tests.support.declared_models import ProviderDownError, assert_vectors_fit
from weaviate.exceptions import BatchError
from weaviate.util import key_uuid

TITLES = ["report.md", "Report.md", "old/report.md"]  # the property `title` is split into words


def rows(title, length):
    return [{"doc": f"{title}#{number}", "title": title, "text": f"{title} {number}"} for number in range(length)]


EVERYTHING = [row for title in TITLES for row in rows(title, 3)]
KEYS = {row["doc"] for row in EVERYTHING}


class Class:
    def __init__(self, client, chunk):
        self.client, self.chunk = client, chunk

    def sync(self, source, scope="all", **options):
        return self.client.batch.import_objects(source, self.chunk, delete_missing=scope, **{"uuid": "doc"} | options)

    def keys(self, tenant=None):
        return {each.doc for each in self.client.data_object.iterate(self.chunk, tenant=tenant)}

    def follow(self, error, **names):
        """Run the call that an error names."""
        call = re.search(r"call (batch\..*\))", str(error))[1]
        eval(call, {"batch": self.client.batch, **names})


@pytest.fixture
def filled(declare, chunk):
    filled = Class(declare(), chunk)
    filled.sync(EVERYTHING)
    return filled


def test_a_scope_compares_whole_values(filled, chunk, class_name):
    result = filled.sync(iter(rows("report.md", 2)), chunk.title == "report.md")
    assert (result.read, result.stored, result.deleted) == (2, 2, 1)
    assert filled.keys() == KEYS - {"report.md#2"}

    as_dict = {"path": ["title"], "operator": "Equal", "valueText": "Report.md"}
    assert filled.sync(rows("Report.md", 1) + rows("new.md", 1), as_dict).deleted == 2
    assert filled.keys() == KEYS - {"report.md#2", "Report.md#1", "Report.md#2"} | {"new.md#0"}
    assert_vectors_fit(filled.client, class_name)


def test_skipped_rows_keep_their_objects(filled):
    result = filled.sync(rows("report.md", 1), if_exists="skip")
    assert (result.skipped, result.deleted) == (1, 8)
    assert filled.keys() == {"report.md#0"}


def test_a_skipped_row_keeps_its_object_although_it_has_an_invalid_value(filled):
    first, second = rows("report.md", 2)
    result = filled.sync([first, second | {"position": "second"}], if_exists="skip")
    assert (result.skipped, result.deleted) == (2, 7)
    assert filled.keys() == {"report.md#0", "report.md#1"}


def test_only_the_calls_tenant_loses_objects(declare, chunk, class_name):
    tenants = Class(declare(multiTenancyConfig={"enabled": True}), chunk)
    tenants.client.schema.add_class_tenants(class_name, ["acme", "globex"])
    for tenant in "acme", "globex":
        tenants.sync(EVERYTHING, tenant=tenant)

    tenants.sync(EVERYTHING[:1], tenant="acme")
    assert tenants.keys("acme") == {"report.md#0"}

    with pytest.raises(ValueError, match="Nothing was deleted") as caught:
        tenants.sync([], tenant="acme")
    tenants.follow(caught.value)
    assert (tenants.keys("acme"), tenants.keys("globex")) == (set(), KEYS)


@pytest.mark.since("1.30")
def test_a_tenant_that_the_import_creates_is_an_empty_scope(declare, chunk):
    tenants = Class(declare(multiTenancyConfig={"enabled": True, "autoTenantCreation": True}), chunk)
    assert tenants.sync(EVERYTHING, tenant="new").deleted == 0
    assert tenants.keys("new") == KEYS


def test_an_object_that_another_program_adds_or_moves_meanwhile_stays(filled, chunk, back_end):
    if back_end.is_asyncio:
        pytest.skip("the blocking facade can't nest its calls")
    data = filled.client.data_object
    (moved,) = data.iterate(chunk, where=chunk.doc == "report.md#1")

    def source():
        yield from rows("report.md", 1)
        data.create(chunk(doc="upload", title="report.md"))
        data.update({"title": "archive"}, chunk, moved.uuid)

    assert filled.sync(source(), chunk.title == "report.md").deleted == 1
    assert filled.keys() == KEYS - {"report.md#2"} | {"upload"}


def test_a_pattern_is_judged_by_the_property_at_the_end_of_its_path(filled, class_name):
    client = filled.client
    client.schema.property.create(class_name, {"name": "source", "dataType": [class_name]})

    def notes(title, length):
        source = [{"beacon": f"weaviate://localhost/{class_name}/{key_uuid(class_name, f'{title}#0')}"}]
        return [{"doc": f"note {number} on {title}", "text": "note", "source": source} for number in range(length)]

    def sync(source, path, pattern):
        scope = {"path": path, "operator": "Like", "valueText": pattern}
        return client.batch.import_objects(source, class_name, uuid="doc", delete_missing=scope).deleted

    client.batch.import_objects(notes("report.md", 2) + notes("old/report.md", 2), class_name, uuid="doc")
    with pytest.raises(ValueError, match="may match single words"):
        sync(notes("report.md", 1), ["source", class_name, "title"], "report*")
    assert sync(notes("report.md", 1), ["source", class_name, "doc"], "report*") == 1
    assert filled.keys() - KEYS == {"note 0 on report.md", "note 0 on old/report.md", "note 1 on old/report.md"}

    assert sync(EVERYTHING, ["id"], "*") == 3
    assert filled.keys() == KEYS


def test_equal_contents_may_repeat(filled):
    footer = {"doc": "footer", "text": "All rights reserved"}
    assert filled.sync([footer, footer], uuid="content").deleted == 9


def cut_off():
    yield EVERYTHING[0]
    raise OSError


def interrupted():
    yield EVERYTHING[0]
    raise KeyboardInterrupt


@pytest.mark.same_on_all_versions
class TestNothingIsDeleted:
    @pytest.mark.parametrize("bad", [{"position": "many"}, {"doc": None}, {"text": "rejected"}])
    def test_after_a_failed_row_until_it_is_corrected(self, filled, bad):
        source = rows("new.md", 2)
        with pytest.raises(BatchError, match="has deleted nothing: correct these rows, and repeat") as caught:
            filled.sync([source[0], source[1] | bad], raise_on_error=False)
        result = caught.value.result
        assert (result.stored, len(result.failed), result.deleted) == (1, 1, 0)
        assert filled.keys() == KEYS | {"new.md#0"}

        assert filled.sync(source).deleted == 9

    @pytest.mark.parametrize(
        ("source", "error"), [(cut_off, OSError), (lambda: [EVERYTHING[0] | {"text": "raises"}], ProviderDownError)]
    )
    def test_after_an_exception(self, filled, source, error):
        with pytest.raises(error):
            filled.sync(source())
        assert filled.keys() == KEYS

    def test_after_an_interruption(self, filled, back_end):
        if not back_end.is_asyncio:
            with pytest.raises(KeyboardInterrupt):
                filled.sync(interrupted())
        assert filled.keys() == KEYS

    @pytest.mark.parametrize("source", [[], rows("Report.md", 1)])
    def test_if_no_row_is_in_the_scope(self, filled, chunk, source):
        scope = chunk.title == "report.md"
        with pytest.raises(ValueError, match="would delete all 3 objects of its scope") as caught:
            filled.sync(iter(source), scope)
        assert filled.keys() == KEYS

        filled.follow(caught.value, scope=scope)
        assert filled.keys() == {key for key in KEYS if not key.startswith("report")}
        assert filled.sync(source, scope).deleted == 0

    def test_if_rows_share_a_key(self, filled):
        source = [row | {"position": 0} for row in EVERYTHING]
        with pytest.raises(ValueError, match="name all properties of the key"):
            filled.sync(source, uuid=["title", "position"])
        assert filled.client.query.get(filled.chunk).count() == 9 + 3

        filled.sync(source, uuid=["title", "position", "doc"])
        assert filled.client.query.get(filled.chunk).count() == 9


@pytest.mark.same_on_all_versions
class TestRefusalsBeforeTheFirstWrite:
    @pytest.mark.parametrize(
        ("scope", "error"),
        [
            (True, TypeError),  # `chunk.doc == "a"`, with an object in place of its class
            (False, TypeError),
            ("doc", ValueError),
            ({"path": ["title"], "operator": "Like", "valueText": "report*"}, ValueError),
        ],
    )
    def test_of_a_scope(self, filled, scope, error):
        with pytest.raises(error, match="delete_missing (must be a filter such as|can't use Like)"):
            filled.sync(rows("new.md", 1), scope)
        assert filled.keys() == KEYS

    def test_the_advice_for_a_pattern_works(self, filled, chunk):
        assert filled.sync(rows("report.md", 1), chunk.doc.like("report*")).deleted == 2
        assert filled.sync(rows("Report.md", 1), chunk.title.contains_any(["Report.md"])).deleted == 2

    def test_of_rows_without_a_key(self, filled):
        with pytest.raises(ValueError, match="delete_missing needs a key.*uuid='content'"):
            filled.sync(EVERYTHING[:1], uuid=None)
        assert filled.keys() == KEYS
        assert filled.sync(EVERYTHING[:1], uuid="content").deleted == 9

    def test_of_an_id_that_is_not_named_as_the_key(self, filled, class_name):
        def sync(text, **options):
            return filled.client.batch.import_objects(
                [{"id": 1, "text": text}], class_name, delete_missing="all", **options
            )

        with pytest.raises(ValueError, match="delete_missing needs a named key.*uuid='id'"):
            sync("first")
        assert [sync(text, uuid="id").deleted for text in ("first", "changed")] == [9, 0]

    def test_of_rows_that_would_erase_a_value(self, filled):
        without_title = [{"doc": "report.md#0", "text": "tides"}]
        with pytest.raises(ValueError, match=r"would erase title.*update_objects\(.*upsert=True, delete_missing="):
            filled.sync(without_title)
        assert filled.keys() == KEYS

        update = filled.client.batch.update_objects
        assert update(filled.chunk, without_title, uuid="doc", upsert=True, delete_missing="all").deleted == 8
        assert filled.client.query.get(filled.chunk).first().title == "report.md"
        assert filled.sync(without_title, if_exists="replace").stored == 1

    def test_of_an_update_that_is_no_upsert(self, filled, chunk):
        with pytest.raises(TypeError, match="delete_missing .* needs rows and upsert=True"):
            filled.client.batch.update_objects(chunk, EVERYTHING[:1], uuid="doc", delete_missing="all")
