"""`import --delete-missing`, the restore of several tenants, and errors that name options."""

import json
import re
import shlex
from pathlib import Path

import pytest

import weaviate
from tests.support.definitions import prop, stored, typed

LIVE = "live.db"
SYNC = ["import", "rows.csv", "--class", "Ticket", "--uuid", "key", "--url", LIVE]
BOTH_JOBS = pytest.mark.parametrize("job", [[], ["--if-exists", "update"]], ids=["import", "update"])


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write_rows(count, *more):
    Path("rows.csv").write_text("\n".join(["key,rank", *(f"t{number},{number}" for number in range(count)), *more]))


def tickets(place=LIVE, **options):
    with weaviate.Client(path=place) as client:
        return {values["key"]: values for values in stored(client, "Ticket", **options).values()}


def advised_options(done):
    return shlex.split(re.search(r"use (--[a-z-]+ [a-z-]+)", done.err)[1])


class TestDeleteMissing:
    @pytest.fixture(autouse=True)
    def _twenty_tickets(self):
        write_rows(20)
        with weaviate.Client(path=LIVE) as client:
            client.schema.create_class({"class": "Ticket", "properties": typed(key="text", rank="int", owner="text")})
            client.batch.import_objects("rows.csv", "Ticket", uuid="key")

    @BOTH_JOBS
    def test_a_dry_run_counts_what_the_command_deletes(self, command, job):
        write_rows(18)

        assert "2 to delete" in command(*SYNC, *job, "--delete-missing", "all", "--dry-run").err
        assert len(tickets()) == 20

        done = command(*SYNC, *job, "--delete-missing", "all")
        assert (done.status, "2 deleted" in done.err, len(tickets())) == (0, True, 18)

    @BOTH_JOBS
    def test_a_filter_is_the_scope(self, command, job):
        write_rows(1)
        scope = json.dumps({"path": ["rank"], "operator": "LessThan", "valueInt": 3})

        assert command(*SYNC, *job, "--delete-missing", scope).status == 0

        assert len(tickets()) == 18

    @BOTH_JOBS
    def test_a_failed_row_stops_all_deletes(self, command, job):
        write_rows(17, "t17,many")

        done = command(*SYNC, *job, "--delete-missing", "all")

        assert (done.status, "deletes nothing if a row fails" in done.err, len(tickets())) == (1, True, 20)

    @BOTH_JOBS
    def test_a_short_file_deletes_only_with_the_option_that_the_error_names(self, command, job):
        write_rows(1)

        refused = command(*SYNC, *job, "--delete-missing", "all")
        assert (refused.status, len(tickets())) == (1, 20)
        assert "--delete-missing would delete 19 of the 20 objects of Ticket" in refused.err

        assert command(*SYNC, *job, "--delete-missing", "all", *advised_options(refused)).status == 0
        assert len(tickets()) == 1

    @BOTH_JOBS
    def test_an_empty_file_deletes_nothing(self, command, job):
        write_rows(0)

        refused = command(*SYNC, *job, "--delete-missing", "all")

        assert (refused.status, len(tickets())) == (1, 20)
        assert refused.err.rstrip().endswith("Nothing was deleted. Check the file: a command never empties its scope")

    @BOTH_JOBS
    def test_an_object_with_another_uuid_loses_its_value_only_with_the_option_that_the_error_names(self, command, job):
        with weaviate.Client(path=LIVE) as client:
            client.data_object.create({"key": "t20", "owner": "kim"}, "Ticket", "ffffffff-0000-4000-8000-000000000000")
        write_rows(21)

        for options in (["--dry-run"], []):
            refused = command(*SYNC, *job, "--delete-missing", "all", *options)
            assert (refused.status, "with owner, although a row has its key" in refused.err) == (1, True)

        assert "1 deleted" in command(*SYNC, *job, "--delete-missing", "all", *advised_options(refused)).err

    def test_the_refusal_of_an_erasure_leads_to_the_sync_that_keeps_the_value(self, command):
        with weaviate.Client(path=LIVE) as client:
            client.batch.update_objects("Ticket", [{"key": "t0", "owner": "kim"}], uuid="key")
        write_rows(19)

        refused = command(*SYNC, "--delete-missing", "all")
        assert (refused.status, "=" in refused.err) == (1, False)

        done = command(*SYNC, "--delete-missing", "all", *advised_options(refused))
        assert "19 of them unchanged, 1 deleted" in done.err
        assert tickets()["t0"]["owner"] == "kim"

    @pytest.mark.parametrize("scope", ["", "everything", "null", "[]", "true"])
    def test_a_scope_that_is_no_filter_is_a_wrong_argument(self, command, scope):
        write_rows(15)

        assert (command(*SYNC, "--delete-missing", scope).status, len(tickets())) == (2, 20)


