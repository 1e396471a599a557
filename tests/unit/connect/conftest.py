from tests.unit.connect.transports import kind, parser, runner, serve  # noqa: F401 - fixtures
