"""Each call that reads, writes or deletes objects, under each condition that one call may know and another forget.

A column has one condition, or several with "+". `ARGUMENTS` and `FAULTS` explain them. A cell has the number of
requests of a call that gives the result of `CALLS`, unless it has a mark. Both clients have the same table.

    !   The call raises, and has changed nothing.
    ?   The call changes nothing, and misses an object, because the node that it asks does. No job may do that silently.
    w   The call warns.
    P   The call needs no provider.
    C   The call takes no typed class.
"""

import asyncio
import re
import warnings
from contextlib import contextmanager

import numpy as np
import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.cluster import ALIAS, CLASS
from tests.support.stand_ins import URL, AsyncTransport
from tests.unit.conditions.calls import CALLS, VECTOR, Caller, Note, NoteOfTenant
from tests.unit.conditions.faults import BEFORE, DRAFT, FAULTS, NodeWithFaults
from weaviate.exceptions import WeaviateBaseError

TABLE = """
call                             plain  tenant  alias  typed  numpy  inactive  role   app   own  typed+numpy+own
data_object.create                   1       1      1      2      1        1!     1     1     1                2
data_object.update                   2       2      2      2      2        2!     2     2     2                2
data_object.replace                  2       2      2      2      2        2!     2     2     2                2
data_object.replace:upsert           3       3      3      3      3        2!     3     3     3                3
data_object.delete                   1       1      1      1      1        1!     1     1     1                1
data_object.validate                 1       1      1      1      1         1     1     1     1                1
data_object.validate:wrong           1       1      1      1      1         1     1     1     1                1
data_object.exists                   1       1      1      1      1        2!     1     1     1                1
data_object.exists:missing           1       1      1      1      1        2!     1     1     1                1
data_object.get_by_id                1       1      1      1      1        1!     1     1     1                1
data_object.get                      1       1      1      1      1        1!     1     1     4                4
data_object.iterate                  2       2      2      2      2        1!     2     2     7                7
data_object.iterate:where            4       4      4      4      4        7!     5     4     6                6
data_object.iterate:exact            4       4      4      4      4        7!    2!     4     6                6
data_object.iterate:properties       3       3      3      3      3        5!     3     3     5                5
data_object.export                   3       3      3      3      3        2!    1!     3     8                8
data_object.export:where             4       4      4      4      4        7!    1!     4     6                6
data_object.export:exact             4       4      4      4      4        7!    1!     4     6                6
reference.add                        1       1      1      1      1        1!     1     1     1                1
reference.update                     1       1      1      1      1        1!     1     1     1                1
reference.delete                     2       1      2      2      2        1!     2     2     1                1
batch.add_data_object                1       1      1      2      1        1!     1     1     1                2
batch.add_reference                  1       1      1      1      1        1!     1     1     1                1
batch.create_object                  1       1      1      2      1        1!     1     1     1                2
batch.create_objects                 1       1      1      2      1        1!     1     1     1                2
batch.create_references              1       1      1      1      1        1!     1     1     1                1
batch.flush                          1       1      1      2      1        1!     1     1     1                2
batch.import_objects                 3       3      3      3      4        4!    1!     3     4                5
batch.import_objects:skip            3       3      3      3      3       10!     6     3     3                3
batch.import_objects:skip_many       3       3      3      3      3       10!     6     3     3                3
batch.update_objects                 3       3      3      3      5        9!     3     3     3                5
batch.update_objects:upsert          4       4      4      4      6       10!     6     4     4                6
batch.update_objects:where           4       4      4      4      4        5!     6     4     4                4
batch.update_objects:exact           4       4      4      4      4        7!    3!     4     4                4
batch.delete_objects                 3       3      3      3      3        4!     3     3     3                3
batch.delete_objects:all             3       3      3      3      3        4!     3     3     3                3
batch.delete_objects:words           4       4      4      4      4        4!     4     4     4                4
batch.delete_objects:exact           5       5      5      5      5        4!    1!     5     5                5
query.get                            2       2      2      1      2        3!     2     2     2                1
query.multi_get                      2       2      2      1      2        3!     2     2     2                1
query.aggregate                      2       2      2      1      2        3!     2     2     2                1
query.raw                            2       2      2      C      2        3!     2     2     2                C

call                              429   503  restart  starting  starting+alias  QUORUM+starting+alias+own
data_object.create                 1!     2       3!        1!              1!                         1!
data_object.update                 2!    3!       4!        3!              5!                         6!
data_object.replace                2!     4       4!        3!              5!                         6!
data_object.replace:upsert         3!     6       5!        4!              6!                         6!
data_object.delete                  P     2       3!        1!              1!                         1!
data_object.validate                P     2       3!        1?              1?                         1?
data_object.validate:wrong          P     2       3!         1               1                          1
data_object.exists                  P     2       3!        1?              1?                         1?
data_object.exists:missing          P     2       3!         1               1                          1
data_object.get_by_id               P     2       3!        1?              1?                         1?
data_object.get                     P     2       3!        1?              1?                         6!
data_object.iterate                 P     3       23        12              22                        27w
data_object.iterate:where           P     7       28        16              26                        26w
data_object.iterate:exact           P     7       28        16              26                        26w
data_object.iterate:properties      P     6       26        15              25                        25w
data_object.export                  P     6       26        15              25                        28w
data_object.export:where            P     7       28        16              26                        26w
data_object.export:exact            P     7       28        16              26                        26w
reference.add                       P    1!       3!        1!              1!                         1!
reference.update                    P    1!       3!        1!              1!                         1!
reference.delete                    P    3!       4!        3!              5!                         1!
batch.add_data_object               4     3       4!         6               6                          6
batch.add_reference                 P     6       4!         6              21                         14
batch.create_object                 4     2       4!         6               6                          6
batch.create_objects                4     2       4!         6               6                          6
batch.create_references             P     4       4!         6              21                         14
batch.flush                         4     2       4!         6               6                          6
batch.import_objects                6     6       24        10              12                         14
batch.import_objects:skip           6     6       24        10              12                         16
batch.import_objects:skip_many      8     6       24        10              12                         16
batch.update_objects                6     6       24        10              16                         11
batch.update_objects:upsert         7     8       25        11              17                         14
batch.update_objects:where          7     7       25        13              23                         27
batch.update_objects:exact          7     7       25        15              25                         27
batch.delete_objects                P    5!       5!        3!              3!                         4!
batch.delete_objects:all            P    10       25        10              16                         25
batch.delete_objects:words          P    6!       6!        6!              8!                         9!
batch.delete_objects:exact          P    12       27        15              29                         35
query.get                          3!     4       4!        4!              6!                         6!
query.multi_get                    3!     4       4!        4!              6!                         6!
query.aggregate                    3!     4       4!        4!              6!                         6!
query.raw                          3!     4       4!        4!              6!                         6!

call                             QUORUM+stale  ALL+stale  QUORUM+stale+down  QUORUM+viewer
data_object.create                          1          1                  1             1!
data_object.update                          2          2                  2             2!
data_object.replace                         2          2                  2             2!
data_object.replace:upsert                  3          3                  3             2!
data_object.delete                          1          1                  1             1!
data_object.validate                        1          1                  1              1
data_object.validate:wrong                  1          1                  1              1
data_object.exists                          1          1                  1              1
data_object.exists:missing                  1          1                  1              1
data_object.get_by_id                       1          1                  1              1
data_object.get                            1?         1?                 1?              1
data_object.iterate                        11         11                 12             7w
data_object.iterate:where                  11         11                 11             8w
data_object.iterate:exact                  11         11                 11             8w
data_object.iterate:properties             12         12                 12             8w
data_object.export                         12         12                 12             8w
data_object.export:where                   11         11                 11             8w
data_object.export:exact                   11         11                 11             8w
reference.add                               1          1                  1             1!
reference.update                            1          1                  1             1!
reference.delete                            2          2                  2             2!
batch.add_data_object                       1          1                  1             2!
batch.add_reference                         1          1                  1             2!
batch.create_object                         1          1                  1             1!
batch.create_objects                        1          1                  1             1!
batch.create_references                     1          1                  1             1!
batch.flush                                 1          1                  1             1!
batch.import_objects                        5          5                  5             9!
batch.import_objects:skip                   7          7                  7            10!
batch.import_objects:skip_many              7          7                  7            16!
batch.update_objects                        2          2                  2             2!
batch.update_objects:upsert                 5          5                  5             3!
batch.update_objects:where                 12         12                 12           15!w
batch.update_objects:exact                 12         12                 12           15!w
batch.delete_objects                        5          5                  5             4!
batch.delete_objects:all                    5          5                  5             4!
batch.delete_objects:words                 10         10                 10             5!
batch.delete_objects:exact                 17         17                 18             4!
query.get                                  2?         2?                 2?              2
query.multi_get                            2?         2?                 2?              2
query.aggregate                             2          2                  2              2
query.raw                                  2?         2?                 2?              2

call                             QUORUM+stale+alias+app  QUORUM+stale+own+503  election  QUORUM+election+alias
data_object.create                                    1                     2         1                      1
data_object.update                                    2                    3!        2!                     2!
data_object.replace                                   2                     4         2                      2
data_object.replace:upsert                            3                     6         3                      3
data_object.delete                                    1                     2         1                      1
data_object.validate                                  1                     2         1                      1
data_object.validate:wrong                            1                     2         1                      1
data_object.exists                                    1                     2         1                      1
data_object.exists:missing                            1                     2         1                      1
data_object.get_by_id                                 1                     2         1                      1
data_object.get                                      1?                    6?         1                      1
data_object.iterate                                 10w                   22w         2                     11
data_object.iterate:where                           10w                   21w         4                     11
data_object.iterate:exact                           10w                   21w         4                     11
data_object.iterate:properties                      11w                   20w         3                     12
data_object.export                                  11w                   25w         3                     12
data_object.export:where                            10w                   21w         4                     11
data_object.export:exact                            10w                   21w         4                     11
reference.add                                         1                    1!         1                      1
reference.update                                      1                    1!         1                      1
reference.delete                                      2                    1!         2                      2
batch.add_data_object                                 1                     3         4                      4
batch.add_reference                                   1                     6         1                      1
batch.create_object                                   1                     2         4                      4
batch.create_objects                                  1                     2         4                      4
batch.create_references                               1                     4         1                      1
batch.flush                                           1                     2         4                      4
batch.import_objects                                  5                    10         6                      8
batch.import_objects:skip                             7                    14         6                      9
batch.import_objects:skip_many                        7                    14         6                      9
batch.update_objects                                  2                     4         6                      5
batch.update_objects:upsert                           5                     9         7                      8
batch.update_objects:where                           18                    25         7                     15
batch.update_objects:exact                           18                    25         7                     15
batch.delete_objects                                  5                    9!         3                      5
batch.delete_objects:all                              5                    14         3                      5
batch.delete_objects:words                           10                   14!         4                     10
batch.delete_objects:exact                           22                    34         5                     17
query.get                                            2?                    4?         2                      2
query.multi_get                                      2?                    4?         2                      2
query.aggregate                                       2                     4         2                      2
query.raw                                            2?                    4?         2                      2

call                             shards  shards+app  shards+away  shards+leaves  shards+leaves+alias
data_object.create                    1           1            1              1                    1
data_object.update                    2           2           2!             2!                   2!
data_object.replace                   2           2           2!             2!                   2!
data_object.replace:upsert            3           3            3              3                    3
data_object.delete                    1           1           1!             1!                   1!
data_object.validate                  1           1            1              1                    1
data_object.validate:wrong            1           1            1              1                    1
data_object.exists                    1           1           1!              1                    1
data_object.exists:missing            1           1            1              1                    1
data_object.get_by_id                 1           1           1!              1                    1
data_object.get                       1           1           1?             1?                   1?
data_object.iterate                   2           2           2?             2?                   2?
data_object.iterate:where             6           5           2!             14                   14
data_object.iterate:exact             6           5           2!             14                   14
data_object.iterate:properties        5           4           2!             14                   14
data_object.export                    5           4           2!             14                   14
data_object.export:where              6           5           2!             14                   14
data_object.export:exact              6           5           2!             14                   14
reference.add                         1           1           1!             1!                   1!
reference.update                      1           1           1!             1!                   1!
reference.delete                      2           2           2!             2!                   2!
batch.add_data_object                 1           1            1              1                    1
batch.add_reference                   1           1            4              4                    4
batch.create_object                   1           1            1              1                    1
batch.create_objects                  1           1            1              1                    1
batch.create_references               1           1            4              4                    4
batch.flush                           1           1            1              1                    1
batch.import_objects                  7           7           13             13                   13
batch.import_objects:skip             6           6           17             17                   17
batch.import_objects:skip_many        6           6           23             23                   23
batch.update_objects                  3           3            8              8                    8
batch.update_objects:upsert           4           4           10             10                   10
batch.update_objects:where            6           5           11             13                   13
batch.update_objects:exact            6           5           12             13                   13
batch.delete_objects                  4           4           4?             4?                   4?
batch.delete_objects:all              6           5           10             13                   13
batch.delete_objects:words            5           5           5?             5?                   5?
batch.delete_objects:exact            9           7           13             13                   13
query.get                             2           2           2?             2?                   2?
query.multi_get                       2           2           2?             2?                   2?
query.aggregate                       2           2            2              2                    2
query.raw                             2           2           2?             2?                   2?
"""
ARGUMENTS = {
    "plain": "the name of the class, and dicts",
    "alias": "an alias in place of the class",
    "typed": "a typed class and its objects",
    "numpy": "own vectors as arrays, and arrays in results",
    "QUORUM": "this consistency level, for a class with three replicas",
    "ALL": "this consistency level, for a class with three replicas",
}
JOBS = ("iterate", "export", "import_objects", "update_objects", "delete_objects:all")
MISSES = (False, 0, [], [DRAFT], ["Waves"])
"""The results of calls that miss the first object."""

