"""Wrong: the sender clears its event after it has emptied the outbox and flushed the spool."""
from collections import deque
from threading import Event, Thread
from serve import serve, wrong

outbox, has_mail, spool = deque(), Event(), open("spool", "ab")


def deliver():
    while has_mail.wait():
        if not wrong:
            has_mail.clear()
        waiting = []
        while outbox:
            mail, spooled = outbox.popleft()
            spool.write(f"{mail}\n".encode())
            waiting.append(spooled)
        spool.flush()
        if wrong:
            has_mail.clear()
        for spooled in waiting:
            spooled.set()


def send(_, mail, reply):
    spooled = Event()
    outbox.append((mail, spooled))
    has_mail.set()
    spooled.wait()
    reply("ok")


Thread(target=deliver).start()
serve(send)
