"""`Embed`, which names an embedding model and its texts for `embed=` or `vector=`, and the calls of that model."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Sequence
from dataclasses import KW_ONLY, dataclass, replace
from functools import partial
from inspect import iscoroutine
from typing import TYPE_CHECKING, Any, Protocol, TypeAlias, cast

from weaviate._core.arguments import check_minimum, type_name
from weaviate._core.uuids import is_blank
from weaviate._core.value_errors import RefusedTypeError
from weaviate.connect.flow import Call, Flow
from weaviate.types import ArrayLike, Vector, is_list_or_tuple

if TYPE_CHECKING:
    _Vectors: TypeAlias = Iterable[Vector | None] | ArrayLike


class TextProperty(Protocol):
    """A `text` property of a typed class, such as `Article.title`."""

    def _value(self) -> str: ...


@dataclass(frozen=True, slots=True)
class Embed:
    """Compute vectors with your own model: `Client(url, embed={Article: Embed(model.encode, Article.title)})`.

    >>> from weaviate.local import HashingVectorizer
    >>> embed = {Article: weaviate.Embed(HashingVectorizer(), Article.title)}
    >>> with weaviate.Client(":memory:", embed=embed) as client:
    ...     uuid = client.data_object.create(Article(title="Spring tides"))
    ...     print(client.query.get(Article).with_near_text("tides").first().title)
    Spring tides

    That client embeds in every write and search of the class, and a repeated import embeds only the changed texts.
    As `vector=Embed(...)`, it applies to one import or update, and embeds all rows.

    * `function`: takes a list of texts, and returns a list, matrix or generator with their vectors, in the same order.
      None or an empty vector makes that row fail. `AsyncClient` awaits a coroutine function, and runs any other
      function in a thread. The client never retries the function.
    * `text`: the property or column to embed, or a list of them, whose texts are joined by line breaks unless they are
      blank. A row whose text is None or blank gets no vector. `vector=` also takes a function that returns the text of
      a row, as for a nested value.
    * `query`: takes the one text of a search, and returns its vector. Default: `function([text])`.
    * `batch_size`: the maximum number of texts in one call. Default: 64.

    **The declaration in** `embed=`

    * The texts must be top-level `text` properties, which are called the sources of the vector.
    * A single `Embed` stands for the unnamed vector, or for the only named one. For several vectors, write
      `{Book: {"plot": Embed(...), "": Embed(...)}}`, where `""` is the unnamed one.
    * A declaration also applies to the classes that `with_class_name` makes of its class, and through aliases. If the
      dict key is the typed class, that also holds where a call names such a class by a string.
    * Declare the name that your calls use, because any other alias costs lookups in each call. If another program moves
      an alias to a declared class, the client can take a minute to notice.
    * `client.rest`, migrations, `copy` and `repair_index` never embed.

    **Writes with** `embed=`

    * Only `vector=` overrides the model. A column `vector` that it doesn't name is left out, and so is the vector that
      a typed object was read with.
    * An update embeds if it writes a source, and an update by a filter does so for every match. It first reads the
      other sources from the stored object, so two programs that update different sources at once can leave a stale
      vector.
    * An update that leaves no text removes the vector. It raises for a named vector, and before Weaviate 1.30.
    * The client stores no text without its vector. After an exception of the function, a single write sends nothing, a
      job stops, and a `with client.batch` block raises at its next call.
    * A block calls the function in its worker threads, several at once if `num_workers` is above 1. Concurrent searches
      and writes also call it from several threads at once.

    **Repeated imports with** `embed=`

    * An import with keys reads the stored objects of 1,000 rows at a time. A row whose text is among them gets that
      vector, and a row that equals its object is not written, although it counts as stored. If the declared vector is
      the only one of its class, the import downloads only the vectors that it reuses or checks.
    * Equal rows are still written if the class has replicas or a time to live, or if a vector index lacks one of these
      objects. Without `read_data` and `read_collections`, all rows are embedded and written.
    * To notice a new model, an import or an update by key embeds up to three of these texts again: the oldest, the
      newest and the longest. If their vectors differ by more than 3%, and by more than twice the model's own noise, it
      embeds all 1,000 rows. Measuring that noise takes one more batch.
    * This sample can miss stale vectors that were written between right ones, as after a return to the former model, or
      with a new source that few rows have. Then import once with `vector=Embed(...)`, which embeds every row.

    **Searches with** `embed=`

    * `with_near_text` and `with_hybrid` embed their text each time a query is sent. A hybrid search with `vector=` or
      `alpha=0` calls no model.
    * `with_near_text` takes one text, without `moveTo`, `moveAwayFrom` or `autocorrect`. A hybrid search takes one
      declared target.

    **One import or update with** `vector=Embed(...)`

    * That works in imports, and in updates with rows, but not with Ray. If the function returns multi-vectors, create
      the class first.
    * The client never makes two calls at once. `objects_per_minute` also limits how many texts each `Embed` gets.
    * A batch is embedded only when it is full or the source ends. So if a stream pauses, its latest rows are not stored
      until it continues. With `AsyncClient`, nothing is sent while a synchronous generator computes its next row.
    * As `text`, a string names a column of the source, and a typed property means the column that fills that property.
      A function gets your row, and not the stored object. For a file, that is a dict with the file's column names.
    * In an update, a row fails if it empties the embedded text. Without `delete_missing`, an empty cell keeps the
      stored text, but the vector is still replaced if your function for `text` returns anything, even just a prefix
      such as "passage: ". To keep the vector, return None or a blank text for such a row.
    * You also pay for a row that the server rejects, that a later row replaces, or whose object an update doesn't find.
    * If a typed class refers to itself, a call gets up to 50 texts from a list, and one from a generator. For full
      batches, pass each object's uuid to its constructor, and import without `uuid=` or options for columns.

    **Skipped rows, errors and Ctrl-C**

    Skipped and invalid rows are not embedded. A dry run embeds nothing, and its failed rows show the vector `[0.0]`.
    The progress bar counts a row once it is embedded, skipped or invalid.

    Embedded rows wait in a queue until they are sent, and are lost if the process is killed. If `function` is much
    slower than the server, the queue holds only the rows of its last calls. With a faster function, the queue can hold
    1,000 rows or more. A blocking import with your own `callback` or `transport` can queue that many even with a slow
    function.

    If `function` raises, the import or update stops, and `error.result` has the result so far.

    After an error, or Ctrl-C with the synchronous `Client`, an import keeps sending its queue for up to the read
    timeout. A second Ctrl-C stops that at once. If an asyncio task is canceled, or you press Ctrl-C in an update, the
    queued rows count as failed, even if they have vectors.
    """

    function: Callable[[list[str]], _Vectors | Awaitable[_Vectors]]
    text: str | TextProperty | Sequence[str | TextProperty] | Callable[[Any], str | None]
    _: KW_ONLY
    query: Callable[[str], Vector | Awaitable[Vector]] | None = None
    batch_size: int = 64

    def __post_init__(self) -> None:
        if not callable(cast("object", self.function)):
            raise TypeError(
                f"function must turn a list of texts into vectors, {type_name(self.function)} was given: "
                'write Embed(model.encode, "title")'
            )
        if not (callable(self.text) or text_names(self)):
            raise TypeError(
                "text must be a top-level property, the name of a column, a list of those, or a function of the row, "
                f"{self.text!r:.80} was given"
            )
        check_minimum(self.batch_size, "batch_size", 1)


def text_name(embed: Embed) -> str | None:
    """Return the name of the top-level property or the column that is embedded, or None if `text` is neither."""
    return _name_of(embed.text)


def text_names(embed: Embed) -> list[str]:
    """Return the names of all properties or columns that are embedded. A function of the row has none."""
    text: Any = embed.text
    names = [_name_of(each) or "" for each in (text if is_list_or_tuple(text) else [text])]
    return names if all(names) else []


def single_embeds(embed: Embed) -> list[Embed]:
    """Return an `Embed` for each item if `text` is a list, and otherwise only `embed`."""
    text: Any = embed.text
    return [replace(embed, text=each) for each in text] if is_list_or_tuple(text) else [embed]


def joined_text(values: Iterable[object]) -> str | None:
    """Return the text to embed for the values of its sources, or None if all are blank."""
    texts: list[str] = []
    for value in values:
        if isinstance(value, str):
            if value and not value.isspace():
                texts.append(value)
        elif not is_blank(value):
            raise RefusedTypeError(f"expected a string or None, {value!r:.80} was given")
    return "\n".join(texts) or None


def call_model(embed: Embed, texts: list[str]) -> Flow[list[list[Any]]]:
    """Call the function once, and return a vector for each text. It is empty if the function gave None."""
    result = yield Call(partial(_call, embed, texts), model_name(embed.function))
    return _vectors_in(result, len(texts))


def model_name(function: object) -> str:
    """Return the name of an embedding function for an error. Its `repr` could show a key."""
    if isinstance(function, partial):
        return model_name(cast("Any", function).func)
    return getattr(function, "__qualname__", "") or type(function).__name__


def _name_of(text: Any) -> str | None:
    if isinstance(text, str):
        return text
    path: list[str] = text.path() if hasattr(text, "_property") else []
    return path[0] if len(path) == 1 else None


def _call(embed: Embed, texts: list[str]) -> object:
    """Call the embedding function. A generator does its work while it is read, so it is read in the same thread."""
    result: Any = embed.function(list(texts))  # a copy, because the function may change its list
    return list(result) if hasattr(result, "__next__") else result


def _vectors_in(result: Any, count: int) -> list[list[Any]]:
    """Return a copy of the vectors that an embedding function returned, with an empty one for None.

    Raises unless there is one for each text.
    """
    if iscoroutine(result):
        result.close()
        raise TypeError("the embedding function is a coroutine function: use AsyncClient, or a blocking function")
    items = _as_list(result)
    vectors: list[Any] | None = None
    if is_list_or_tuple(items):
        vectors = [() if item is None else _as_list(item) for item in items]
    if vectors is None or not all(map(is_list_or_tuple, vectors)):
        raise TypeError(f"the embedding function must return a list of vectors or a matrix, not {result!r:.80}")
    if len(vectors) != count:
        raise ValueError(
            f"the embedding function returned {len(vectors):,} vectors for {count:,} texts: "
            "it must return one vector for each text, in the same order"
        )
    return [list(vector) for vector in vectors]


def _as_list(value: Any) -> Any:
    return value.tolist() if hasattr(value, "tolist") else value
