"""The oracle: what a drawn query must return, when it may warn, and when it may be refused.

docs/reference/query-rules.md and server-bugs.md describe these rules for users.
"""

import json
from collections import Counter, defaultdict
from functools import partial

import pytest

from tests.server.clauses.clause_table import GROUPS, VECTOR_SEARCHES, cosine_distance
from tests.server.clauses.offers import SERVER_NAMES
from tests.server.combinations.workbench import check
from tests.support.real_values import LARGE_INTS, escaped
from weaviate.classes import extra_properties

SECOND_SEARCH_ERRORS = ["the query already has", "only one search", "use with_hybrid", "give one of them"]

RESHAPING = ["with_autocut", "with_boost", "with_group_by", "with_mmr"]
"""The clauses after which the rows are not simply a page of the matches."""


# Warnings and errors


def has_ignored_clause(draft):
    """Return True for a second search, a boost that can match nothing, and autocut or groups without a search."""
    if draft.boost_filter and draft.boost_filter.needs_index:
        return True
    return len(draft.searches) > 1 or (not draft.searches and draft.has("with_autocut", "with_group_by"))


def allowed_warnings(draft):
    """Yield words of the warnings that a query may give. They excuse no wrong result."""
    if draft.has("with_hybrid") and draft.group and draft.limit and not (draft.depth or draft.object_limit):
        yield "aggregates only the best 100 results"  # a part of the groups does not show the total
    if draft.filters and draft.limit and not (draft.searches or draft.has("with_offset", "with_sort")):
        yield "or a limit above 1"  # local mode says on purpose that a server picks other matches


def allowed_errors(draft):
    """Yield words of the errors with which the client or the server may refuse a query for objects."""
    if len(draft.searches) > 1:
        yield from SECOND_SEARCH_ERRORS
    if draft.depth and draft.has("with_after", "with_group_by", "with_mmr"):
        yield "with depth can't be combined"
    if draft.offset and draft.has("with_autocut") and not draft.depth:
        yield "applies autocut to each page"
    if draft.offset and draft.group:
        yield "groups other objects for each page"
    if draft.has_grouped_task and draft.max_distance and draft.has("with_boost", "with_mmr", "with_sort"):
        yield "runs a grouped task before it applies the distance"
    if draft.boost_filter and draft.boost_filter.needs_index:
        yield "a boost compares only the whole value"
    depends_on_limit = draft.has(
        "with_autocut", "with_generate", "with_group_by", "with_mmr", "with_rerank", "with_sort"
    )
    if draft.max_distance and draft.has("with_boost") and (depends_on_limit or not draft.limit) and not draft.depth:
        yield "only after the boost has chosen the page"
    if draft.cursor and not is_plain_cursor(draft):
        yield "after"
    excludes_sort = draft.has("with_bm25", "with_hybrid", "with_boost", "with_group_by", "with_mmr")
    if draft.sort_keys and excludes_sort and not draft.depth:
        yield "sort"
    if draft.sort_keys and draft.group and draft.has("with_boost"):  # only GraphQL sorts groups, and it has no boost
        yield 'Unknown argument "boost"'
    if draft.mmr_limit and not draft.has("with_hybrid", *VECTOR_SEARCHES):
        yield "mmr needs a vector search"
    if not draft.searches and draft.has("with_autocut", "with_group_by"):
        yield "works only with a search"
    if draft.group and draft.has("with_all_properties"):
        yield "with_all_properties() can't be combined with groupBy"


def is_plain_cursor(draft):
    if draft.group and draft.shelf.name == "ExpiringOffer":  # groups need the filter that hides expired objects
        return False
    return bool(draft.limit) and not (draft.searches or draft.filters or draft.sort_keys or draft.offset)


