"""`TypedClient` of a `--strict` module without a stub. Its resources are the real ones, with type arguments."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate_codegen.stubs.resources import RESOURCES
from weaviate_codegen.stubs.signatures import Checker, overloads

if TYPE_CHECKING:
    from collections.abc import Iterator

    from weaviate_codegen.stubs.signatures import Sources


def client_classes(sources: Sources) -> Iterator[str]:
    """Yield the lines of `TypedClient` and `TenantClient`, blocking and for asyncio. All checkers read the same."""
    options = sources.methods("client", "BaseClient")["with_options"][-1]
    for prefix in "", "Async":
        plain, typed, tenant = (f"{prefix}{kind}Client[{prefix}RestT_co]" for kind in ("", "Typed", "Tenant"))
        forms = [
            options.required_keyword("tenant", "str").on("").typed(tenant),
            options.required_keyword("tenant", "str | None").on("").typed(typed),
            options.without("tenant"),
        ]
        yield f"\nclass {prefix}TypedClient({plain}):"
        yield f'    """`weaviate.{prefix}Client`, on which type checkers report a forgotten tenant."""\n'
        yield from _resources(sources, prefix, "NeedsNoTenant", "queries.TenantMissing, queries.Ready")
        yield from overloads(forms, Checker.OTHERS)
        yield f"\nclass {prefix}TenantClient({typed}):"
        yield '    """The result of `client.with_options(tenant=...)`, for annotations."""\n'
        yield from _resources(sources, prefix, "TypedClass", "queries.Ready")


def _resources(sources: Sources, prefix: str, usable: str, states: str) -> Iterator[str]:
    """Yield the resources that know about tenants. `_typing/tenancy.pyi` explains their arguments."""
    for name, arguments in ("Batch", usable), ("DataObject", usable), ("Query", f"Never, {states}"):
        resource = RESOURCES[name]
        attribute = resource.place.removeprefix("Client.")
        sources.homes[prefix + name] = f"weaviate.{resource.modules[bool(prefix)]}"
        yield f"    {attribute}: {prefix}{name}[{arguments}]"
        yield f'    """{sources.docstring("client", "Client", attribute)}"""'
