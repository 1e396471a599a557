"""Apply each kind of schema change from several processes at once, and check that all succeed and no object is lost.

    python -m tests.programs.apply_in_workers VERSION [--rounds N] [--workers N] [--kill] [--changes NAME...]

Every second worker uses asyncio. Odd rounds start the workers up to a second apart. With --kill, an earlier process is
killed while its class is read-only, and the workers have to finish its migration.
"""

import argparse
import asyncio
import logging
import multiprocessing
import random
import sys
import time
from concurrent.futures import ProcessPoolExecutor

import weaviate
from tests.support import servers
from tests.support.definitions import classes_like
from tests.support.indexes import missed_by_search
from tests.support.worker_changes import CHANGES, contents, prepare


def work(url, schema, options, start, uses_asyncio):
    """Apply a schema at the time `start`. Return what went wrong, or None."""

    async def apply():
        async with weaviate.AsyncClient(url) as client:
            await asyncio.sleep(start - time.time())
            await client.schema.apply(schema, **options)

    logging.getLogger("weaviate").setLevel(logging.ERROR)
    with weaviate.Client(url) as client:
        try:
            if uses_asyncio:
                asyncio.run(apply())
            else:
                time.sleep(max(start - time.time(), 0))
                client.schema.apply(schema, **options)
        except weaviate.exceptions.WeaviateBaseError as error:
            return f"{type(error).__name__}: {error}"
        left = client.schema.diff(schema, **options)
        is_early = any("_migration" not in change.text for each in left.classes if each for change in each.changes)
        return f"returned too early: {left}" if is_early else None


def kill_a_run(client, url, name, schema, options):
    process = multiprocessing.get_context("spawn").Process(target=work, args=(url, schema, options, 0, False))
    process.start()
    while process.is_alive() and client.schema.get_class_shards(name)[0]["status"] != "READONLY":
        time.sleep(0.01)
    process.kill()
    process.join()


def try_change(url, pool, kind, number, arguments):
    """Let all workers make one change, and return the problems."""
    name = f"Round{number}{kind.title().replace(' ', '')}X"
    with weaviate.Client(url) as client:
        schema, options, expected = prepare(client, name, kind, 300)
        if arguments.kill and expected:
            kill_a_run(client, url, name, schema, options)
        now = time.time()
        starts = [now + 0.5 + number % 2 * random.random() for _ in range(arguments.workers)]
        jobs = [pool.submit(work, url, schema, options, start, index % 2) for index, start in enumerate(starts)]
        problems = [problem for job in jobs if (problem := job.result())]
        if contents(client, name) != expected:
            problems.append("the objects differ")
        if expected and (missed := missed_by_search(client, name)):
            problems.append(f"vector searches miss {len(missed)} objects")
        classes = classes_like(client, name)
        if arguments.kill and kind == "refill":  # the copy is kept if the killed run had begun the switch
            classes = [each for each in classes if each != f"{name}_v2"]
        if len(classes) != len(schema["classes"]):
            problems.append(f"these classes are left: {classes}")
        client.schema.delete_all()
    print(f"round {number}, {kind}: {time.time() - now:.0f} s, {problems or 'ok'}", flush=True)
    return problems


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", help="a server version such as 1.39")
    parser.add_argument("--rounds", type=int, default=2)
    parser.add_argument("--workers", type=int, default=4)
    parser.add_argument("--changes", nargs="+", choices=list(CHANGES), default=list(CHANGES))
    parser.add_argument("--kill", action="store_true", help="first kill a run in the middle of its migration")
    arguments = parser.parse_args()
    logging.getLogger("weaviate").setLevel(logging.ERROR)
    with (
        servers.temporary(arguments.version, {"RUNTIME_REINDEX_ENABLED": "true"}) as server,
        ProcessPoolExecutor(arguments.workers, multiprocessing.get_context("spawn")) as pool,
    ):
        for job in [pool.submit(work, server.url, {"classes": []}, {}, 0, True) for _ in range(arguments.workers)]:
            job.result()
        rounds = range(arguments.rounds)
        problems = [
            try_change(server.url, pool, kind, each, arguments) for each in rounds for kind in arguments.changes
        ]
    sys.exit(any(problems))


if __name__ == "__main__":
    main()
