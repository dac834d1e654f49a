"""Wrong: it replies while the order is still in the buffer of the file."""
from threading import Lock
from serve import serve, wrong

lock = Lock()
log = open("orders", "a+b")
log.seek(0)
orders = log.readlines()


def order(_, item, reply):
    with lock:
        orders.append(f"{item}\n".encode())
        log.write(orders[-1])
        if not wrong:
            log.flush()
        reply(f"granted {len(orders)}")
        if wrong:
            log.flush()


serve(order)
