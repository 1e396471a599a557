"""The class in which both stores keep their documents. Generate `store_classes.py` from it, as the recipe shows."""

SCHEMA = {
    "class": "StoredDocument",
    "vectorizer": "none",
    "properties": [
        # Both frameworks allow any text as an id. So the id is a property, and the uuid is derived from it.
        {"name": "document_id", "dataType": ["text"], "indexFilterable": False, "indexSearchable": False},
        {"name": "text", "dataType": ["text"]},
        # Reads use this copy of the metadata. Filters use the properties that metadata.py creates.
        {"name": "metadata_json", "dataType": ["text"], "indexFilterable": False, "indexSearchable": False},
        # The keys whose value is not None, because metadata.py has no filter for a missing key.
        {"name": "metadata_keys", "dataType": ["text[]"], "tokenization": "field", "indexSearchable": False},
    ],
}
