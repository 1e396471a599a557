"""Every mixin of Haystack's suite, blocking and with asyncio. Only the tests that it leaves to a store are ours."""

from dataclasses import replace

import numpy as np
import pytest
from haystack import Document
from haystack.testing import document_store as blocking
from haystack.testing import document_store_async as awaited


def comparable(documents):
    """Ignore the order, and compare vectors as the 32-bit floats that the server stores."""
    return {
        each.id: replace(each, embedding=each.embedding and np.float32(each.embedding).tolist()) for each in documents
    }


class Setup:
    @pytest.fixture
    def document_store(self, haystack_store):
        return haystack_store

    @staticmethod
    def assert_documents_are_equal(received, expected):
        assert len(received) == len(expected)
        assert comparable(received) == comparable(expected)


class TestBlocking(
    Setup,
    blocking.DocumentStoreBaseExtendedTests,
    blocking.CountDocumentsByFilterTest,
    blocking.CountUniqueMetadataByFilterTest,
    blocking.GetMetadataFieldsInfoTest,
    blocking.GetMetadataFieldMinMaxTest,
    blocking.GetMetadataFieldUniqueValuesTest,
):
    def test_write_documents(self, document_store):
        assert document_store.write_documents([Document(id="1", content="old")]) == 1
        assert document_store.write_documents([Document(id="1", content="new")]) == 1

        assert [each.content for each in document_store.filter_documents()] == ["new"]


class TestAsyncio(
    Setup,
    awaited.CountDocumentsAsyncTest,
    awaited.WriteDocumentsAsyncTest,
    awaited.DeleteDocumentsAsyncTest,
    awaited.DeleteAllAsyncTest,
    awaited.DeleteByFilterAsyncTest,
    awaited.FilterDocumentsAsyncTest,
    awaited.UpdateByFilterAsyncTest,
    awaited.CountDocumentsByFilterAsyncTest,
    awaited.CountUniqueMetadataByFilterAsyncTest,
    awaited.GetMetadataFieldsInfoAsyncTest,
    awaited.GetMetadataFieldMinMaxAsyncTest,
    awaited.GetMetadataFieldUniqueValuesAsyncTest,
):
    async def test_write_documents_async(self, document_store):
        assert await document_store.write_documents_async([Document(id="1", content="old")]) == 1
        assert await document_store.write_documents_async([Document(id="1", content="new")]) == 1

        assert [each.content for each in await document_store.filter_documents_async()] == ["new"]
