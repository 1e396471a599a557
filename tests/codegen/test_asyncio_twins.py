"""The generator does not give `AsyncClient` a blocking resource."""

import pytest
from weaviate_codegen import aio
from weaviate_codegen.errors import CodegenError

from tests.support.paths import ROOT


@pytest.mark.stress
@pytest.mark.parametrize(("module", "resource"), [("cluster", "Cluster"), ("data", "Reference")])
def test_a_resource_must_be_registered(monkeypatch, module, resource):
    monkeypatch.setitem(aio.MODULES, module, aio.MODULES[module][1:])

    with pytest.raises(CodegenError, match=f"resource {resource} in .* has no asyncio twin: add its module to MODULES"):
        aio.generate(ROOT / "weaviate")
