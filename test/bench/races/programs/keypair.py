"""Wrong: it replaces the key and the certificate one by one, instead of switching to a new pair."""
import os
from threading import Lock
from serve import serve, wrong


def read(path):
    if not os.path.exists(path):
        return None
    with open(path) as file:
        return file.read()


def replace(path, text):
    with open("temporary", "w") as file:
        file.write(text)
    os.replace("temporary", path)


lock, active = Lock(), read("active")
is_damaged = active and read(f"{active}.key") != read(f"{active}.crt")


def renew(_, serial, reply):
    global active
    if is_damaged:
        return reply("damaged: the key does not match the certificate")
    with lock:
        slot = "a" if wrong or active != "a" else "b"
        replace(f"{slot}.key", serial)
        replace(f"{slot}.crt", serial)
        if slot != active:
            replace("active", slot)
            active = slot
    reply("ok")


serve(renew)
