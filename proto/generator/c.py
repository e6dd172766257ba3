"""Prepares the contract for protoc-c: every text is bytes with a length, so that none ends at a NUL.

    c.py DESCRIPTORS OUTPUT
"""

import sys
from collections.abc import Iterable
from pathlib import Path

from google.protobuf import descriptor_pb2

# FieldOptions with pb_c_field (1019) { string_as_bytes (1): true }, which Debian has no Python code for.
AS_BYTES = b"\xda\x3f\x02\x08\x01"
# FileOptions with pb_c_file (1019) { no_generate (1): true }. It is not in options.proto, because other compilers
# lack the file that declares it.
NO_GENERATE = b"\xda\x3f\x02\x08\x01"


def mark(messages: Iterable[descriptor_pb2.DescriptorProto]) -> None:
    """Marks the texts of messages and of those within them."""
    for message in messages:
        for field in message.field:
            if field.type == field.TYPE_STRING:
                field.options.MergeFromString(AS_BYTES)
        mark(message.nested_type)


def main() -> None:
    """Copies the descriptors with the marks."""
    source, target = map(Path, sys.argv[1:])
    files = descriptor_pb2.FileDescriptorSet.FromString(source.read_bytes())
    for file in files.file:
        if file.name == "bandera/options.proto":
            file.options.MergeFromString(NO_GENERATE)
        elif file.name.startswith("bandera/"):
            mark(file.message_type)
    target.write_bytes(files.SerializeToString())


main()
