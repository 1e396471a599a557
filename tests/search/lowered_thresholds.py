"""The client's thresholds, lowered so that a class of a few objects takes the paths of a large one."""

FOR_TEXTS = {
    # A write by words has more matches than its first lookup reads.
    "weaviate._query.stored_texts._SAMPLE": 3,
    # An aggregate can't list all texts, and one query can't list all candidates.
    "weaviate._query.stored_texts._OTHER_TEXTS": 2,
    "weaviate._query.stored_texts._TEXTS_IN_RANGE": 12,
    "weaviate._query.stored_texts.FEW": 2,
    "weaviate._query.stored_texts.MOST_RESULTS": 12,
    "weaviate._query.match_finder.MOST_RESULTS": 40,
    # A page is not among its first candidates.
    "weaviate._query.workarounds.whole_texts._FIRST_CANDIDATES": 5,
    "weaviate._query.workarounds.whole_texts._GROWTH": 2,
    "weaviate._query.workarounds.whole_texts.MOST_RESULTS": 30,
}
"""The thresholds of typed conditions on texts that the server splits into words."""

LOWERED = FOR_TEXTS | {
    # Objects that the null index lacks are listed up to this number. Above it, filters describe them.
    "weaviate._query.look_ups.FEW": 3,
    "weaviate._query.workarounds.null_filters.FEW": 3,
    "weaviate._query.workarounds.null_filters._SAMPLE": 4,
    # Pages get a bound, so that the server reads less.
    "weaviate._query.workarounds.pages.FEW": 3,
    "weaviate._query.workarounds.pages._SAMPLE": 4,
    "weaviate._query.workarounds.pages._MOST_ABOVE": 20,
    "weaviate._query.workarounds.pages._SPARE_MATCHES": 0,
    "weaviate._query.workarounds.pages._FEWEST_BITS": 1,
    "weaviate._query.workarounds.sort_bounds._EXTRA_OBJECTS": 2,
    "weaviate._query.workarounds.sorts._SMALLEST_DEFAULT_LIMIT": 2,
    "weaviate._query.workarounds.missing_last.FEW": 3,
    "weaviate._query.workarounds.missing_last._ROWS_TO_SKIP": 3,
    # Counts reach a limit.
    "weaviate._query.workarounds.negations.MOST_RESULTS": 20,
    "weaviate._core.server_faults.GEO_MATCHES": 10,
    "weaviate._query.look_ups._SLOW_WARNING_THRESHOLD": 50,
    # Jobs take several pages, and check ranges in the client.
    "weaviate._query.query_api.QueryApi._uuids_at_once": 20,
    "weaviate._scan.object_reader._UUIDS_PER_PAGE": 20,
    "weaviate._query.match_finder._SAMPLE": 20,
    "weaviate._query.match_finder._OBJECT_COST": 0,
    "weaviate._query.match_finder._REQUEST_COST": 0,
}
"""The values for `program_parts.lowered`. A name that the client no longer has fails every run."""