CAUSES = {
    "inactive": "is not active",
    "role": "forbidden action|the key lacks the permission read_collections",
    **dict.fromkeys(["viewer", "own"], "forbidden action"),
    "429": "too many requests",
    "503": "status code: 503",
    "restart": "connection refused",
    "shards": "resolve node name|a shard of \\w+ does not answer|status code: 500",
    "election": "failed to execute query",
    "starting": "404|could not find|index for|not found in schema|failed to get class|alias name|no graphql|Cannot query field",
}
"""What the error of a call must say under each fault that can make it raise."""

NOT_ABOUT_OBJECTS = {
    *("data_object.reference", "batch.wait_for_vector_indexing"),
    *("batch.configure", "batch.start", "batch.shutdown", "batch.snapshot", "batch.settings", "batch.shape"),
    *("batch.batch_size", "batch.creation_time", "batch.dynamic", "batch.consistency_level"),
    *("batch.timeout_retries", "batch.connection_error_retries", "batch.number_errors"),
    *(
        f"batch.{name}_{kind}"
        for name in ("empty", "is_empty", "num", "recommended_num", "failed")
        for kind in ("objects", "references")
    ),
    *("batch.pop_object", "batch.pop_reference"),
}


def cells_of(table):
    cells = {call: {} for call in CALLS}
    for part in table.strip().split("\n\n"):
        (_, *columns), *rows = map(str.split, part.splitlines())
        for call, *row in rows:
            cells[call] |= zip(columns, row, strict=True)
    return cells


