"""The evaluator. It performs no I/O and reads no clock."""
