"""Reading small files, as editors and shells save them."""

from __future__ import annotations

import json
import os
import stat


def read_bytes(path: str, bytes_max: int) -> bytes:
    """Returns the content of a regular file. Raises `ValueError` with the cause if it cannot."""
    try:
        status = os.stat(path)
        # Opening a pipe would block.
        if not stat.S_ISREG(status.st_mode):
            raise ValueError("it is not a regular file")
        if status.st_size > bytes_max:
            raise ValueError(f"it has more than {bytes_max:,} bytes")
        with open(path, "rb") as file:
            return file.read()
    except OSError as error:
        raise ValueError(error.strerror) from None


def decode_text(data: bytes) -> str:
    """Decodes UTF-8, UTF-16 or UTF-32, with or without a byte order mark. Raises `ValueError` for other bytes."""
    try:
        return data.decode(json.detect_encoding(data))
    except UnicodeDecodeError:
        raise ValueError("it is not a text in UTF-8 or UTF-16") from None


def signature_of(path: str) -> object:
    """Returns a value that changes when a file is written, replaced or removed."""
    try:
        status = os.stat(path)
    except OSError:
        return None
    return status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns
