"""The stream of changes, and the choice of its node."""
