"""HTTP requests to nodes."""