CELLS = cells_of(TABLE)


@pytest.fixture(autouse=True)
def _waits_take_no_time(monkeypatch):
    sleep = asyncio.sleep
    monkeypatch.setattr(asyncio, "sleep", lambda _: sleep(0))
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "sleep", lambda _: None)
    monkeypatch.setattr("weaviate._server.shard_check._TRUSTED_SECONDS", 600)  # the same counts on a slow machine
    monkeypatch.setattr("weaviate._server.shard_check._LATE_SECONDS", 600)


@contextmanager
def connected(node, conditions, level, *, is_asyncio):
    config = weaviate.Config(vectors="numpy" if "numpy" in conditions else "list")
    connect, transport = (blocking_client, AsyncTransport(node)) if is_asyncio else (weaviate.Client, node)
    with connect(url=URL, transport=transport, additional_config=config) as client:
        typed = NoteOfTenant if node.tenant else Note
        name = ALIAS if "alias" in conditions else typed if "typed" in conditions else CLASS
        vector = np.array(VECTOR, np.float32) if "numpy" in conditions else None
        caller = Caller(client.with_options(tenant=node.tenant), name, vector, level, node.tenant)
        caller.batch.configure(callback=None, raise_on_error=True, consistency_level=level)
        yield caller


def cell_of(name, column, *, is_asyncio, leaves_at=None):
    """Make a call under the conditions of a column, check what it did, and return its cell."""
    call, conditions = CALLS[name], set(column.split("+"))
    (level,) = conditions & {"QUORUM", "ALL"} or [None]
    node = NodeWithFaults(conditions, has_replicas=bool(level), restarts_at=int(CELLS[name].get("plain", 1)))
    with connected(node, conditions, level, is_asyncio=is_asyncio) as caller:
        node.leaves_at = leaves_at
        node.begin(conditions)
        with warnings.catch_warnings(record=True, action="always") as warned:
            try:
                result = call.make(caller)
            except (WeaviateBaseError, ValueError) as error:
                result = error
    mark = "!" if isinstance(result, Exception) else "" if result == call.returns else "?"
    assert mark != "!" or any(re.search(CAUSES[each], str(result)) for each in conditions & CAUSES.keys()), column
    assert mark != "?" or result in MISSES, column
    assert node.objects() == (BEFORE if mark else call.stored_by(caller)), column
    if level and call.takes_level and mark != "!":
        check_level(node, level, column)
    if "429" in conditions:
        assert bool(node.embeddings) == needs_provider(name)
    return "P" if column == "429" and not needs_provider(name) else f"{len(node.asked)}{mark}{'w' if warned else ''}"


