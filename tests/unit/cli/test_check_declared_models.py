"""`weaviate-typed check` accepts a search by text in a class without a vectorizer, if the program declares a model."""

import json

import pytest

from tests.support.declared_models import chunk_class

PROGRAM = """\
import weaviate

client = weaviate.Client("http://localhost:8080"{arguments})
client.query.get("Chunk", ["text"]).with_near_text({{"concepts": ["tides"]}}).do()
"""


@pytest.mark.parametrize(("arguments", "status"), [("", 1), (', embed={"Chunk": weaviate.Embed(list, "text")}', 0)])
def test_near_text_needs_a_vectorizer_or_embed(command, tmp_path, arguments, status):
    schema, program = tmp_path / "schema.json", tmp_path / "search.py"
    schema.write_text(json.dumps({"classes": [chunk_class()]}))
    program.write_text(PROGRAM.format(arguments=arguments))

    assert command("check", program, "--schema", schema).status == status
