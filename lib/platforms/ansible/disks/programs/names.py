"""Writes what a server has about its disks in /dev, /sys, /proc and udev's database. show-disks mounts it."""

import contextlib
import glob
import os
import shutil
import stat

from kernel import read, rooted_at, run, write

TOP = "/tools/disks"
# Only this folder belongs to the machine. Its device files are hard links to those in NODES.
DEV = f"{TOP}/dev"
NODES = f"{TOP}/nodes"
CLASS = f"{TOP}/sys/class/block"
UDEV = f"{TOP}/run/udev/data"
GROUP_DISK = 6
LINKS = {"uuid": "ID_FS_UUID_ENC", "label": "ID_FS_LABEL_ENC", "partuuid": "ID_PART_ENTRY_UUID", "partlabel": "ID_PART_ENTRY_NAME"}


def create(root, disks):
    for folder in DEV, CLASS, UDEV, f"{TOP}/sys/block", f"{TOP}/sys/dev/block", f"{TOP}/proc":
        os.makedirs(folder)
    for disk in disks:
        os.makedirs(f"{NODES}/{disk}", 0o700)
        os.symlink(f"../class/block/{disk}", f"{TOP}/sys/block/{disk}")
    os.chown(DEV, root, root)


def rdev_of(device):
    return os.makedev(*map(int, device.number.split(":")))


def labels_of(device):
    lines = run("blkid", "--probe", "--output=udev", f"/dev/{device.name}", check=False).splitlines()
    return dict(line.split("=", 1) for line in lines)


def update_links(devices, path):
    """`devices` are one disk and its partitions, and `path` is its name in the inventory."""
    wanted = {}
    for device in devices:
        labels = labels_of(device)
        links = [f"disk/by-{kind}/{labels[key]}" for kind, key in LINKS.items() if key in labels]
        if path.startswith("/dev/disk/"):
            links.append(path.removeprefix("/dev/") + (f"-part{device.partition}" if device.partition else ""))
        lines = [*(f"S:{one}\n" for one in links), *(f"E:{key}={value}\n" for key, value in labels.items())]
        write(f"{UDEV}/b{device.number}", "".join(["I:1\n", *lines]))
        wanted |= dict.fromkeys(links, f"../../{device.name}")
    with rooted_at(DEV):
        for old in glob.glob("disk/*/*"):
            with contextlib.suppress(OSError):
                if old not in wanted and (not os.path.exists(old) or os.readlink(old) in [f"../../{one.name}" for one in devices]):
                    os.remove(old)
        for new, target in wanted.items():
            link(target, new)
            for made in "disk", os.path.dirname(new), new:
                os.lchown(made, os.stat("/").st_uid, os.stat("/").st_gid)


def update_nodes(disk, devices):
    numbers = {one.name: rdev_of(one) for one in devices}
    gone = [one.name for one in os.scandir(f"{NODES}/{disk}") if one.stat().st_rdev != numbers.get(one.name)]
    for name in gone:
        remove(disk, name)
    for device in devices:
        if not os.path.exists(f"{NODES}/{disk}/{device.name}"):
            add_node(device)
            add_to_sysfs(device)
    rows = ["major minor  #blocks  name\n\n"]
    for name in sorted(os.listdir(CLASS)):
        with contextlib.suppress(OSError):
            number, sectors = read(f"{CLASS}/{name}/dev"), int(read(f"{CLASS}/{name}/size"))
            rows.append("{:>4} {:>7} {:10} {}\n".format(*number.split(":"), sectors // 2, name))
    write(f"{TOP}/proc/partitions", "".join(rows))


def add_node(device):
    node, root = f"{NODES}/{device.disk}/{device.name}", os.stat(DEV).st_uid
    os.mknod(node, stat.S_IFBLK, rdev_of(device))
    os.chown(node, root, root + GROUP_DISK)
    os.chmod(node, 0o660)
    discard(f"{DEV}/{device.name}")
    os.link(node, f"{DEV}/{device.name}")
    # The list of mounts shows the path that this container has used.
    link(node, f"/dev/{device.name}")


def add_to_sysfs(device):
    """Programs take the name of a device from its folder. The files in it lead to the kernel's own."""
    place = f"{device.disk}/{device.name}" if device.partition else device.disk
    for entry in os.listdir(device.sysfs):
        if not entry.startswith(("loop", "uevent")):
            link(f"{device.sysfs}/{entry}", f"{CLASS}/{place}/{entry}")
    write(f"{CLASS}/{place}/uevent", read(f"{device.sysfs}/uevent").replace(os.path.basename(device.sysfs), device.name) + "\n")
    link(f"../../class/block/{place}", f"{TOP}/sys/dev/block/{device.number}")
    if device.partition:
        link(place, f"{CLASS}/{device.name}")
    else:
        os.mkdir(f"{CLASS}/{place}/device")


def remove(disk, partition):
    node = f"{NODES}/{disk}/{partition}"
    rdev = os.stat(node).st_rdev
    number = f"{os.major(rdev)}:{os.minor(rdev)}"
    # A container in the machine may keep this file, and the kernel gives its number to the next partition of any disk.
    os.chown(node, 0, 0)
    os.chmod(node, 0)
    for path in node, f"{DEV}/{partition}", f"{CLASS}/{partition}", f"{TOP}/sys/dev/block/{number}", f"{UDEV}/b{number}":
        discard(path)
    shutil.rmtree(f"{CLASS}/{disk}/{partition}")


def link(target, path):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    draft = f"{os.path.dirname(path)}/.{os.getpid()}"
    os.symlink(target, draft)
    os.rename(draft, path)


def discard(path):
    with contextlib.suppress(FileNotFoundError):
        os.remove(path)
