"""Runs the server as a child process, and stops it when standard input ends. Run as a script, see `EmbeddedDB`.

The client stops the server by writing a line. Standard input also closes when the client's process ends, even by
SIGKILL, so no server is left running. On Linux the server is also killed if this script is killed. The script runs
without the packages of the client, and imports only the standard library.
"""

import contextlib
import os
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Sequence

SECONDS_TO_STOP = 10.0
PR_SET_PDEATHSIG = 1


def kill_with_parent() -> Callable[[], None] | None:
    """Return a `preexec_fn` that makes Linux kill a child process when its parent ends. None on other systems."""
    if sys.platform != "linux":
        return None
    import ctypes

    prctl = ctypes.CDLL(None).prctl
    return lambda: prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


def stop_at_end_of_input(process: subprocess.Popen[bytes]) -> None:
    """Wait for a line or the end of standard input, then terminate `process`.

    The process is killed if it still runs after `SECONDS_TO_STOP` seconds.
    """
    with contextlib.suppress(OSError):
        os.read(0, 1)
    process.terminate()
    try:
        process.wait(SECONDS_TO_STOP)
    except subprocess.TimeoutExpired:
        process.kill()


def run(command: Sequence[str]) -> int:
    """Run a command and return its exit code."""
    process = subprocess.Popen(  # noqa: S603 - the command is the one that was asked for
        command,
        stdin=subprocess.DEVNULL,
        preexec_fn=kill_with_parent(),  # noqa: PLW1509 - there are no other threads yet
    )

    def terminate(*_: object) -> None:
        process.terminate()

    signal.signal(signal.SIGTERM, terminate)
    threading.Thread(target=stop_at_end_of_input, args=(process,), daemon=True).start()
    return process.wait()


if __name__ == "__main__":
    code = run(sys.argv[1:])
    os._exit(128 - code if code < 0 else code)  # as shells do for a process that was ended by a signal
