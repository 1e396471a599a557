"""Extends the tenant check of the real overloads to class names in strings, for mypy and pyright.

These signatures take anything for the other parameters. So they are few and short, and so are error messages.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from weaviate_codegen.stubs.signatures import Checker, Parameter, Signature

FOR_DECORATORS = Signature("__call__", (Parameter("_", "Never", None, is_keyword=True),), "Never", is_async=False)
"""An overload that takes no call. Each table starts with the same.

mypy solves a decorator by joining the first overloads of a union's members, in their order. Two with different
parameters give `Any`, which takes every call. A third then gives a union, which takes none. So the first two are alike.
"""

_ARGS = Parameter("*args", "Any", None, is_keyword=False)
_KWARGS = Parameter("**rest", "Any", None, is_keyword=True)


def needs_tenant(definitions: Sequence[Signature]) -> bool:
    """Return True if the real overloads of a method ask for a tenant, and a stub does too.

    `update_objects` needs none for typed objects that were read, and a stub's checks can't tell these from other rows.
    """
    return any(each.self_type for each in definitions) and definitions[-1].name != "update_objects"


def tenant_checks(definitions: Sequence[Signature], checker: Checker) -> list[Signature]:
    """Return the overloads that accept each call of a method that has a tenant or needs none."""
    method, first = definitions[-1], _object_without_tenant(definitions)
    anything = method.typed("Never", **{each.name: "Any" for each in method.parameters})
    anything = replace(anything, is_async=False)
    checks = [*_without_tenant(anything, method, first), *_with_tenant(anything)]
    if checker is Checker.MYPY:
        # mypy reports the first overload that fits roughly. This one takes no call, and lists no names.
        checks.insert(0, _up_to(anything, _class_parameter(method), "ClassNeedsTenant", is_required=True))
        checks += _for_mypy(anything, first)
    else:
        checks.append(_up_to(anything, _class_parameter(method), "Computed", is_required=True).for_computed(checker))
    return checks


def _object_without_tenant(definitions: Sequence[Signature]) -> str | None:
    """Return the type of a first argument with which a call needs no tenant. A stored object knows its own."""
    firsts = {each.parameters[0].type for each in definitions}
    if "Usable_contra" in firsts:
        return "NeedsNoTenant"
    return "Model" if "Model" in firsts else None


def _without_tenant(anything: Signature, method: Signature, first: str | None) -> Iterator[Signature]:
    name = _class_parameter(method)
    if first and method.type_of("data_object"):  # a typed object takes only keywords
        yield replace(anything, parameters=(replace(anything.parameters[0], type=first), _KWARGS))
    elif first:
        yield _up_to(anything, method.parameters[0].name, first)
    classes = "_Untenanted | type[NeedsNoTenant]"
    if method.type_of(name).endswith("None") and not method.type_of("data_object"):  # an object may know its tenant
        yield _up_to(anything, name, f"{classes} | None")
    else:
        yield _up_to(anything.required_up_to(name), name, classes)


def _with_tenant(anything: Signature) -> Iterator[Signature]:
    yield replace(anything, parameters=(_ARGS, Parameter("tenant", "Any", None, is_keyword=True), _KWARGS))
    if any(each.name == "tenant" and not each.is_keyword for each in anything.parameters):
        yield _up_to(anything, "tenant", "Any", is_required=True)


def _for_mypy(anything: Signature, first: str | None) -> Iterator[Signature]:
    """Yield the overload that mypy reports for a typed object, then those for computed arguments."""
    if first == "NeedsNoTenant":
        yield _up_to(anything, "data_object", "ObjectNeedsTenant")
    yield _up_to(anything, _class_parameter(anything), "Computed | Variable[_String]", is_required=True)
    for name in "data_object", "where":
        if anything.type_of(name):  # such a call takes any class name, such as an alias
            yield _up_to(anything.required(name, "Any"), name, "BuiltDict[Computed]")


def _class_parameter(method: Signature) -> str:
    return next(each.name for each in method.parameters if each.name.endswith("class_name"))


def _up_to(method: Signature, name: str, type_: str, *, is_required: bool = False) -> Signature:
    """Give a parameter a type, and take anything after it."""
    method = method.typed(**{name: type_})
    index = [each.name for each in method.parameters].index(name)
    kept = list(method.parameters[: index + 1])
    if is_required and any(each.default for each in kept[:-1]) and name != "tenant":
        kept[-1] = replace(kept[-1], is_keyword=True, default=None)
    elif is_required:
        kept = [replace(each, default=None) for each in kept]
    if kept[-1].is_keyword:
        return replace(method, parameters=(_ARGS, kept[-1], _KWARGS))
    return replace(method, parameters=(*kept, _ARGS, _KWARGS))
