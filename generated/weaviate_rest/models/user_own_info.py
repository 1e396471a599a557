# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset, present, put, read_list, read_model, write

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class UserOwnInfo(Model):
    expires_at: str | Unset = UNSET
    groups: list[str] | Unset = UNSET
    roles: list[Role] | Unset = UNSET
    username: str
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.expires_at is not UNSET:
            result["expiresAt"] = self.expires_at
        if self.groups is not UNSET:
            result["groups"] = self.groups
        if self.roles is not UNSET:
            result["roles"] = write(self.roles)
        put(result, "username", self.username)
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            expires_at=UNSET if (value := take("expiresAt", None)) is None else value,
            groups=UNSET if (value := take("groups", None)) is None else value,
            roles=UNSET
            if (value := take("roles", None)) is None
            else read_list(value, lambda item: read_model(item, Role.from_dict)),
            username=present(take("username", None)),
            additional_properties=rest,
        )


from .role import Role
