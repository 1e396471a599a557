"""Requests with the answers of a real server, and their comparison with other answers.

`recordings/*.json` maps scenarios to steps. Each scenario starts without classes. A step has these keys:

- `request`: method and path
- `body`: JSON, or the raw text of a malformed body
- `loose`: only status, keys and types are compared
- `wait`: the request is repeated until what it asks about is finished
- `status`, `answer`: the answer of the server
- `differs`: why the answer of local mode is different, on purpose

To add a step, write it without `answer` and ask a server: `python -m tests.local.recorded http://127.0.0.1:8080`. This
deletes every class of that server. It must have no backups, and `BACKUP_FILESYSTEM_PATH` at a folder `backups`.
"""

import json
import math
import re
import sys
import time
from pathlib import Path
from typing import Any

from tests.support.stand_ins import Exchange, exchange_with

Step = dict[str, Any]

RECORDINGS = sorted((Path(__file__).parent / "recordings").glob("*.json"))
UNFINISHED = ("STARTED", "TRANSFERRING", "TRANSFERRED", "FINALIZING", "running")
TIMES = {"creationTimeUnix", "lastUpdateTimeUnix", "deletionTimeUnixMilli"}
UNSTABLE = {"ratePerSecond", "size", "startedAt", "completedAt", "started", "completed"}
ERROR_TEXTS = {"message", "error"}
UNSTABLE_TEXTS = [
    (re.compile(r"(auto-schema feature on ).*"), r"\1now"),
    (re.compile(r'/[^\s"]*/backups/'), "/backups/"),
    (re.compile(r"http://127\.0\.0\.1:\d+"), "http://host"),
]
SCORE = re.compile(r"(?<=score )-?[\d.e-]+|(?<=score: )-?[\d.e-]+|(?<=contributed )-?[\d.e-]+")


def load(path: Path) -> dict[str, list[Step]]:
    scenarios: dict[str, list[Step]] = json.loads(path.read_text("utf-8"))
    return scenarios


def ask(exchange: Exchange, step: Step) -> tuple[int, Any]:
    """Send the request of a step. Return status and comparable answer."""
    method, path = step["request"].split(" ", 1)
    status, body = exchange(method, path, step.get("body"))
    if step.get("wait") and method == "POST":
        return ask(exchange, {**step, "request": f"GET {path}/{body['id']}", "body": None})
    while step.get("wait") and body and is_unfinished(body):
        time.sleep(0.1)
        status, body = exchange(method, path)
    return status, types_of(body) if step.get("loose") else comparable(body)


def is_unfinished(body: dict[str, Any]) -> bool:
    """Return True for a job that still runs, and for a class whose vector is still being dropped."""
    indexes = [vector["vectorIndexType"] for vector in body.get("vectorConfig", {}).values()]
    return body.get("status") in UNFINISHED or "none" in indexes


def comparable(value: Any, key: str = "") -> Any:
    """Replace what changes from run to run, and error texts, which are local mode's own."""
    if isinstance(value, dict):
        known = {name: comparable(each, name) for name, each in value.items()}
        is_shard = known.keys() & {"vectorQueueSize", "vectorIndexingStatus"}
        return {**known, "name": "shard"} if is_shard else known
    if isinstance(value, list):
        return ordered([comparable(each) for each in value], key)
    if key in TIMES and not isinstance(value, str):
        return type(value).__name__
    if key in UNSTABLE and value is not None:
        return f"a value of {key}"
    if not isinstance(value, str):
        return value
    if key in ERROR_TEXTS and value:
        return "an error text"
    if key == "score":
        return float(value)
    if key == "explainScore":
        parts = sorted(SCORE.sub("#", part) for part in re.split(", | - |(?=\n)", value))
        return [parts, sorted(map(float, SCORE.findall(value)))]
    for pattern, replacement in UNSTABLE_TEXTS:
        value = pattern.sub(replacement, value)
    return value


def ordered(items: list[Any], key: str) -> list[Any]:
    """Sort lists that the server returns in any order: classes, properties of auto-schema, groups of equal size."""
    if not all(isinstance(item, dict) for item in items):
        return items
    if items and all("meta" in item and isinstance(item.get("groupedBy"), dict) for item in items):
        return sorted(items, key=lambda item: (-item["meta"]["count"], item["groupedBy"]["value"]))
    if key == "classes" or all("dataType" in item and "auto-schema" in item.get("description", "") for item in items):
        return sorted(items, key=lambda item: item.get("class") or item["name"])
    return items


def types_of(value: Any) -> Any:
    """Return the keys and types of an answer."""
    if isinstance(value, dict):
        return {name: types_of(each) for name, each in value.items()}
    return [types_of(each) for each in value] if isinstance(value, list) else type(value).__name__


def difference(expected: Any, actual: Any, place: str = "answer") -> str | None:
    """Return the first difference of two comparable answers. Floats have a tolerance of 1e-5."""
    pairs: list[tuple[Any, Any, str]] = []
    if isinstance(expected, dict) and isinstance(actual, dict) and expected.keys() == actual.keys():
        pairs = [(expected[key], actual[key], f"{place}.{key}") for key in expected]
    elif isinstance(expected, list) and isinstance(actual, list) and len(expected) == len(actual):
        pairs = [(*pair, f"{place}[{index}]") for index, pair in enumerate(zip(expected, actual, strict=True))]
    elif place.endswith((".line", ".column")):  # the position of an error depends on the version of graphql-core
        return None
    elif {type(expected), type(actual)} <= {int, float}:
        if math.isclose(expected, actual, rel_tol=1e-5, abs_tol=1e-5):
            return None
        return f"{place}: {expected!r} != {actual!r}"
    elif type(expected) is not type(actual) or expected != actual:
        return f"{place}: {expected!r} != {actual!r}"
    return next((found for pair in pairs if (found := difference(*pair))), None)


def clear(exchange: Exchange) -> None:
    """Delete every class."""
    for each in exchange("GET", "/v1/schema")[1]["classes"]:
        exchange("DELETE", f"/v1/schema/{each['class']}")


def record(path: Path, exchange: Exchange) -> None:
    """Ask a server for all answers of a file."""
    scenarios = load(path)
    for steps in scenarios.values():
        clear(exchange)
        for step in steps:
            step["status"], answer = ask(exchange, step)
            step.pop("answer", None)
            if answer is not None:
                step["answer"] = answer
    clear(exchange)
    written = [
        f"{json.dumps(name)}: [\n" + ",\n".join(json.dumps(step, ensure_ascii=False) for step in steps) + "\n]"
        for name, steps in scenarios.items()
    ]
    path.write_text("{\n" + ",\n".join(written) + "\n}\n", encoding="utf-8")


if __name__ == "__main__":
    for recording in RECORDINGS:
        record(recording, exchange_with(sys.argv[1]))
