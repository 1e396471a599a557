"""The workflow that releases a tag: when it runs, what it may do, and its check of the tag."""

import os

import pytest
from ruamel.yaml import YAML

from tests.support.paths import ROOT
from tests.support.tools import run_python

WORKFLOW = YAML(typ="safe").load(ROOT / ".github" / "workflows" / "release.yml")
JOBS = WORKFLOW["jobs"]
ADDRESS = "https://example.com/weaviate-typed"


def check_tag(folder, tag, repository=ADDRESS, on_index=True):
    [program] = (step["run"] for step in JOBS["build"]["steps"] if step.get("shell") == "python")
    settings = f"__version__ = '1.2.3'\nREPOSITORY = {repository!r}\nON_INDEX = {on_index}\n"
    (folder / "weaviate").mkdir()
    (folder / "weaviate" / "version.py").write_text(settings)
    return run_python("-c", program, cwd=folder, env=os.environ | {"GITHUB_REF_NAME": tag})


def test_the_tag_of_the_version_passes(tmp_path):
    assert check_tag(tmp_path, "v1.2.3").returncode == 0


@pytest.mark.parametrize("tag", ["v1.2", "v1.2.30", "v1.2.3rc1"])
def test_another_tag_stops_the_release(tmp_path, tag):
    done = check_tag(tmp_path, tag)

    assert done.returncode == 1
    assert "needs the tag v1.2.3." in done.stderr


@pytest.mark.parametrize("setting", [{"repository": ""}, {"on_index": False}])
def test_a_build_whose_pages_need_a_clone_is_not_released(tmp_path, setting):
    done = check_tag(tmp_path, "v1.2.3", **setting)

    assert done.returncode == 1
    assert "Set REPOSITORY and ON_INDEX" in done.stderr


def test_no_job_runs_until_a_maintainer_sets_the_variable():
    first, *others = JOBS.values()

    assert first["if"] == "vars.PUBLISH_RELEASES == 'true'"
    assert [job["name"] for job in others if "needs" not in job or "if" in job] == []


def test_a_job_that_can_publish_has_an_environment_and_runs_no_command():
    publishing = [job for job in JOBS.values() if "write" in job["permissions"].values()]

    assert WORKFLOW["permissions"] == {}
    assert ["environment" in job for job in publishing] == [True, True]
    assert [step for job in publishing for step in job["steps"] if "run" in step] == []
