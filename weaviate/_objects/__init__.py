"""The flows that read and write single objects, and the conversions of stored objects."""
