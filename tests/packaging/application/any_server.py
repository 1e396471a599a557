"""Fixtures for the server at WEAVIATE_PORTS, which may be a real one that other tests use too."""

import os
from uuid import uuid4

import pytest

import weaviate


@pytest.fixture(scope="session")
def ports():
    return dict(zip(("port", "grpc_port"), map(int, os.environ["WEAVIATE_PORTS"].split()), strict=True))


@pytest.fixture(scope="session")
def official(ports):
    with weaviate.connect_to_local("127.0.0.1", **ports, skip_init_checks=True) as client:
        yield client


@pytest.fixture
def name(official):
    """The name for a collection that is deleted after the test."""
    name = f"Test{uuid4().hex}"
    yield name
    official.collections.delete(name)
