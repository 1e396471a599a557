"""The tools of the recipe for language models, in the libraries that send `str()` of a result to the model."""

import asyncio
import json
import sys
from importlib import import_module

import agents
import pytest
from agents.items import ItemHelpers
from agents.tool_context import ToolContext
from langchain_core.tools import tool
from openai.types.responses import ResponseFunctionToolCall
from weaviate_codegen.cli import main as codegen

from tests.docs import projects

pytestmark = pytest.mark.large_package

MODULES = ("schema", "library", "tools")
BODY = "The moon pulls at the sea, and so does the sun. " * 40 + "The next high tide is at noon."
ARGUMENTS = {"words": "high tide", "where": {"path": ["topic"], "operator": "Equal", "valueText": "sea"}, "limit": 1}


@pytest.fixture
def search_articles(tmp_path, monkeypatch):
    """Yield the recipe's search tool, for a customer with one long article."""
    projects.save_files(projects.EXAMPLE_RECIPES / "search-tool.md", tmp_path)
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setenv("LANGSMITH_TRACING", "false")  # a developer's settings must not send traces anywhere
    for name in MODULES:
        monkeypatch.delitem(sys.modules, name, raising=False)
    assert codegen([]) == 0
    library, tools = import_module("library"), import_module("tools")

    with library.TypedClient(":memory:") as client:
        client.schema.ensure(library)
        article = library.Article(title="Tides", body=BODY, topic="sea", status="published")
        client.data_object.create(article, vector=tools.embed([BODY])[0], tenant="acme")
        yield tools.ArticleTools(client, "acme").search_articles

    for name in MODULES:
        sys.modules.pop(name, None)


def test_langchain_gives_the_model_the_end_of_a_long_text(search_articles):
    call = {"type": "tool_call", "id": "1", "name": "search_articles", "args": ARGUMENTS}

    message = tool(search_articles).invoke(call)

    assert BODY in message.content


def test_the_agents_sdk_of_openai_gives_the_model_the_end_of_a_long_text(search_articles):
    call = ResponseFunctionToolCall(
        type="function_call", call_id="1", name="search_articles", arguments=json.dumps(ARGUMENTS)
    )
    context = ToolContext(None, tool_name=call.name, tool_call_id=call.call_id, tool_arguments=call.arguments)

    result = asyncio.run(agents.function_tool(search_articles).on_invoke_tool(context, call.arguments))

    assert BODY in ItemHelpers.tool_call_output_item(call, result)["output"]
