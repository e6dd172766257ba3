"""Counting evaluations and events, and reporting them."""
