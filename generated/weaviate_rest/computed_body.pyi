# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

"""Types that tell a dict in a variable from one that is written out. `weaviate/classes/_typing/by_checker.pyi` says how."""

# pyright: reportRedeclaration=false, reportInvalidTypeVarUse=false

from collections.abc import Iterable, Mapping
from typing import Any, LiteralString, Never, Protocol, TypeAlias, TypeVar

_T_co = TypeVar("_T_co", covariant=True)
_T_contra = TypeVar("_T_contra", contravariant=True)
_T = TypeVar("_T")

# mypy names a wrong key only in an overload that a dict fits roughly, as it does these.
Either = TypeVar("Either", bound=Mapping[Never, Never])
Or = TypeVar("Or", bound=Mapping[Never, Never])

class ComputedKey(str): ...

MYPY = False  # mypy takes this name for True
TYPE_CHECKING_WITH_PYREFLY = False  # pyrefly reads both branches of `MYPY`, and takes this name for True

if MYPY:
    if not TYPE_CHECKING_WITH_PYREFLY:
        Computed = ComputedKey
        COMPUTED: Any

        class _Dict(Protocol[_T_contra, _T_co]):
            def __getitem__(self, key: _T_contra, /) -> object: ...
            def keys(self) -> Iterable[str]: ...

        BuiltDict: TypeAlias = _Dict[_T, BuiltDict[_T]]

        # `{"id": "a", **more}` and a comprehension fit this bound if their values have the type `Any`.
        Unpacked = TypeVar("Unpacked", bound=Mapping[str, Never])
else:
    class _NoStr: ...

    Computed = TypeVar("Computed", ComputedKey, LiteralString | _NoStr, str)
    COMPUTED: str
    BuiltDict: TypeAlias = Mapping[_T, object]
    Unpacked = TypeVar("Unpacked", bound=_NoStr)
