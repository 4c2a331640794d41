"""The first part of relay.py and of open-files.py. relay.ts joins the texts.

Such a program starts in the machine's launcher, and then joins the machine as its root. It needs no file of
the machine, so it also works while the disk fails. Each line of its input and output is JSON:

    [id, verb, ...arguments]  ->  {"id", "value"} or {"id", "error"}
"""

import contextlib
import ctypes
import json
import os

libc = ctypes.CDLL(None, use_errno=True)


def read(path):
    with open(path, "rb") as file:
        return file.read().decode(errors="replace")


def for_each(items, act):
    """Leaves out the processes and the files that have just disappeared."""
    results = []
    for item in items:
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            results.append(act(item))
    return results


def all_pids():
    return sorted(int(name) for name in os.listdir("/proc") if name.isdigit())


def process(pid):
    name, rest = read(f"/proc/{pid}/stat").split("(", 1)[1].rsplit(") ", 1)
    # A process keeps its sockets until its last thread has ended.
    if rest[0] == "Z" and len(os.listdir(f"/proc/{pid}/task")) == 1:
        raise ProcessLookupError
    return {"pid": pid, "parent": int(rest.split()[1]), "name": name, "cgroups": read(f"/proc/{pid}/cgroup")}


def emit(**message):
    print(json.dumps(message, default=bytes.hex), flush=True)


def join_machine():
    statuses = for_each(all_pids(), lambda pid: (pid, read(f"/proc/{pid}/status")))
    init = next(pid for pid, status in statuses if f"\nNSpid:\t{pid}\t1\n" in status)
    kinds = ["user", "cgroup", "ipc", "uts", "net", "pid", "mnt"]
    os.setgroups([])
    for namespace in [os.open(f"/proc/{init}/ns/{kind}", os.O_RDONLY) for kind in kinds]:
        if libc.setns(namespace, 0) != 0:
            raise OSError(ctypes.get_errno(), "setns")
        os.close(namespace)
    os.setgid(0)
    os.setuid(0)
    # A user's `pkill python3` must not end it.
    PR_SET_NAME = 15
    libc.prctl(PR_SET_NAME, b"blackstart")
    # Only a child is in the machine's pid namespace. It must be an orphan: at a shutdown, systemd
    # would wait for minutes for the exit of a process that is not its own child.
    ended, alive = os.pipe()
    if os.fork() != 0:
        os.close(alive)
        os.wait()
        os.read(ended, 1)
        os._exit(0)
    if os.fork() != 0:
        os._exit(0)
