"""The disks and their partitions. The kernel calls them loop1234 and loop1234p1, and the machine sdb and sdb1."""

import collections
import contextlib
import ctypes
import fcntl
import glob
import json
import os
import stat
import struct
import sys

import names
from kernel import BLKPG, libc, must, read, run

# By name: its loop device, its size, and its path in the inventory.
DISKS = json.loads(read(f"{sys.path[0]}/disks.json"))

BLKPG_REQUEST, PARTITION = struct.Struct("iiiP"), struct.Struct("qqi132x")
ADD, DELETE = 1, 2
SECTOR = 512

# A whole disk has the partition 0.
Device = collections.namedtuple("Device", "name disk partition sysfs number")


def create(root):
    """`root` is the host's id of the machine's root."""
    names.create(root, DISKS)
    for disk in DISKS:
        names.update_nodes(disk, of_disk(disk))
        with changing(disk):
            hide_spare_area(disk)
            # Like the kernel, this ignores a table that does not fit its disk.
            with contextlib.suppress(OSError):
                read_partition_table(disk)


def of_disk(disk):
    """The whole disk is the first."""
    whole = f"/sys/devices/virtual/block/{DISKS[disk]['loop']}"
    found = [Device(disk, disk, 0, whole, read(f"{whole}/dev"))]
    for folder in sorted(glob.glob(f"{whole}/loop*p*")):
        # Another process may just delete it.
        with contextlib.suppress(OSError):
            partition = int(read(f"{folder}/partition"))
            name = f"{disk}{'p' if disk[-1].isdigit() else ''}{partition}"
            found.append(Device(name, disk, partition, folder, read(f"{folder}/dev")))
    return found


def every():
    return [device for disk in DISKS for device in of_disk(disk)]


def device_of(status):
    return next((one for one in every() if stat.S_ISBLK(status.st_mode) and names.rdev_of(one) == status.st_rdev), None)


def bytes_in(device, attribute):
    return int(read(f"{device.sysfs}/{attribute}")) * SECTOR


def hide_spare_area(disk):
    LOOP_SET_STATUS64, LOOP_GET_STATUS64, SIZE_LIMIT = 0x4C04, 0x4C05, 32
    with open(f"/dev/{disk}", "rb") as file:
        status = bytearray(fcntl.ioctl(file, LOOP_GET_STATUS64, bytes(232)))
        struct.pack_into("Q", status, SIZE_LIMIT, DISKS[disk]["mib"] << 20)
        fcntl.ioctl(file, LOOP_SET_STATUS64, status)


def read_partition_table(disk):
    """partx reads it, because the host's kernel need not know its format."""
    EXTENDED = "0x5", "0xf", "0x85"
    rows = run("partx", "--raw", "--noheadings", "--output=START,SECTORS,NR,TYPE", "-", f"/dev/{disk}", check=False)
    wanted = {
        (int(start) * SECTOR, (2 if kind in EXTENDED else int(sectors)) * SECTOR, int(number))
        for start, sectors, number, kind in map(str.split, rows.splitlines())
    }
    present = {(bytes_in(one, "start"), bytes_in(one, "size"), one.partition) for one in of_disk(disk)[1:]}
    with open(f"/dev/{disk}", "rb") as file:
        for operation, partitions in (DELETE, present - wanted), (ADD, wanted - present):
            for partition in partitions:
                change_partition(file, operation, *partition)


def change_partition(file, operation, start, length, number):
    partition = ctypes.create_string_buffer(PARTITION.pack(start, length, number))
    fcntl.ioctl(file, BLKPG, BLKPG_REQUEST.pack(operation, 0, PARTITION.size, ctypes.addressof(partition)))


@contextlib.contextmanager
def changing(disk):
    """Updates the names afterwards. That opens the partitions, and none can be deleted meanwhile."""
    with open(f"/run/{disk}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        try:
            yield
        finally:
            names.update_nodes(disk, of_disk(disk))
        names.update_links(of_disk(disk), DISKS[disk]["device"])


def watch(disk):
    """Like udev, reads the labels again when a program such as mkfs closes a device."""
    IN_CLOSE_WRITE, IN_CREATE = 0x8, 0x100
    events = must(libc.inotify_init1(os.O_CLOEXEC))
    folder = os.fsencode(f"{names.NODES}/{disk}")
    while True:
        with changing(disk):
            for path in folder, *glob.glob(folder + b"/*"):
                must(libc.inotify_add_watch(events, path, IN_CLOSE_WRITE | IN_CREATE))
        os.read(events, 1 << 16)
