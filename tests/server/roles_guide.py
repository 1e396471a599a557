"""The settings of a server with roles, as the guide gives them."""

from tests.support.pages import blocks
from tests.support.paths import ROOT

GUIDE = ROOT / "docs" / "operations" / "roles-and-users.md"
SETTINGS_OF_THE_GUIDE = dict(line.split("=") for _, lines in blocks(GUIDE, ("sh",)) for line in lines)
SETTINGS = SETTINGS_OF_THE_GUIDE | {"OBJECTS_TTL_DELETE_SCHEDULE": "@yearly"}  # a time to live needs a schedule
