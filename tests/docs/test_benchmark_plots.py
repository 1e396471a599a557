"""Benchmarks record their tables, and the plots of the documentation show the recorded runs."""

import json
import re

import pytest

from benchmarks import harness, recorded_runs

pytestmark = pytest.mark.large_package

ROWS = [["import", "ours", "20.5"], ["import", "v4", "3000.25"], ["count", "ours", "1"]]


def test_a_recorded_table_is_drawn_with_the_names_of_the_clients(tmp_path, monkeypatch):
    monkeypatch.setenv("BENCH_RECORD", str(tmp_path / "run.json"))

    harness.print_table(["", "bytes"], [["message", "12"]], "sizes")
    harness.print_table(["", "client", "wall"], ROWS, "Weaviate 1.39.0")
    run = json.loads((tmp_path / "run.json").read_text())
    recorded_runs.draw(run, tmp_path / "run.svg")

    picture = (tmp_path / "run.svg").read_text()
    shown = ["import", "count", run["clients"]["v4"], "20.5 ms", "3,000 ms", "1.0 ms", "Weaviate 1.39.0", run["date"]]
    assert [text for text in shown if f">{text}" not in picture] == []
    assert run["machine"] in picture


def test_a_chart_shows_only_clients_that_were_measured_together(tmp_path):
    path = tmp_path / "run.json"
    header = ["", "client", "wall"]
    recorded_runs.add_table(path, "without GraphQL", header, [["count", "ours", "1"], ["count", "v4", "2"]])
    recorded_runs.add_table(path, "with GraphQL", header, [["count", "messages", "3"], ["count", "v3", "4"]])

    recorded_runs.draw(json.loads(path.read_text()), tmp_path / "run.svg")

    picture = (tmp_path / "run.svg").read_text()
    assert re.findall(r">([\d.]+) ms<", picture) == ["1.0", "2.0"]
    assert "with GraphQL" not in picture


def test_of_three_runs_each_work_keeps_the_one_with_the_median_ratio(tmp_path):
    def rows(work, ratio):
        return [[work, "ours", ratio], [work, "v4", f"the run with {ratio}"]]

    path = tmp_path / "run.json"
    for page, count, large_page in ("9.5", "1.0", "3"), ("10.5", "0.9", "1"), ("160", "1.1", "2"):
        recorded_runs.add_table(path, "sorts", ["", "client", "ratio"], rows("page", page) + rows("count", count))
        recorded_runs.add_table(path, "sorts", ["", "client", "ratio"], rows("large page", large_page))

    recorded_runs.keep_medians(path)

    small, large = json.loads(path.read_text())["tables"]
    assert small["rows"] == rows("page", "10.5") + rows("count", "1.0")
    assert large["rows"] == rows("large page", "2")


@pytest.mark.parametrize("path", sorted(recorded_runs.ROOT.glob("docs/images/benchmark-*.svg")), ids=lambda p: p.stem)
def test_the_plots_are_those_of_the_recorded_runs(path, tmp_path):
    run = json.loads((recorded_runs.ROOT / f"benchmarks/results/{path.stem.partition('-')[2]}.json").read_text())

    recorded_runs.draw(run, tmp_path / "run.svg")

    clip_id = re.compile(r"\bp[0-9a-f]{10}\b")  # a hash of floats, whose last digits depend on the version of numpy
    assert clip_id.sub("", (tmp_path / "run.svg").read_text()) == clip_id.sub("", path.read_text())


def test_the_costs_of_workarounds_are_those_of_the_recorded_run():
    run = json.loads((recorded_runs.ROOT / "benchmarks/results/repairs.json").read_text())
    page = (recorded_runs.ROOT / "benchmarks/README.md").read_text("utf-8")

    assert recorded_runs.with_costs(page.replace("| count of IsNull |", "| outdated |"), run) == page


def test_the_columns_of_the_costs_are_the_sizes_of_the_run():
    row = ["ascending", "1.1", "1", "wrong", "45.5", "2", "right"]
    run = {"tables": [{"title": "Weaviate 1.41.3 with 3,000 objects, CPU time of the server", "rows": [row]}]}

    page = recorded_runs.with_costs("<!-- costs: repairs -->\n\n| outdated |\n|---|\n", run)

    assert page.splitlines()[2:] == [
        "| query | 3,000 objects, as written | 3,000 objects, with workarounds | requests |",
        "|---|---|---|---|",
        "| ascending | 1.1 \\* | 45.5 | 2 |",
    ]


@pytest.mark.parametrize("path", ["docs/performance.md", "benchmarks/README.md"])
def test_the_tables_are_those_of_the_recorded_run(path):
    run = json.loads((recorded_runs.ROOT / "benchmarks/results/server.json").read_text())
    page = (recorded_runs.ROOT / path).read_text("utf-8")

    assert recorded_runs.with_figures(page, run) == page
    assert recorded_runs.with_figures(page.replace("| count |", "| outdated |", 1), run) == page


def test_the_ratios_of_pages_are_those_of_the_recorded_run():
    run = json.loads((recorded_runs.ROOT / "benchmarks/results/pages.json").read_text())
    page = (recorded_runs.ROOT / "benchmarks/README.md").read_text("utf-8")

    assert recorded_runs.with_pages(page.replace("| a sorted page |", "| outdated |", 1), run) == page


def test_a_wrong_answer_of_version_4_at_any_distance_is_marked():
    def table(answer):
        return {
            "rows": [["page", "ours", "3", "1.50", "1", "0.50", "right"], ["page", "v4", "2", "1", "2", "1", answer]]
        }

    run = {"tables": [table("wrong: 5 of 200 rows repeat"), table("right")]}

    page = recorded_runs.with_pages("<!-- ratios: pages -->\n\n| head |\n|---|\n", run)

    assert page.endswith("| page | 1.50 / 0.50 | 1.50 / 0.50 | wrong: 5 of 200 rows repeat |\n")


@pytest.mark.parametrize(
    ("name", "path", "row"),
    [
        ("hybrid", "benchmarks/README.md", "a page at depth 100"),
        ("distant", "benchmarks/README.md", "100 searches at once, 200 ms away"),
        ("sorts", "benchmarks/README.md", "300,000 objects, cheapest first"),
    ],
)
def test_the_times_are_those_of_the_recorded_run(name, path, row):
    run = json.loads((recorded_runs.ROOT / f"benchmarks/results/{name}.json").read_text())
    page = (recorded_runs.ROOT / path).read_text("utf-8")

    assert f"| {row} |" in page
    assert recorded_runs.with_times(page.replace(f"| {row} |", "| outdated |"), run, name) == page