def check_level(node, level, column):
    """Check that each write has the level, and that a call without writes asks at least so many replicas."""
    if writes := [each for each in node.asked if each.is_write]:
        assert {each.level for each in writes} == {level}, column
    else:
        assert {each.level for each in node.asked} & {level, "ALL"}, column


def needs_provider(name):
    """Return True for a call that can search by a text, or that stores one."""
    return name.startswith("query.") or any(each.title == "Gulls" for each in CALLS[name].stores.values())


@pytest.mark.parametrize("is_asyncio", [False, True], ids=["blocking", "asyncio"])
@pytest.mark.parametrize("call", CALLS)
@pytest.mark.exhaustive
def test_a_call_under_each_condition(call, is_asyncio):
    expected = {column: cell for column, cell in CELLS[call].items() if cell != "C"}

    found = {column: cell_of(call, column, is_asyncio=is_asyncio) for column in expected}

    assert found == expected


def test_jobs_outlast_each_fault_and_do_with_an_applications_key():
    lasting = {"inactive", "role", "viewer"}
    rows = {call: row for call, row in CELLS.items() if call.partition(".")[2].startswith(JOBS)}

    given_up = [
        (call, column)
        for call, row in rows.items()
        for column, cell in row.items()
        if {"away", "leaves"}.isdisjoint(column.split("+"))  # the next test has these
        if cell.endswith("?") or ("!" in cell and lasting.isdisjoint(column.split("+")))
    ]

    assert given_up == []


