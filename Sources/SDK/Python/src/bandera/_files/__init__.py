"""The files that a client reads and writes."""
