"""Each overload of `client.data_object` takes the arguments of its method, also those in `call_options.py`."""

import inspect
from typing import get_overloads

import pytest

from weaviate.batch import Batch
from weaviate.data import call_options
from weaviate.data.crud_data import DataObject
from weaviate.data.references import Reference

OVERLOADS = [
    pytest.param(method, overload, id=f"{name}-{number}")
    for name, method in inspect.getmembers(DataObject, inspect.isfunction)
    for number, overload in enumerate(get_overloads(method))
    if "options" in inspect.signature(overload).parameters
]
WRITTEN_OUT = [
    pytest.param(method, overload, id=f"{method.__qualname__}-{number}")
    for resource in (Batch, DataObject, Reference)
    for _, method in inspect.getmembers(resource, inspect.isfunction)
    for number, overload in enumerate(get_overloads(method))
    if overload.__annotations__.get("options") == method.__annotations__.get("options")
]
NOT_OFFERED = {
    "WriteOptions": {"class_name"},  # a typed object knows its class
    "ReadOptions": {"after", "limit", "offset", "sort"},  # `get` with a uuid reads one object
}


def options_of(overload):
    """Return the name of the type in `Unpack[...]`, and the annotation of each of its keys."""
    name = overload.__annotations__["options"].split("[")[1].removeprefix("call_options.").removesuffix("]")
    bases = reversed(getattr(call_options, name).__mro__)
    return name, {
        key: text.replace("_Class", "Any") for base in bases for key, text in inspect.get_annotations(base).items()
    }


@pytest.mark.parametrize(("method", "overload"), OVERLOADS)
def test_an_overload_takes_the_arguments_of_its_method(method, overload):
    name, options = options_of(overload)
    written_out = inspect.signature(overload).parameters.keys() - {"options"}

    expected = (
        inspect.signature(method).parameters.keys() - written_out - NOT_OFFERED.get(name.removeprefix("Tenant"), set())
    )

    assert options.keys() == expected


@pytest.mark.parametrize(("method", "overload"), OVERLOADS)
def test_an_option_has_the_type_of_its_argument(method, overload):
    _, options = options_of(overload)

    assert options == {key: method.__annotations__[key] for key in options}


@pytest.mark.parametrize(("method", "overload"), WRITTEN_OUT)
def test_an_overload_that_is_written_out_has_the_parameters_of_its_method(method, overload):
    real, own = inspect.signature(method).parameters, inspect.signature(overload).parameters
    known_to_an_object = {"class_name", "tenant"} - own.keys()

    assert list(own) == [name for name in real if name not in known_to_an_object]
    assert [name for name, item in own.items() if item.default not in (item.empty, ..., real[name].default)] == []


def test_every_type_of_options_is_compared():
    classes = inspect.getmembers(call_options, inspect.isclass)
    declared = {name for name, kind in classes if name[0] != "_" and kind.__module__ == call_options.__name__}

    assert {options_of(each.values[1])[0] for each in OVERLOADS} == declared - {"TypedDict"}
