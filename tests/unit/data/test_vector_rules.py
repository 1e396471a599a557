"""What the client expects a server to do to the vectors of a patched object, and what it sends instead."""

import pytest

from tests.support.definitions import prop, typed
from weaviate._core.definitions import UNNAMED
from weaviate._write.vector_rules import VectorRules

MODULE = "text2vec-openai"
SKIPPED = {"moduleConfig": {MODULE: {"skip": True}}}
PROPERTIES = [
    *typed(title="text", note="text", tags="text[]", likes="int", day="date", photo="blob"),
    prop("code", "text", tokenization="trigram"),
    prop("status", "text", **SKIPPED),
    prop("scan", "blob", **SKIPPED),
    prop("seen", "date", **SKIPPED),
]
"""A class lacks the property `new`, which auto-schema would add."""

DAY = "2026-05-01T00:00:00Z"
OLD, NEW = (1, 39, 0), (1, 39, 8)
TENANT = {"tenant": "anna"}


def unnamed(class_name="Memo", never_blank=(), **settings):
    vector = {"vectorizer": MODULE, "moduleConfig": {MODULE: {"vectorizeClassName": False} | settings}}
    return VectorRules(class_name, {"class": class_name, "properties": PROPERTIES, **vector}, never_blank)


def named(embeds_class_name=False, **sources):
    vectors = {
        name: {
            "vectorizer": {MODULE: {"vectorizeClassName": embeds_class_name, "properties": listed}},
            "vectorIndexType": "hnsw",
        }
        for name, listed in sources.items()
    }
    return VectorRules("Memo", {"class": "Memo", "properties": PROPERTIES, "vectorConfig": vectors})


def two_vectors():
    return named(head=["title"], body=["note"])


def with_other_sources():
    return named(all=["title", "likes", "day", "new"])


def holding(values, **rest):
    """Return a patch, or a stored object."""
    return {"class": "Memo", "properties": values, **rest}


# What the vectors are made of


def test_a_centroid_of_references_is_not_computed_from_values():
    rules = VectorRules("Memo", {"class": "Memo", "properties": PROPERTIES, "vectorizer": "ref2vec-centroid"})

    assert rules.computed_from({"title": "tides"}) == set()


@pytest.mark.parametrize(
    ("values", "is_source"),
    [
        ({"new": "tides"}, True),
        ({"new": ["tides"]}, True),
        ({"new": None}, True),
        ({"new": 3}, False),
        ({"day": DAY}, False),
        ({"status": "read"}, False),
    ],
)
def test_a_vector_that_lists_no_sources_has_all_texts_that_are_not_skipped(values, is_source):
    assert unnamed().computed_from(values) == ({UNNAMED} if is_source else set())


def test_the_fields_of_a_multimodal_vector_are_its_only_sources():
    rules = unnamed(imageFields=["photo"], textFields=None)

    assert [rules.computed_from({name: "x"}) for name in ("photo", "title")] == [{UNNAMED}, set()]


def test_the_vector_named_default_is_also_the_unnamed_one():
    assert named(default=["title"]).computed_from({"title": "tides"}) == {"default", UNNAMED}


@pytest.mark.parametrize(
    ("values", "changes"),
    [
        ({"title": "waves"}, True),
        ({"title": None}, True),
        ({"note": "salary"}, True),
        ({"title": "tides"}, False),
        ({"likes": 2}, False),
        ({"note": None}, False),
        ({"tags": None}, False),
    ],
)
def test_a_source_changes_unless_it_is_equal_or_was_empty_before_its_removal(values, changes):
    stored = holding({"title": "tides", "note": "", "tags": [], "likes": 1})

    assert bool(unnamed().outdated(values, stored)) is changes


# What a server does with the plain patch


@pytest.mark.parametrize(
    ("rules", "patch", "left"),
    [
        (with_other_sources(), holding({"title": "x"}, vector=[1.0]), set()),
        (two_vectors(), holding({"title": "x"}, vector=[1.0]), {"head", "body"}),
        (two_vectors(), holding({}, vectors={"head": [1.0]}), {"body"}),
        (two_vectors(), holding({}), set()),
    ],
    ids=["the only vector", "one of two", "only a vector", "nothing"],
)
def test_the_vectors_that_a_patch_leaves_to_the_server(rules, patch, left):
    assert rules.left_to_server(patch) == left


def test_a_removed_number_is_no_kept_text():
    assert not with_other_sources().keeps_removed_text(holding({"likes": None}))


