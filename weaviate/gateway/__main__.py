"""`python -m weaviate.gateway`."""

import sys

from weaviate.gateway.command import main

if __name__ == "__main__":
    sys.exit(main())
