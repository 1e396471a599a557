"""The table of clauses: what each argument of a query does to its results.

Code that treats a kind of clause specially asks `clauses_with` once, at import. So a new clause needs one row here.
Only code that handles one clause's own meaning names it, as `page()` does for autocut, and refuses the others.
An argument without a row, such as one of a newer server, has no traits.
"""

from enum import Flag, auto
from typing import NamedTuple


class Trait(Flag):
    """What a clause does. Give a clause every trait that is true of it."""

    NONE = 0

    VECTOR_SEARCH = auto()
    """Ranks the objects by their distance to a vector."""
    SCORED_SEARCH = auto()
    """Ranks the objects by a score."""
    TAKES_DEPTH = auto()
    """A search that can have a `depth`."""
    EMBEDS_NOTHING = auto()
    """A search that never calls a vectorizer, so that it is free to repeat."""

    SORTS = auto()
    """Orders the results by their values."""
    RERANKS = auto()
    """Chooses and orders the results among more candidates than it returns."""
    CUTS = auto()
    """Drops the last results of a search, by their scores or distances."""
    GROUPS = auto()
    """Merges objects, so that a row stands for several."""
    NEEDS_SEARCH = auto()
    """The server accepts it without a search, and then answers wrongly. The client refuses that, unless it is 0."""

    COUNTED = auto()
    """Decides which objects match, in an aggregate too. `count()` and `page()` send it with their aggregate."""
    KEEPS_TOTAL = auto()
    """Leaves the number of matches as it is. `count()` and `page()` refuse a clause without this trait or `COUNTED`."""

    PLAIN = auto()
    """Part of a plain list, which workarounds split and rewrite. Don't give it to a new clause: they could drop it."""
    BEYOND_GRAPHQL = auto()
    """GraphQL lacks the clause or some of its keys, so a query with it may need a search message."""


class Clause(NamedTuple):
    """A row of the table."""

    traits: Trait
    depth_conflict: str = ""
    """If a search with a `depth` can't have the clause: the reason and the way out, for the error."""
    second_value: str = ""
    """If a builder must refuse a second, different value: the way out, for the error. Otherwise the last value wins."""


_ONE_SEARCH = "a query can have only one search"
_MEDIA_SEARCH = Clause(Trait.VECTOR_SEARCH, depth_conflict=_ONE_SEARCH)

CLAUSES = {
    "after": Clause(Trait.KEEPS_TOTAL, depth_conflict="a cursor can't be combined with a search. Use with_offset"),
    "ask": Clause(Trait.VECTOR_SEARCH, depth_conflict=_ONE_SEARCH),
    "autocut": Clause(Trait.CUTS | Trait.NEEDS_SEARCH),
    "bm25": Clause(
        Trait.SCORED_SEARCH | Trait.EMBEDS_NOTHING | Trait.TAKES_DEPTH | Trait.COUNTED,
        depth_conflict=_ONE_SEARCH,
        second_value="use query.copy().with_bm25(...)",
    ),
    "boost": Clause(
        Trait.RERANKS | Trait.KEEPS_TOTAL | Trait.BEYOND_GRAPHQL,
        second_value="pass all conditions to one with_boost, or use query.copy().with_boost(...)",
    ),
    "consistencyLevel": Clause(Trait.KEEPS_TOTAL | Trait.PLAIN),
    "group": Clause(Trait.GROUPS, depth_conflict="the server can't merge the objects of a given ranking"),
    "groupBy": Clause(
        Trait.GROUPS | Trait.NEEDS_SEARCH,
        depth_conflict=(
            "the server can't group a given ranking. Leave depth out, and set with_limit to the objects to group"
        ),
        second_value="a query groups by one property, so group a query.copy() by the other",
    ),
    "hybrid": Clause(
        Trait.SCORED_SEARCH | Trait.BEYOND_GRAPHQL | Trait.TAKES_DEPTH | Trait.COUNTED,
        depth_conflict=_ONE_SEARCH,
        second_value="use query.copy().with_hybrid(...)",
    ),
    "limit": Clause(Trait.KEEPS_TOTAL | Trait.PLAIN),
    "mmr": Clause(
        Trait.RERANKS | Trait.BEYOND_GRAPHQL,
        depth_conflict=(
            "MMR chooses among the results of one request. Leave depth out, and set with_limit to the candidates"
        ),
    ),
    "nearAudio": _MEDIA_SEARCH,
    "nearDepth": _MEDIA_SEARCH,
    "nearIMU": _MEDIA_SEARCH,
    "nearImage": _MEDIA_SEARCH,
    "nearObject": Clause(
        Trait.VECTOR_SEARCH | Trait.EMBEDS_NOTHING | Trait.TAKES_DEPTH | Trait.COUNTED, depth_conflict=_ONE_SEARCH
    ),
    "nearText": Clause(Trait.VECTOR_SEARCH | Trait.TAKES_DEPTH | Trait.COUNTED, depth_conflict=_ONE_SEARCH),
    "nearThermal": _MEDIA_SEARCH,
    "nearVector": Clause(
        Trait.VECTOR_SEARCH | Trait.EMBEDS_NOTHING | Trait.TAKES_DEPTH | Trait.COUNTED, depth_conflict=_ONE_SEARCH
    ),
    "nearVideo": _MEDIA_SEARCH,
    "objectLimit": Clause(Trait.NONE),
    "offset": Clause(Trait.KEEPS_TOTAL | Trait.PLAIN),
    "sort": Clause(Trait.SORTS | Trait.KEEPS_TOTAL | Trait.PLAIN),
    "tenant": Clause(Trait.COUNTED | Trait.PLAIN, second_value="use query.copy().with_tenant(...)"),
    "where": Clause(Trait.COUNTED | Trait.PLAIN),
}
"""Each argument of `Get` and `Aggregate`, by its name in GraphQL."""


def clauses_with(*traits: Trait) -> frozenset[str]:
    """Return the names of the clauses that have at least one of the traits."""
    return frozenset(name for name, clause in CLAUSES.items() for trait in traits if trait in clause.traits)
