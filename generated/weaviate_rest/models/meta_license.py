# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class MetaLicense(Model):
    cluster_mismatch: bool | Unset = UNSET
    documentation_href: str | Unset = UNSET
    edition: str | Unset = UNSET
    enforcing: bool | Unset = UNSET
    expires_at: str | Unset = UNSET
    grace_period_ends_at: str | Unset = UNSET
    last_checked_at: str | Unset = UNSET
    license_id: str | Unset = UNSET
    status: str | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.cluster_mismatch is not UNSET:
            result["clusterMismatch"] = self.cluster_mismatch
        if self.documentation_href is not UNSET:
            result["documentationHref"] = self.documentation_href
        if self.edition is not UNSET:
            result["edition"] = self.edition
        if self.enforcing is not UNSET:
            result["enforcing"] = self.enforcing
        if self.expires_at is not UNSET:
            result["expiresAt"] = self.expires_at
        if self.grace_period_ends_at is not UNSET:
            result["gracePeriodEndsAt"] = self.grace_period_ends_at
        if self.last_checked_at is not UNSET:
            result["lastCheckedAt"] = self.last_checked_at
        if self.license_id is not UNSET:
            result["licenseId"] = self.license_id
        if self.status is not UNSET:
            result["status"] = self.status
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            cluster_mismatch=UNSET if (value := take("clusterMismatch", None)) is None else value,
            documentation_href=UNSET if (value := take("documentationHref", None)) is None else value,
            edition=UNSET if (value := take("edition", None)) is None else value,
            enforcing=UNSET if (value := take("enforcing", None)) is None else value,
            expires_at=UNSET if (value := take("expiresAt", None)) is None else value,
            grace_period_ends_at=UNSET if (value := take("gracePeriodEndsAt", None)) is None else value,
            last_checked_at=UNSET if (value := take("lastCheckedAt", None)) is None else value,
            license_id=UNSET if (value := take("licenseId", None)) is None else value,
            status=UNSET if (value := take("status", None)) is None else value,
            additional_properties=rest,
        )
