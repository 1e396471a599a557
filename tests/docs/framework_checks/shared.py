"""What the checks of the stores share. STORE_URL names the server. All metadata here is model-written."""

import os
from contextlib import contextmanager
from datetime import date, datetime, timedelta, timezone
from pathlib import Path
from unittest.mock import patch

from weaviate.connect.http import HttpTransport
from weaviate.local import LocalTransport

URL = os.environ["STORE_URL"]

IDS = ['docs/R&D 27".pdf#3', "A", "a", " a ", "007", "2025-01-02", "Тема", "A1B2C3D4-0000-4000-8000-00000000000F"]
TEXTS = [
    "  Eels\r\n\tmigrate \f",
    "",
    " ",
    "NULL",
    "a\x00b",
    "R&amp;D <b> \\u0026 😀",
    "2025-01-02T03:04:05+01:00",
    "{}",
]
METADATA = [
    {"page": 3, "author": "", "title": None, "keywords": [], "modDate": "D:20240615", "moddate": " June "},
    {"page": "iv", "Content-Type": "text/html", "dc.title": "R&D", "id": 7, "text": "other", "document_id": "x"},
    {"page": "12", "date": date(2025, 1, 2), "tags": ["sea", 2013], "source": Path("docs/sea.md"), "score": 3.0},
    {"_split_overlap": [{"doc_id": "a1", "range": (0, 20)}], "docx": {"author": "", "revision": 1, "created": None}},
    {"sent": datetime(2025, 1, 2, 3, 4, tzinfo=timezone(timedelta(hours=2))), "subject": "caf\udce9", "size": 2**70},
    {"coordinates": {"points": ((1.5, 2.0), (3.0, 4.5))}, "hash": "d41d8cd98f00b204e9800998ecf8427e", "": "no key"},
    {"image_base64": "QUJD" * 50_000, "metadata_json": "{}", "path": "C:\\new\\table.csv"},
    {},
]


@contextmanager
def recorded_requests():
    """Yield a list that gets the method and the path of each request."""
    transport = LocalTransport if URL == ":memory:" else HttpTransport
    requests, send = [], transport.send

    def record(self, request, deadline):
        requests.append((request.method, request.target))
        return send(self, request, deadline)

    with patch.object(transport, "send", record):
        yield requests
