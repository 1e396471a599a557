"""Generates the typed class of `weaviate.frameworks`. Its schema is a stored format: users' classes have it."""

from dataclasses import replace

from weaviate_codegen.classes.module import module
from weaviate_codegen.classes.required import with_required
from weaviate_codegen.classes.schema import read_schema

REQUIRED = ("StoredDocument.document_id", "StoredDocument.metadata_json")

SCHEMA = {
    "class": "StoredDocument",
    "vectorizer": "none",
    "properties": [
        # The frameworks allow any text as an id. So the id is a property, and the uuid is derived from it.
        {"name": "document_id", "dataType": ["text"], "indexFilterable": False, "indexSearchable": False},
        {"name": "text", "dataType": ["text"]},
        # Reads and filters use this copy of the metadata. The properties that _metadata.py creates narrow filters.
        {"name": "metadata_json", "dataType": ["text"], "indexFilterable": False, "indexSearchable": False},
        # The keys whose value is not None, because _metadata.py has no filter for a missing key.
        {"name": "metadata_keys", "dataType": ["text[]"], "tokenization": "field", "indexSearchable": False},
    ],
}


def generate() -> bytes:
    """Return the module with the class `StoredDocument`."""
    classes = [replace(each, is_strict=True) for each in with_required(read_schema(SCHEMA, {}), REQUIRED)]
    return module(classes, strict=True).encode()
