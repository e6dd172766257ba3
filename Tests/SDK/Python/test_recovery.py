"""A problem ends in the same step that publishes the new flags."""

import queue
import threading

import pytest

import bandera
from fakes import PATIENCE, TOKEN


class WatchedLock:
    """The lock of a store. Notes the first events of a listener that would be added right after each step."""

    def __init__(self):
        self.lock, self.depth, self.store, self.replays = threading.RLock(), 0, None, set()

    def __enter__(self):
        self.lock.acquire()
        self.depth += 1

    def __exit__(self, *_):
        if self.depth == 1 and self.store:
            with self.store.subscription(lambda: None) as subscription:
                self.replays.update((event.revision, event.kind) for event in iter(subscription.take, None))
        self.depth -= 1
        self.lock.release()


@pytest.fixture
def kinds_after(monkeypatch):
    """Mends the problem of a client, and returns all that a new listener could be told at the next revision."""
    lock, events = WatchedLock(), queue.SimpleQueue()
    monkeypatch.setattr("bandera._store.new_lock", lambda: lock)

    def kinds_after(client, mend):
        client.add_listener(events.put)
        while events.get(timeout=PATIENCE).kind != "error":
            pass
        lock.store, mended = client._current_store(), client.revision + 1
        mend()
        client.wait_for_revision(mended, PATIENCE)
        return {kind for revision, kind in lock.replays.copy() if revision == mended}

    return kinds_after


def test_a_new_listener_gets_no_refusal_that_has_ended(node, connect, kinds_after):
    node.token = "other"
    assert kinds_after(connect(node), lambda: setattr(node, "token", TOKEN)) == {"ready"}


def test_a_new_listener_gets_no_error_of_a_mended_file(tmp_path, kinds_after):
    path = tmp_path / "flags.json"
    path.write_text("{}")
    with bandera.Client(flag_file=path) as client:
        path.write_text("{")
        assert kinds_after(client, lambda: path.write_text('{"values": {}}')) == {"ready"}
