"""Record the responses of a real server in `payloads/`: `python -m tests.codegen.rest.record_payloads 1.41`.

It starts an empty server of that version, from the binary that the tests use. `scenario.py` has the requests. What a
version does not know is left out, so that one scenario serves all.
"""

import argparse
import json
import re
import tempfile
import time
import urllib.error
import urllib.request
from urllib.parse import quote, urlencode

from weaviate_codegen.rest.openapi import load, operations

from tests.codegen.rest import scenario
from tests.codegen.rest.support import PAYLOADS, VERSIONS, snapshot
from tests.support import servers

SETTINGS = {
    "REPLICA_MOVEMENT_ENABLED": "true",
    "EXPORT_ENABLED": "true",
    "RUNTIME_REINDEX_ENABLED": "true",
    "OBJECTS_TTL_DELETE_SCHEDULE": "0 0 * * *",
    "EXPERIMENTAL_REST_SEARCH_ENABLED": "true",
    "ENABLE_EXPERIMENTAL_ALTER_SCHEMA_DROP_VECTOR_INDEX_ENDPOINT": "true",
}
ROOT_KEY = "key-of-the-root"
WITH_USERS = servers.with_roles({"root-user": ROOT_KEY}) | {"AUTHENTICATION_DB_USERS_ENABLED": "true"}
WITH_NAMESPACES = {"NAMESPACES_ENABLED": "true", "DISABLE_GRAPHQL": "true", "REPLICATION_MAXIMUM_FACTOR": "1"}


def key_for(version):
    return None if version == "1.24" else ROOT_KEY


def settings_for(version, export_folder):
    """Return the settings that turn on all operations of the scenario."""
    users = WITH_USERS if key_for(version) else {}
    return SETTINGS | users | {"EXPORT_DEFAULT_PATH": str(export_folder)}


class Server:
    """Calls operations by their ids, and keeps each answer."""

    def __init__(self, url: str, key: str | None = None) -> None:
        self.url = url
        self.key = key
        self.folder = None
        document = load(url)
        self.version = document["info"]["version"]
        self.operations = {item["operationId"]: (method, path) for _, path, method, item in operations(document)}
        self.recorded: list[dict[str, object]] = []

    def call(self, operation_id, *path_values, body=None, query=None, record=True, key=None):
        """Send one operation; its status and decoded body, or None for both when the server does not know it."""
        if operation_id not in self.operations:
            return None, None
        method, template = self.operations[operation_id]
        path = template
        for value in path_values:
            start, end = path.index("{"), path.index("}")
            path = path[:start] + quote(value, safe="") + path[end + 1 :]
        target = f"{self.url}/v1{path}" + (f"?{urlencode(query)}" if query else "")
        key = key or self.key
        headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {key}"} if key else {})
        request = urllib.request.Request(
            target, method=method.upper(), headers=headers, data=None if body is None else json.dumps(body).encode()
        )
        try:
            with urllib.request.urlopen(request, timeout=60) as response:
                status, content = response.status, response.read()
        except urllib.error.HTTPError as error:
            with error:
                status, content = error.code, error.read()
        try:
            answer = json.loads(content) if content else None
        except ValueError:
            return status, None
        if record:
            self.recorded.append({"operation": operation_id, "status": status, "body": self.impersonal(answer)})
        return status, answer

    def impersonal(self, answer):
        """The answer without keys that were made, and without the place of the server's files."""
        if self.folder is None and isinstance(answer, dict) and "modules" in answer:
            self.folder = answer["modules"]["backup-filesystem"]["backupsPath"]
        text = json.dumps(answer, ensure_ascii=False)
        if self.folder is not None:
            text = text.replace(self.folder, "/backups")
        return json.loads(re.sub(r'"(apikey|secureHash|userIdentifier)": "[^"]*"', r'"\1": "made-by-the-server"', text))

    def wait(self, operation_id, *path_values, until, query=None):
        """Ask until `until(body)` holds, keeping the first and the last answer."""
        first = len(self.recorded)
        for _ in range(300):
            status, answer = self.call(operation_id, *path_values, query=query)
            if status is None or (answer is not None and until(answer)):
                break
            time.sleep(0.1)
        del self.recorded[first + 1 : -1]
        return answer


def record(version, file, ask, more_settings):
    with (
        tempfile.TemporaryDirectory() as exports,
        servers.temporary(version, settings_for(version, exports) | more_settings) as running,
    ):
        server = Server(running.url, key_for(version))
        ask(server)
    text = json.dumps({"version": server.version, "payloads": server.recorded}, indent=1, ensure_ascii=False)
    file.write_text(text.replace(exports, "/exports") + "\n", encoding="utf-8")
    print(f"{file}: {len(server.recorded)} answers of {server.version}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("version", choices=VERSIONS, help="the version of a snapshot")
    version = parser.parse_args().version
    record(version, PAYLOADS / f"{version}.json", scenario.run, {})
    if "/namespaces" in snapshot(version)["paths"]:
        record(version, PAYLOADS / f"{version}-namespaces.json", scenario.namespaces, WITH_NAMESPACES)


if __name__ == "__main__":
    main()
