"""The faults of Weaviate 1.39 that local mode does not copy. Each text ends the message of a `ProductionWarning`.

A request warns only if the fault applies to its data. `tests/server/test_known_faults.py` asks a real server.
"""

RANGE_PAGE = (
    "returns other objects: for a single range or Like filter on '{}' it reads only the lowest values, up to offset"
    " plus limit. So its pages repeat and skip objects. Use And with this filter as both of its operands."
)
LATE_PROPERTY = (
    "misses objects: those from before the property '{}' was added are not in its indexes for null and length."
    " Use Not with IsNull false, which finds them."
)
SORT_WITHOUT_VALUE = (
    "can leave out the objects without a value when it sorts by '{}' alone. Add a second sort key, such as _id."
)
GEO_FILTER = "finds nothing with a geo filter on '{}' in an aggregate or a batch delete. Search first, and use the ids."
FAR_DATE = (
    "finds other objects: dates before 1678 or after 2261 overflow in filters and sorts on '{}'. Use dates in between."
)
BOOST_PROPERTY = "ignores a boost by '{}', because the query does not return that property. Return it too."
BOOST_THRESHOLD = (
    "returns other objects: it applies the distance or certainty only after the boost has chosen the page, so far"
    " objects take the places of near ones. Leave the threshold out, and filter the results by their distance."
)
EXPIRED_OBJECTS = "can return expired objects, because the query does not return their date '{}'. Return it too."
GROUP_BY_REFERENCE = "fails to group a filtered or searched aggregate by the reference '{}'. Group by a plain property."
EMPTY_REFERENCES = (
    "fails to add references in a batch while '{}' is an empty list, and then filters miss them."
    " Add the first one with a single request."
)

DELETE_FROM_EMPTY = "fails to delete a reference while '{}' is an empty list. Delete only references that exist."

TARGET_WITHOUT_TENANTS = (
    "fails to return references to {} in the query of a tenant, because that class has no tenants."
    " Read the targets with a second request."
)

TRIGRAM_PATTERN = (
    "fails or finds nothing: it splits the pattern of Like for the trigrams of '{}' into bytes, not into letters."
    " Use Equal for text that is not ASCII."
)
