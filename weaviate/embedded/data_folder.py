"""The Weaviate version and the node name that an embedded server's data folder was written with.

Weaviate opens data only under the same node name, and upgrades it irreversibly. So a file in the folder records both.
That file is a stored format: its keys are the fields of `Writer`.
"""

import json
import os
import re
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from weaviate.types import is_object

_NOTE = "weaviate-embedded.json"
_NODE = re.compile(rb"Embedded_at_\d+")


@dataclass(frozen=True, slots=True)
class Writer:
    """The Weaviate version and the node name that wrote a data folder."""

    version: str
    node: str

    @classmethod
    def of(cls, folder: Path) -> Writer | None:
        """Return what the file `weaviate-embedded.json` in a folder records, or None if it is missing or damaged."""
        try:
            note: Any = json.loads((folder / _NOTE).read_bytes())
        except OSError, ValueError:
            return None
        fields = note if is_object(note) else {}
        version, node = fields.get("version"), fields.get("node")
        return cls(version, node) if isinstance(version, str) and isinstance(node, str) else None

    def save(self, folder: Path) -> None:
        """Write the version and the node name to the file `weaviate-embedded.json` in a data folder."""
        temporary = folder / f".{_NOTE}.{os.getpid()}"
        temporary.write_text(json.dumps(asdict(self)), "utf-8")
        temporary.replace(folder / _NOTE)


def has_data(folder: Path) -> bool:
    """Return True if a server has written to a folder. Before Weaviate 1.25, it has no Raft."""
    return (folder / "raft").is_dir() or (folder / "schema.db").is_file()


def find_node(folder: Path) -> str | None:
    """Search the server's data files for the node name, and return it, or None if it is not found.

    Python clients name the node "Embedded_at_<port>".
    """
    for file in _files_with_nodes(folder):
        if found := _NODE.search(file.read_bytes()):
            return found[0].decode()
    return None


def _files_with_nodes(folder: Path) -> Iterator[Path]:
    yield from folder.glob("raft/raft.db")
    yield from folder.glob("raft/snapshots/*/state.bin")
    yield from folder.glob("schema.db")
