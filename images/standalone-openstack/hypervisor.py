#!/usr/bin/python3
"""Uses RBD images as a compute host does, through librbd. It is driven by JSON Lines on PORT.

Each request names a Ceph user, a pool and an image. Blocks have 4 KiB.
"""

import functools
import hashlib
import os
import signal

import rados
import rbd

from lines import serve

BLOCK = 4096


@functools.cache
def pool_of(user: str, pool: str) -> rados.Ioctx:
    cluster = rados.Rados(conffile='/etc/ceph/ceph.conf', rados_id=user)
    cluster.connect()
    return cluster.open_ioctx(pool)


def clone(user: str, pool: str, image: str, parent: str) -> None:
    """Makes a disk from the snapshot that Glance keeps of an image, as Nova's RBD back end does."""
    rbd.RBD().clone(pool_of(user, 'images'), parent, 'snap', pool_of(user, pool), image)


def write(user: str, pool: str, image: str, blocks: dict[str, str]) -> None:
    with rbd.Image(pool_of(user, pool), image) as disk:
        for number, text in blocks.items():
            disk.write(text.encode(), int(number) * BLOCK)
        disk.flush()


def inspect(user: str, pool: str, image: str, snapshot: str | None = None) -> dict:
    """The image that it was cloned from, and the digest of each block that is not all zeros."""
    with rbd.Image(pool_of(user, pool), image, snapshot, read_only=True) as disk:
        extents, digests = [], {}
        disk.diff_iterate(0, disk.size(), None, lambda offset, length, _: extents.append((offset, length)))
        for offset, length in extents:
            first, end = offset // BLOCK, -(-(offset + length) // BLOCK)
            data = disk.read(first * BLOCK, (end - first) * BLOCK)
            for index in range(end - first):
                block = data[index * BLOCK : (index + 1) * BLOCK]
                if block != bytes(BLOCK):
                    digests[first + index] = hashlib.sha256(block).hexdigest()
        try:
            return {'parent': disk.parent_info()[1], 'digests': digests}
        except rbd.ImageNotFound:
            return {'parent': None, 'digests': digests}


serve(int(os.environ['PORT']), clone=clone, write=write, inspect=inspect)
signal.pause()
