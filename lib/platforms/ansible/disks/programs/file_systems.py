"""The file systems on the disks. This container keeps none mounted, so the machine's `umount` frees a device."""

import contextlib
import errno
import glob
import os
import struct

import devices
import kernel
from kernel import libc, must

# Btrfs is missing, because it would take the clones of a disk in two runs for one file system.
KINDS = "ext2", "ext3", "ext4", "xfs"
FILLING, TRIAL = ".blackstart-filling", ".blackstart-trial"


@contextlib.contextmanager
def mounted(name, kind, flags=0, options=""):
    """Yields its root. If the machine has mounted the device too, both have the same file system."""
    if kind not in KINDS:
        raise OSError(errno.ENODEV, kind)
    kernel.unshare_mounts()
    kernel.mount(f"/dev/{name}", "/mnt", kind, flags | kernel.MS_NODEV, safe_options(name, kind, options))
    try:
        yield "/mnt"
    finally:
        must(libc.umount(b"/mnt"))


def safe_options(name, kind, given):
    """A file system may not use a second device, or stop the host's kernel at an error."""
    if any(one.startswith(("journal_dev=", "journal_path=", "logdev=", "rtdev=", "sb=")) for one in given.split(",")):
        raise OSError(errno.EPERM, given)
    if kind == "xfs":
        # Another run may have a clone of this disk.
        return f"nouuid,{given}"
    with open(f"/dev/{name}", "rb") as file:
        magic, on_error, journal_device = struct.unpack("<56xH2xH166xI", os.pread(file.fileno(), 232, 1024))
    EXT_MAGIC, CONTINUE = 0xEF53, 1
    if magic == EXT_MAGIC and journal_device:
        raise OSError(errno.EPERM, "external journal")
    return f"errors={'continue' if on_error == CONTINUE else 'remount-ro'},{given}".replace("errors=panic", "errors=remount-ro")


def remember(device, kind, flags):
    kernel.write(f"/run/{device.name}.kind", "" if flags & kernel.MS_RDONLY else kind)


def writable(disk):
    """Also finds a file system that only a container in the machine has mounted."""
    for device in devices.of_disk(disk):
        with contextlib.suppress(FileNotFoundError):
            kind = kernel.read(f"/run/{device.name}.kind")
            if kind and glob.glob(f"/sys/fs/*/{os.path.basename(device.sysfs)}"):
                yield f"{device.name}:{kind}"


def sync():
    """Like sync(2), it reports no errors."""
    for disk in devices.DISKS:
        for system in writable(disk):
            with contextlib.suppress(OSError), mounted(*system.split(":")) as root:
                folder = os.open(root, os.O_RDONLY)
                libc.syncfs(folder)
                os.close(folder)
    for device in devices.every():
        with contextlib.suppress(OSError), open(f"/dev/{device.name}", "rb") as file:
            os.fsync(file)


def new_file(path):
    """The machine may have put a link there."""
    return open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_NOFOLLOW, 0o600), "wb")


def fill(*systems):
    for system in systems:
        with mounted(*system.split(":")) as root, new_file(f"{root}/{FILLING}") as file:
            size = 1 << 30
            while size >= 1024:
                try:
                    os.posix_fallocate(file.fileno(), os.fstat(file.fileno()).st_size, size)
                except OSError as error:
                    if error.errno != errno.ENOSPC:
                        raise
                    size //= 2


def drain(*systems):
    for system in systems:
        with mounted(*system.split(":")) as root, contextlib.suppress(FileNotFoundError):
            free(f"{root}/{FILLING}")


def free(path):
    """XFS would free the blocks of a removed file only later."""
    with new_file(path) as file:
        file.truncate(0)
    os.remove(path)


def try_write(disk, kib):
    errors = []
    for system in writable(disk):
        try:
            with mounted(*system.split(":")) as root:
                write_trial(f"{root}/{TRIAL}", kib)
        except OSError as error:
            # The kernel refuses a second mount of a file system that has become read-only.
            errors.append("EROFS" if error.errno == errno.EBUSY else errno.errorcode[error.errno])
    return errors[0] if errors else "ok"


def write_trial(path, kib):
    try:
        with new_file(path) as file:
            file.write(bytes(kib << 10))
            file.flush()
            os.fsync(file)
    finally:
        with contextlib.suppress(OSError):
            free(path)
