"""Prepares a container of any image as the controller, and reports what happened to its files.

It is Python, because an execution environment may have neither find nor tar.
"""

import contextlib
import glob
import os
import pwd
import shutil
import subprocess
import sys
import sysconfig
import tarfile
import time

from . import FOLDER
from .common import PROJECT, SETTINGS

PROGRAMS = "/opt/blackstart"
NOT_KEPT = {"/run", "/proc", "/sys", "/dev", "/opt/ansible", PROGRAMS, "/root/.ansible/tmp", "/etc/hosts", "/etc/resolv.conf"}


def link():
    os.makedirs("/root/.ansible/tmp", exist_ok=True)
    for path, target in SETTINGS["links"]:
        merge(path, target)


def merge(path, target):
    """Lets a path lead to the target. A folder of the image keeps its other entries, and the copy keeps all."""
    if os.path.exists(path) and f"{os.path.realpath(path)}/".startswith(f"{PROJECT}/"):
        return
    if os.path.isdir(path):
        for name in os.listdir(target) if os.path.isdir(target) else []:
            merge(os.path.join(path, name), os.path.join(target, name))
    elif path not in NOT_KEPT:
        replace(path, target)


def replace(path, target):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with contextlib.suppress(FileNotFoundError):
        os.remove(path)
    os.symlink(target, path)


def prepare():
    adopt_home()
    link()
    # A wrapper may replace PYTHONPATH. A virtual environment has the standard library of its Python.
    with open(f"{PROGRAMS}/sitecustomize.py") as file:
        hook = file.read()
    marks = [path for top in ("/usr", "/usr/local", "/opt/*") for path in glob.glob(f"{top}/lib*/python3*/os.py")]
    for library in {sysconfig.get_path("stdlib"), *(os.path.dirname(os.path.realpath(one)) for one in marks)}:
        with open(f"{library}/sitecustomize.py", "a") as file:
            file.write(f"\n{hook}")
    replace("/usr/local/bin/sshpass", f"{PROGRAMS}/bin/sshpass")


def adopt_home():
    """Ansible runs as root, and the image may have its collections and libraries in the home of another user."""
    homes = [one.pw_dir for one in pwd.getpwall() if SETTINGS["imageUser"] in (one.pw_name, str(one.pw_uid))]
    home = SETTINGS.get("imageHome") or next(iter(homes), "/root")
    for name in (".ansible", ".ansible.cfg", ".local"):
        if home != "/root" and os.path.exists(f"{home}/{name}"):
            os.makedirs("/root/.ansible/tmp", exist_ok=True)
            merge(f"/root/{name}", f"{home}/{name}")


def for_reading():
    prepare()
    # A script continues to its Ansible.
    for path in filter(None, map(shutil.which, ("ssh", "scp", "sftp", "ssh-keyscan", "ssh-copy-id"))):
        replace(path, f"{PROGRAMS}/bin/succeed")


def for_running():
    """Prints the public key."""
    prepare()
    # scp, sftp and rsync also run this path.
    shutil.copy(shutil.which("ssh"), f"{PROGRAMS}/real-ssh")
    replace(shutil.which("ssh"), f"{PROGRAMS}/bin/ssh")
    # The kernel renews such an old access time at the first read, also with relatime.
    for entry in entries(PROJECT):
        if entry.is_file(follow_symlinks=False):
            os.utime(entry, ns=(0, entry.stat().st_mtime_ns))
    for name in ("started", "events"):
        open(f"{FOLDER}/{name}", "w").close()
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "blackstart", "-f", f"{FOLDER}/key"], check=True)
    if os.path.exists(f"{FOLDER}/written"):
        unpack_written()
    with open(f"{FOLDER}/key.pub") as key:
        print(key.read())


def unpack_written():
    # File times advance in steps of up to 10 ms, and these files must count as written again.
    time.sleep(0.02)
    newer = set(SETTINGS["newer"])
    with tarfile.open(f"{FOLDER}/written") as archive:
        archive.extraction_filter = lambda member, _: member
        for member in archive:
            path = os.path.normpath(f"/{member.name}")
            if path not in newer:
                with contextlib.suppress(FileNotFoundError, IsADirectoryError):
                    os.remove(path)
                archive.extract(member, "/")


def written():
    """Prints a tar archive."""
    started = os.stat(f"{FOLDER}/started").st_mtime_ns
    with tarfile.open(fileobj=sys.stdout.buffer, mode="w|") as archive:
        for entry in entries("/"):
            with contextlib.suppress(FileNotFoundError):
                is_new = entry.stat(follow_symlinks=False).st_ctime_ns > started
                if is_new and not (entry.is_dir(follow_symlinks=False) and os.listdir(entry)):
                    archive.add(entry.path, f".{entry.path}", recursive=False)


def files_read():
    started = os.stat(f"{FOLDER}/started").st_mtime_ns
    for entry in entries(PROJECT):
        if entry.is_file(follow_symlinks=False) and entry.stat().st_atime > 1 and entry.stat().st_ctime_ns <= started:
            sys.stdout.buffer.write(os.fsencode(entry) + b"\0")


def untouched():
    """Prints the files that no program has read or changed."""
    started = os.stat(f"{FOLDER}/started").st_mtime_ns
    for entry in entries(PROJECT):
        if entry.is_file(follow_symlinks=False) and entry.stat().st_atime == 0 and entry.stat().st_ctime_ns <= started:
            sys.stdout.buffer.write(os.fsencode(entry) + b"\0")


def entries(folder):
    with contextlib.suppress(FileNotFoundError):
        for entry in list(os.scandir(folder)):
            if entry.path not in NOT_KEPT and not entry.name.startswith(("__pycache__", "ansible-local-")):
                yield entry
                if entry.is_dir(follow_symlinks=False):
                    yield from entries(entry.path)


globals()[sys.argv[1]]()
