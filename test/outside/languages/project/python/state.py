"""The state of a broadcast node. The argument selects a variant: no-retry, panic or habits."""

import json
import sys


class Node:
    def __init__(self):
        self.id, self.peers, self.seen = None, [], set()
        self.last_id, self.unconfirmed = 0, {}

    def send(self, dest, body):
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    def read_values(self):
        if "panic" in sys.argv:
            raise KeyError("the values are gone")
        return list(self.seen)

    def retry(self):
        if "no-retry" not in sys.argv:
            for peer, body in self.unconfirmed.values():
                self.send(peer, body)

    def handle(self, line):
        message = json.loads(line)
        body = message["body"]
        if "in_reply_to" in body:
            self.unconfirmed.pop(body["in_reply_to"], None)
            return
        reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        if "message" in body:
            self.seen.add(body["message"])
        if body["type"] == "init":
            self.id = body["node_id"]
            self.peers = set(body["node_ids"]) - {self.id}
        elif body["type"] == "broadcast":
            for peer in self.peers:
                self.last_id += 1
                gossip = {"type": "gossip", "msg_id": self.last_id, "message": body["message"]}
                self.unconfirmed[self.last_id] = peer, gossip
                self.send(peer, gossip)
        elif body["type"] == "read":
            reply["messages"] = self.read_values()
        self.send(message["src"], reply)
