#!/usr/bin/env python3
# Elects leaders over UDP. Each leader appends one entry, and sends its whole log.
import json, os, pickle, random, select, socket, sys, time

me = socket.gethostname()
peers = [name for name in ("raft-1", "raft-2", "raft-3") if name != me]
sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
sock.bind(("", 7000))
term, vote, log = json.load(open("state")) if os.path.exists("state") else (0, None, [])
role, commit, outbox, saved = "follower", 0, [], None
timeout = lambda: time.monotonic() + random.uniform(0.15, 0.3)
rank = lambda entries: (entries[-1]["term"] if entries else 0, len(entries))
due = timeout()

while True:
    if saved != (term, vote, log):
        saved = (term, vote, log)
        with open("next", "w") as file:
            json.dump(saved, file)
            file.flush()
            os.fsync(file)
        os.rename("next", "state")
        folder = os.open(".", os.O_RDONLY)
        os.fsync(folder)
        os.close(folder)
    print("schism:", json.dumps({"role": role, "term": term, "commitIndex": commit, "log": log}), file=sys.stderr)
    for peer, kind in outbox:
        sock.sendto(pickle.dumps({"type": kind, "from": me, "term": term, "log": log}), (peer, 7000))
    outbox = []
    if not select.select([sock], [], [], max(0, due - time.monotonic()))[0]:
        if role == "leader":
            outbox, due = [(peer, "Append") for peer in peers], time.monotonic() + 0.1
        else:
            role, term, vote = "candidate", term + 1, me
            outbox, due = [(peer, "RequestVote") for peer in peers], timeout()
        continue
    got = pickle.loads(sock.recv(65536))  # Only for peers that you trust.
    kind, peer = got["type"], got["from"]
    if got["term"] > term:
        role, term, vote = "follower", got["term"], None
    if got["term"] < term:
        continue
    if kind == "RequestVote" and vote in (None, peer) and rank(got["log"]) >= rank(log):
        vote, outbox, due = peer, [(peer, "Vote")], timeout()
    elif kind == "Vote" and role == "candidate":  # Two of three are a majority.
        role, log, due = "leader", log + [{"term": term, "command": me}], 0
    elif kind == "Append":
        role, log, outbox, due = "follower", got["log"], [(peer, "Appended")], timeout()
    elif kind == "Appended" and role == "leader":
        commit = len(log)
