"""The FastAPI service of the examples answers many requests at once, and stops without a warning."""

import asyncio

import httpx2
import pytest

import weaviate
from tests.support.local_mode import serving

pytest.importorskip("fastapi")


@pytest.mark.stress
@pytest.mark.each_commit
def test_100_searches_at_once(monkeypatch):
    from examples.typed_library.__main__ import fill
    from examples.typed_library.service import app

    async def search_100_times():
        transport = httpx2.ASGITransport(app=app)
        async with app.router.lifespan_context(app) as state:

            def app_with_state(scope, receive, send):
                return app(scope | {"state": dict(state)}, receive, send)

            transport = httpx2.ASGITransport(app=app_with_state)
            async with httpx2.AsyncClient(transport=transport, base_url="http://service") as browser:
                words = ["sea", "world"] * 50
                return await asyncio.gather(*(browser.get("/search", params={"words": word}) for word in words))

    with serving({}) as url:
        with weaviate.Client(url) as client:
            fill(client)
        monkeypatch.setenv("WEAVIATE_URL", url)
        answers = asyncio.run(search_100_times())

    sea = [{"title": "The Sea Around Us", "authors": ["Rachel Carson"]}]
    world = [{"title": "The Silent World", "authors": ["Jacques Cousteau"]}]
    assert [answer.json() for answer in answers] == [sea, world] * 50
