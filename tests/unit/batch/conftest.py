import pytest

from tests.unit.batch.fault_server import FaultServer


@pytest.fixture
def server():
    return FaultServer()
