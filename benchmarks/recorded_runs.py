"""Recorded runs: `scripts/bench --record` writes the tables of a benchmark to a JSON file, `--plot` draws them.

A file has the date, the machine and the versions of the run. Only tables with a row for each client are drawn. `--plot`
also writes the figures into the tables of `docs/performance.md` and `benchmarks/README.md`, and into the
summary of speed in `README.md`.
"""

import json
import os
import platform
import re
import sys
from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[1]

GRAY = "#767c84"
"""The color of texts, which is readable on white and on black."""
COLORS = ("#2f7de1", "#d9822b", "#8e6bbf", "#3d9970")

SUMMARY = {
    "import of 20,000 objects": "an import of 20,000 objects",
    "1,000 rows": "a query for 1,000 rows",
    "10 rows": "a query for 10 rows",
    "count": "a count",
    "500 searches, 50 in flight": "500 searches, 50 at a time",
    "30,000 objects, cheapest first, filtered, offset 2,000": "a filtered, ascending page at offset 2,000",
    "a delete by a filter": "a new client's delete by a filter",
    "a sync of 5,000 rows, 1% changed": "a sync of 5,000 rows, 1% changed",
    "an import of 12 keyed rows": "a new client's import of 12 rows by key",
}
"""The calls that the README shows, with their names there. They include those in which we trail the most."""


