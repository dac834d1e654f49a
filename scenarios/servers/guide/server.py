"""The server of docs/test-your-database.md. Its bug: `read` answers from the local copy."""
import json, sys, time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pysyncobj import SyncObj, SyncObjConf, SyncObjConsumer, SyncObjException, replicated

class Registers(SyncObjConsumer):
    def __init__(self):
        super().__init__()
        self.values = {}

    def read(self, key, **options):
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
        _, name, *numbers = self.path.split("/")
        try:
            result = getattr(registers, name)(*map(int, numbers), sync=True, timeout=1)
            self.send_response_only(200)
        except SyncObjException as error:
            result = error.errorCode
            self.send_response_only(503)
        self.end_headers()
        self.wfile.write(json.dumps(result).encode())

registers = Registers()
settings = SyncObjConf(journalFile="/data/db/journal", connectionRetryTime=0.5)
raft = SyncObj(sys.argv[1], sys.argv[2:], settings, consumers=[registers])
while not raft.isReady():
    time.sleep(0.1)
ThreadingHTTPServer(("", 8080), Handler).serve_forever()
