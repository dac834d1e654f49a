# Looks at its children with psutil, ps and pgrep. It must print the same on Linux and on the model.
import ctypes, os, subprocess, threading, time
import psutil


def shell(command):
    print(subprocess.getoutput(command).split())


def wait_for(process, status):
    while process.status() != status:
        time.sleep(0.01)


def set_title(title):
    libc = ctypes.CDLL(None)
    libc.prctl(15, b"a long (odd) name of a thread")
    ctypes.memmove(ctypes.c_void_p.in_dll(libc, "program_invocation_name"), title, len(title))


me = psutil.Process()
time.sleep(0.05)
before = time.time()
popen = subprocess.Popen(["nap", "600"], executable="/bin/sleep", cwd="/usr", env={"A": "b"},
                         stdin=subprocess.DEVNULL, start_new_session=True)
after = time.time()
(child,) = me.children(recursive=True)
pid = child.pid
wait_for(child, "sleeping")
child.nice(19)
for name in "name cmdline exe cwd environ num_threads num_fds terminal is_running ionice".split():
    print(name, getattr(child, name)())
print(pid == popen.pid, child.parent() == me, child.uids().real == os.getuid())
print(before - 2 < child.create_time() < after + 2, child.create_time() > me.create_time())
print(len(child.memory_info()), len(child.cpu_times()), len(open(f"/proc/{pid}/stat").read().split()))
print(os.readlink(f"/proc/{pid}/fd/0"), os.path.isdir(f"/proc/{pid}/"), os.path.exists(f"/proc/0{pid}"))
print(child.io_counters().write_count, [line.split()[0] for line in open(f"/proc/{pid}/io")])
print(child.as_dict()["name"])
shell(f"ps -o stat,ni,pri,nlwp,tty,comm,args -p {pid}")
shell(f"ps -o pid,pgid,sid -p {pid} | sed s/{pid}/child/g")
shell(f"ps aux | awk '$2 == {pid} {{ print $8, $11 }}'")
shell(f"cd /proc/{pid} && cat comm task/{pid}/comm")
shell(f"pgrep -c -P {me.pid} -x sleep; pkill -P {me.pid} -f '^nap 600'")

wait_for(child, "zombie")
print(repr(open(f"/proc/{pid}/cmdline").read()), os.path.exists(f"/proc/{pid}/exe"))
shell(f"ps -o stat,nlwp,args -p {pid}")
print(popen.wait(), child.is_running(), pid in psutil.pids(), os.path.exists(f"/proc/{pid}"))

for title in b"short\0", b"x" * len(open("/proc/self/cmdline", "rb").read()) + b"y\0":
    set_title(title)
    print(open("/proc/self/cmdline", "rb").read().startswith(title))
thread = threading.Thread(target=time.sleep, args=[600], daemon=True)
thread.start()
print({one.id for one in me.threads()} == {me.pid, thread.native_id}, thread.native_id in psutil.pids())
shell(f"ps -L -o nlwp,comm -p {me.pid}")
