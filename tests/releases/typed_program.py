"""What programs do with a generated module of typed classes. It runs with the `library.py` of the last release."""

from pathlib import Path
from typing import assert_type

from library import Article, ArticleDetails, ArticleDetailsPrinter, Author, Shelf, verify

import weaviate

client = weaviate.Client(":memory:")
client.schema.create(str(Path(__file__).with_name("library.schema.json")))
author = Author(name="Rachel Carson")
client.data_object.create(author)
details = ArticleDetails(pages=230, printer=ArticleDetailsPrinter(city="New York"))
article = Article(title="The Sea Around Us", word_count=90_000, has_authors=[author], details=details)
client.data_object.create(article, vector={"title": [1, 0]})
client.data_object.create(Shelf(place="Hall", meters=2.5), vector=[1, 0])

selected = [Article.title, Article.details, Article.has_authors.on(Author).name, Article.additional.id]
found = (
    client.query.get(Article, selected)
    .with_where((Article.word_count > 1000) & (Article.has_authors.on(Author).name == "Rachel Carson"))
    .do()
)
total = client.query.aggregate(Shelf).with_fields(Shelf.meters.agg.sum).do()
queries = client.query.get(Author, [Author.name]), client.query.get(Shelf, [Shelf.place])
assert_type(client.query.multi_get(queries).do(), tuple[list[Author], list[Shelf]])

assert verify(client) == []
assert [row.title for row in found] == ["The Sea Around Us"]
assert [each.name for each in found[0].has_authors or ()] == ["Rachel Carson"]
assert found[0].details == details
assert total[0][Shelf.meters.agg.sum] == 2.5
