"""Let two programs change the same objects at the same moment, and check each value and vector afterward.

    python -m tests.programs.two_writers 1.39 [--seconds 60] [--objects 200] [--three-nodes] [--async-indexing] [--plain]

One writer removes a text by `update` with None. The other changes a text or a number by `update_objects`. The classes
have tenants, named vectors, or both. In the first round the writers take turns, and every vector must be right. In the
others, each object must have values that somebody wrote, and each stale vector must have its line in the log.
A vector search must find every object. Otherwise the program exits with status 1.

The client can't notice a race that only its plain patch of a number has lost, so these are counted apart.
`--plain` sends only plain patches, to compare the counts.
"""

import argparse
import json
import logging
import sys
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from random import Random

import pytest

import weaviate
from tests.programs.three_nodes import server_or_cluster
from tests.search.modules import embedding
from tests.support.definitions import rows_in, typed, uid
from tests.support.providers import serving_provider
from tests.support.stand_ins import answer

MODULE = "text2vec-ollama"
UNNAMED = {"": ["title", "note", "summary"]}
NAMED = {"head": ["title"], "body": ["note", "summary"]}
LAYOUTS = {"Tenants": (UNNAMED, "anna"), "Named": (NAMED, None), "NamedTenants": (NAMED, "anna")}
FAULTS = ["wrong value", "stale in turns", "stale in silence", "not found"]


def vector_of(text):
    return embedding(" ".join(sorted(text.split())))


def embed(request):
    return answer(200, {"embeddings": [vector_of(text) for text in json.loads(request.content)["input"]]})


class Lines(logging.Handler):
    def __init__(self):
        super().__init__(logging.WARNING)
        self.text = ""

    def emit(self, record):
        self.text += record.getMessage()


