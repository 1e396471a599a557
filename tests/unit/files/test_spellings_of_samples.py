"""Our samples of files give the same objects for each spelling of a name in `columns=`, `rename=` and `uuid=`."""

import re
from pathlib import Path

import pandas as pd
import polars as pl
import pyarrow.parquet as pq
import pytest

import weaviate
from tests.releases import stored_books
from tests.releases.import_inputs import INPUTS, Input, outcome
from tests.unit.files.inputs import FORMS, written
from weaviate._core.definitions import omit
from weaviate.util import generate_uuid5

pytestmark = pytest.mark.stress

ROOT = Path(__file__).parents[3]
ARTICLES = ROOT / "examples/tour/articles.csv"
EXPORT = ROOT / "tests/releases/formats/export-1"


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def spellings(name):
    words = re.findall("[A-Z]?[a-z0-9]+", name)
    return [name, "_".join(words).lower(), " ".join(words).title(), "_".join(words).upper()]


def imported(sample, **options):
    given = Input(sample.source, **sample.options | options)
    given.properties = sample.properties
    with weaviate.Client(":memory:") as client:
        return outcome(client, given)


def options_with(name):
    return [{"columns": [name]}, {"rename": {name: "other"}}, {"uuid": name}]


@pytest.mark.parametrize(
    "title", [title for title, each in INPUTS.items() if each.options.keys().isdisjoint({"columns", "rename", "uuid"})]
)
def test_each_spelling_has_the_same_outcome_for_a_sample(title):
    sample = INPUTS[title]
    plain = imported(sample)
    if plain == "stops" or not plain["objects"]:
        return  # `test_programs.py` checks that outcome
    names = [name for name in plain["types"] if re.fullmatch("[a-z]+([A-Z][a-z]+)*", name)]
    name, *others = dict.fromkeys(spellings(max(names, key=lambda name: sum(map(str.isupper, name)))))

    expected = [imported(sample, **options) for options in options_with(name)]

    for other in others:
        assert [imported(sample, **options) for options in options_with(other)] == expected, other


@pytest.mark.parametrize("form", ["the file itself", *FORMS])
def test_the_articles_of_the_tour_give_the_same_objects_from_each_source(form):
    rows = pl.read_csv(ARTICLES).drop("vector").to_dicts()
    sample = Input(lambda: written(rows, form, Path()) if form in FORMS else ARTICLES, "title:text size:int")
    expected = {generate_uuid5(row["title"], "Book"): {"title": row["title"], "size": row["wordCount"]} for row in rows}

    for title, count in zip(spellings("title"), spellings("wordCount"), strict=True):
        found = imported(sample, uuid=title, columns=[title, count], rename={count: "size"})

        assert {each.pop("id"): omit(each, "vector") for each in found["objects"]} == expected, count


EXPORTED = {
    "csv": lambda: EXPORT / "books.csv",
    "xlsx": lambda: EXPORT / "books.xlsx",
    "jsonl": lambda: EXPORT / "books.jsonl",
    "parquet": lambda: EXPORT / "books.parquet",
    "dicts": lambda: pq.read_table(EXPORT / "books.parquet").to_pylist(),
    "pandas": lambda: pd.read_parquet(EXPORT / "books.parquet"),
    "polars": lambda: pl.read_parquet(EXPORT / "books.parquet"),
}


@pytest.mark.parametrize("form", EXPORTED)
def test_an_export_gives_the_same_objects_from_each_source(form):
    sample = Input(EXPORTED[form])
    expected = {
        uuid: {"title": values["title"]} | ({"sold": values["inPrint"]} if "inPrint" in values else {})
        for uuid, (values, _) in stored_books.BOOKS.items()
    }

    for key, title, flag in zip(spellings("id"), spellings("title"), spellings("inPrint"), strict=True):
        found = imported(sample, uuid=key, columns=[title, flag], rename={flag: "sold"})

        assert {each.pop("id"): omit(each, "vector") for each in found["objects"]} == expected, flag
