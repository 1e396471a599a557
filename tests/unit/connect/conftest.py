from tests.unit.connect.transports import kind, pause, runner, serve  # noqa: F401 - fixtures
