"""Finds, prevents and repairs gaps in vector indexes. `index_gaps.py` explains them."""
