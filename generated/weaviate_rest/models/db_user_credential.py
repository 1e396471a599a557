# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset, present, put

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self

    from .db_user_credential_status import DBUserCredentialStatus


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class DBUserCredential(Model):
    active: bool | Unset = UNSET
    api_key_first_letters: str | Unset = UNSET
    created_at: str | Unset = UNSET
    expires_at: str | Unset = UNSET
    namespace: str | Unset = UNSET
    secure_hash: str | Unset = UNSET
    status: DBUserCredentialStatus | Unset = UNSET
    user_id: str
    user_identifier: str | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.active is not UNSET:
            result["active"] = self.active
        if self.api_key_first_letters is not UNSET:
            result["apiKeyFirstLetters"] = self.api_key_first_letters
        if self.created_at is not UNSET:
            result["createdAt"] = self.created_at
        if self.expires_at is not UNSET:
            result["expiresAt"] = self.expires_at
        if self.namespace is not UNSET:
            result["namespace"] = self.namespace
        if self.secure_hash is not UNSET:
            result["secureHash"] = self.secure_hash
        if self.status is not UNSET:
            result["status"] = self.status
        put(result, "userId", self.user_id)
        if self.user_identifier is not UNSET:
            result["userIdentifier"] = self.user_identifier
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            active=UNSET if (value := take("active", None)) is None else value,
            api_key_first_letters=UNSET if (value := take("apiKeyFirstLetters", None)) is None else value,
            created_at=UNSET if (value := take("createdAt", None)) is None else value,
            expires_at=UNSET if (value := take("expiresAt", None)) is None else value,
            namespace=UNSET if (value := take("namespace", None)) is None else value,
            secure_hash=UNSET if (value := take("secureHash", None)) is None else value,
            status=UNSET if (value := take("status", None)) is None else value,
            user_id=present(take("userId", None)),
            user_identifier=UNSET if (value := take("userIdentifier", None)) is None else value,
            additional_properties=rest,
        )