def allowed_errors_of_aggregate(draft):
    if len(draft.searches) > 1:
        yield from [*SECOND_SEARCH_ERRORS, "an aggregate with bm25", "can't combine vectors in aggregates"]
    if draft.object_limit and not (draft.vector or draft.depth or draft.has("with_hybrid")):
        yield "objectLimit"
    if draft.vector and not (draft.object_limit or draft.max_distance or draft.depth):
        yield "objectLimit"
    yield from allowed_errors_of_total(draft)
    if len(draft.searched_vectors) > 1 and not draft.depth:
        yield "can't combine vectors in aggregates"


def allowed_errors_of_total(draft):
    if draft.keyword and 1 < draft.minimum_match < len(draft.keyword.split()) and not draft.depth:
        yield "matches any of the words or all of them"


def is_countable(draft):
    if draft.has("with_autocut", "with_group_by", "with_mmr"):
        return False
    return bool(draft.depth) or not draft.has("with_hybrid", *VECTOR_SEARCHES)


def has_total_on_page(draft):
    if draft.has("with_group_by", "with_mmr") or (draft.searches and draft.sort_keys and not draft.depth):
        return False
    return bool(draft.depth) or is_countable(draft) or (bool(draft.max_distance) and not draft.has("with_autocut"))


# Rows


def matches(draft):
    """Return the objects on all pages, ignoring a depth. Those of a vector search are in the order of distance."""
    offers = list(draft.shelf.offers.values())
    for where in draft.filters:
        offers = [offer for offer in offers if where.matches(offer)]
    if draft.keyword:
        words = draft.keyword.split()
        offers = [offer for offer in offers if sum(word in offer.headline for word in words) >= draft.minimum_match]
    if draft.max_distance:
        offers = [offer for offer in offers if draft.distance(offer) <= draft.max_distance]
    if draft.vector:
        offers.sort(key=draft.distance)
    return offers


def best_matches(draft, number):
    """Return the results of a vector search with this limit. It combines only as many objects of each vector."""
    offers = matches(draft)
    candidates = set()
    for name in draft.searched_vectors:
        distances = {offer.uuid: cosine_distance(draft.vector, offer.vectors[name]) for offer in offers}
        candidates.update(sorted(distances, key=distances.get)[:number])
    return [offer for offer in offers if offer.uuid in candidates][:number]


def sorted_page_of_search(draft):
    """Return a page of a sorted vector search. It continues the first page with what each doubled limit adds."""
    limit = page_size(draft)
    shown = sorted_by(best_matches(draft, limit), draft.sort_keys)
    while limit < draft.offset + page_size(draft):
        limit *= 2
        shown += [offer for offer in sorted_by(best_matches(draft, limit), draft.sort_keys) if offer not in shown]
    return shown[draft.offset : draft.offset + page_size(draft)]


def total(draft):
    return len(matches(draft)[: draft.depth])


def is_ordered(draft):
    """Return False if the query may return any of its matches."""
    if merges_groups_of_shards(draft):
        return False
    return bool(draft.searches) or draft.has("with_sort", "with_after")


def merges_groups_of_shards(draft):
    """Return True if the server merges groups. Their choice and order can then differ between requests."""
    return bool(draft.vector and draft.group) and draft.shelf.name == "ShardedOffer"


def stocks(offers):
    """Return a short name for each object, for the text of a failure."""
    return [offer.stock for offer in offers]


def sort_value(name, offer):
    value = getattr(offer, name)
    return value.lower() if isinstance(value, str) else value


def sorted_by(offers, keys):
    """Sort offers. A missing value is the lowest, except that one of a first key that is a number or date is last."""
    for place, (name, order) in reversed([*enumerate(keys)]):
        missing = [offer for offer in offers if getattr(offer, name) is None]
        others = [offer for offer in offers if offer not in missing]
        others.sort(key=partial(sort_value, name), reverse=order == "desc")
        is_last = order == "desc" or (
            place == 0 and not any(isinstance(getattr(each, name), (str, bool)) for each in others)
        )
        offers = others + missing if is_last else missing + others
    return offers


