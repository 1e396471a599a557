"""Replaces the server's binary in tests: it has the same arguments, and is ready at once. `FAKE` changes its behavior.

Its version is in its file name, or 1.39.0. "die" ends before it is ready, "stubborn" does not end when asked to, "taken" fails as with a taken port the first time.
"old" ignores the settings for web pages, and logs that it serves, as Weaviate 1.21 does.
"""

import http.server
import json
import os
import re
import signal
import sys
from pathlib import Path

arguments = dict(zip(sys.argv[1::2], sys.argv[2::2], strict=False))
behaviour = os.environ.get("FAKE", "")
data = Path(os.environ["PERSISTENCE_DATA_PATH"])
(data / "schema.db").touch()
(data / "pid").write_text(str(os.getpid()))
(data / "environment.json").write_text(json.dumps(dict(os.environ)))
(data / "arguments.json").write_text(json.dumps(sys.argv[1:]))
release = re.search(r"-v([\d.]+)-", sys.argv[0])
meta = json.dumps({"version": release[1] if release else "1.39.0"}).encode()
print("the server has begun", flush=True)
if behaviour == "die":
    sys.exit(7)
if behaviour == "taken" and not (data / "tried").exists():
    (data / "tried").touch()
    print("listen tcp 127.0.0.1:5: bind: address already in use", flush=True)
    sys.exit(1)
if behaviour == "stubborn":
    signal.signal(signal.SIGTERM, signal.SIG_IGN)


class Handler(http.server.BaseHTTPRequestHandler):
    def do_OPTIONS(self):
        self.send_response(200)
        self.send_header(
            "Access-Control-Allow-Methods", "*" if behaviour == "old" else os.environ["CORS_ALLOW_METHODS"]
        )
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_GET(self):
        known = {"/v1/.well-known/ready": b"", "/v1/meta": meta, "/v1/schema": b'{"classes":[]}'}
        content = known.get(self.path)
        self.send_response(404 if content is None else 200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content or b"")))
        self.end_headers()
        self.wfile.write(content or b"")

    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer((arguments["--host"], int(arguments["--port"])), Handler)
if behaviour == "old":
    print(f"Serving weaviate at http://{arguments['--host']}:{arguments['--port']}", flush=True)
server.serve_forever()
