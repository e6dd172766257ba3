"""Forks and exits. Each test runs a program against a fake node with TLS."""

import os
import subprocess
import sys
import textwrap
from types import SimpleNamespace

import pytest

from fakes import PATIENCE, TOKEN, flag

PRELUDE = f"""
import multiprocessing, os, queue, sys, threading
import bandera
from bandera import _session

PATIENCE = {PATIENCE}
# A loaded machine must not lose the last report.
_session._LAST_REPORT_TIMEOUT = PATIENCE
flags = bandera.Client.from_environment(report_interval=3600)
flags.wait_until_ready(PATIENCE)

def join(child):
    status = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    assert status == 0, status
"""

# After `end_slowly`, a thread has destructors in C, as after a use of OpenSSL. They pause, and then remove the file `marker`.
SLOW_END = """
        import ctypes, pathlib, ssl, time
        bandera._process._FORK_DELAY_MAX = bandera._process._EXIT_DELAY_MAX = PATIENCE
        marker = pathlib.Path(__file__).with_name("marker")
        libc = ctypes.CDLL(None)
        libc.strdup.restype = ctypes.c_void_p

        def end_slowly():
            marker.touch()
            for destructor, argument in (libc.usleep, 300_000), (libc.unlink, libc.strdup(bytes(marker))):
                key = ctypes.c_uint()
                assert libc.pthread_key_create(ctypes.byref(key), destructor) == 0
                assert libc.pthread_setspecific(key, ctypes.c_void_p(argument)) == 0

        def close(client):
            client.close()
            while threading.active_count() > 1:
                time.sleep(0.001)

        def in_next_handshake(action):
            original, actions = ssl.SSLObject.do_handshake, iter([action])

            def handshake(tls):
                for action in actions:
                    action()
                original(tls)

            ssl.SSLObject.do_handshake = handshake
"""


