"""Follow a query from the generated code to the server. Needs the extras `codegen` and `gql`.

python -m examples.whole_chain http://localhost:8080    # a running Weaviate that has GraphQL
"""

import sys
from importlib import import_module
from tempfile import TemporaryDirectory
from typing import Any
from uuid import uuid4

import attrs
import httpx
from gql import GraphQLRequest
from weaviate_codegen.cli import main as weaviate_codegen

import weaviate


def follow(url: str, class_name: str, folder: str) -> None:
    # 1. Generate an API package from the server's OpenAPI document and its GraphQL schema.
    if status := weaviate_codegen(["all", "--url", url, "--out", f"{folder}/my_api"]):
        sys.exit(status)
    sys.path.insert(0, folder)
    my_api: Any = import_module("my_api")  # your own program writes `import my_api`

    # 2. Connect through httpx, and send all queries as GraphQL text.
    config = weaviate.Config(query_api="graphql")
    with weaviate.Client(url, api=my_api, transport=httpx.HTTPTransport(), additional_config=config) as client:
        # 3. A generated REST call returns an attrs model.
        meta = client.rest.meta.get()
        print("model:", type(meta).__name__, attrs.asdict(meta)["version"])

        # 4. The builder validates its arguments, and makes a graphql-core AST.
        query = client.query.get(class_name, ["title"]).with_bm25("tides").with_limit(1)
        print("query:", query.build())
        print("do:", query.do()["data"]["Get"][class_name])

        # 5. gql validates the same AST against the server's schema, and sends it.
        with client.graphql.session(with_schema=True) as session:
            print("gql:", session.execute(GraphQLRequest(query.ast()))["Get"][class_name])


def main(url: str) -> None:
    # A server has a GraphQL schema only if it has a class. This one is new, so that none of yours is changed.
    class_name = f"Example_{uuid4().hex[:8]}"
    with weaviate.Client(url) as client, TemporaryDirectory() as folder:
        client.schema.create_class({"class": class_name, "vectorizer": "none"})
        try:
            client.data_object.create({"title": "Tides"}, class_name)
            follow(url, class_name, folder)
        finally:
            client.schema.delete_class(class_name)


if __name__ == "__main__":
    main(sys.argv[1] if sys.argv[1:] else "http://localhost:8080")
