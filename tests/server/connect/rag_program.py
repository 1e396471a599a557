"""A program for weaviate-client 3: it imports the language reference that comes with Python, and asks about it."""

from pydoc_data.topics import topics

from weaviate.util import generate_uuid5

RERANK = 'rerank(property: "text", query: "How do I leave a loop?") { score }'


def run(client, providers):
    client.schema.delete_class("Topic")
    client.schema.create_class(
        {
            "class": "Topic",
            "vectorizer": "multi2vec-bind",
            "moduleConfig": {"multi2vec-bind": {"textFields": ["text"]}, "generative-mistral": {"baseURL": providers}},
            "properties": [
                {"name": "name", "dataType": ["text"]},
                {"name": "text", "dataType": ["text"]},
                {"name": "size", "dataType": ["object"], "nestedProperties": [{"name": "lines", "dataType": ["int"]}]},
            ],
        }
    )
    with client.batch(batch_size=25, dynamic=False) as batch:
        for name, text in topics.items():
            values = {"name": name, "text": f"{name}: {text[:400]}", "size": {"lines": text.count("\n")}}
            batch.add_data_object(values, "Topic", generate_uuid5(name))

    def names():
        return client.query.get("Topic", ["name"])

    def near(**threshold):
        return names().with_near_text({"concepts": ["loops"], **threshold})

    queries = [
        near().with_limit(5).with_additional(["id", "distance"]),
        names().with_bm25("nearest enclosing loop").with_limit(2).with_additional(RERANK),
        names().with_hybrid("exception handlers").with_limit(3).with_generate(single_prompt="Explain {text}"),
        near().with_limit(4).with_generate(single_prompt="Shorten {text}", grouped_task="Write a tutorial"),
        near(distance=0.4).with_additional(RERANK).with_generate(single_prompt="Give an example of {name}"),
        near().with_sort({"path": ["name"], "order": "desc"}).with_limit(6).with_generate(grouped_task="List them"),
        client.query.aggregate("Topic").with_meta_count(),
        names().with_near_vector({"vector": [1, 2]}),
    ]
    return [query.do() for query in queries]
