"""Repeats a bug of PySyncObj without Schism. It runs server.py on 127.0.0.1 to 127.0.0.3.

Usage: /usr/bin/python3 repeat.py NAME. Some names need strace.
Exit code: 1 if the bug showed, 0 if not, 2 if it could not be tried.
"""
import http.client
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

try:
    from pysyncobj.utility import TcpUtility
except ImportError as error:
    # Python's own exit code, 1, would say that the bug showed.
    print(error, file=sys.stderr)
    sys.exit(2)

HOSTS = ["127.0.0.1", "127.0.0.2", "127.0.0.3"]
A, B, C = HOSTS
SERVER = Path(__file__).with_name("server.py")
# After a pause of this many seconds, a server drops its connections without reading them.
CONNECTION_TIMEOUT = 4
data = tempfile.TemporaryDirectory()
running = {}


def folder_of(host):
    return Path(data.name, host)


def start(host, wrapper=()):
    folder_of(host).mkdir(exist_ok=True)
    peers = [peer for peer in HOSTS if peer != host]
    command = [*wrapper, sys.executable, SERVER, folder_of(host), host, *peers]
    with open(folder_of(host) / "log", "w") as log:
        running[host] = subprocess.Popen(command, start_new_session=True, stderr=log)
    return running[host]


def has_logged(host, text):
    log = (folder_of(host) / "log").read_text()
    print(*log.splitlines()[-4:], sep="\n")
    return text in log


def strace(path, injection):
    return ["strace", "-f", "-o", os.devnull, "-P", path, "-e", f"inject={injection}"]


def kill(hosts):
    processes = [running.pop(host) for host in hosts]
    for process in processes:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
    for process in processes:
        process.wait()


def kill_all():
    kill(list(running))


def call(host, path):
    """Tries until the server confirms the request."""
    deadline = time.monotonic() + 20
    while time.monotonic() < deadline:
        try:
            connection = http.client.HTTPConnection(host, 21380, timeout=10)
            connection.request("POST", path)
            response = connection.getresponse()
            if response.status == 200:
                return json.load(response)
        except (OSError, http.client.HTTPException):
            time.sleep(0.1)
    raise TimeoutError(f"{host} does not confirm {path}")


def reads_wrongly(host):
    value = call(host, "/read/1")
    print(f"The last confirmed write was 2, and {host} reads {value}.")
    return value != 2


def start_and_pause_leader(wrapper=()):
    """Returns the leader and the followers."""
    for host in HOSTS:
        start(host, wrapper)
    for host in HOSTS:
        call(host, "/write/1/1")
    leader = TcpUtility().executeCommand(f"{A}:21381", ["status"])["leader"].host
    os.killpg(running[leader].pid, signal.SIGSTOP)
    return leader, [host for host in HOSTS if host != leader]


def resume(host):
    os.killpg(running[host].pid, signal.SIGCONT)


def write_until_snapshot(host):
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda _: call(host, "/write/1/2"), range(80)))


def reads_wrongly_on_resuming(host):
    with ThreadPoolExecutor() as pool:
        is_wrong = pool.submit(reads_wrongly, host)
        time.sleep(0.2)
        resume(host)
        return is_wrong.result()


def early_commit():
    # Sends are slow, so that the parts of a snapshot arrive one by one.
    slow_sends = ["strace", "-f", "-o", os.devnull, "-e", "inject=sendto:delay_enter=10ms"]
    leader, followers = start_and_pause_leader(slow_sends)
    time.sleep(CONNECTION_TIMEOUT)
    write_until_snapshot(followers[0])
    return reads_wrongly_on_resuming(leader)


def two_leaders():
    leader, followers = start_and_pause_leader()
    kill(followers)
    time.sleep(CONNECTION_TIMEOUT)
    for host in followers:
        start(host)
    call(followers[0], "/write/1/2")
    return reads_wrongly_on_resuming(leader)


def dead_thread():
    leader, followers = start_and_pause_leader()
    victim, other = followers
    time.sleep(CONNECTION_TIMEOUT)
    write_until_snapshot(victim)
    kill(followers)
    start(victim)
    resume(leader)
    with ThreadPoolExecutor() as pool:
        read = pool.submit(call, victim, "/read/1")
        time.sleep(3)
        start(other)
        if isinstance(read.exception(), TimeoutError) and has_logged(victim, "AssertionError"):
            return True
        # A read that fails for another reason raises its error here.
        read.result()
        return False


def forgotten_term():
    for host in HOSTS:
        start(host)
    call(A, "/write/1/1")
    # Each pause of the leader raises the term.
    for host in HOSTS * 2:
        running[host].send_signal(signal.SIGSTOP)
        time.sleep(1.6)
        running[host].send_signal(signal.SIGCONT)
    call(C, "/read/1")
    kill_all()
    # These two count their terms from 0 again, so their new entries look older than those of C.
    start(A)
    start(B)
    call(A, "/write/1/2")
    kill_all()
    start(B)
    start(C)
    return reads_wrongly(C)


def dropped_journal():
    # The child that writes a snapshot stalls after its rename, so the journal is not shortened yet.
    for host in (A, B):
        start(host, strace(folder_of(host) / "dump.tmp", "rename:delay_exit=20s"))
    deadline = time.monotonic() + 60
    while not all((folder_of(host) / "dump").exists() for host in (A, B)):
        if time.monotonic() > deadline:
            raise TimeoutError("the servers write no snapshot")
        call(A, "/write/1/1")
    call(A, "/write/1/2")
    kill_all()
    start(A)
    start(B)
    return reads_wrongly(A)


def empty_journal():
    start(A, strace(folder_of(A) / "journal", "write:signal=KILL")).wait(10)
    if (folder_of(A) / "journal").stat().st_size > 0:
        return False
    try:
        start(A).wait(5)
    except subprocess.TimeoutExpired:
        return False
    if not has_logged(A, "cannot mmap an empty file"):
        raise RuntimeError("the server exits for another reason")
    return True


BUGS = {
    "early-commit": early_commit,
    "two-leaders": two_leaders,
    "dead-thread": dead_thread,
    "forgotten-term": forgotten_term,
    "dropped-journal": dropped_journal,
    "empty-journal": empty_journal,
}
if len(sys.argv) != 2 or sys.argv[1] not in BUGS:
    print(f"{__doc__}Names: {', '.join(BUGS)}")
    sys.exit(2)
try:
    sys.exit(1 if BUGS[sys.argv[1]]() else 0)
except Exception:
    traceback.print_exc()
    sys.exit(2)
finally:
    kill_all()
