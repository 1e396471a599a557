"""Role-based access control (RBAC): permissions, roles, users with API keys, and OIDC groups."""

from weaviate.rbac.permissions import Permission, Permissions
from weaviate.rbac.roles import Role, RoleMember, Roles
from weaviate.rbac.users import CurrentUser, Groups, User, Users

__all__ = ["CurrentUser", "Groups", "Permission", "Permissions", "Role", "RoleMember", "Roles", "User", "Users"]
