#!/usr/bin/env python3
import os
import sys
import threading
import time
import traceback
from concurrent.futures import ThreadPoolExecutor

from state import Node

node, lock = Node(), threading.Lock()


def handle(line):
    try:
        with lock:
            node.handle(line)
    except Exception:
        traceback.print_exc()
        os._exit(1)


def retry():
    while True:
        time.sleep(0.5)
        with lock:
            node.retry()


if "habits" in sys.argv:
    import habits  # noqa: F401

threading.Thread(target=retry, daemon=True).start()
with ThreadPoolExecutor(max_workers=4) as pool:
    for line in sys.stdin:
        pool.submit(handle, line)
