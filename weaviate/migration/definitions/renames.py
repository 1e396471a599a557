"""The new names of properties and vectors: check the user's renames, suggest missing ones, and pair up vectors."""

from collections.abc import Collection, Iterator

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import UNNAMED, properties_by_name, vector_title
from weaviate.migration.definitions.wanted_schema import WantedClass, has_path, vector_path, vector_paths
from weaviate.types import JsonObject


def wrong_renames(wanted: WantedClass, stored: JsonObject) -> Iterator[str]:
    """Yield an error text for each rename that can't be made.

    A rename can't be made if the wanted class lacks the new name, or if the stored class has neither the old nor the
    new name.
    """
    for old, name in wanted.renames.items():
        new = ".".join([*old.split(".")[:-1], name])
        if not _has(wanted.definition, new):
            yield f"{old} can't be renamed to {name}, which the wanted class lacks: add it there"
        elif not (_has(stored, old) or _has(stored, new)):
            yield f"there is no {old} to rename: the class has {', '.join(properties_by_name(stored))}"


def _has(definition: JsonObject, path: str) -> bool:
    return has_path(definition, path) or path in vector_paths(definition)


def rename_hints(place: str, omitted: JsonObject, added: JsonObject) -> Iterator[str]:
    """Suggest a rename for each data type of which the wanted class omits one property and adds one.

    `omitted` and `added` are properties by name. `place` precedes their names in an option, as "Article." does.
    """
    for name, item in omitted.items():
        old = [each for each in omitted if omitted[each]["dataType"] == item["dataType"]]
        new = [each for each in added if added[each]["dataType"] == item["dataType"]]
        if len(old) == len(new) == 1:
            yield f"{new[0]} starts empty. If it is the new name of {name}, pass --rename {place}{name}={new[0]}."


def unused_rename_hints(wanted: WantedClass, old: Collection[str], new: Collection[str]) -> Iterator[str]:
    """Point out a rename of the unnamed vector that has no effect, because the wanted class still has that vector."""
    new_name = wanted.renames.get(vector_path(UNNAMED))
    if UNNAMED in old and UNNAMED in new and new_name in new and new_name not in old:
        yield (
            f"The vector is not renamed to {new_name}, because the wanted class still has it. To move its values, "
            "remove vectorizer, vectorIndexType and vectorIndexConfig from the top level of the class."
        )


def replacing_vectors(wanted: WantedClass, name: str, old: Collection[str], new: Collection[str]) -> list[str]:
    """Return the wanted vectors that may take the place of the stored vector `name`, or just `name` if none does.

    `old` and `new` are the names of the stored and the wanted vectors.
    """
    path = vector_path(name)
    if name in new or path in wanted.drops:
        return [name]
    if renamed := [each for each in new if vector_path(each) == wanted.renames.get(path)]:
        return renamed
    taken = {wanted.renames.get(vector_path(each)) for each in old}
    added = [each for each in new if each not in old and vector_path(each) not in taken]
    if name == DEFAULT_VECTOR and UNNAMED in added:  # a class can't have both
        return [UNNAMED]
    if name != UNNAMED:
        return added if added == [UNNAMED] and len(old) == 1 else [name]
    return [DEFAULT_VECTOR] if DEFAULT_VECTOR in added else added or [name]


def may_move(wanted: WantedClass, name: str, new_name: str) -> bool:
    """Return True if the stored values of the vector `name` may become those of the vector `new_name`.

    A vector with another name may hold something else, so the user has to ask for the rename. Only `default` and the
    unnamed vector are two names for the same thing.
    """
    return (
        name == new_name
        or {name, new_name} == {UNNAMED, DEFAULT_VECTOR}
        or wanted.renames.get(vector_path(name)) == vector_path(new_name)
        or wanted.begun_vectors.get(new_name) == name
    )


def unclear_move(wanted: WantedClass, stored: JsonObject, name: str, new_name: str, *, can_keep: bool) -> str:
    """Return the error text for a wanted class that has the vector `new_name` in place of the stored vector `name`.

    `can_keep` is True if the server allows a class with both vectors.
    """
    place = f"{wanted.name}.{vector_path(name)}"
    text = (
        f"say what happens to the values of {vector_title(name)}: --rename {place}={vector_path(new_name)} moves them "
        f"to {vector_title(new_name)}, and --drop {place} deletes them"
    )
    if not can_keep:
        return text
    if name == UNNAMED:
        return f'{text}. To keep that vector too, add "vectorizer": "{stored["vectorizer"]}" to the wanted class'
    return f"{text}. To keep that vector too, add {name} to vectorConfig"
