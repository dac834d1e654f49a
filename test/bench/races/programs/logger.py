"""Wrong: the logger formats an object under its own lock, and the object logs under its lock."""
from threading import RLock
from serve import serve, wrong

log_lock, file = RLock(), open("log", "ab", buffering=0)


def log(subject):
    if not wrong:
        subject = str(subject)
    with log_lock:
        file.write(f"{subject}\n".encode())


class Pool:
    lock, size = RLock(), 0

    def __str__(self):
        with self.lock:
            return f"a pool of {self.size}"

    def handle(self, verb, size, reply):
        if verb == "resize":
            with self.lock:
                self.size = size
                log("resized")
        else:
            log(self)
        reply("ok")


serve(Pool().handle)
