"""Kill the server at a drawn moment of each import, and count the objects that a vector search misses.

    python -m tests.programs.crashed_imports 1.41 20 [--first SEED]

The server is back at once. In every other import, the source waits for that, so that usually no request fails. The exit
status is 1 if an import has succeeded and a search misses its objects, or if `schema.repair_index` has left a loss.
"""

import argparse
import logging
import sys
import threading
import time
from random import Random

import weaviate
from tests.support import servers
from tests.support.definitions import prop, uid
from tests.support.indexes import drawn_vector, missed_by_search
from weaviate.exceptions import WeaviateBaseError

OBJECTS, BATCH_SIZE = 300, 50
SECONDS_PER_ROW = 0.003


def crash(server):
    server.database.process.kill()
    server.database.process.wait()
    server.database.ensure_running()


def rows(crashing, row_of_crash, *, waits):
    """Yield rows as slowly as a model does, and start the thread `crashing` before one of them, or after the last."""
    for number in range(OBJECTS + 1):
        time.sleep(SECONDS_PER_ROW)
        if number == row_of_crash:
            crashing.start()
            if waits:
                crashing.join()
        if number < OBJECTS:
            yield {"id": uid(number), "number": number, "vector": drawn_vector(number, 16)}


def run_trial(server, seed):
    """Import into a new class, and return True if no loss has stayed hidden."""
    random, name = Random(seed), f"Crashed{seed}"
    crashing = threading.Timer(random.uniform(0, BATCH_SIZE * SECONDS_PER_ROW), crash, [server])
    row_of_crash = random.randint(1, OBJECTS)
    with weaviate.Client(server.url) as client:
        client.schema.create_class({"class": name, "vectorizer": "none", "properties": [prop("number", "int")]})
        client.batch.configure(batch_size=BATCH_SIZE, dynamic=False)
        names_repair = False
        try:
            client.batch.import_objects(rows(crashing, row_of_crash, waits=seed % 2 == 0), name)
        except WeaviateBaseError as error:
            if "repair_index" not in str(error):
                raise
            names_repair = True
        crashing.join()
        lost = left = len(missed_by_search(client, name))
        if names_repair:
            client.schema.repair_index(name)
            left = len(missed_by_search(client, name))
        stored = sum(1 for _ in client.data_object.iterate(name))
        client.schema.delete_class(name)
    outcome = "names repair_index" if names_repair else "succeeds"
    print(f"{name}: kill at row {row_of_crash}, {outcome}, {stored} stored, {lost} lost, {left} left", flush=True)
    return stored == OBJECTS and not left


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("imports", type=int)
    parser.add_argument("--first", type=int, default=0)
    arguments = parser.parse_args()
    logging.disable(logging.WARNING)
    with servers.temporary(arguments.version) as server:
        results = [run_trial(server, seed) for seed in range(arguments.first, arguments.first + arguments.imports)]
    print(f"{results.count(False)} of {len(results)} imports have left a loss")
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
