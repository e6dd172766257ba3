"""A memory limit for new processes, as a container sets it. Needs root."""

import contextlib
import os
from collections.abc import Iterator
from pathlib import Path


def own_group() -> tuple[Path, str]:
    """The control group of this process, and the name of a group's file with the memory limit."""
    paths = dict(line.split(":", 2)[1:] for line in Path("/proc/self/cgroup").read_text().splitlines())
    if "memory" in paths:
        return Path(f"/sys/fs/cgroup/memory{paths['memory']}"), "memory.limit_in_bytes"
    return Path(f"/sys/fs/cgroup{paths['']}"), "memory.max"


@contextlib.contextmanager
def memory_limit(name: str, mebibytes: int) -> Iterator[Path]:
    """A group below this process's own, whose limits therefore still hold. Its processes must end before it does."""
    parent, limit = own_group()
    group = parent / f"bandera-{os.getpid()}-{name}"
    group.mkdir()
    try:
        (group / limit).write_text(str(mebibytes << 20))
        yield group
    finally:
        group.rmdir()


@contextlib.contextmanager
def inside(group: Path) -> Iterator[None]:
    """Processes that start meanwhile belong to the group. A node reads its limit once, so it cannot be moved later."""
    (group / "cgroup.procs").write_text(str(os.getpid()))
    try:
        yield
    finally:
        (group.parent / "cgroup.procs").write_text(str(os.getpid()))
