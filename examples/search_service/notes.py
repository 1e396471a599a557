# Made by `weaviate-codegen classes`. Not to be edited: run it again instead.
"""Typed classes, one for each class of a Weaviate schema."""

from __future__ import annotations

import typing

from weaviate import classes as wv

__all__ = [
    "Note",
    "verify",
]


class _NoteProperties(wv.Properties):
    additional = wv.Additional[typing.Literal["meaning"]]()
    body: wv.Text = wv.Text("body")
    tags: wv.TextList = wv.TextList("tags")
    title: wv.Text = wv.Text("title")


class Note(_NoteProperties, wv.Model):
    """A note of one customer."""

    __collection__ = "Note"
    __multi_tenant__ = True
    __vectors__ = ("meaning",)
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A note of one customer.",
        "moduleConfig": {"generative-openai": {}},
        "multiTenancyConfig": {"autoTenantCreation": true, "enabled": true},
        "properties": {"tags": {"tokenization": "field"}},
        "vectorConfig": {
            "meaning": {
                "vectorIndexType": "hnsw",
                "vectorizer": {"text2vec-openai": {"properties": ["title", "body"]}}
            }
        }
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Note, typing.Literal["meaning"]]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Note], /) -> _NotePath[wv.R]:
        """The properties of Note behind a reference."""
        return _NotePath[wv.R].behind(step)


class _NotePath(_NoteProperties, wv.Path[wv.R]):
    """The properties of Note behind a reference."""


verify = wv.Verifier(
    Note,
)


def __getattr__(name: str) -> typing.Any:
    """Return `TypedClient` and the other names that the stub file beside this module declares."""
    return wv.client_name(globals(), name)
