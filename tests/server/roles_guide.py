"""The settings of a server with roles, as the guide gives them."""

from tests.support.expiring_classes import NO_CLEAN_UP
from tests.support.pages import blocks
from tests.support.paths import ROOT

GUIDE = ROOT / "docs" / "operations" / "roles-and-users.md"
SETTINGS_OF_THE_GUIDE = dict(line.split("=") for _, lines in blocks(GUIDE, ("sh",)) for line in lines)
SETTINGS = SETTINGS_OF_THE_GUIDE | NO_CLEAN_UP  # a time to live needs a schedule
