"""Starts `python -m weaviate.gateway`."""

import subprocess
import sys
from contextlib import contextmanager

WITHOUT_UVICORN = "import sys; sys.modules['uvicorn'] = None; "
AHEAD = "import time; time.time = lambda now=time.time: now() + {}; "
MAIN = "from weaviate.gateway import main; raise SystemExit(main())"


@contextmanager
def gateway_process(upstream, *options, uvicorn=True, ahead=0):
    """Return the process and its last port.

    Without `uvicorn`, it runs as if the extra were not installed. Its clock is `ahead` by some seconds.
    """
    patches = ("" if uvicorn else WITHOUT_UVICORN) + (AHEAD.format(ahead) if ahead else "")
    program = ["-c", patches + MAIN] if patches else ["-m", "weaviate.gateway"]
    command = [sys.executable, *program, "--upstream", upstream, "--port=0", *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        try:
            ready = process.stdout.readline()
            assert ready, process.stderr.read()
            yield process, int(ready.replace(":", " ").split()[-1])
        finally:
            process.kill()
