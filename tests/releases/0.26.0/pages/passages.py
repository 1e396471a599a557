# Made by `weaviate-codegen classes`. Not to be edited: run it again instead.
# pyright: standard, reportIncompatibleMethodOverride=false
# pyrefly: ignore-errors
# ty: ignore[incompatible-attribute-override, incompatible-mutable-override, invalid-base, unused-ignore-comment]
"""Typed classes, one for each class of a Weaviate schema."""

from __future__ import annotations

import typing

from weaviate import classes as wv

__all__ = [
    "AsyncTenantClient",
    "AsyncTypedClient",
    "Passage",
    "PassageProperty",
    "PassageSort",
    "PassageWhere",
    "TenantClient",
    "TypedClient",
    "verify",
]


class _PassageProperties(wv.Properties):
    additional = wv.strict.Additional["Passage", typing.Never]()
    likes: wv.strict.Int[typing.Literal["Passage.likes"], _PassageProperties] = wv.strict.Int("likes")
    text: wv.strict.Words[typing.Literal["Passage.text"], _PassageProperties] = wv.strict.Words("text")
    topic: wv.strict.Text[typing.Literal["Passage.topic"], _PassageProperties] = wv.strict.Text("topic")


class Passage(_PassageProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """A piece of text that the server turns into a vector."""

    __collection__ = "Passage"
    additional = wv.strict.Additional["Passage", typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A piece of text that the server turns into a vector.",
        "moduleConfig": {"generative-openai": {}, "reranker-cohere": {}},
        "properties": {"topic": {"tokenization": "field"}},
        "vectorizer": "text2vec-openai"
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Passage, typing.Never]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.strict.Step[wv.R, Passage, wv.strict.Via], /) -> _PassagePath[wv.R, wv.strict.Via]:
        """The properties of Passage behind a reference."""
        return _PassagePath[wv.R, wv.strict.Via].behind(step)

    if typing.TYPE_CHECKING:

        @classmethod
        def __tag__(cls) -> wv.strict.Tags[Passage, _PassageProperties | wv.strict.Id]: ...
        @classmethod
        def __default__(cls) -> _Results.Passage: ...
        @classmethod
        def __select__(
            cls, tag: wv.strict.Tags[Passage, wv.strict.Tag], /
        ) -> Passage[wv.strict.Tag, wv.strict.AllScores]: ...
        @classmethod
        def __stored__(
            cls, tag: wv.strict.Tags[Passage, wv.strict.Tag], /
        ) -> Passage[wv.strict.Tag | wv.strict.Stored, wv.strict.NoScores]: ...
        def __widen__(
            self, row: Passage[wv.strict.Before, wv.strict.Next], tag: wv.strict.Of[wv.strict.Tag], /
        ) -> Passage[wv.strict.Before | wv.strict.Tag, wv.strict.Next]: ...
        def __generated__(self) -> Passage[wv.strict.Selected | wv.strict.Generate, wv.strict.Search]: ...
        def __reranked__(self) -> Passage[wv.strict.Selected | wv.strict.Rerank, wv.strict.Search]: ...
        def __by_keywords__(
            self: Passage[wv.strict.Before, wv.strict.AfterKeywords[wv.strict.Next]],
        ) -> Passage[wv.strict.Before, wv.strict.Next]: ...
        def __grouped__(
            self: Passage[wv.strict.Before, wv.strict.AfterGrouping[wv.strict.Next]],
        ) -> Passage[wv.strict.Before, wv.strict.Next]: ...


class _PassagePath(_PassageProperties, wv.strict.Path[wv.R, wv.strict.Via, _PassageProperties]):
    """The properties of Passage behind a reference."""


verify = wv.Verifier(
    Passage,
)


if typing.TYPE_CHECKING:

    class _Results:
        """Short names for editors. In annotations, write the classes themselves."""

        Passage = Passage[_PassageProperties | wv.strict.Id, wv.strict.AllScores]

    AsyncTenantClient = wv.strict.AsyncTenantClient
    """The result of `client.with_options(tenant=...)`, for annotations.

    For a generated module `library` with the multi-tenant class `Note`::

        acme: library.AsyncTenantClient = client.with_options(tenant="acme")
        notes = await acme.query.get(Note).do()
    """
    AsyncTypedClient = wv.strict.AsyncTypedClient
    """`weaviate.AsyncClient`, on which type checkers report a forgotten tenant.

    For a generated module `library` with the class `Article`::

        async with library.AsyncTypedClient(":memory:") as client:
            await client.schema.ensure(library)
            await client.data_object.create(Article(title="Tides", word_count=1200))
            articles = await client.query.get(Article).with_where(Article.word_count > 1000).do()
    """
    TenantClient = wv.strict.TenantClient
    """The result of `client.with_options(tenant=...)`, for annotations.

    For a generated module `library` with the multi-tenant class `Note`::

        acme: library.TenantClient = client.with_options(tenant="acme")
        notes = acme.query.get(Note).do()
    """
    TypedClient = wv.strict.TypedClient
    """`weaviate.Client`, on which type checkers report a forgotten tenant.

    For a generated module `library` with the class `Article`::

        with library.TypedClient(":memory:") as client:
            client.schema.ensure(library)
            client.data_object.create(Article(title="Tides", word_count=1200))
            articles = client.query.get(Article).with_where(Article.word_count > 1000).do()
    """
    PassageProperty: typing.TypeAlias = typing.Literal["likes", "text", "topic"]
    PassageSort: typing.TypeAlias = dict[str, typing.Any]
    PassageWhere: typing.TypeAlias = dict[str, typing.Any]
else:

    def __getattr__(name: str) -> typing.Any:
        """Return a client, or a type with which pydantic validates a property's name, a sort or a filter."""
        return wv.client_name(globals(), name, has_stub=False)

    def __dir__() -> list[str]:
        return sorted({*globals(), *__all__})
