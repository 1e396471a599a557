from tests.unit.query.conftest import proxy  # noqa: F401 - a fixture
