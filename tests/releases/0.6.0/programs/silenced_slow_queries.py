"""A program can still replace the warning about slow workarounds, which is now a line in the log."""

from unittest import mock

import weaviate
from weaviate.warnings import Warnings

with mock.patch.object(Warnings, "slow_workaround"):
    assert weaviate.Client(":memory:").is_ready()