@pytest.mark.parametrize(
    ("rules", "patch", "emptied"),
    [
        (two_vectors(), holding({"title": ""}), ["head"]),
        (two_vectors(), holding({"title": None}), []),
        (two_vectors(), holding({"title": "x"}), []),
        (two_vectors(), holding({"title": ""}, vectors={"head": [1.0]}), []),
        (named(head=["title"], count=["likes"]), holding({"likes": 0}), []),
        (named(embeds_class_name=True, head=["title"], body=["note"]), holding({"title": ""}), []),
    ],
    ids=["empty", "removed", "one letter", "own vector", "zero", "class name"],
)
def test_the_server_deletes_a_vector_only_if_nothing_is_left_to_embed(rules, patch, emptied):
    assert rules.emptied_vectors(patch) == emptied


@pytest.mark.parametrize(
    ("rules", "patch", "release", "is_sure"),
    [
        (two_vectors(), holding({"title": "tides"}), (1, 39), True),
        (two_vectors(), holding({"title": "x"}), (1, 24), True),
        (with_other_sources(), holding({"likes": 2}), (1, 24), False),
        (with_other_sources(), holding({"day": DAY}), (1, 24), False),
        (with_other_sources(), holding({"new": 2}), (1, 24), False),
        (two_vectors(), holding({"title": None}, **TENANT), (1, 24), False),
        (two_vectors(), holding({"title": None}, **TENANT), (1, 30), True),
        (two_vectors(), holding({"title": None}, **TENANT), NEW, False),
        (two_vectors(), holding({"title": "x", "note": None}), (1, 37, 14), True),
        (two_vectors(), holding({"title": "x", "note": None}), (1, 37, 15), False),
    ],
)
def test_whether_a_server_is_sure_to_embed_each_changed_source(rules, patch, release, is_sure):
    assert rules.embeds_again(patch, holding({"title": "tides", "note": "salary"}), release) is is_sure


@pytest.mark.parametrize(
    ("rules", "patch", "needless"),
    [
        (two_vectors(), holding({"title": "x"}), ["body"]),
        (two_vectors(), holding({"new": "x"}), ["body", "head"]),
        (two_vectors(), holding({"title": None}), []),
        (two_vectors(), holding({"day": DAY}), []),
        (two_vectors(), holding({"new": 3}), []),
        (two_vectors(), holding({"title": "tides"}), ["body"]),
        (unnamed(), holding({"status": "read"}), []),
        (unnamed(textFields=["title"]), holding({"note": "x"}), [UNNAMED]),
        (unnamed(), holding({}, **TENANT), [UNNAMED]),
        (unnamed(), holding({"photo": "aGk="}, **TENANT), []),
        (unnamed(), holding({"title": "tides"}), []),
        (unnamed(), holding({"title": "tides"}, **TENANT), [UNNAMED]),
        (unnamed(), holding({"title": "x"}, **TENANT), []),
        (two_vectors(), holding({"title": "tides", "note": "x"}), ["head"]),
        (unnamed(), holding({"photo": None}, **TENANT), [UNNAMED]),
        (unnamed(), holding({"scan": "aGk="}, **TENANT), [UNNAMED]),
        (named(head=["title"]), holding({"likes": 1}, vector=[1.0], **TENANT), []),
    ],
)
def test_the_vectors_that_a_server_computes_although_the_patch_changes_none_of_their_sources(rules, patch, needless):
    assert rules.needless_vectors(patch, holding({"title": "tides"}), OLD) == needless
    assert {*rules.needless_vectors(patch, None, OLD)} >= {*needless}


def of_module(module, **settings):
    vector = {"vectorizer": module, "moduleConfig": {module: {"vectorizeClassName": False} | settings}}
    return VectorRules("Memo", {"class": "Memo", "properties": PROPERTIES, **vector})


@pytest.mark.parametrize("release", [NEW, (1, 99, 0), ()])
@pytest.mark.parametrize(
    ("rules", "needless"),
    [
        (unnamed(), []),
        (two_vectors(), []),
        (named(all=[]), []),
        (of_module("multi2vec-clip", textFields=["title"]), []),
        (of_module("multi2vec-bind", textFields=["title"]), [UNNAMED]),
    ],
)
def test_a_current_server_computes_only_a_vector_of_one_module_needlessly(rules, needless, release):
    assert rules.needless_vectors(holding({"status": "read"}, **TENANT), None, release) == needless


