"""Estimates the time on the server from the headers of its responses."""

import time
from collections.abc import Callable
from math import ceil

from weaviate.connect.retry import parse_http_date

LOCAL_TIME_HEADER = "x-weaviate-local-time"
"""The header by which local mode tells its clock, while one of its classes hides expired objects."""

SERVER_DATE_HEADER = "x-weaviate-date"
"""The header in which the gateway passes on the server's Date, or "" for none. Its own HTTP server sets Date anew."""

_DRIFT = 0.0005
"""The fraction by which the speeds of two clocks may differ."""


class ServerClock:
    """The server's clock, as far as responses have shown it. `clock` is the client's own monotonic clock."""

    local_time: int | None = None
    """The clock of local mode at its last response, in milliseconds. None until a class there hides objects."""
    last_date: tuple[str, float, float] | None = None
    """The last header Date, unparsed, and the client's clock at the start and end of its request.

    Replies of the message API have none. A client that only searches gets one a minute, with the class definition.
    """
    _best_date: tuple[float, float] | None = None

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock

    def now(self) -> tuple[int, int]:
        """Return the earliest and the latest time that the server's clock can show now, in milliseconds.

        A date has whole seconds. So the response that came soonest after a full second gives the earliest time, until
        another response contradicts it. Without any date, the client's own clock stands in.
        """
        if self.local_time is not None:
            return self.local_time, self.local_time
        text, started, ended = self.last_date or ("", 0, 0)
        if (date := parse_http_date(text)) is None:
            own = time.time_ns() // 10**6
            return own, own
        now = self._clock()
        earliest = date + (now - ended) * (1 - _DRIFT)
        latest = date + 1 + (now - started) * (1 + _DRIFT)
        best_date, best_ended = self._best_date or (date, ended)
        if earliest < (by_best := best_date + (now - best_ended) * (1 - _DRIFT)) < latest:
            earliest = by_best
        else:
            self._best_date = date, ended
        return int(1000 * earliest), ceil(1000 * latest)

    def __getstate__(self) -> dict[str, object]:
        """Return the state to copy or pickle, without times of this process's clock."""
        return {**vars(self), "last_date": None, "_best_date": None}
