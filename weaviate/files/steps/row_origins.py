"""Checks the classes and tenants that rows name against the arguments of their import.

The rows of a backup and of a file of failed objects name their origin. `weaviate import` stores each row there.
A call in Python stores all rows in the class and the tenant of that call.
"""

from collections.abc import Collection, Iterable

from weaviate._core.arguments import class_name_of
from weaviate._core.definitions import ABOUT
from weaviate._server.catalog import resolve_all
from weaviate.connect.flow import Flow
from weaviate.files.import_report import FileError
from weaviate.files.options.import_request import ImportRequest
from weaviate.files.rows import Layout, Part, RowShard, dumped_shards, shard_of
from weaviate.types import is_object

_ADVICE = (
    "`weaviate-typed import` without --class and --tenant stores each row where it came from. "
    'For only a part of the file, see "Restore one tenant" in docs/operations/backups.md'
)
_SPLIT = "Import the objects of each class and tenant separately"
_UNMARK = f"{_SPLIT}. To merge them, remove {ABOUT} from the rows"


class RowOrigins:
    """The classes and tenants that the rows of an import have named so far.

    The error comes before the first write. Earlier rows may already be stored if the source is a pipe, a generator or
    an Arrow stream. From a pipe, only the aliases in `--class` and in the first rows are recognized.
    """

    def __init__(self, request: ImportRequest, *, is_command: bool) -> None:
        self._request = request
        self._is_command = is_command
        # These sets have only what has passed, because the rows that wait come again after a refusal.
        self._shards: set[RowShard] = set()
        self._of_objects: set[RowShard] = set()
        self._class_names = {request.class_name}  # the names that lead to the class of `--class`

    def find_aliases(self, layout: Layout) -> Flow[None]:
        """Find out which of the rows' class names lead to the same class as `--class`."""
        given = self._request.class_name
        if not (self._is_command and given and layout.shards):
            return
        others = {class_name_of(name) for name, _ in layout.shards} - {given}
        if others or layout.is_cut:  # a later row of a pipe may name the class behind the alias
            classes = yield from resolve_all([given, *sorted(others)])
            self._class_names.add(classes[given])
            self._class_names.update(name for name in others if classes[name] == classes[given])

    def check_file(self, shards: Collection[RowShard]) -> None:
        """Raise `FileError` if a file's rows contradict the command's options, or if a call would merge them."""
        if self._shards.issuperset(shards):
            return
        if self._is_command:
            for class_name, tenant in shards:
                self._check_options(class_name, tenant)
        else:
            self._refuse_merge(self._shards.union(shards), _ADVICE)

    def check_loaded(self, part: Part, *, is_cut: bool = False) -> None:
        """Raise `FileError` if rows that a program has loaded would be merged. `is_cut` is True for a stream."""
        is_routed = part.shard and self._is_command  # a command stores such rows where they came from
        rows = () if is_routed else part.originals or part.rows
        self.check_objects(dumped_shards([row for row in rows if is_object(row) and "properties" not in row]))
        shards = set(filter(None, map(shard_of, rows))) - self._shards
        if not shards:
            return
        self._refuse_merge(self._shards | shards, _UNMARK)
        tenant = self._request.tenant
        if is_cut and tenant and (others := _tenants(shards) - {tenant}):  # a second tenant would come too late
            raise FileError(
                f"a stream has a row of the tenant {min(others)}, which would go to {tenant}. To move the rows of "
                f"one tenant, pass them as a list, or remove {ABOUT} from them"
            )
        self._shards |= shards

    def check_objects(self, shards: Collection[RowShard]) -> None:
        """Raise `FileError` if whole objects, as the REST API returns them, would be merged.

        A merge of classes into one that no object names is taken as intended.
        """
        if self._of_objects.issuperset(shards):
            return
        given = self._request
        named = self._of_objects.union(shards)
        # With the client's own tenant, the objects of other tenants fail one by one.
        if len(_tenants(named)) > 1 and not (given.tenant and given.is_tenant_implied):
            raise self._merge_error("tenants", _tenants(named), f'{_SPLIT}. To merge them, remove their key "tenant"')
        classes = {name for name, _ in named}
        if len(classes) > 1 and given.class_name in classes:
            raise self._merge_error("classes", classes, f'{_SPLIT}. To merge them, give them all the same "class"')
        self._of_objects = named

    def _check_options(self, class_name: str, tenant: str | None) -> None:
        given = self._request
        if given.class_name and class_name_of(class_name) not in self._class_names:
            raise FileError(
                f"the file has rows of the class {class_name}, but --class is {given.class_name}. {_ADVICE}"
            )
        if tenant is not None and given.tenant not in {None, tenant}:
            raise FileError(f"the file has rows of the tenant {tenant}, but --tenant is {given.tenant}. {_ADVICE}")

    def _refuse_merge(self, shards: Collection[RowShard], advice: str) -> None:
        given = self._request
        tenants = _tenants(shards)
        if len(tenants) > 1:
            raise self._merge_error("tenants", tenants, advice)
        if len(classes := {class_name_of(name) for name, _ in shards}) > 1:
            raise self._merge_error("classes", classes, advice)
        if given.tenant and given.is_tenant_implied and (others := tenants - {given.tenant}):
            text = f"the input has rows of the tenant {min(others)}, but the client is for {given.tenant}. To move them"
            raise FileError(text, "tenant", given.tenant)

    def _merge_error(self, kind: str, names: Collection[str], advice: str) -> FileError:
        given = self._request
        examples = " and ".join(sorted(names)[:2])
        place = f"the tenant {given.tenant} of {given.class_name}" if given.tenant else given.class_name
        return FileError(
            f"the input has rows of several {kind}, such as {examples}, which would all go to {place}. {advice}"
        )


def _tenants(shards: Iterable[RowShard]) -> set[str]:
    return {tenant for _, tenant in shards if tenant}
