"""The Spark example of the guide. It needs pyspark and Java, which are not part of the development packages."""

import pytest

from tests.support import local_mode
from tests.support.pages import blocks, shown_output
from tests.support.paths import ROOT

pytestmark = pytest.mark.large_package


@pytest.mark.filterwarnings("ignore")
def test_the_spark_example_runs(tmp_path, monkeypatch, capsys):
    pytest.importorskip("pyspark")
    import pyarrow as pa
    import pyarrow.parquet as pq

    monkeypatch.chdir(tmp_path)
    rows = [{"title": title, "embedding": [0.5, 1]} for title in ("Tides", "Currents", "Waves")]
    pq.write_table(pa.Table.from_pylist(rows), "articles.parquet")
    examples = (code for _, code in blocks(ROOT / "examples/recipes/cluster-import.md", ("python no-run",)))
    (example,) = (code for code in examples if any("pyspark" in line for line in code))

    with local_mode.serving({}) as url:
        program = "\n".join(["import weaviate", *example]).replace("http://localhost:8080", url)
        exec(program, {"__name__": "__main__"})

    assert capsys.readouterr().out.splitlines() == list(shown_output(example))
