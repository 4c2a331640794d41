"""Makes the system calls that Linux denies to the root of a user namespace, on the machine's own disks only.

The kernel gets every other call back, and checks it as usual. See seccomp_unotify(2).
"""

import contextlib
import errno
import fcntl
import os
import select
import signal
import socket
import struct
import sys

import devices
import file_systems
import kernel
from kernel import libc, must, read

RECEIVE, SEND, CONTINUE = 0xC0502100, 0xC0182101, 1
NOTIFICATION = struct.Struct("QIIiIQ6Q")
CAP_SYS_ADMIN = 21


class LeftToKernel(Exception):
    pass


def serve():
    for disk in devices.DISKS:
        in_child(devices.watch, disk)
    incoming = socket.socket(fileno=0)
    while True:
        with incoming.accept()[0] as client:
            for listener in socket.recv_fds(client, 1, 1)[1]:
                in_child(receive, listener)
                os.close(listener)


def in_child(act, *values):
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    if os.fork() != 0:
        return
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    try:
        act(*values)
    except Exception:
        sys.excepthook(*sys.exc_info())
    os._exit(0)


def receive(listener):
    """Returns when no process has the filter any more. A call that waits for a disk holds up no other."""
    calls = select.poll()
    calls.register(listener, select.POLLIN)
    while not calls.poll()[0][1] & select.POLLHUP:
        with contextlib.suppress(FileNotFoundError, InterruptedError):
            in_child(answer, listener, fcntl.ioctl(listener, RECEIVE, bytes(NOTIFICATION.size)))


def answer(listener, notification):
    call, pid, _, number, _, _, *values = NOTIFICATION.unpack(notification)
    error, flags = errno.EIO, 0
    try:
        {kernel.MOUNT: mount, kernel.FSOPEN: fsopen, kernel.IOCTL: ioctl}.get(number, sync)(pid, *values)
        error = 0
    except LeftToKernel:
        error, flags = 0, CONTINUE
    except OSError as failure:
        error = failure.errno
    finally:
        # An open file would keep the caller's next call from unmounting or deleting it.
        os.closerange(3, listener)
        os.closerange(listener + 1, 1024)
        with contextlib.suppress(FileNotFoundError):
            fcntl.ioctl(listener, SEND, struct.pack("QqiI", call, 0, -error, flags))


def sync(*_):
    libc.syncfs(os.open("/disk", os.O_RDONLY))
    file_systems.sync()


def fsopen(pid, kind, *_):
    """With this error, mount(8) falls back on mount(2)."""
    raise OSError(errno.ENOSYS, "") if needs_device(text_at(pid, kind)) else LeftToKernel


def mount(pid, source, target, kind, flags, options, _):
    kind = text_at(pid, kind)
    if not needs_device(kind):
        raise LeftToKernel
    device = own_device(pid, path_at(pid, source))
    folder = path_at(pid, target)
    users, mounts = [os.open(f"/proc/{pid}/ns/{name}", os.O_RDONLY) for name in ("user", "mnt")]
    with file_systems.mounted(device.name, kind, flags, text_at(pid, options)) as root:
        if os.path.samestat(os.stat(root), os.fstat(folder)):
            raise OSError(errno.EBUSY, "")
        kernel.run("user-namespace", "mount", root, "/srv")
    file_systems.remember(device, kind, flags)
    # This copy locks `nodev`, so a device file on the disk leads nowhere: see mount_namespaces(7).
    must(libc.setns(users, 0))
    kernel.unshare_mounts()
    copy = kernel.copy_of_mount("/srv")
    must(libc.setns(mounts, 0))
    kernel.attach(copy, folder)


def ioctl(pid, number, request, value, *_):
    process = os.pidfd_open(int(status_of(pid)["Tgid"]))
    with open(kernel.syscall(kernel.PIDFD_GETFD, process, number, 0), "rb", buffering=0) as file:
        device = own_device(pid, file.fileno())
        if request == kernel.BLKRRPART:
            with devices.changing(device.disk):
                devices.read_partition_table(device.disk)
        elif request == kernel.BLKPG:
            operation, _, _, address = devices.BLKPG_REQUEST.unpack_from(memory_at(pid, value))
            with devices.changing(device.disk):
                devices.change_partition(file, operation, *devices.PARTITION.unpack_from(memory_at(pid, address)))
        else:
            kernel.syscall(kernel.IOCTL, file.fileno(), request, memory_at(pid, value) if request == kernel.BLKBSZSET else value)


def needs_device(kind):
    return kind in file_systems.KINDS or f"\t{kind}" in read("/proc/filesystems").splitlines()


def own_device(pid, file):
    """The device that a file is, if a server would allow the call to this process."""
    device = devices.device_of(os.fstat(file))
    is_capable = int(status_of(pid)["CapEff"], 16) >> CAP_SYS_ADMIN & 1
    if device and is_capable and os.path.samefile(f"/proc/{pid}/ns/user", f"/proc/{read('/run/guest.pid')}/ns/user"):
        return device
    raise LeftToKernel


def status_of(pid):
    return dict(line.split(":", 1) for line in read(f"/proc/{pid}/status").split("\n"))


def memory_at(pid, address):
    try:
        with open(f"/proc/{pid}/mem", "rb") as memory:
            return os.pread(memory.fileno(), 4096, address)
    except (OSError, OverflowError):
        raise LeftToKernel from None


def text_at(pid, address):
    return os.fsdecode(memory_at(pid, address).partition(b"\0")[0]) if address else ""


def path_at(pid, address):
    """Opens a path as that process sees it."""
    path, current = text_at(pid, address), os.open(f"/proc/{pid}/cwd", os.O_PATH)
    with kernel.rooted_at(f"/proc/{pid}/root"):
        return os.open(path, os.O_PATH, dir_fd=current)
