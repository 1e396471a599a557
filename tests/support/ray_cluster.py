"""A Ray cluster on this machine with two workers, which leaves nothing behind."""

from __future__ import annotations

import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

SETTINGS = {
    "RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER": "0",  # listen on 127.0.0.1 only
    "RAY_AUTH_TOKEN": uuid4().hex,  # otherwise Ray writes one to the home folder
    "RAY_USAGE_STATS_ENABLED": "0",
    "RAY_worker_niceness": "0",  # with the default of 15, workers get no turn beside other tests
    "RAY_enable_export_api_write": "1",  # the logs get what dashboards show
    # Room for a busy machine.
    "RAY_agent_register_timeout_ms": "600000",
    "RAY_health_check_failure_threshold": "60",
    "RAY_worker_register_timeout_seconds": "600",
}


@contextmanager
def running(memory: int = 100 * 2**20) -> Iterator[Path]:
    """Start the cluster, and return the folder with all its logs."""
    import ray

    with tempfile.TemporaryDirectory(prefix="ray-") as folder, pytest.MonkeyPatch.context() as environ:
        for name, value in SETTINGS.items():
            environ.setenv(name, value)
        environ.setattr("ray._private.ray_constants.ENABLE_RAY_CLUSTER", False)  # the same for this process
        environ.setattr("ray._private.services.get_node", partial(wait_for_node, ray._private.services.get_node))
        # Without a dashboard, this process only has the usage statistics. Even if these are off, it sends requests to
        # the metadata addresses of cloud providers.
        environ.setattr("ray._private.node.Node.start_api_server", lambda *_, **__: None)
        try:
            start(memory, folder)
            ray.data.DataContext.get_current().enable_progress_bars = False
            yield Path(folder)
        finally:
            ray.shutdown(wait_for_processes=True)


def start(memory: int, folder: str) -> None:
    """Start the cluster, in up to three attempts. A node ends if its agents, which are Python programs, start slowly."""
    import ray

    for attempts_left in (2, 1, 0):
        try:
            ray.init(
                num_cpus=2,
                include_dashboard=False,
                object_store_memory=memory,
                logging_level="ERROR",
                log_to_driver=False,
                _temp_dir=folder,
            )
            break
        except Exception as error:
            if not attempts_left or "timed out during startup" not in str(error):
                raise
            ray.shutdown(wait_for_processes=True)


def wait_for_node(get_node: Callable[..., Any], *arguments: Any) -> Any:
    """Wait until a node has started. Ray itself gives up after 30 seconds, which is not enough on a busy machine."""
    end = time.monotonic() + 180
    while True:
        try:
            return get_node(*arguments)
        except RuntimeError:
            if time.monotonic() > end:
                raise
        time.sleep(0.1)
