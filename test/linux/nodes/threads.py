#!/usr/bin/python3 -S
"""A node for Maelstrom's unique-ids. With the argument "gap" its threads do not share a lock."""
import json, os, sys, threading

lock, last = threading.Lock(), 0


def answer(message):
    global last
    body = {"type": message["body"]["type"] + "_ok", "in_reply_to": message["body"]["msg_id"]}
    if body["type"] == "generate_ok":
        with threading.Lock() if sys.argv[1] == "gap" else lock:
            body["id"] = last + 1
            print("giving", body["id"], file=sys.stderr)
            last = body["id"]
    os.write(1, json.dumps({"src": "n0", "dest": message["src"], "body": body}).encode() + b"\n")


for line in sys.stdin:
    threading.Thread(target=answer, args=(json.loads(line),)).start()
