"""Sends objects, and sees no rows and no plan: `row_queue` for imports, `lanes` and `patches` for updates."""