def check_rows(draft, found):
    """Check which objects a query has returned, and their order."""
    check("rows that don't match", set(stocks(found)) - set(stocks(matches(draft))), set())
    check("different rows", len(set(stocks(found))), len(found))
    check("order", stocks(found), stocks(in_final_order(draft, found)))
    if draft.has(*RESHAPING):
        check_reshaped_rows(draft, found)
    else:
        check_page(draft, found)


def in_final_order(draft, offers):
    """Sort by the clause that the server applies last. Keep the order where Python can't tell it."""
    if draft.has("with_rerank"):
        return sorted(offers, key=lambda offer: -len(offer.headline))
    if draft.has("with_mmr") or merges_groups_of_shards(draft):
        return offers
    if draft.has("with_boost") and draft.sort_keys and offers == sorted_by(offers, draft.sort_keys):
        return offers  # either of the two can decide
    if draft.boost_filter:
        return sorted(offers, key=lambda offer: not draft.boost_filter.matches(offer))
    if draft.has("with_boost"):
        return sorted_by(offers, [("stock", "desc")])
    if draft.sort_keys and not draft.group:
        return sorted_by(offers, draft.sort_keys)
    if draft.vector:
        return sorted(offers, key=draft.distance)
    if draft.cursor:
        return sorted_by(offers, [("uuid", "asc")])
    return offers


def is_list(draft):
    return not (draft.searches or draft.has("with_boost"))


def page_size(draft):
    if draft.limit:
        return draft.limit
    has_low_default = draft.has("with_offset") and not (is_list(draft) or draft.depth or draft.max_distance)
    return 10 if has_low_default else 100


def check_page(draft, found):
    offers = matches(draft)[: draft.depth]
    end = draft.offset + page_size(draft)
    if draft.cursor:
        offers = [offer for offer in sorted_by(offers, [("uuid", "asc")]) if offer.uuid > draft.cursor]
    if draft.vector:  # only the nearest objects are sorted
        offers = best_matches(draft, draft.depth or end)
    page = sorted_by(offers, draft.sort_keys)[draft.offset : end]
    if draft.vector and draft.sort_keys and draft.limit and draft.offset % draft.limit == 0 and not draft.depth:
        page = sorted_page_of_search(draft)
    check("number of rows", len(found), len(page))
    if is_page_known(draft):
        check("page", set(stocks(found)), set(stocks(page)))


def is_page_known(draft):
    """Return False if the page depends on keyword scores, or on the candidates of each vector."""
    if draft.has("with_bm25", "with_hybrid") or (len(draft.searched_vectors) > 1 and not draft.depth):
        return False
    return is_ordered(draft)


def check_reshaped_rows(draft, found):
    most = GROUPS if draft.group else draft.mmr_limit or draft.limit or 100
    assert len(found) <= most, f"too many rows: {len(found)}"
    assert found or draft.offset or not matches(draft), "no rows"
    if draft.group:
        check("different groups", len({getattr(offer, draft.group) for offer in found}), len(found))
    if is_cut_known(draft):
        nearest = matches(draft)[: draft.depth or draft.limit or 10]
        kept = rows_before_jump([draft.distance(offer) for offer in nearest])
        check("rows after autocut", set(stocks(found)), set(stocks(nearest[:kept][: draft.limit])))


def is_cut_known(draft):
    """Return True if autocut is all that changes the nearest objects of one vector."""
    if draft.has("with_boost", "with_group_by", "with_mmr", "with_offset", "with_sort") or draft.max_distance:
        return False
    return bool(draft.vector) and len(draft.searched_vectors) == 1


def rows_before_jump(distances):
    """Return the first position at which the distances peak above the line from the first to the last."""
    if len(distances) < 3:
        return len(distances)
    slope = (distances[-1] - distances[0]) / (len(distances) - 1)
    heights = [distance - slope * position for position, distance in enumerate(distances)]
    for position in range(1, len(heights) - 1):
        if heights[position] > max(heights[position - 1], heights[position + 1]):
            return position
    is_last_a_peak = heights[-1] > max(heights[-3:-1])
    return len(heights) - 1 if is_last_a_peak else len(heights)


