"""With `columns=`, the field `uuid` of a model is still its key, so the import replaces the stored object."""

import runpy
import warnings
from pathlib import Path
from uuid import UUID

import pydantic

import weaviate

Author = runpy.run_path(str(Path(__file__).parents[1] / "library.py"))["Author"]


class Hit(pydantic.BaseModel):
    uuid: UUID
    name: str


client = weaviate.Client(":memory:")
uuid = client.data_object.create(Author(name="Ada"))

with warnings.catch_warnings(action="ignore"):
    client.batch.import_objects([Hit(uuid=uuid, name="Grace")], Author, columns=["name"])

names = sorted(author.name for author in client.data_object.iterate(Author))
assert names == ["Grace"], names
