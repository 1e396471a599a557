"""The docstrings that editors show for the typed clients, in the package's stubs and in a user's generated files.

At run time, these clients are `Client` and `AsyncClient`. So `help()` shows the typed examples of those classes.
"""

from textwrap import indent

_TYPED_CLIENT = '''\
"""`weaviate.{prefix}Client`, {checks}.

For a generated module `library` with the class `Article`::

    {async_}with library.{prefix}TypedClient(":memory:") as client:
        {await_}client.schema.ensure(library)
        {await_}client.data_object.create(Article(title="Tides", word_count=1200))
        articles = {await_}client.query.get(Article).with_where(Article.word_count > 1000).do()
"""'''

_TENANT_CLIENT = '''\
"""The result of `client.with_options(tenant=...)`, for annotations.

For a generated module `library` with the multi-tenant class `Note`::

    acme: library.{prefix}TenantClient = client.with_options(tenant="acme")
    notes = {await_}acme.query.get(Note).do()
"""'''


def client_docstring(name: str, checks: str = "on which type checkers report a forgotten tenant") -> str:
    """Return the indented docstring of `TypedClient`, `TenantClient` or one of their asyncio versions."""
    template = _TENANT_CLIENT if name.endswith("TenantClient") else _TYPED_CLIENT
    prefix, async_, await_ = ("Async", "async ", "await ") if name.startswith("Async") else ("", "", "")
    return indent(template.format(prefix=prefix, async_=async_, await_=await_, checks=checks), "    ")
