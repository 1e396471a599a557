"""Leaves out the vectors in a job's rows that the client's `embed` computes, unless `vector=` names their columns.

Exports have such columns, and so have objects that were read. They may hold the vector of a former text or model.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import ABOUT, UNNAMED, omit
from weaviate._core.objects import vector_argument, vector_column
from weaviate.data.objects import typed_object
from weaviate.files.import_report import Note
from weaviate.files.jobs.reused_vectors import row_vectors

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from weaviate._server.declared_vectors import DeclaredVector
    from weaviate.files.jobs.import_planner import ImportPlanner
    from weaviate.files.plan.row_reader import ReadPart


def drop_unnamed_columns(planner: ImportPlanner, read: ReadPart, declared: Iterable[DeclaredVector]) -> None:
    """Remove the declared vectors from the entries of a chunk, and say once how to save their embeddings."""
    if planner.request.vector is not None or not read.destination.reader.vector_columns:
        return
    names = [name for vector in declared for name in vector.names]
    for position, (values, uuid, own) in enumerate(read.entries):
        vectors = {name: vector for name, vector in row_vectors(own).items() if vector is not None}
        kept = omit(vectors, *names)
        if len(kept) < len(vectors):
            read.entries[position] = values, uuid, vector_argument(kept)
            if not (read.part.items and typed_object(read.part.items[position])):  # `vector=` can't name its vectors
                planner.say(_note(read, vectors))


def _note(read: ReadPart, names: Collection[str]) -> Note:
    """Return the note with the argument that names all of a row's vectors."""
    known = read.destination.reader.vector_columns
    columns = {name: known.get(name, vector_column(name)).removeprefix(f"{ABOUT}.") for name in sorted(names)}
    text = (
        "the rows have vectors, but embed= computes them anew. If they come from that model and these texts, "
        "save the embeddings by naming their columns"
    )
    return Note(text, "vector", columns[UNNAMED] if columns.keys() == {UNNAMED} else columns)
