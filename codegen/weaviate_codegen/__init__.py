"""Generates typed Python code from the descriptions that a Weaviate server gives of itself.

PYTEST_DONT_REWRITE: pytest need not warn if this package was imported before it started.
"""
