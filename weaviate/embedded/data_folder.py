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
_VERSION_BEFORE_RAFT = "1.23.0"
"""The version assumed for a data folder that has neither `weaviate-embedded.json` nor a `raft` folder.

It was the default in the first release of this package, which did not write that file. Weaviate 1.23 has no Raft.
"""

_VERSION_WITH_RAFT = "1.39.0"
"""The version assumed for other data without that file. A newer default version must not upgrade such data."""

_NODE = re.compile(rb"Embedded_at_\d+")


@dataclass(frozen=True, slots=True)
class Writer:
    """The Weaviate version and the node name that wrote a data folder. `node` is None if the name is unknown."""

    version: str
    node: str | None

    @classmethod
    def of(cls, folder: Path) -> Writer | None:
        """Return the version and node name that wrote the data in a folder, or None if the folder has no data."""
        if (note := _read_note(folder)) is not None:
            return note
        if (folder / "raft").is_dir():
            return cls(_VERSION_WITH_RAFT, _find_node(folder))
        if (folder / "schema.db").is_file():
            return cls(_VERSION_BEFORE_RAFT, _find_node(folder))
        return None

    def save(self, folder: Path) -> None:
        """Write the version and the node name to the file `weaviate-embedded.json` in a data folder."""
        temporary = folder / f".{_NOTE}.{os.getpid()}"
        temporary.write_text(json.dumps(asdict(self)), "utf-8")
        temporary.replace(folder / _NOTE)


def _read_note(folder: Path) -> Writer | None:
    try:
        note: Any = json.loads((folder / _NOTE).read_bytes())
    except OSError, ValueError:
        return None
    fields = note if is_object(note) else {}
    version, node = fields.get("version"), fields.get("node")
    return Writer(version, node) if isinstance(version, str) and isinstance(node, str) else None


def _find_node(folder: Path) -> str | None:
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