def add_table(path: Path, title: str, header: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
    """Add a table to the file of a run."""
    run: dict[str, Any] = json.loads(path.read_text()) if path.exists() else {**_circumstances(), "tables": []}
    run["tables"].append({"title": title, "header": header, "rows": rows})
    path.write_text(json.dumps(run, indent=2) + "\n")


def keep_medians(path: Path) -> None:
    """Reduce a file with repeated runs to one. Each work keeps the run with our median ratio of wall times.

    The figures of a work then still come from one run, in which the clients took turns.
    """
    run: dict[str, Any] = json.loads(path.read_text())
    repeats: dict[tuple[str, str], list[dict[str, Any]]] = {}
    for table in run["tables"]:
        repeats.setdefault((table["title"], table["rows"][0][0]), []).append(table)
    run["tables"] = [tables[0] | {"rows": _median_rows(tables), "runs": len(tables)} for tables in repeats.values()]
    path.write_text(json.dumps(run, indent=2) + "\n")


def _median_rows(tables: Sequence[dict[str, Any]]) -> list[list[str]]:
    """Return the rows of the median run of each work. The first row of a work is ours."""
    ratio = tables[0]["header"].index("ratio")
    rows: list[list[str]] = []
    for work in dict.fromkeys(row[0] for row in tables[0]["rows"]):
        runs = [[row for row in table["rows"] if row[0] == work] for table in tables]
        runs.sort(key=lambda each: float(each[0][ratio]))
        rows += runs[len(runs) // 2]
    return rows


def _circumstances() -> dict[str, Any]:
    from weaviate import __version__

    cpu = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text()) if sys.platform == "linux" else None
    clients = {"ours": f"weaviate-typed {__version__}"}
    for client in ("v3", "v4"):
        pins = (ROOT / "scripts" / "requirements" / f"{client}.txt").read_text()
        clients[client] = f"weaviate-client {pins.partition('weaviate-client==')[2].split()[0]}"
    return {
        "date": datetime.now(UTC).date().isoformat(),
        "machine": f"{cpu[1] if cpu else platform.machine()}, {os.cpu_count()} cores",
        "python": platform.python_version(),
        "clients": clients,
    }


def draw(run: dict[str, Any], picture: Path) -> None:
    """Draw the tables that have our wall times: a chart for each work, with a bar for each client."""
    import matplotlib as mpl
    from matplotlib import pyplot as plt

    mpl.rcParams |= {"svg.fonttype": "none", "svg.hashsalt": "", "text.color": GRAY, "font.family": "sans-serif"}
    tables = [table for table in run["tables"] if _has_our_times(table)]
    charts: dict[str, dict[str, float]] = {}
    for table in tables:
        client, wall = table["header"].index("client"), table["header"].index("wall")
        rows = [row for row in table["rows"] if row[client] in run["clients"]]  # others are variants of ours
        for row in rows:
            charts.setdefault(row[0] + _distance(table), {})[run["clients"][row[client]]] = float(row[wall])
    if not charts:
        return
    height = sum(0.28 * len(times) + 0.42 for times in charts.values())
    figure, axes = plt.subplots(len(charts), squeeze=False, figsize=(9, height))
    colors = dict(zip(dict.fromkeys(name for times in charts.values() for name in times), COLORS, strict=False))
    for axis, (work, times) in zip(axes.flat, charts.items(), strict=True):
        bars = axis.barh(list(times), list(times.values()), color=[colors[name] for name in times])
        axis.bar_label(bars, [f"{value:,.{value < 100:d}f} ms" for value in times.values()], padding=4)
        axis.set_title(work, loc="left", fontweight="bold")
        axis.invert_yaxis()
        axis.set_xlim(0, 1.15 * max(times.values()))
        axis.xaxis.set_visible(False)
        axis.spines[:].set_visible(False)
        axis.tick_params(left=False, labelcolor=GRAY)
    titles = "\n".join(table["title"] for table in tables)
    figure.text(0, 0, f"{titles}\n{run['date']}, {run['machine']}, Python {run['python']}", fontsize="small", va="top")
    figure.tight_layout()
    picture.parent.mkdir(exist_ok=True)
    figure.savefig(picture, transparent=True, bbox_inches="tight", metadata={"Date": None})
    plt.close(figure)


def _has_our_times(table: dict[str, Any]) -> bool:
    """Return True if a table has wall times of our default client. Times from another table can't be compared."""
    header: list[str] = table["header"]
    return {"client", "wall"} <= set(header) and any(row[header.index("client")] == "ours" for row in table["rows"])


def with_figures(page: str, run: dict[str, Any]) -> str:
    """Return a page with the ratios of a run in each table that follows `<!-- recorded: PART OF ITS TITLE -->`."""

    def table(match: re.Match[str]) -> str:
        (rows,) = (each["rows"] for each in run["tables"] if match["title"] in each["title"])
        cells: dict[str, list[str]] = {}
        for work, _, _, wall, _, cpu in rows:
            cells.setdefault(work, []).append(f"{wall} / {cpu}")
        return match["head"] + "".join(f"| {work} | {' | '.join(ratios[:-1])} |\n" for work, ratios in cells.items())

    return re.sub(r"(?P<head><!-- recorded: (?P<title>.*) -->\n\n.*\n.*\n)(?:\|.*\n)*", table, page)


def with_costs(page: str, run: dict[str, Any]) -> str:
    """Return a page with the costs of workarounds at each size, in the table after `<!-- costs: repairs -->`."""
    cells: dict[str, list[str]] = {}
    requests: dict[str, str] = {}
    columns: list[str] = []
    for table in (each for each in run["tables"] if "CPU" in each["title"]):
        (size,) = re.findall(r"[\d,]+ objects", table["title"])
        columns += f"{size}, as written", f"{size}, with workarounds"
        for name, plain, _, plain_answer, repaired, count, answer in table["rows"]:
            cells.setdefault(name, []).extend([_starred(plain, plain_answer), _starred(repaired, answer)])
            requests[name] = count
    rows = "".join(f"| {name} | {' | '.join(costs)} | {requests[name]} |\n" for name, costs in cells.items())
    head = f"| query | {' | '.join(columns)} | requests |\n{'|---' * (len(columns) + 2)}|\n"
    return re.sub(r"(<!-- costs: repairs -->\n\n)(?:\|.*\n)*", lambda match: match[1] + head + rows, page)


def with_pages(page: str, run: dict[str, Any]) -> str:
    """Return a page with our ratios for pages at each distance, in the table after `<!-- ratios: pages -->`.

    The last column says whether version 4 answered correctly.
    """
    cells: dict[str, list[str]] = {}
    their_answers: dict[str, str] = {}
    for table in run["tables"]:
        for work, client, _, wall, _, cpu, answer in table["rows"]:
            if client == "ours":
                cells.setdefault(work, []).append(f"{wall} / {cpu}")
            elif their_answers.get(work, "right") == "right":
                their_answers[work] = answer
    rows = "".join(f"| {work} | {' | '.join(ratios)} | {their_answers[work]} |\n" for work, ratios in cells.items())
    return re.sub(r"(<!-- ratios: pages -->\n\n.*\n.*\n)(?:\|.*\n)*", lambda match: match[1] + rows, page)


def with_times(page: str, run: dict[str, Any], name: str) -> str:
    """Return a page with the times of a benchmark, in the table after `<!-- times: NAME -->`."""
    cells: dict[str, list[str]] = {}
    for table in run["tables"]:
        for work, _, wall, _, cpu, _ in table["rows"]:
            cells.setdefault(work + _distance(table), []).append(f"{float(wall):,.1f} / {float(cpu):,.1f}")
    rows = "".join(f"| {work} | {' | '.join(times)} |\n" for work, times in cells.items())
    return re.sub(rf"(<!-- times: {name} -->\n\n.*\n.*\n)(?:\|.*\n)*", lambda match: match[1] + rows, page)


def with_summary(readme: str, runs: dict[str, dict[str, Any]], benchmarks_page: str) -> str:
    """Return the README with our ratios of wall times in its table of speed. That page can have no marker."""
    near, far, *_ = runs["server"]["tables"]
    same_machine = _our_ratios([near, *runs["sorts"]["tables"]]) | _ratios_of_round_trips(benchmarks_page, 0)
    distant = _our_ratios([far]) | _ratios_of_round_trips(benchmarks_page, 2)
    rows = ""
    for work, name in SUMMARY.items():
        if work not in same_machine | distant:
            raise ValueError(f"no recorded run has {work!r}, which the README shows")
        rows += f"| {name} | {same_machine.get(work, 'not measured')} | {distant.get(work, 'not measured')} |\n"
    head = r"\| call \| on the same machine \| 20 ms away \|\n.*\n"
    return re.sub(rf"({head})(?:\|.*\n)*", lambda match: match[1] + rows, readme)


def _our_ratios(tables: Sequence[dict[str, Any]]) -> dict[str, str]:
    """Return our wall time divided by that of version 4, for each work."""
    return {work: ratio for table in tables for work, client, _, ratio, *_ in table["rows"] if client == "ours"}


def _ratios_of_round_trips(benchmarks_page: str, column: int) -> dict[str, str]:
    """Return the same for `scripts/bench round_trips`, whose times are recorded only in `benchmarks/README.md`.

    `column` is the place of our times among the figures of a row. Those of version 4 follow them.
    """
    (table,) = re.findall(r"\| \| this client, same machine \| version 4 \|.*\n.*\n((?:\|.*\n)+)", benchmarks_page)
    ratios: dict[str, str] = {}
    for row in table.splitlines():
        work, *times = row.strip("| ").split(" | ")
        ours, theirs = times[column : column + 2]
        ratios[work] = f"{float(ours.replace(',', '')) / float(theirs.replace(',', '')):.2f}"
    return ratios


def _distance(table: dict[str, Any]) -> str:
    """Return the part of a table's title that tells the round trip, such as ", 200 ms away", or ""."""
    return "".join(re.findall(r", \d+ ms away", table["title"]))


def _starred(cost: str, answer: str) -> str:
    return cost if answer == "right" else f"{cost} \\*"


def main() -> None:
    """Write the figures of the recorded runs into the documentation, and draw its pictures."""
    runs = {path.stem: json.loads(path.read_text()) for path in sorted(ROOT.glob("benchmarks/results/*.json"))}
    for path in (ROOT / "docs" / "performance.md", ROOT / "benchmarks" / "README.md"):
        page = with_costs(path.read_text("utf-8"), runs["repairs"])
        page = with_figures(page, runs["server"])
        page = with_pages(page, runs["pages"])
        for name in runs.keys() & {"distant", "everyday", "hybrid", "sorts"}:
            page = with_times(page, runs[name], name)
        path.write_text(page, "utf-8")
    readme = ROOT / "README.md"
    benchmarks_page = (ROOT / "benchmarks" / "README.md").read_text("utf-8")
    readme.write_text(with_summary(readme.read_text("utf-8"), runs, benchmarks_page), "utf-8")
    for name in ("server", "distant"):
        draw(runs[name], ROOT / "docs" / "images" / f"benchmark-{name}.svg")


if __name__ == "__main__":
    if sys.argv[1:2] == ["--keep-medians"]:
        keep_medians(Path(sys.argv[2]))
    else:
        main()
