"""What the generator reads from a schema: types, Python names, and the place of each mistake."""

import pytest
from weaviate_codegen import omissions
from weaviate_codegen.classes.schema import (
    attribute_name,
    check_introspection,
    chosen_names,
    forward_name,
    is_plain,
    read_schema,
)
from weaviate_codegen.errors import CodegenError

from tests.support.definitions import prop


def read(*properties, name="Thing", chosen=None, **settings):
    [item] = read_schema({"class": name, "properties": list(properties), **settings}, chosen or {})
    return item


def nested(name, *properties, **settings):
    return {"name": name, "dataType": ["object"], "nestedProperties": list(properties), **settings}


# Types


@pytest.mark.parametrize(("settings", "tokenization"), [({}, "word"), ({"tokenization": "field"}, "field")])
def test_a_text_has_its_tokenization(settings, tokenization):
    assert read(prop("code", "text", **settings)).properties[0].tokenization == tokenization


def test_only_properties_without_fields_are_selected_by_their_name_alone():
    types = {"a": "text", "b": "geoCoordinates", "c": "phoneNumber", "d": "Thing"}

    item = read(*(prop(name, data_type) for name, data_type in types.items()), nested("e", prop("x", "int")))

    assert [each.name for each in item.properties if is_plain(each)] == ["a"]


def test_only_a_vector_that_enables_them_has_multi_vectors():
    vectors = {
        "one": {},
        "off": {"vectorIndexConfig": {"multivector": {"enabled": False}}},
        "many": {"vectorIndexConfig": {"multivector": {"enabled": True}}},
    }

    assert read(vectorConfig=vectors).multi_vectors == ["many"]


def test_a_reference_to_a_class_that_the_schema_lacks_may_have_any_typed_object():
    assert read(prop("by", "Author")).properties[0].type == "Reference[wv.Model]"


def test_a_nested_object_keeps_its_description():
    assert read(nested("size", description="In  meters")).properties[0].description == "In meters"


def test_a_data_type_may_be_written_without_a_list():
    assert read({"name": "title", "dataType": "text"}).properties[0].type == "Text"


# Names


@pytest.mark.parametrize(
    ("owner", "names", "identifiers"),
    [
        ("Thing", ["page_size"], ["ThingPageSize"]),
        ("BOX_", ["size"], ["BOXSize"]),
        ("Thing", ["size", "size_"], ["ThingSize", "ThingSize_"]),
    ],
)
def test_each_nested_object_gets_a_class_name_of_its_own(owner, names, identifiers):
    chosen = {"Thing.size_": "other"} if "size_" in names else {}

    item = read(*map(nested, names), name=owner, chosen=chosen)

    assert [each.identifier for each in item.nested] == identifiers


def test_a_class_with_the_name_of_a_builtin_has_another_name_in_annotations():
    assert [forward_name("Warning"), forward_name("Article")] == ["_ClassWarning", "Article"]


def test_a_name_loses_only_the_underscores_at_its_start():
    assert attribute_name("__xAxis_") == "x_axis_"


@pytest.mark.parametrize(
    ("names", "chosen", "attributes"),
    [
        (["uRL"], {}, ["url"]),
        (["uRL"], {"Thing.uRL": "link"}, ["link"]),
        (["uRL", "url"], {}, ["u_rl", "url"]),
        (["iN", "iN_"], {}, ["in_", "i_n_"]),
        (["xAxis"], {}, ["x_axis"]),
    ],
    ids=["alone", "chosen", "taken", "taken by an acronym", "no acronym"],
)
def test_an_acronym_gets_its_better_name_only_if_that_is_free(names, chosen, attributes):
    item = read(*(prop(name, "text") for name in names), chosen=chosen)

    assert [each.attribute for each in item.properties] == attributes


def test_colliding_properties_are_both_named():
    with pytest.raises(CodegenError, match="the properties 'wordCount' and 'word_count' of Thing"):
        read(prop("wordCount", "int"), prop("word_count", "int"))


@pytest.mark.parametrize("option", ["title=name", "Thing.title=3d", "Thing.title", "Thing.title=a=b"])
def test_a_chosen_name_needs_a_property_and_an_identifier(option):
    with pytest.raises(CodegenError, match=r"expected Class\.property=NAME"):
        chosen_names([option])


# Mistakes


def with_properties(*properties):
    return {"classes": [{"class": "Thing", "properties": list(properties)}]}


@pytest.mark.parametrize(
    ("schema", "message", "where"),
    [
        ({"name": "Thing"}, "expected a schema", "/"),
        (["classes"], "expected a schema", "/"),
        ({"classes": 1}, "expected a list of objects", "/classes"),
        ({"classes": ["Thing"]}, "expected a list of objects", "/classes"),
        (with_properties("title"), "expected a list of objects", "/classes/0/properties"),
        (with_properties(prop("3d", "text")), "can't be the name", "/classes/0/properties/0"),
        (with_properties({"name": "a", "dataType": []}), "needs a dataType", "/classes/0/properties/0/dataType"),
        (
            with_properties(nested("a", prop("3d", "text"))),
            "can't be the name",
            "/classes/0/properties/0/nestedProperties/0",
        ),
        (
            with_properties({"name": "a", "dataType": ["text", "int"]}),
            "'text, int' is not supported",
            "/classes/0/properties/0/dataType",
        ),
        (
            with_properties({"name": "a", "dataType": ["object", "Thing"]}),
            "'object' is not supported",
            "/classes/0/properties/0/dataType",
        ),
    ],
)
def test_a_mistake_is_reported_with_its_place(schema, message, where):
    with pytest.raises(CodegenError, match=message) as caught:
        read_schema(schema, {})

    assert caught.value.where == where


def test_a_schema_without_a_usable_class_is_refused():
    with omissions.allowed(), pytest.raises(CodegenError, match="no class of the schema has a name"):
        read_schema({"classes": [{"class": "shop:Thing"}]}, {})


def test_an_object_without_a_supported_field_is_left_out_with_a_note():
    with omissions.allowed() as lines:
        item = read(nested("shape", prop("curve", "spline")), prop("title", "text"))

    assert [each.name for each in item.properties] == ["title"]
    assert lines[-1] == "Left out Thing.shape: none of its nested properties is supported"


def test_an_introspection_may_lack_its_envelope_but_not_its_types(tmp_path):
    bare = {"__schema": {"types": [{"name": "GetObjectsObj", "fields": [{"name": "Thing"}]}]}}

    with pytest.raises(CodegenError, match=r"these classes of the schema: Other \("):
        check_introspection(bare, [read(), read(name="Other")], tmp_path)
    with pytest.raises(CodegenError, match="expected the result of an introspection query"):
        check_introspection({"data": {}}, [read()], tmp_path)