@pytest.fixture
def start(secure_node, certificate, tmp_path):
    variables = {"BANDERA_WEB": secure_node.url, "BANDERA_CA": str(certificate), "BANDERA_SDK_TOKEN": TOKEN}
    processes = []

    def start(program):
        path = tmp_path / "program.py"
        path.write_text(PRELUDE + textwrap.dedent(program))
        command = [sys.executable, "-W", "ignore::DeprecationWarning", path]
        environment = os.environ | variables | {"BANDERA_ENVIRONMENT": "acme/production"}
        processes.append(subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
        return processes[-1]

    yield start
    for process in processes:
        process.kill()


def finish(process):
    output, errors = process.communicate(timeout=PATIENCE)
    assert process.returncode == 0 and "Traceback" not in errors, errors
    return output


def test_the_last_report_is_sent_at_exit(secure_node, start):
    finish(start('flags.is_enabled("menu")'))
    assert secure_node.count() == 1


def test_a_child_reconnects_by_itself_and_counts_only_its_own(secure_node, start):
    process = start("""
        events = queue.SimpleQueue()
        flags.add_listener(lambda event: events.put(event) if event.kind == "changed" else None)
        flags.is_enabled("menu")
        flags.flush(PATIENCE)
        flags.is_enabled("menu")
        child = os.fork()
        assert events.get(timeout=PATIENCE).flags == ("menu",)
        assert not flags.is_enabled("menu")
        if child:
            join(child)
            print("joined", flush=True)
            flags.wait_for_revision(3, PATIENCE)
    """)
    secure_node.wait(lambda: len(secure_node.streams) >= 2)
    secure_node.put(flag("menu", enabled=False))
    assert process.stdout.readline() == "joined\n"
    secure_node.put(flag("other"))
    finish(process)
    assert secure_node.count() == 4
    assert len({report["id"].partition("-")[0] for report in secure_node.posts["reports"]}) == 2


def test_each_process_sends_its_own_raw_events_at_exit(secure_node, start):
    secure_node.receipt = {"keep_events": True}
    program = """
        flags.track("before")
        if child := os.fork():
            join(child)
        flags.track("parent" if child else "child")
    """
    finish(start(program))
    names = [row["name"] for report in secure_node.reports() for row in report.get("events", [])]
    assert names == ["child", "before", "parent"]


def test_a_child_leaves_the_connection_of_its_parent_alone(secure_node, start):
    process = start("""
        connection = flags._sessions.current()._connection
        stream = connection._stream
        inherited = stream._channel._transport.socket
        if not (child := os.fork()):
            assert inherited.fileno() == -1
            sys.exit()
        join(child)
        print("joined", flush=True)
        flags.wait_for_revision(2, PATIENCE)
        assert connection._stream is stream
    """)
    assert process.stdout.readline() == "joined\n"
    secure_node.put(flag("other"))
    finish(process)


def test_a_child_inherits_no_held_lock(secure_node, start):
    program = """
        session = flags._sessions.current()
        held, forked = threading.Event(), threading.Event()

        def hold():
            with session._reporter._condition, session._connection._condition, session.store.lock, session.store.recorder._lock:
                held.set()
                forked.wait()

        threading.Thread(target=hold).start()
        held.wait()
        if child := os.fork():
            forked.set()
            join(child)
        else:
            assert flags.wait_until_ready(PATIENCE) and flags.is_enabled("menu") and flags.flush(PATIENCE)
    """
    finish(start(program))
    assert secure_node.count() == 1


def test_a_fork_waits_for_the_destructors_of_a_thread(start):
    program = """
        close(flags)
        in_next_handshake(end_slowly)
        flags = bandera.Client.from_environment()
        flags.wait_until_ready(PATIENCE)
        close(flags)
        if child := os.fork():
            assert not marker.exists()
            join(child)
    """
    finish(start(SLOW_END + program))


def test_an_exit_waits_for_a_thread_in_a_handshake(start, tmp_path):
    program = """
        def pause():
            end_slowly()
            began.set()
            time.sleep(0.3)

        close(flags)
        began = threading.Event()
        in_next_handshake(pause)
        bandera.Client.from_environment()
        began.wait()
    """
    finish(start(SLOW_END + program))
    assert not (tmp_path / "marker").exists()


def test_a_stuck_thread_does_not_prevent_an_exit(start):
    program = """
        began = threading.Event()
        bandera.Client.from_environment(token=lambda: began.set() or threading.Event().wait())
        began.wait()
    """
    finish(start(program))


def test_a_fork_without_hooks_is_noticed_at_the_first_use(secure_node, start):
    program = """
        # Without a participant, the hooks of os.fork do as little as those of a fork in C.
        bandera._process.unregister(flags._sessions)
        flags.is_enabled("menu")
        child = os.fork()
        # After a fork in C, both processes still close the client at exit.
        bandera._process.register(flags._sessions)
        if child:
            join(child)
        flags.is_enabled("menu")
        assert flags.flush(PATIENCE)
    """
    finish(start(program))
    assert secure_node.count() == 3


@pytest.mark.parametrize("method", ["fork", "forkserver", "spawn"])
def test_workers_of_multiprocessing_send_their_last_report(secure_node, start, method):
    program = f"""
        def work():
            assert flags.is_enabled("menu")

        if __name__ == "__main__":
            work()
            worker = multiprocessing.get_context("{method}").Process(target=work)
            worker.start()
            worker.join()
            assert worker.exitcode == 0
    """
    finish(start(program))
    assert secure_node.count() == 2


def test_warns_in_a_master_of_uwsgi_without_fork_hooks(node, connect, monkeypatch, caplog):
    for options in {"py-call-uwsgi-fork-hooks": True}, {}:
        monkeypatch.setitem(sys.modules, "uwsgi", SimpleNamespace(opt=options, worker_id=lambda: 0))
        connect(node)
        assert ("uWSGI" in caplog.text) == (not options)


def test_a_closed_client_stays_closed_in_a_child(secure_node, start):
    program = """
        flags.close()
        if child := os.fork():
            join(child)
        else:
            assert flags.details("menu").reason == "STALE" and flags.node is None
    """
    finish(start(program))


def test_a_child_inherits_the_age_and_leaves_only_as_itself(secure_node, start):
    program = """
        import time
        bandera._stream.connection._DELAY_AFTER_FORK = 3600
        if child := os.fork():
            join(child)
            os._exit(0)
        wall = time.time
        time.time = lambda: wall() + 3600
        assert flags.details("menu").reason == "STALE"
        assert flags.wait_until_ready(PATIENCE) == "live"
    """
    finish(start(program))
    [leaving] = secure_node.acknowledgements("leaving")
    assert secure_node.subscriber_of(leaving["stream"]) != secure_node.subscriber_of("s")
