#!/usr/bin/python3
"""Reports what is on this node's disk, as JSON Lines on port 6300.

It only reads. A request to the container server would commit pending rows, and so protect them from a power cut.
"""

import base64
import os
import pickle
import signal
import sqlite3
from contextlib import closing, suppress
from glob import glob
from pathlib import Path

from swift.obj.diskfile import read_metadata

from contents import version_in
from lines import serve

DEVICE = '/srv/node/d1'


def newest_files() -> dict[str, str]:
    """The newest data file or tombstone of each object, by the object's hash."""
    return {path.split('/')[-2]: path for path in sorted(glob(f'{DEVICE}/objects/*/*/*/*'))}


def rows():
    """The container, name, timestamp and deletion flag of each row of the listings, oldest first."""
    found = []
    for path in glob(f'{DEVICE}/containers/*/*/*/*.db'):
        # A row moves from this file to the database, so the file is read first.
        pending = b''
        with suppress(FileNotFoundError):
            pending = Path(f'{path}.pending').read_bytes()
        with closing(sqlite3.connect(f'file:{path}?mode=ro', uri=True)) as database:
            (container,) = database.execute('SELECT container FROM container_stat').fetchone()
            found += database.execute('SELECT ?, name, created_at, deleted FROM object', [container])
        for entry in filter(None, pending.split(b':')):
            # Swift also skips an entry that a power cut has damaged.
            with suppress(Exception):
                name, timestamp, _, _, _, deleted, *_ = pickle.loads(base64.b64decode(entry))
                found.append((container, name, timestamp, deleted))
    return sorted(found, key=lambda row: row[2])


def timestamps() -> dict:
    return {
        'objects': {key: float(os.path.basename(path)[:16]) for key, path in newest_files().items()},
        'listing rows': {f'{container}/{name}': float(at[:16]) for container, name, at, _ in rows()},
    }


def objects() -> list:
    found = []
    for path in newest_files().values():
        if path.endswith('.data'):
            container, name = read_metadata(path)['name'].split('/')[-2:]
            if container == 'objects':
                found.append([int(name), version_in(int(name), Path(path).read_bytes())])
    return sorted(found)


def listing() -> list[int]:
    deleted = {name: flag for container, name, _, flag in rows() if container == 'set'}
    return sorted(int(name) for name, flag in deleted.items() if not flag)


serve(6300, timestamps=timestamps, objects=objects, listing=listing)
signal.pause()
