"""Wrong: it releases the lock to write the audit log, and only then marks the coupon as used."""
from threading import Lock
from serve import serve, wrong

lock, used = Lock(), set()
audit = open("audit", "ab", buffering=0)


def redeem(_, coupon, reply):
    with lock:
        is_used = coupon in used
        if not wrong:
            used.add(coupon)
    if is_used:
        return reply("used")
    audit.write(f"{coupon}\n".encode())
    if wrong:
        with lock:
            used.add(coupon)
    reply(f"granted {coupon}")


serve(redeem)
