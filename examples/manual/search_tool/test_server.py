"""Tests for the project of examples/recipes/search-tool.md. They call its tools through an MCP client."""

import asyncio
import json

from mcp import Client
from server import create_server
from tools import ArticleTools


def call(tools: ArticleTools, name: str, **arguments: object) -> list[str]:
    async def read_texts() -> list[str]:
        async with Client(create_server(tools)) as client:
            result = await client.call_tool(name, arguments)
        return [block.text for block in result.content if block.type == "text"]

    return asyncio.run(read_texts())


def test_the_model_gets_the_whole_text(tools: ArticleTools) -> None:
    [hit] = call(tools, "search_articles", words="What causes tides?", limit=1)

    assert json.loads(hit)["body"] == "The moon causes the tides. " * 20


def test_no_filter_reaches_a_draft_or_another_customer(tools: ArticleTools) -> None:
    drafts = {"path": ["status"], "operator": "Equal", "valueText": "draft"}
    everything = {"operator": "Or", "operands": [drafts, drafts | {"operator": "NotEqual"}]}

    hits = call(tools, "list_articles", where=everything, sort={"path": ["reading_time"], "order": "asc"})

    assert [json.loads(hit)["title"] for hit in hits] == ["Bread", "Tides"]
    assert call(tools, "search_articles", words="waves", where=drafts, tenant="globex") == ["[]"]


def test_a_wrong_filter_gets_a_correction(tools: ArticleTools) -> None:
    where = {"path": ["topic"], "operator": "Equal", "valueText": ["sea", "food"]}

    [error] = call(tools, "search_articles", words="tides", where=where)

    assert "Equal takes one value, a list was given: give one value, or use ContainsAny" in error
