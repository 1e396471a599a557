"""The engine of batches: blocks, the queue, and the delivery of items. Start with `engine.py`."""
