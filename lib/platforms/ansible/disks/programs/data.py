"""The data of a machine without power, whose root disk is at /disk. `find` prints one piece of it, if there is any.

It is given as JSON. With `disk`, it is that whole disk. With `folders` and `mounts`, it is those folders, and each disk or
partition without a file system.
"""

import ctypes
import json
import os
import re

import devices
import file_systems
import kernel
import names
from kernel import libc, must, read


def print_mounts():
    own = {one.number: one.name for one in devices.every()}
    rows = [line.split(" ") for line in read(f"/proc/{read('/run/guest.pid')}/mountinfo").split("\n")]
    print(json.dumps({unescaped(row[4]): [own[row[2]], row[-3], unescaped(row[3])] for row in rows if row[2] in own}))


def unescaped(path):
    return re.sub(r"\\(\d{3})", lambda match: chr(int(match[1], 8)), path)


def find(data):
    raw, folders = enter(**json.loads(data))
    used = [file.name for file in raw if file.read(1 << 20).strip(b"\0")]
    files = (name for folder in folders for _, _, own in os.walk(folder) for name in own)
    print(*map(ascii, used[:1] or filter(None, [next(files, None)])))


def erase(data):
    KEEP_SIZE, PUNCH_HOLE = 1, 2
    raw, folders = enter(**json.loads(data))
    for file in raw:
        must(libc.fallocate(file.fileno(), KEEP_SIZE | PUNCH_HOLE, ctypes.c_long(0), ctypes.c_long(file.seek(0, os.SEEK_END))))
    for folder in filter(os.path.isdir, folders):
        empty(folder)


def empty(folder):
    """Mount points stay."""
    for entry in list(os.scandir(folder)):
        if not entry.is_dir(follow_symlinks=False):
            os.remove(entry)
            continue
        empty(entry)
        if not os.listdir(entry) and not os.path.ismount(entry):
            os.rmdir(entry)


def enter(disk=None, folders=(), mounts=None):
    """Opens the raw devices, and changes to the files as the machine had them."""
    devices.create(root=0)
    if disk:
        return [open(f"/dev/{disk}", "r+b")], []
    files = [open(f"/dev/{name}", "r+b") for name in mount_all(mounts)]
    os.chroot("/disk/root")
    return files, folders


def run_data_files(mounts):
    devices.create(root=0)
    mount_all(json.loads(mounts))
    os.execvp("data-files", ["data-files"])


def mount_all(mounts):
    """Mounts the file systems below /disk/root as the machine had them. Returns the devices without one."""
    # An extended partition has two sectors, with the table of the logical ones.
    leaves = [one for own in map(devices.of_disk, devices.DISKS) for one in own[1:] or own if devices.bytes_in(one, "size") > 1024]
    kinds = {one.name: names.labels_of(one).get("ID_FS_TYPE") for one in leaves}
    raw = [name for name, kind in kinds.items() if kind not in file_systems.KINDS]
    for target, (name, kind, part) in sorted(mounts.items()):
        if name in kinds and name not in raw:
            with file_systems.mounted(name, kind) as root, kernel.rooted_at(root):
                copy = kernel.copy_of_mount(part) if os.path.isdir(part) else None
            with kernel.rooted_at("/disk/root"):
                if copy and os.path.isdir(target):
                    kernel.attach(copy, os.open(target, os.O_PATH))
    return raw
