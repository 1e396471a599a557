"""`TypedClient` of a `--strict` module without a stub. Its resources are the real ones, with type arguments."""

from collections.abc import Iterator

from weaviate_codegen.client_docstrings import client_docstring
from weaviate_codegen.stubs.resources import RESOURCES
from weaviate_codegen.stubs.signatures import Checker, Signature, Sources, overloads

_PREFIXES = ("", "Async")
_IN_REAL_ORDER = {"DataObject.export", "DataObject.iterate", "DataObject.replace", "DataObject.update"}
"""The methods that keep the order of their real overloads, so that mypy sees the usual call behind a decorator."""

RESOURCES_BY_CHECKER = '''\
"""The resources of `clients.pyi` that mypy reads in another form. `by_checker.pyi` explains the conditions."""

from typing import Final

MYPY: Final = False
TYPE_CHECKING_WITH_PYREFLY: Final = False

if MYPY:
    if not TYPE_CHECKING_WITH_PYREFLY:
        from weaviate.classes._typing.generated.tenant_order_for_mypy import (
            AsyncBatch as AsyncBatch, AsyncDataObject as AsyncDataObject, Batch as Batch, DataObject as DataObject,
        )
else:
    from weaviate.aio.batch import AsyncBatch as AsyncBatch
    from weaviate.aio.data import AsyncDataObject as AsyncDataObject
    from weaviate.batch.crud_batch import Batch as Batch
    from weaviate.data.crud_data import DataObject as DataObject
'''
"""A file of its own, because pyright uses the last import only for names that another module imports."""


def client_classes(sources: Sources) -> Iterator[str]:
    """Yield the lines of `TypedClient` and `TenantClient`, blocking and for asyncio."""
    options = sources.methods("client", "BaseClient")["with_options"][-1]
    for prefix in _PREFIXES:
        plain, typed, tenant = (f"{prefix}{kind}Client[{prefix}RestT_co]" for kind in ("", "Typed", "Tenant"))
        forms = [
            options.required_keyword("tenant", "str").on("").typed(tenant),
            options.required_keyword("tenant", "str | None").on("").typed(typed),
            options.without("tenant"),
        ]
        yield f"\nclass {prefix}TypedClient({plain}):"
        yield client_docstring(f"{prefix}TypedClient") + "\n"
        yield from _resources(sources, prefix, "NeedsNoTenant", "queries.TenantMissingUseWithTenant, queries.Ready")
        yield from overloads(forms, Checker.OTHERS)
        yield f"\nclass {prefix}TenantClient({typed}):"
        yield client_docstring(f"{prefix}TenantClient") + "\n"
        yield from _resources(sources, prefix, "TypedClass", "queries.Ready")


def _resources(sources: Sources, prefix: str, usable: str, states: str) -> Iterator[str]:
    """Yield the resources that know about tenants. `_typing/tenancy.pyi` explains their arguments."""
    for name, arguments in ("Batch", usable), ("DataObject", usable), ("Query", f"Never, {states}"):
        resource = RESOURCES[name]
        attribute = resource.place.removeprefix("Client.")
        module = resource.modules[bool(prefix)] if name == "Query" else "classes._typing.generated.tenant_order"
        sources.homes[prefix + name] = f"weaviate.{module}"
        yield f"    {attribute}: {prefix}{name}[{arguments}]"
        yield f'    """{sources.docstring("client", "Client", attribute)}"""'


def resources_for_mypy(sources: Sources) -> Iterator[str]:
    """Yield subclasses of the real resources, in which the overloads that require a tenant come first.

    Behind a decorator, mypy sees only the first overload. With this order, it accepts a multi-tenant class there.
    No editor takes its signature help from mypy.
    """
    for index, prefix in enumerate(_PREFIXES):
        for name in "Batch", "Reference", "DataObject":
            module = RESOURCES[name].modules[index]
            methods = sources.methods(module, prefix + name)
            del sources.homes[prefix + name]  # the subclass takes the name, which messages show
            package, _, file = f"weaviate.{module}".rpartition(".")
            sources.homes[file] = package
            yield f"\nclass {prefix}{name}({file}.{prefix}{name}[Usable_contra]):"
            if name == "DataObject":
                yield f"    reference: {prefix}Reference[Usable_contra]"
            for method, definitions in methods.items():
                signatures = definitions[:-1]  # the last is the implementation
                if any(map(_requires_tenant, signatures)) and f"{name}.{method}" not in _IN_REAL_ORDER:
                    yield from overloads(sorted(signatures, key=_requires_tenant, reverse=True), Checker.MYPY)


def _requires_tenant(signature: Signature) -> bool:
    has_required_keyword = any(each.name == "tenant" and each.default is None for each in signature.parameters)
    return has_required_keyword or "Tenant" in signature.type_of("**options")
