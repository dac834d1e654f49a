#!/usr/bin/python3
"""Registers in ZooKeeper. It reads one request from each line, and prints the reply."""
import json
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.handlers.threading import KazooTimeoutError

UNKNOWN = 13
VALUE_DIFFERS = 22
client = KazooClient()


def perform(request):
    if request["type"] == "init":
        client.stop()
        client.set_hosts(request["node_id"])
        client.start()
        return {"type": "init_ok"}
    path = f"/{request['key']}"
    client.ensure_path(path)
    if request["type"] == "write":
        client.set(path, b"%d" % request["value"])
        return {"type": "write_ok"}
    # ZooKeeper promises a fresh read only after a write of the same session, not after `sync`.
    client.set("/", b"")
    data, status = client.get(path)
    value = int(data) if data else None
    if request["type"] == "read":
        return {"type": "read_ok", "value": value}
    if value != request["from"]:
        return {"type": "error", "code": VALUE_DIFFERS}
    client.set(path, b"%d" % request["to"], status.version)
    return {"type": "cas_ok"}


for line in sys.stdin:
    message = json.loads(line)
    try:
        reply = perform(message["body"])
    except (KazooException, KazooTimeoutError) as error:
        reply = {"type": "error", "code": UNKNOWN, "text": repr(error)}
    reply["in_reply_to"] = message["body"]["msg_id"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
