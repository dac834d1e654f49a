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
from pathlib import Path

HOSTS = ["127.0.0.1", "127.0.0.2", "127.0.0.3"]
A, B, C = HOSTS
SERVER = Path(__file__).with_name("server.py")
data = tempfile.TemporaryDirectory()
running = {}


def folder_of(host):
    return Path(data.name, host)


def start(host, wrapper=()):
    folder_of(host).mkdir(exist_ok=True)
    peers = [peer for peer in HOSTS if peer != host]
    command = [*wrapper, sys.executable, SERVER, folder_of(host), host, *peers]
    running[host] = subprocess.Popen(command, start_new_session=True)
    return running[host]


def strace(path, injection):
    return ["strace", "-f", "-o", os.devnull, "-P", path, "-e", f"inject={injection}"]


def kill_all():
    for process in running.values():
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
    for process in running.values():
        process.wait()
    running.clear()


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
        except OSError:
            time.sleep(0.1)
    raise TimeoutError(f"{host} does not confirm {path}")


def has_lost_write(host):
    value = call(host, "/read/1")
    print(f"The last confirmed write was 2, and {host} reads {value}.")
    return value != 2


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
    return has_lost_write(C)


def dropped_journal():
    # The child that writes a snapshot stalls after its rename, so the journal is not shortened yet.
    for host in (A, B):
        start(host, strace(folder_of(host) / "dump.tmp", "rename:delay_exit=20s"))
    while not all((folder_of(host) / "dump").exists() for host in (A, B)):
        call(A, "/write/1/1")
    call(A, "/write/1/2")
    kill_all()
    start(A)
    start(B)
    return has_lost_write(A)


def empty_journal():
    start(A, strace(folder_of(A) / "journal", "write:signal=KILL")).wait(10)
    if (folder_of(A) / "journal").stat().st_size > 0:
        return False
    try:
        return start(A).wait(5) != 0
    except subprocess.TimeoutExpired:
        return False


BUGS = {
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