class Memos:
    """A class, and the two writers of its objects."""

    def __init__(self, name, clients, provider, args):
        self.name, self.args = name, args
        self.sources, self.tenant = LAYOUTS[name]
        self.remover, self.editor = clients
        self.uuids = [uid(number) for number in range(args.objects)]
        self.counts = Counter()
        self.editor.schema.create_class(self.definition(provider))
        if self.tenant:
            self.editor.schema.add_class_tenants(name, [self.tenant])

    def definition(self, provider):
        settings = {"apiEndpoint": provider, "vectorizeClassName": False}
        named = {
            name: {"vectorizer": {MODULE: settings | {"properties": sources}}, "vectorIndexType": "flat"}
            for name, sources in NAMED.items()
        }
        unnamed = {"vectorizer": MODULE, "moduleConfig": {MODULE: settings}, "vectorIndexType": "flat"}
        return {
            "class": self.name,
            "properties": typed(title="text", note="text", summary="text", likes="int"),
            "multiTenancyConfig": {"enabled": bool(self.tenant)},
            "replicationConfig": {"factor": 3 if self.args.three_nodes else 1},
            **({"vectorConfig": named} if self.sources is NAMED else unnamed),
        }

    def run_round(self, number, lines):
        start = {"title": f"title{number}", "note": f"note{number}", "summary": "summary", "likes": 0}
        self.fill(start)
        choices = [{"title": "edited"}, {"note": "edited"}, {"likes": 1}]
        random = Random(number)
        edits = {uuid: random.choice(choices) for uuid in self.uuids}
        lines.text = ""
        if number == 0:
            self.write_in_turns(edits)
        else:
            self.write_together(edits, random)
        for uuid, edit in edits.items():
            self.counts[self.verdict(uuid, start, edit, lines, is_race=number > 0)] += 1

    def fill(self, values):
        """Give the objects these values and the vectors for them, whatever the last round has left."""
        with self.editor.batch(consistency_level="ALL") as batch:
            for uuid in self.uuids:
                vectors = self.vectors_for(values)
                batch.add_data_object(values, self.name, uuid, vectors.get("", vectors), tenant=self.tenant)
        assert not batch.failed_objects

    def vectors_for(self, values):
        texts = {name: [values.get(each, "") for each in sources] for name, sources in self.sources.items()}
        return {name: vector_of(" ".join(words)) for name, words in texts.items()}

    def remove(self, uuid):
        self.remover.data_object.update({"note": None}, self.name, uuid, tenant=self.tenant)

    def edit(self, uuid, values):
        if self.args.plain:
            self.editor.data_object.update(values, self.name, uuid, tenant=self.tenant)
        else:
            assert self.editor.batch.update_objects(self.name, [{"id": uuid, **values}], tenant=self.tenant).matches

    def write_in_turns(self, edits):
        for uuid, values in edits.items():
            self.edit(uuid, values)
            self.remove(uuid)

    def write_together(self, edits, random):
        both = threading.Barrier(2, timeout=60)

        def each_object(write):
            for uuid in self.uuids:
                both.wait()
                time.sleep(random.random() / 100)
                write(uuid)

        with ThreadPoolExecutor(2) as pool:
            list(pool.map(each_object, [self.remove, lambda uuid: self.edit(uuid, edits[uuid])]))

    def verdict(self, uuid, start, edit, lines, *, is_race):
        stored = self.editor.data_object.get_by_id(uuid, class_name=self.name, with_vector=True, tenant=self.tenant)
        values = stored["properties"]
        removed_last = {name: value for name, value in (start | edit).items() if name != "note"}
        if values not in (removed_last, removed_last | edit):
            return "wrong value"
        vectors = stored.get("vectors") or {"": stored["vector"]}
        if all(vectors[name] == pytest.approx(right) for name, right in self.vectors_for(values).items()):
            return "right, and logged" if uuid in lines.text else "right"
        if not is_race:
            return "stale in turns"
        if uuid in lines.text:
            return "stale, and logged"
        return "stale by a plain patch" if "likes" in edit and not self.tenant else "stale in silence"

    def count_unfound(self):
        """Search by each vector, and wait for objects that are still in a queue."""
        for name in self.sources:
            near = {"vector": vector_of("any"), **({"targetVectors": [name]} if name else {})}
            query = self.editor.query.get(self.name, ["likes"]).with_near_vector(near).with_limit(2 * len(self.uuids))
            query = query.with_tenant(self.tenant) if self.tenant else query
            give_up = time.monotonic() + 30
            while (missing := len(self.uuids) - len(rows_in(query.do()))) and time.monotonic() < give_up:
                time.sleep(0.5)
            self.counts["not found"] += abs(missing)


def run(url, provider, args):
    lines = Lines()
    logging.getLogger("weaviate").addHandler(lines)
    config = weaviate.Config(repairs=not args.plain)
    with weaviate.Client(url, additional_config=config) as one, weaviate.Client(url, additional_config=config) as two:
        classes = [Memos(name, (one, two), provider, args) for name in LAYOUTS]
        for memos in classes:
            memos.run_round(0, lines)
        end, number = time.monotonic() + args.seconds, 0
        while time.monotonic() < end:
            number += 1
            for memos in classes:
                memos.run_round(number, lines)
        for memos in classes:
            memos.count_unfound()
            print(f"{memos.name}, {number + 1} rounds: {dict(+memos.counts)}")
            one.schema.delete_class(memos.name)
    return int(any(memos.counts[fault] for memos in classes for fault in FAULTS))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("--seconds", type=float, default=60)
    parser.add_argument("--objects", type=int, default=200)
    parser.add_argument("--three-nodes", action="store_true")
    parser.add_argument("--async-indexing", action="store_true")
    parser.add_argument("--plain", action="store_true")
    args = parser.parse_args()
    settings = {"ENABLE_MODULES": MODULE, "ASYNC_INDEXING": str(args.async_indexing).lower()}
    with (
        serving_provider(embed) as provider,
        server_or_cluster(args.version, settings, three_nodes=args.three_nodes) as url,
    ):
        return run(url, provider, args)


if __name__ == "__main__":
    sys.exit(main())
