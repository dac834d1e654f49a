"""Wrong: compaction empties the log before the new snapshot has its name."""
import os
from threading import Lock
from serve import serve, wrong


def numbers(path):
    if not os.path.exists(path):
        return []
    with open(path) as file:
        return [int(line) for line in file]


lock = Lock()
last = max(numbers("snapshot") + numbers("log"), default=0)
log = open("log", "ab", buffering=0)


def compact():
    with open("snapshot.new", "w") as file:
        file.write(f"{last}\n")
    if wrong:
        log.truncate(0)
    os.replace("snapshot.new", "snapshot")
    if not wrong:
        log.truncate(0)


def take(_verb, _key, reply):
    global last
    with lock:
        last = number = last + 1
        log.write(f"{number}\n".encode())
        if number % 16 == 0:
            compact()
    reply(f"granted {number}")


serve(take)
