#!/usr/bin/python3
"""An executable adapter for server.py. docs/test-your-database.md describes the lines."""
import json, sys
from http.client import HTTPConnection, HTTPException

def call(*parts):
    connection.request("POST", "/" + "/".join(map(str, parts)))
    response = connection.getresponse()
    if response.status != 200:
        raise HTTPException(response.read())
    return json.load(response)

for line in sys.stdin:
    request = json.loads(line)["body"]
    reply = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    try:
        if request["type"] == "init":
            connection = HTTPConnection(request["node_id"], 8080)
        elif request["type"] == "read":
            reply["value"] = call("read", request["key"])
        elif request["type"] == "write":
            call("write", request["key"], request["value"])
        elif not call("cas", request["key"], request["from"], request["to"]):
            reply.update(type="error", code=22)
    except (OSError, HTTPException, ValueError) as error:
        reply.update(type="error", code=13, text=repr(error))
    print(json.dumps({"body": reply}), flush=True)
