"""What nodes commonly do beside their messages."""

import datetime
import logging
import multiprocessing
import os
import pathlib
import queue
import secrets
import select
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
import tempfile
import threading
import uuid
import zoneinfo

files = [logging.FileHandler("/tmp/node.log"), logging.FileHandler("node.log")]
logging.basicConfig(level=logging.INFO, handlers=[logging.StreamHandler(), *files])
logging.info([uuid.uuid1(), uuid.uuid4(), secrets.token_hex(), socket.gethostname(), os.cpu_count()])
logging.info([socket.gethostbyname(socket.gethostname()), uuid.getnode()])
assert "UUID" in pathlib.Path("node.log").resolve().read_text()
assert datetime.datetime.fromtimestamp(0, zoneinfo.ZoneInfo("Asia/Tokyo")).hour == 9

with tempfile.TemporaryDirectory() as folder:
    shutil.copy2("node.log", folder)
    database = sqlite3.connect(f"{folder}/state.db")
    database.executescript("create table seen (value); insert into seen values (1)")
    assert database.execute("select * from seen").fetchall() == [(1,)]
    database.close()

events = queue.SimpleQueue()
signal.signal(signal.SIGALRM, lambda *_: events.put("alarm"))
signal.setitimer(signal.ITIMER_REAL, 0.01)
threading.Timer(0.03, events.put, ["timer"]).start()
assert [events.get(timeout=1), events.get(timeout=1)] == ["alarm", "timer"]
with multiprocessing.Lock():
    assert subprocess.check_output(["echo", "child"]) == b"child\n"
assert select.select([sys.stdin], [], [], 5)[0] == [sys.stdin]
