"""Starts `python -m weaviate.gateway`, or runs its logic in the thread of a test."""

import subprocess
import sys
from contextlib import contextmanager

from weaviate.connect.flow import drive
from weaviate.gateway import Gateway

AHEAD = "import time; time.time = lambda now=time.time: now() + {}; "
MAIN = "from weaviate.gateway import main; raise SystemExit(main())"


class BlockingGateway(Gateway):
    """The gateway over a blocking transport, such as a scripted server."""

    def respond(self, request):
        return drive(self.answer(request))


@contextmanager
def gateway_process(upstream, *options, ahead=0):
    """Return the process and its last port. Its clock is `ahead` by some seconds."""
    program = ["-c", AHEAD.format(ahead) + MAIN] if ahead else ["-m", "weaviate.gateway"]
    command = [sys.executable, *program, "--upstream", upstream, "--port=0", *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        try:
            ready = process.stdout.readline()
            assert ready, process.stderr.read()
            yield process, int(ready.replace(":", " ").split()[-1])
        finally:
            process.kill()
