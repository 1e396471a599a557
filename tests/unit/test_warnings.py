"""Warnings: codes, categories, the line they are reported at, and no effect on the standard library's module."""

import re
import subprocess
import sys
import warnings

import pytest

import weaviate
from tests.support.paths import ROOT
from tests.support.tools import generated_module, run_python
from weaviate._core import server_faults
from weaviate.warnings import WeaviateWarning, _Warnings

CODED = [
    ("Auth001", UserWarning, _Warnings.auth_with_anon_weaviate, ()),
    ("Auth002", UserWarning, _Warnings.auth_no_refresh_token, (300,)),
    ("Auth003", UserWarning, _Warnings.auth_negative_expiration_time, (-1,)),
    ("Auth004", UserWarning, _Warnings.auth_header_and_auth_secret, ()),
    ("Auth005", UserWarning, _Warnings.auth_cannot_parse_oidc_config, ("http://weaviate.test/x",)),
    ("Con001", UserWarning, _Warnings.token_refresh_failed, (ValueError("no answer"),)),
    ("Dep002", DeprecationWarning, _Warnings.manual_batching, ()),
    ("Dep003", DeprecationWarning, _Warnings.weaviate_too_old_for_openai, ("1.17.2",)),
]
UNCODED = [
    (DeprecationWarning, _Warnings.class_name_missing, ("class_name",)),
    (DeprecationWarning, _Warnings.beacon_without_class, ("weaviate://localhost/1",)),
    (RuntimeWarning, _Warnings.batch_restarted, ()),
    (RuntimeWarning, _Warnings.weaviate_client_installed, ("3.26.7",)),
]


@pytest.mark.parametrize(("code", "category", "warn", "arguments"), CODED, ids=[code for code, *_ in CODED])
def test_a_code_is_the_beginning_of_its_warning(code, category, warn, arguments):
    with pytest.warns(category, match=f"^{code}: ") as caught:
        warn(*arguments)

    assert len(caught) == 1
    assert all(str(argument) in str(caught[0].message) for argument in arguments)


@pytest.mark.parametrize(("category", "warn", "arguments"), UNCODED, ids=str)
def test_warnings_without_a_code(category, warn, arguments):
    with pytest.warns(category) as caught:
        warn(*arguments)

    assert len(caught) == 1
    assert all(argument in str(caught[0].message) for argument in arguments)


def test_a_warning_points_at_the_line_outside_the_package_however_deep_it_arose():
    inside = {"__name__": "weaviate.somewhere.deep", "warn": _Warnings.manual_batching}
    exec("def first():\n    second()\ndef second():\n    warn()", inside)

    with pytest.warns(DeprecationWarning) as caught:
        inside["first"]()

    assert caught[0].filename == __file__


def test_a_package_with_a_similar_name_is_outside():
    outside = {"__name__": "weaviate_tools", "warn": _Warnings.manual_batching}
    exec(compile("def use():\n    warn()", "weaviate_tools.py", "exec"), outside)

    with pytest.warns(DeprecationWarning) as caught:
        outside["use"]()

    assert caught[0].filename == "weaviate_tools.py"


def test_a_warning_without_any_line_outside_is_given_all_the_same():
    script = "import weaviate.warnings as w; globals()['__name__'] = 'weaviate.x'; w._Warnings.manual_batching()"

    finished = run_python("-W", "always", "-c", script, check=True)

    assert "Dep002" in finished.stderr


def test_python_remembers_only_the_latest_texts_that_name_a_value():
    program = {"warn": _Warnings.date_out_of_range, "warnings": warnings}
    code = "for value in [*range(500), 499, 400]: warnings.warn('its own'); warn('origin', value)"

    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("default")
        exec(code, program)

    assert [each.category for each in caught] == [UserWarning, *[WeaviateWarning] * 500]
    assert sum(key[1] is WeaviateWarning for key in program["__warningregistry__"]) == 100


def test_a_warning_shows_only_the_start_of_a_long_value():
    with pytest.warns(DeprecationWarning, match="The beacon 'xxx") as caught:
        _Warnings.beacon_without_class("x" * 100_000)

    assert len(str(caught[0].message)) < 300


def test_importing_changes_no_filters_and_hides_no_module():
    script = """
import warnings
filters, formatted, shown = list(warnings.filters), warnings.formatwarning, warnings.showwarning
import weaviate, weaviate.client, weaviate.warnings
from weaviate import warnings as ours
assert list(warnings.filters) == filters
assert (warnings.formatwarning, warnings.showwarning) == (formatted, shown)
assert weaviate.warnings is ours is not warnings
assert hasattr(weaviate.warnings, "_Warnings")
"""
    subprocess.run([sys.executable, "-c", script], check=True)


def test_a_filter_of_the_program_silences_one_code():
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        warnings.filterwarnings("ignore", "Auth001")
        _Warnings.auth_with_anon_weaviate()
        _Warnings.manual_batching()

    assert [str(warning.message)[:6] for warning in caught] == ["Dep002"]


def test_only_deprecations_and_the_warnings_of_v3_lack_our_category():
    templates = [value for name, value in vars(_Warnings).items() if not name.startswith("_")]
    of_v3 = [_Warnings.batch_restarted, *(warn for _, _, warn, _ in CODED)]

    others = [each for each in templates if not issubclass(each.category, (WeaviateWarning, DeprecationWarning))]

    assert [each.text for each in others if each not in of_v3] == []


@pytest.mark.stress
@pytest.mark.each_commit
def test_no_module_warns_past_the_function_that_sets_the_category():
    direct_call = re.compile(r"\bwarnings\.warn(_explicit)?\(|from warnings import .*\bwarn\b")

    modules = [path for path in ROOT.glob("weaviate/**/*.py") if direct_call.search(path.read_text("utf-8"))]

    assert modules == [ROOT / "weaviate" / "warnings.py"]


def test_as_an_error_our_category_stops_a_write_before_it_adds_a_property(tmp_path):
    definition = {"class": "Order", "properties": [{"name": "note", "dataType": ["text"]}]}
    shop = generated_module(tmp_path / "warned_shop.py", definition)

    with weaviate.Client(":memory:") as client, warnings.catch_warnings(action="ignore"):
        warnings.simplefilter("error", WeaviateWarning)
        client.schema.ensure(shop)

        with pytest.raises(WeaviateWarning, match="no property 'noet'"):
            client.data_object.create({"noet": "fragile"}, shop.Order)

        assert client.query.get(shop.Order).count() == 0


def test_advice_to_delete_ends_with_the_last_version_that_had_the_bug():
    with pytest.warns(WeaviateWarning, match=r"^Weaviate misses objects.* IsNull\. This bug was last seen on"):
        server_faults.UNDERSCORE_NAME.warn("title")


def test_a_bug_with_a_known_fix_names_no_last_version():
    faults = [each for each in vars(server_faults).values() if isinstance(each, server_faults.Fault)]

    assert [each for each in faults if each.fixed and each.is_costly] == []
