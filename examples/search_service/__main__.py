"""Try the service in memory: store two notes, and read the pages and the facets of a search. It needs FastAPI.

python -m examples.search_service
"""

from fastapi.testclient import TestClient

from .service import app


def main() -> None:
    """Print two pages of one hit each, with the total and the facets."""
    with TestClient(app) as browser:
        browser.post("/anna/notes", json={"title": "Tides", "body": "The moon pulls the sea", "tags": ["sea"]})
        browser.post("/anna/notes", json={"title": "Eels", "body": "They cross the ocean", "tags": ["sea"]})

        for page in 1, 2:
            found = browser.get("/anna/search", params={"words": "moon", "limit": 1, "page": page}).json()
            print(page, [hit["title"] for hit in found["hits"]], found["total"], found["tags"])


if __name__ == "__main__":
    main()
