"""Role-based access control (RBAC): permissions, roles, users with API keys, and OIDC groups."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.rbac.permissions import Permission, Permissions
    from weaviate.rbac.roles import Role, RoleMember, Roles
    from weaviate.rbac.users import CurrentUser, Groups, User, Users
else:
    __getattr__, __dir__ = lazy_names(
        __name__,
        permissions=["Permission", "Permissions"],
        roles=["Role", "RoleMember", "Roles"],
        users=["CurrentUser", "Groups", "User", "Users"],
    )

__all__ = ["CurrentUser", "Groups", "Permission", "Permissions", "Role", "RoleMember", "Roles", "User", "Users"]
