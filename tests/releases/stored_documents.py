"""The documents in the samples formats/stores-*, and the program that writes them. All are model-written."""

import weaviate

CLASS = "Chunk"
DOCUMENTS = {
    "plain": {"page": 3, "source": "a.pdf", "sent": "2025-01-02T03:04:05+02:00", "Content-Type": "text/html"},
    "misfit": {"page": "iv", "source": ["a.pdf", "c.pdf"], "sent": "2025-03"},
    "converted": {"page": "12", "source": " b.pdf", "sent": "2024-12-24", "author": ""},
    "bare": {},
}


def write_store():
    """Write as all three stores do. This needs no framework."""
    from weaviate.frameworks._records import Record, Records

    with weaviate.Client(path="store.db") as client:
        records = [Record(id, f"text of {id}", metadata, [1.0, 0.0]) for id, metadata in DOCUMENTS.items()]
        Records(client, CLASS).write(records)
