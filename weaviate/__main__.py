"""`python -m weaviate`: see `weaviate.cli`."""

import sys

from weaviate.cli.command_line import main

if __name__ == "__main__":
    sys.exit(main())
