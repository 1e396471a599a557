"""A large module has a form that keeps pyright fast, and the generator warns if pyright will give up on it."""

import json
import re
import subprocess

import pytest
from weaviate_codegen.classes import module
from weaviate_codegen.cli import main

from benchmarks import type_check_programs
from tests.support.tools import generated_module, installed, load_module

plain_and_strict = pytest.mark.parametrize("options", [[], ["--strict"]], ids=["plain", "strict"])


def things(count, properties):
    return [
        {
            "class": f"Thing{number}",
            "properties": [{"name": f"text{each}", "dataType": ["text"]} for each in range(properties)],
        }
        for number in range(count)
    ]


def classes_after_imports(out):
    return set(re.findall(r"as wv  # noqa.*\s+class (\w+)", out.read_text()))


@pytest.fixture
def out(tmp_path):
    return tmp_path / "things.py"


@pytest.fixture
def generate(out):
    def generate(classes, *options):
        schema = out.with_suffix(".json")
        schema.write_text(json.dumps({"classes": classes}))
        return main(["classes", f"--schema={schema}", f"--out={out}", *options])

    return generate


@pytest.mark.parametrize("options", ["", "--strict", "--client", "--strict --client"])
def test_a_module_of_499_properties_has_nothing_of_the_form_for_large_modules(generate, out, options):
    classes = things(5, properties=100)
    classes[0]["properties"].pop()

    generate(classes, *options.split())

    for file in out.parent.glob("things.py*"):
        text = file.read_text()
        assert len(re.findall(r"(?m)^import typing\b", text)) == 1
        assert text.count("import classes as wv") == 1
        assert "typing.cast" not in text
    assert ("class _Results" in out.read_text()) == (options == "--strict")


@plain_and_strict
def test_a_module_of_500_properties_repeats_its_imports_and_works(generate, out, options, client):
    generate(things(5, properties=100), *options)
    thing = load_module(out).Thing4
    client.schema.ensure(thing)

    uuid = client.data_object.create(thing(text0="Tides"))
    (hit,) = client.query.get(thing, [thing.text0]).with_additional(thing.additional.id).do()

    assert (hit.text0, str(hit.additional.id)) == ("Tides", uuid)
    assert len(classes_after_imports(out)) == 2
    assert ("typing.cast" in out.read_text()) == ("--strict" in options)
    assert "_Results" not in out.read_text()  # these aliases would count toward pyright's size limit


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_repeated_imports_stay_in_place_if_a_class_is_added_before_them(generate, out):
    classes = things(60, properties=12)
    generate(classes[1:])
    before = classes_after_imports(out)

    generate(classes)

    assert len(before) == 3
    assert classes_after_imports(out) == before


@pytest.mark.stress
@pytest.mark.each_commit
@plain_and_strict
def test_check_accepts_a_large_module_in_either_form(generate, out, options, monkeypatch):
    classes = things(5, properties=100)
    with monkeypatch.context() as patch:
        patch.setattr(module, "_LARGE_MODULE", 1000)
        generate(classes, *options)
    assert not classes_after_imports(out)
    assert generate(classes, "--check") == 0

    generate(classes, *options)

    assert generate(classes, "--check") == 0


@pytest.mark.parametrize("rules", ["TC", "RUF100"])
def test_a_large_strict_module_passes_ruff_with_and_without_its_rule_for_casts(generate, out, rules):
    generate(things(5, properties=100), "--strict")

    command = [installed("ruff"), "check", "--isolated", "--no-cache", f"--select={rules}", out]
    done = subprocess.run(command, capture_output=True, text=True, check=False)

    assert done.returncode == 0, done.stdout


def wide_classes(count):
    return things(count, properties=100)


def linked_classes(count):
    return type_check_programs.schema(count)["classes"]


@pytest.mark.stress
@pytest.mark.parametrize(("classes", "options", "most"), [(wide_classes, [], 96), (linked_classes, ["--strict"], 357)])
def test_it_warns_from_the_first_class_that_is_too_much_for_pyright(generate, out, capsys, classes, options, most):
    """With `most` classes, pyright 1.1.414 reports `Thing0(titel="a")`. With one more, it accepts that."""
    generate(classes(most), *options)
    assert "warning" not in capsys.readouterr().err
    out.unlink()

    assert generate(classes(most + 1), *options) == 0

    _, warning = capsys.readouterr().err.splitlines()
    assert warning.startswith(f"warning: {out} is 1% too large for pyright")
    assert "Split the schema" in warning


@pytest.mark.stress
def test_a_module_with_a_stub_gets_no_warning_about_its_size(generate, capsys):
    assert generate(wide_classes(97), "--client") == 0

    assert "warning" not in capsys.readouterr().err


def test_the_client_of_one_module_takes_the_classes_of_another_part_of_the_schema(tmp_path):
    first_class, second_class = things(2, properties=1)
    first = generated_module(tmp_path / "first_part.py", first_class, "--strict")
    second = generated_module(tmp_path / "second_part.py", second_class, "--strict")

    with first.TypedClient(":memory:") as client:
        client.schema.ensure(second)
        client.data_object.create(second.Thing1(text0="Tides"))

        assert [hit.text0 for hit in client.query.get(second.Thing1).do()] == ["Tides"]