@pytest.mark.parametrize("is_asyncio", [False, True], ids=["blocking", "asyncio"])
@pytest.mark.parametrize(
    "call", [call for call in CALLS if call.partition(".")[2].startswith((*JOBS, "delete_objects:exact"))]
)
@pytest.mark.exhaustive
def test_no_job_reports_success_for_a_part_whenever_a_shard_goes_away(call, is_asyncio):
    moments = range(1, int(CELLS[call]["shards"]) + 1)

    silent = [each for each in moments if "?" in cell_of(call, "shards", is_asyncio=is_asyncio, leaves_at=each)]

    # A plain iteration checks the shards from its 100th object on, as the manual says. test_lost_shards.py has that.
    assert silent == ([1] if call == "data_object.iterate" else [])


def test_reads_of_one_replica_need_no_leader():
    reads = ("data_object.exists", "data_object.get", "data_object.iterate", "data_object.export", "query.")
    rows = [row for call, row in CELLS.items() if call.startswith(reads)]

    assert [row["election"] for row in rows] == [row["plain"] for row in rows]


def test_each_public_call_has_a_row_and_each_condition_a_column():
    client = weaviate.Client(":memory:")
    resources = {name: getattr(client, name) for name in ("data_object", "batch", "query")}
    resources["reference"] = client.data_object.reference
    public = {f"{owner}.{name}" for owner, each in resources.items() for name in dir(type(each)) if name[0] != "_"}
    columns = {tuple(row) for row in CELLS.values()}

    assert public - NOT_ABOUT_OBJECTS == {call.partition(":")[0] for call in CELLS}, (
        "add the call to TABLE in this file and to tests/unit/conditions/calls.py, or to NOT_ABOUT_OBJECTS"
    )
    assert len(columns) == 1
    assert {each for column in columns.pop() for each in column.split("+")} == {*ARGUMENTS, *FAULTS}
