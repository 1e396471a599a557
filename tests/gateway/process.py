"""Starts `python -m weaviate.gateway`."""

import subprocess
import sys
from contextlib import contextmanager

WITHOUT_UVICORN = "import sys; sys.modules['uvicorn'] = None; from weaviate.gateway import main; sys.exit(main())"


@contextmanager
def gateway_process(upstream, *options, uvicorn=True):
    """Return the process and its last port. Without `uvicorn`, it runs as if the extra were not installed."""
    program = ["-m", "weaviate.gateway"] if uvicorn else ["-c", WITHOUT_UVICORN]
    command = [sys.executable, *program, "--upstream", upstream, "--port=0", *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        try:
            ready = process.stdout.readline()
            assert ready, process.stderr.read()
            yield process, int(ready.replace(":", " ").split()[-1])
        finally:
            process.kill()
