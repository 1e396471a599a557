"""`weaviate import --if-exists update`: change only the values that the rows of a file have."""

from argparse import Namespace

from weaviate.batch.results import UpdateResult
from weaviate.cli.connection_options import UsageError
from weaviate.cli.run_report import NOTHING_DELETED, RunReport
from weaviate.client import Client
from weaviate.exceptions import BatchError
from weaviate.files.jobs.job_runs import UpdateRun
from weaviate.files.options.import_request import UpdateArguments
from weaviate.files.sources import FileOptions


def check_update_options(args: Namespace) -> None:
    """Raise `UsageError` for options of `weaviate import` that don't fit an update."""
    if not args.class_name:
        raise UsageError("--if-exists update needs --class")
    if args.failed:  # an import of that file would replace whole objects with the changes
        raise UsageError("--if-exists update takes no --failed: correct the file, and repeat the command")


def update_from_file(client: Client, args: Namespace, options: FileOptions, scope: object) -> int:
    """Do what `batch.update_objects(..., upsert=True)` does with the file, and return the exit status.

    `scope` is the argument `delete_missing`.
    """
    settings = client.batch.configure(objects_per_minute=args.objects_per_minute).settings
    with RunReport("checked" if args.dry_run else "updated", can_keep_failed=False) as report:
        arguments = UpdateArguments(
            class_name=args.class_name,
            changes=args.file,
            where=None,
            exact=None,
            all_objects=False,
            uuid=args.uuid,
            vector=args.vector,
            upsert=True,
            tenant=args.tenant,
            dry_run=args.dry_run,
            parallel=8,
            progress=None,
            raise_on_error=False,
            consistency_level=None,
            settings=settings,
            options=options,
            say=lambda note: report.say(note.for_shell()),
            delete_missing=scope,
        )
        try:
            _account(report, UpdateRun(client._connection, arguments).run())  # pyright: ignore[reportPrivateUsage]
        except BaseException as error:
            if result := getattr(error, "result", None):
                _account(report, result)
            if not isinstance(error, BatchError):
                raise
            report.say(NOTHING_DELETED)
        return report.status


def _account(report: RunReport, result: UpdateResult) -> None:
    report.advance("update", result.matches)
    for item in result.failed:
        report.fail(None, f"line {item.line}: {item.reason}")
    report.count_deleted(result.deleted)
    counts = {"new": result.created, "unchanged": result.unchanged}
    report.remark = ", ".join(f"{count:,} of them {name}" for name, count in counts.items() if count)
