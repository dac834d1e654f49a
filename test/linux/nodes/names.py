#!/usr/bin/python3
"""Renames itself and sets its title. Prints what it, a child and a successor see."""
import ctypes, os, sys

libc = ctypes.CDLL(None)
SET_NAME = 15
GET_NAME = 16


def show(who):
    name = ctypes.create_string_buffer(16)
    libc.prctl(GET_NAME, name)
    in_status = open("/proc/self/status").readline().split()[1]
    print(who, name.value.decode()[:6], in_status[:6], flush=True)


if len(sys.argv) > 1:
    show("successor")
    sys.exit()
libc.prctl(SET_NAME, b"chosen")
ctypes.memmove(ctypes.c_void_p.in_dll(libc, "program_invocation_name"), b"title", 5)
print(open("/proc/self/cmdline").read(5), flush=True)
if os.fork() == 0:
    show("child")
    sys.exit()
os.wait()
os.execv(sys.executable, [sys.executable, __file__, "again"])
