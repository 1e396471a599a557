"""Check that a class can be created and filled again, before a refill deletes it.

A complete copy does not prove that. Other requests have created the copy than the one that creates the final class, and
the targets of its references may have become unavailable since.
"""

from weaviate._core.arguments import target_of
from weaviate._core.definitions import has_tenants, reference_targets, referred_classes, section
from weaviate._core.marks import marks_of, with_marks
from weaviate._objects.late_references import is_batch_enough
from weaviate._server import schema_calls
from weaviate._server.catalog import is_hidden, look_up_class
from weaviate._server.error_texts import is_name_taken, is_of_cluster
from weaviate._server.patience import may_pass
from weaviate.connect.flow import Flow
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.checkpoints import LASTING_MARK_FORMAT, REFILL_MARK, Checkpoint, CopyOrder
from weaviate.migration.checks.role_checks import read_permissions
from weaviate.migration.objects.object_access import ObjectAccess
from weaviate.types import JsonObject


def create_successor(state: Checkpoint, copy: JsonObject) -> Flow[None]:
    """Create the class that a refill fills, from `copy`, the definition of the copy. A mark identifies the class."""
    order = state.order
    definition = order.marked(copy | {"class": order.name})
    if state.format >= LASTING_MARK_FORMAT:
        return schema_calls.create_class(with_marks(definition, [*marks_of(definition), order.lasting_mark]))
    return schema_calls.create_class(definition | {"description": REFILL_MARK})


def check_creation(state: Checkpoint, copy: JsonObject) -> Flow[None]:
    """Raise `MigrationError` if the server would reject the class to refill. `copy` is the definition of the copy.

    This sends the request of the switch while the name is still taken. The server checks the definition first, then
    its limit of collections, and the name last. 1.24 checks the name first, so its answer proves nothing.
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/schema/class.go#L165-L209

    If the name has just become free, the request succeeds. The gate then stops the run, because the source is gone.
    """
    order = state.order
    try:
        yield from create_successor(state, copy)
    except MigrationError:
        # The limit of collections is reached. Deleting a class makes room, but deleting an alias does not.
        if order.name != order.source:
            raise
    except UnexpectedStatusCodeException as error:
        if is_name_taken(str(error), by=("alias", "class")):
            return
        if error.status_code in {403, 422} and not _is_transient(error):
            raise MigrationError(f"{order.name} stays, because it could not be created again: {error}") from error
        raise


def _is_transient(error: UnexpectedStatusCodeException) -> bool:
    """Return True if a retry may succeed. Schema requests also get status 422 while a node or the leader is missing."""
    return may_pass(error) or is_of_cluster(str(error))


def check_targets(order: CopyOrder, copy: JsonObject, version: tuple[int, ...]) -> Flow[None]:
    """Raise `MigrationError` if the copy has references to a class or a tenant that is deleted or inactive.

    A target that the caller may not read counts as available, because a refill does not need that permission.
    """
    for name in sorted(referred_classes(copy) - {order.source}):
        target = yield from look_up_class(name, follows_alias=False)
        if not target.may_exist:
            raise MigrationError(
                f"{order.name} stays, because it refers to {name}, which was deleted: create that class, then apply "
                "the schema again"
            )
        if target.definition is None:
            continue
        for tenant in (yield from _unavailable_tenants(copy, target.definition, version)):
            if (yield from _refers_to(name, copy, tenant)):
                raise MigrationError(
                    f"{order.name} stays, because it refers to the tenant {tenant} of {name}: activate or add that "
                    "tenant, then apply the schema again"
                )


def _unavailable_tenants(copy: JsonObject, target: JsonObject, version: tuple[int, ...]) -> Flow[list[str]]:
    """Return the tenants of the copy in which a reference to the class `target` would stop the refill."""
    if not (has_tenants(copy) and has_tenants(target)):
        return []
    try:
        statuses = yield from schema_calls.read_tenants(target)
    except UnexpectedStatusCodeException as error:
        if is_hidden(error) and not _is_transient(error):
            return []
        raise
    tenants = yield from schema_calls.read_tenants(copy)
    is_activated_on_use = section(target, "multiTenancyConfig").get("autoTenantActivation")
    usable = {"HOT", "COLD"} if is_activated_on_use else {"HOT"}
    unavailable = {name for name in tenants.keys() & statuses.keys() if statuses[name] not in usable}
    unlisted = tenants.keys() - statuses.keys()
    if unlisted and not is_batch_enough(copy):  # the reference batch skips the targets in a deleted tenant
        permissions = yield from read_permissions(version)
        if not permissions.may_miss_tenants(target["class"]):
            unavailable |= unlisted
    return sorted(unavailable)


def _refers_to(name: str, copy: JsonObject, tenant: str) -> Flow[bool]:
    """Return True if an object in a tenant of the copy has a reference that may lead to the class `name`."""
    keys = [key for key, targets in reference_targets(copy).items() if name in targets]
    access = ObjectAccess(copy, tenant)
    while page := (yield from access.next_page(vectors=False)):
        if any(_may_lead_to(name, item, key) for item in page.values() for key in keys):
            return True
    return False


def _may_lead_to(name: str, item: JsonObject, key: str) -> bool:
    """Return True if a beacon in the property `key` of an object names the class `name`, or no class."""
    references: list[JsonObject] = section(item, "properties").get(key) or []
    owners = [target_of(each["beacon"])[0] for each in references]
    return any(not owner or owner == name for owner in owners)
