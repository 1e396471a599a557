"""The Weaviate version and the node name that an embedded server's data folder was written with.

Weaviate opens data only for a node with the same name, and upgrades it for good, so both are kept in a note beside it.
"""

from __future__ import annotations

import json
import os
import re
from dataclasses import asdict, dataclass
from typing import TYPE_CHECKING, Any

from weaviate.embedded.options import DEFAULT_VERSION
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path

_NOTE = "weaviate-embedded.json"
_VERSION_BEFORE_RAFT = "1.23.0"
"""The default of the first release of this package. It wrote no note, and Weaviate 1.23 no folder `raft`."""

_NODE = re.compile(rb"Embedded_at_\d+")


@dataclass(frozen=True, slots=True)
class Writer:
    """The server that wrote a data folder. `node` is None if its name is not known."""

    version: str
    node: str | None

    @classmethod
    def of(cls, folder: Path) -> Writer | None:
        """Return what wrote the data in a folder, or None if there is none."""
        if (note := _read_note(folder)) is not None:
            return note
        if (folder / "raft").is_dir():
            return cls(str(DEFAULT_VERSION), _find_node(folder))
        if (folder / "schema.db").is_file():
            return cls(_VERSION_BEFORE_RAFT, _find_node(folder))
        return None

    def save(self, folder: Path) -> None:
        """Keep this in the note of a data folder."""
        temporary = folder / f".{_NOTE}.{os.getpid()}"
        temporary.write_text(json.dumps(asdict(self)), "utf-8")
        temporary.replace(folder / _NOTE)


def _read_note(folder: Path) -> Writer | None:
    try:
        note: Any = json.loads((folder / _NOTE).read_bytes())
    except (OSError, ValueError):
        return None
    fields = note if is_object(note) else {}
    version, node = fields.get("version"), fields.get("node")
    return Writer(version, node) if isinstance(version, str) and isinstance(node, str) else None


def _find_node(folder: Path) -> str | None:
    """Return the name of the node, which clients for Python derive from the port, from the server's own files."""
    for file in _files_with_nodes(folder):
        if found := _NODE.search(file.read_bytes()):
            return found[0].decode()
    return None


def _files_with_nodes(folder: Path) -> Iterator[Path]:
    yield from folder.glob("raft/raft.db")
    yield from folder.glob("raft/snapshots/*/state.bin")
    yield from folder.glob("schema.db")
