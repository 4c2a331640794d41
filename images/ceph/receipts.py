"""Each write also stores its version in a place that no later write replaces.

A receipt is in the same RADOS object as its data, so the two are lost together.
"""

import struct

import rados
import rbd

from patterns import BYTES

SLOT = struct.Struct('>Q')
PAGE = 1000


def add(pool: rados.Ioctx, write: rados.WriteOp, version: int, erasure: bool) -> None:
    """An erasure-coded pool has no omap. Attributes are slower, because each write stores them all."""
    if erasure:
        write.set_xattr(str(version), b'1')
    else:
        pool.set_omap(write, (str(version),), (b'1',))


def of_object(pool: rados.Ioctx, name: str, erasure: bool) -> list[int]:
    if erasure:
        return [int(key) for key, _ in pool.get_xattrs(name)]
    keys = ['']
    while True:
        with rados.ReadOpCtx() as read:
            entries, _ = pool.get_omap_keys(read, keys[-1], PAGE)
            pool.operate_read_op(read, name)
            page = [key for key, _ in entries]
        if not page:
            return [int(key) for key in keys[1:]]
        keys += page


def add_to_block(image: rbd.Image, place: int, slot: int, version: int) -> None:
    """The slots follow the block. An unwritten one reads as 0."""
    image.write(SLOT.pack(version + 1), place + BYTES + slot * SLOT.size)


def of_block(image: rbd.Image, place: int, slots: int) -> list[int]:
    data = image.read(place + BYTES, slots * SLOT.size) if slots else b''
    return [value - 1 for (value,) in SLOT.iter_unpack(data) if value]
