"""Finds the project's file behind a path. pip or a wrapper may have copied it to another place."""

import contextlib
import functools
import os

from . import FOLDER
from .common import PROJECT, SETTINGS


@functools.lru_cache(None)
def in_project(path):
    """Its name in marks, or None."""
    path = os.path.realpath(path)
    # It may be a temporary file.
    with contextlib.suppress(OSError):
        size = os.path.getsize(path)
        alike = originals().get(size, ()) if size else ()
        if path not in alike:
            same = [one for one in alike if contents(one) == contents(path)]
            path = max(same, key=lambda one: len(os.path.commonprefix([one[::-1], path[::-1]])), default=path)
    return os.path.relpath(path, SETTINGS["workingFolder"]) if path.startswith(f"{PROJECT}/") else None


def contents(path):
    """The file does not count as read."""
    with open(os.open(path, os.O_NOATIME), "rb") as file:
        return file.read()


@functools.lru_cache(None)
def originals():
    """The files that no program has written, by their size."""
    started, found = os.stat(f"{FOLDER}/started").st_mtime_ns, {}
    for folder, _, names in os.walk(PROJECT):
        for path in (os.path.join(folder, name) for name in names):
            with contextlib.suppress(OSError):
                if (stats := os.stat(path)).st_ctime_ns <= started:
                    found.setdefault(stats.st_size, []).append(path)
    return found


def first_read_since(seconds):
    paths = (path for alike in originals().values() for path in alike)
    return [in_project(path) for path in paths if os.path.exists(path) and os.path.getatime(path) >= seconds]
