import time

import pytest


@pytest.fixture(autouse=True)
def _each_write_has_its_own_millisecond(monkeypatch):
    """Migrations compare update times, and local mode can answer several requests within a millisecond."""
    real_time, latest = time.time_ns, 0

    def later_time():
        nonlocal latest
        latest = max(real_time(), latest + 10**6)
        return latest

    monkeypatch.setattr(time, "time_ns", later_time)
