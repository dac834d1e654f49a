"""server.py FOLDER HOST PEER...: registers on PySyncObj, which is a library, behind HTTP."""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from pysyncobj import SyncObj, SyncObjConf, SyncObjConsumer, SyncObjException, replicated

HTTP_PORT = 21380
RAFT_PORT = 21381


class Registers(SyncObjConsumer):
    def __init__(self):
        super().__init__()
        self.values = {}

    # The library allows a local read to be stale, so reads go through the log too.
    @replicated
    def read(self, key):
        return self.values.get(key)

    @replicated
    def write(self, key, value):
        self.values[key] = value

    @replicated
    def cas(self, key, old, new):
        if self.values.get(key) != old:
            return False
        self.values[key] = new
        return True


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        """POST /write/1/7 calls write(1, 7), and answers when the library has confirmed that."""
        _, name, *numbers = self.path.split("/")
        try:
            result = getattr(registers, name)(*map(int, numbers), sync=True, timeout=5)
            self.send_response_only(200)
        except SyncObjException as error:
            result = f"error {error.errorCode}"
            self.send_response_only(503)
        self.end_headers()
        self.wfile.write(json.dumps(result).encode())


folder, host, *peers = sys.argv[1:]
journal = f"{folder}/journal"
if "REMOVE_EMPTY_JOURNAL" in os.environ and os.path.exists(journal) and os.path.getsize(journal) == 0:
    os.remove(journal)
settings = SyncObjConf(
    bindAddress=f"{host}:{RAFT_PORT}",
    journalFile=journal,
    fullDumpFile=f"{folder}/dump",
    # These are low, so that a short run has snapshots and reconnects.
    logCompactionMinEntries=50,
    connectionRetryTime=0.5,
)
registers = Registers()
addresses = [f"{peer}:{RAFT_PORT}" for peer in peers]
raft = SyncObj(f"{host}:{RAFT_PORT}", addresses, settings, consumers=[registers])
ThreadingHTTPServer((host, HTTP_PORT), Handler).serve_forever()