class TestTenants:
    TENANTS = ("acme", "globex")

    @pytest.fixture(autouse=True)
    def _two_tenants(self):
        with weaviate.Client(path=LIVE) as client:
            properties = [prop("key", "text")]
            client.schema.create_class(
                {"class": "Ticket", "multiTenancyConfig": {"enabled": True}, "properties": properties}
            )
            client.schema.add_class_tenants("Ticket", list(self.TENANTS))
            for tenant in self.TENANTS:
                client.data_object.create({"key": tenant}, "Ticket", tenant=tenant)

    @pytest.mark.parametrize("suffix", ["jsonl", "csv"])
    def test_the_same_command_restores_each(self, command, suffix):
        for tenant in self.TENANTS:
            place = ["--class", "Ticket", "--tenant", tenant]
            command("export", *place, "--out", f"{tenant}.{suffix}", "--schema", "--url", LIVE)
            assert command("import", f"{tenant}.{suffix}", *place, "--url", "new.db").status == 0

        assert [list(tickets("new.db", tenant=tenant)) for tenant in self.TENANTS] == [["acme"], ["globex"]]

    @pytest.mark.parametrize(("export", "options"), [([], []), (["--schema"], ["--dry-run"])])
    def test_a_plain_file_and_a_dry_run_add_none(self, command, export, options):
        command("export", "--class", "Ticket", "--tenant", "acme", "--out", "acme.jsonl", *export, "--url", LIVE)

        command("import", "acme.jsonl", "--class", "Ticket", "--tenant", "akme", *options, "--url", LIVE)

        with weaviate.Client(path=LIVE) as client:
            assert sorted(each.name for each in client.schema.get_class_tenants("Ticket")) == list(self.TENANTS)

    def test_a_restore_without_the_tenant_creates_no_class(self, command):
        command("export", "--class", "Ticket", "--tenant", "acme", "--out", "acme.csv", "--url", LIVE)
        restore = ["import", "acme.csv", "--class", "Ticket", "--url", "new.db"]

        refused = command(*restore)

        assert (refused.status, "name it with --tenant" in refused.err) == (1, True)
        assert command(*restore, "--tenant", "acme").status == 0
        assert list(tickets("new.db", tenant="acme")) == ["acme"]

    def test_one_may_become_a_class_with_another_name_which_takes_no_tenant(self, command):
        command("export", "--class", "Ticket", "--tenant", "acme", "--out", "acme.csv", "--url", LIVE)
        move = ["import", "acme.csv", "--class", "Acme", "--url", LIVE]

        done, refused = command(*move), command(*move, "--tenant", "acme")

        assert (done.status, "created from its schema, without tenants" in done.err) == (0, True)
        assert (refused.status, "Give --class the name of a new class" in refused.err) == (1, True)

    def test_an_unknown_one_gets_advice_for_a_command(self, command):
        write_rows(1)

        done = command(*SYNC, "--tenant", "akme")

        assert (done.status, "Check its name. Only the import of an export" in done.err) == (1, True)

    @pytest.mark.parametrize("words", [["export", "--out", "all.jsonl"], ["import", "rows.csv"]])
    def test_a_missing_one_is_asked_for_by_its_option(self, command, words):
        write_rows(1)

        done = command(*words, "--class", "Ticket", "--url", LIVE)

        assert (done.status, "with_tenant" in done.err) == (1, False)
        if words[0] == "export":
            assert "Name the tenant with --tenant" in done.err
