"""The stores for frameworks keep their names, and open each stored format, also that of the copies of a release."""

import shutil

import pytest

from tests.docs import framework_stores
from tests.releases.releases import HERE, lost_names, releases_with
from tests.support.paths import ROOT
from tests.support.tools import environment, run_python

pytestmark = pytest.mark.tools


@framework_stores.on_each_back_end
@pytest.mark.parametrize("release", releases_with("stores/store_records.py"), ids=lambda release: release.name)
def test_its_copies_and_the_package_open_the_same_classes(request, settings, release, tmp_path):
    copies = shutil.copytree(release / "stores", tmp_path / "stores")
    url = framework_stores.url_of(request, settings)

    assert framework_stores.run_checks(HERE / "check_store_copies.py", tmp_path, url, copies) == "12 passed"


@pytest.mark.each_commit
def test_a_class_of_each_format_opens_whole(tmp_path):
    assert framework_stores.run_checks(HERE / "check_store_formats.py", tmp_path, ":memory:", HERE) == "5 passed"


@pytest.mark.each_commit
def test_the_stores_have_their_recorded_names():
    program = "from tests.releases.public_names import store_names; print(*store_names(), sep='\\n')"
    recorded = (HERE / "store_names.txt").read_text().splitlines()

    found = run_python("-c", program, cwd=ROOT, env=environment(framework_stores.with_frameworks()), check=True)

    assert lost_names(recorded, found.stdout.splitlines()) == {}
    assert found.stdout.splitlines() == recorded, "add the new names to store_names.txt"