# Values


def check_values(shelf, items, names, *, is_grouped=False):
    """Check properties of typed objects, or of the results of `into`. Over GraphQL, groups lack large integers."""
    for item in items:
        offer = shelf.offers[item.uuid]
        for name in names:
            if name == "sold_by":
                check(name, [seller.full_name for seller in item.sold_by], [offer.seller])
            elif name == "serial" and is_grouped and offer.serial in LARGE_INTS:
                assert item.serial in (offer.serial, None), f"another serial: {item.serial}"
            else:
                check(name, getattr(item, name), getattr(offer, name))


def check_all_properties(shelf, items):
    """Check that typed objects have all plain properties, whatever else the query selects, and the undeclared ones."""
    check_values(shelf, items, SERVER_NAMES)
    for item in items:
        check("undeclared values", extra_properties(item), shelf.offers[item.uuid].extra)


def check_additional_values(draft, items):
    for item in items:
        offer = draft.shelf.offers[item.uuid]
        values = item.additional
        check("tenant", values.tenant, draft.shelf.tenant)
        if draft.additional == "vector":
            check("vector", list(values.vector), offer.vectors[None])
        if draft.additional == "named vector" and not draft.group:
            check("named vector", list(values.vectors[draft.target]), offer.vectors[draft.target])
        if draft.additional == "distance" and draft.vector:
            check("distance", values.distance, pytest.approx(draft.distance(offer), abs=1e-3))
        if draft.has("with_generate") and not draft.has_grouped_task:
            start = f"About {offer.topic_name}"
            check("generated text", values.generate.single[: len(start)], start)
            check("prompt", values.generate.prompt, start if draft.shows_prompt else None)
    if draft.has_grouped_task:
        prompt = "".join(item.additional.generate.grouped or "" for item in items if item.additional.generate)
        topics = {draft.shelf.offers[item.uuid].topic_name for item in items}
        check("sources of the grouped task", {topic for topic in topics if is_quoted(topic, prompt)}, topics)


def is_quoted(text, prompt):
    """Return True if the prompt of a grouped task has a text in its JSON."""
    return f'"{escaped(text)}"' in prompt or json.dumps(text, ensure_ascii=False) in prompt


# Aggregates


def parts_with_own_limit(draft):
    """Return the number of shards that may each add up to the object limit, without a warning."""
    shards = 3 if draft.shelf.name == "ShardedOffer" else 1
    if not draft.object_limit or draft.depth or draft.has("with_hybrid"):
        return 1
    return shards if draft.group else 1  # the client can't tell if the groups leave objects out


def check_bounds(draft, rows):
    """Check the count of an aggregate whose object limit applies to several parts, or to a ranking that is not known."""
    count = sum(row.count for row in rows)
    assert count <= draft.object_limit * parts_with_own_limit(draft), f"too many objects: {count}"
    assert draft.limit or count >= min(draft.object_limit, total(draft)), f"too few objects: {count}"


def check_metrics(draft, rows, offers):
    """Check that the rows of an aggregate describe these objects."""
    model = draft.model
    groups = defaultdict(list)
    for offer in offers:
        groups[getattr(offer, draft.group) if draft.group else None].append(offer)
    rows = [row for row in rows if row.count]
    check("number of groups", len(rows), min(len(groups), draft.limit or 100))
    for row in rows:
        members = groups[row[getattr(model, draft.group)] if draft.group else None]
        check("count", row.count, len(members))
        check("sum", row[model.stock.agg.sum], sum(stocks(members)))
        if draft.has("with_fields"):
            facets = {each.value: each.occurs for each in row[model.topic_name.agg.top_occurrences(9)]}
            check("facets", facets, Counter(offer.topic_name for offer in members))
