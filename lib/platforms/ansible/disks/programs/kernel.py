"""What Python lacks of Linux. Each command in the machine imports this, so it must load fast."""

import ctypes
import os

libc = ctypes.CDLL(None, use_errno=True)

SYNC, MOUNT, IOCTL, SECCOMP = {"x86_64": (162, 165, 16, 317), "aarch64": (81, 40, 29, 277)}[os.uname().machine]
OPEN_TREE, MOVE_MOUNT, FSOPEN, PIDFD_GETFD = 428, 429, 430, 438
MS_RDONLY, MS_NODEV, MS_REMOUNT, MS_BIND, MS_MOVE = 1, 4, 0x20, 0x1000, 0x2000
BLKRRPART, BLKFLSBUF, BLKRASET, BLKPG, BLKBSZSET = 0x125F, 0x1261, 0x1262, 0x1269, 0x40081271
AT_FDCWD = -100


def must(result):
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def syscall(*values):
    return must(libc.syscall(*(ctypes.c_long(one) if isinstance(one, int) else one for one in values)))


def mount(source, target, kind, flags, options=""):
    syscall(MOUNT, *map(os.fsencode, (source, target, kind)), flags, os.fsencode(options))


def unshare_mounts():
    CLONE_NEWNS = 0x20000
    must(libc.unshare(CLONE_NEWNS))


def copy_of_mount(path):
    OPEN_TREE_CLONE = 1
    return syscall(OPEN_TREE, AT_FDCWD, os.fsencode(path), OPEN_TREE_CLONE)


def attach(copy, folder):
    """Both are file descriptors."""
    BOTH_PATHS_EMPTY = 0x44
    syscall(MOVE_MOUNT, copy, b"", folder, b"", BOTH_PATHS_EMPTY)


class rooted_at:
    """In a `with` block of this, no link leads out of the folder."""

    def __init__(self, folder):
        self.folder = folder

    def __enter__(self):
        self.before = os.open("/", os.O_PATH)
        os.chroot(self.folder)
        os.chdir("/")

    def __exit__(self, *_):
        os.fchdir(self.before)
        os.chroot(".")
        os.close(self.before)


def read(path):
    with open(path, errors="surrogateescape") as file:
        return file.read().strip()


def write(path, text):
    with open(path, "w") as file:
        file.write(text)


def run(*command, check=True):
    import subprocess

    return subprocess.run(command, capture_output=True, check=check, errors="replace").stdout
