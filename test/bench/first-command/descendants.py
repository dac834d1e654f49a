"""Runs a command, and writes the processor seconds of all its descendants to descriptor 3.

esbuild outlives its parent, so `time` misses it. Node cannot adopt orphans, and this process does.
"""
import ctypes
import os
import resource
import subprocess
import sys

PR_SET_CHILD_SUBREAPER = 36

if ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0:
    sys.exit("cannot adopt orphans")
code = subprocess.call(sys.argv[1], shell=True)
try:
    while True:
        os.wait()
except ChildProcessError:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    os.write(3, str(usage.ru_utime + usage.ru_stime).encode())
sys.exit(code)
