"""Chooses the source for the input of an import or an update. It imports each module that has an `@opener`."""

from collections.abc import Collection
from pathlib import Path
from typing import Any

from weaviate.files.import_report import FileError
from weaviate.files.options import FileOptions
from weaviate.files.options.import_request import ImportRequest
from weaviate.files.sources import table_sources  # noqa: F401 # pyright: ignore[reportUnusedImport]
from weaviate.files.sources.base_source import OPENERS, Source
from weaviate.files.sources.exported_schema import has_classes, read_classes, schema_path
from weaviate.files.sources.file_sources import SheetSource, open_text
from weaviate.files.sources.input_bytes import STANDARD_INPUT
from weaviate.files.sources.object_source import ObjectSource
from weaviate.files.sources.table_sources import ParquetSource

_ENDINGS = {
    **dict.fromkeys([".csv", ".tsv", ".tab"], "csv"),
    **dict.fromkeys([".json", ".jsonl", ".ndjson"], "json"),
    **dict.fromkeys([".xlsx", ".xlsm"], "excel"),
    ".parquet": "parquet",
    ".txt": "text",
}

_READABLE = ".csv, .tsv, .txt, .json, .jsonl, .xlsx or .parquet, and texts also in .gz"


def open_objects(objects: Any, request: ImportRequest, *, is_async: bool) -> Source:
    """Return the source for anything but a path. `is_async` is True if the caller can read an async iterable."""
    if isinstance(objects, Source):
        return objects
    known = (source for open_known in OPENERS if (source := open_known(objects)))
    return next(known, None) or ObjectSource(objects, request, is_async=is_async)


def open_file(path: str, options: FileOptions, properties: Collection[str]) -> Source:
    """Return the source for a file, with the classes in its `.schema.json`. `properties` are those of the class."""
    kind = file_kind(path)
    if kind == "parquet":
        return ParquetSource(path)
    source = SheetSource(path, options, properties) if kind == "excel" else open_text(path, options, properties, kind)
    if path != STANDARD_INPUT and not options.get("schema"):
        schema_file = schema_path(path)
        if schema_file.is_file() and has_classes(content := schema_file.read_bytes()):
            source.use_classes(read_classes(content, str(schema_file)))
    return source


def file_kind(path: str) -> str:
    """Return "csv", "json", "excel" or "parquet" from a file's extension. Folders and URLs are "parquet".

    Returns "text" for .txt files and standard input, whose format is detected from the content.
    """
    if path == STANDARD_INPUT:
        return "text"
    if "://" in path or Path(path).is_dir():
        return "parquet"
    kind = _ENDINGS.get(Path(path.lower().removesuffix(".gz")).suffix)
    if kind is None:
        raise FileError(f"{path} must end in {_READABLE}")
    if not Path(path).exists():
        raise FileNotFoundError(f"the file {path} does not exist")
    return kind
