from tests.unit.connect.transports import kind, runner, serve  # noqa: F401 - fixtures
