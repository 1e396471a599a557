"""Local mode that reports a write as a server does when a property is added meanwhile. The text is that of 1.39."""

import json
from dataclasses import replace

from tests.support.stand_ins import answer

ERROR = "update inverted indices: put inverted indices props: add indexed null state: no bucket for prop 'k' null found"


def half_storing(class_name, uuid, turn=1, error=ERROR):
    """Return a script for `ScriptedLocalMode`. That write of the object is stored, and gets the error all the same."""
    writes = []

    def script(request, send):
        if "grpc-web" in request.target:
            return answer(404)
        response = send(request)
        path = request.target.partition("?")[0]
        if request.method != "POST" or path not in {"/v1/objects", "/v1/batch/objects"} or response.status_code != 200:
            return response
        results = response.json()
        for result in results if path == "/v1/batch/objects" else [results]:
            if (result["class"], result["id"]) == (class_name, uuid) and not result.get("result", {}).get("errors"):
                writes.append(result)
                if len(writes) == turn and path == "/v1/objects":
                    return answer(500, {"error": [{"message": error}]})
                if len(writes) == turn:
                    result["result"] = {"status": "FAILED", "errors": {"error": [{"message": error}]}}
        return replace(response, content=json.dumps(results).encode())

    return script