@pytest.mark.parametrize(
    ("rules", "release", "textless"),
    [
        (unnamed(), OLD, {UNNAMED}),
        (unnamed(), (), {UNNAMED}),
        (unnamed(), (1, 33), {UNNAMED}),
        (unnamed(), (1, 32, 9), set()),
        (unnamed(vectorizeClassName=True), OLD, set()),
        (of_module("multi2vec-clip"), OLD, set()),
    ],
    ids=[
        "no text",
        "unknown version",
        "the first server that skips empty texts",
        "a server that embeds empty texts",
        "the class name",
        "a model that embeds empty texts",
    ],
)
def test_the_vectors_that_an_empty_text_leaves_with_nothing_to_embed(rules, release, textless):
    assert rules.textless_vectors(holding({"title": ""}), holding({"title": "tides"}), release) == textless


@pytest.mark.parametrize(
    ("rules", "patch", "release", "ignored"),
    [
        (with_other_sources(), holding({"likes": 2, "new": 3, "title": "x"}), OLD, ["likes", "new"]),
        (with_other_sources(), holding({"likes": 2}, **TENANT), OLD, []),
        (with_other_sources(), holding({"likes": 2}), NEW, []),
        (with_other_sources(), holding({"likes": None}, **TENANT), NEW, ["likes"]),
        (with_other_sources(), holding({"likes": 2}), (1, 32, 9), []),
        (with_other_sources(), holding({"likes": 2}), (1, 33, 0), ["likes"]),
        (with_other_sources(), holding({"likes": None}), (), ["likes"]),
        (unnamed(imageFields=["photo"]), holding({"photo": None}), (1, 30, 23), ["photo"]),
        (two_vectors(), holding({"likes": None}), OLD, []),
        (unnamed(imageFields=["photo"]), holding({"photo": "aGk="}), OLD, []),
    ],
)
def test_the_sources_whose_change_a_server_ignores(rules, patch, release, ignored):
    assert rules.ignored_sources(patch, release) == ignored


# What the client sends instead


@pytest.mark.parametrize(
    ("rules", "patch", "is_needed"),
    [
        (unnamed(), holding({"title": "x"}, **TENANT), True),
        (two_vectors(), holding({"day": DAY}), False),
        (two_vectors(), holding({"new": 3}), False),
    ],
)
def test_an_object_is_read_first_only_if_the_plain_patch_can_harm_a_vector(rules, patch, is_needed):
    assert rules.needs_workaround(patch, OLD) is is_needed


def test_the_other_vector_is_sent_back_with_a_placeholder():
    plan = two_vectors().plan(holding({"title": None}), holding({"title": "tides", "note": "salary"}), OLD)

    assert (plan.kept, plan.sent_back) == ({"body"}, {"body"})


@pytest.mark.parametrize(
    ("rules", "removed", "staying", "placeholders"),
    [
        (unnamed(), {"title": "tides"}, {"note": "salary"}, {"title": ""}),
        (unnamed(never_blank=["title"]), {"title": "tides"}, {"note": "x"}, {"title": "\N{ZERO WIDTH SPACE}"}),
        (unnamed(), {"title": "tides"}, {"new": 3}, {"title": "Memo"}),
        (unnamed(), {"tags": ["sea"]}, {}, {"tags": ["Memo"]}),
        (unnamed(vectorizeClassName=True), {"title": "tides"}, {}, {"title": ""}),
        (unnamed("Ab"), {"code": "tides"}, {}, {"code": "AbAbAb"}),
        (unnamed("Ab"), {"title": "tides"}, {}, {"title": "Ab"}),
        (unnamed("Abc"), {"code": "tides"}, {}, {"code": "Abc"}),
        (
            named(head=["title", "note"], body=["code"]),
            {"title": "tides", "code": "sea"},
            {"note": "salary"},
            {"title": "", "code": "Memo"},
        ),
        (unnamed(), {"status": "read"}, {"title": "tides"}, {}),
        (with_other_sources(), {"likes": 1, "new": "x"}, {"title": "tides"}, {}),
    ],
)
def test_the_placeholders_of_removed_values(rules, removed, staying, placeholders):
    plan = rules.plan(holding(dict.fromkeys(removed)), holding(removed | staying), OLD)

    assert plan.placeholders == placeholders


@pytest.mark.parametrize(
    ("values", "kept", "of_other_writer", "raced"),
    [
        ({"title": "waves"}, (), {"likes": 2}, {UNNAMED}),
        ({"title": "tides"}, {UNNAMED}, {"likes": 2}, set()),
        ({"status": "read"}, (), {"likes": 2}, set()),
        ({"status": "read"}, {UNNAMED}, {"new": 3}, set()),
    ],
)
def test_an_unchanged_vector_is_raced_only_if_a_write_should_have_changed_it(values, kept, of_other_writer, raced):
    before = holding({"title": "tides"}, vector=[1.0])
    after = holding({"title": "tides"} | values | of_other_writer, vector=[1.0])

    assert unnamed().raced_vectors(values, kept, before, after) == raced
