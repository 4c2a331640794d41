"""Each write also stores its version in a place that no later write replaces.

A receipt is in the same RADOS object as its data, so the two are lost together. A deletion first copies the
receipts to the object's archive, which is another object in the same placement group.
"""

import errno
import struct
from contextlib import contextmanager, suppress

import rados
import rbd

from patterns import BYTES

SLOT = struct.Struct('>Q')
PAGE = 1000
ARCHIVE = '.deleted'


def add(pool: rados.Ioctx, write: rados.WriteOp, version: int, erasure: bool) -> None:
    """An erasure-coded pool has no omap. Attributes are slower, because each write stores them all."""
    if erasure:
        write.set_xattr(str(version), b'1')
    else:
        pool.set_omap(write, (str(version),), (b'1',))


def delete_object(pool: rados.Ioctx, name: str, erasure: bool) -> None:
    """Starts again if a write comes in between, because the archive would lack its receipt."""
    while True:
        try:
            pool.stat(name)
            seen = pool.get_last_version()
            versions = stored_in(pool, name, erasure)
            with archive_of(pool, name) as archive, rados.WriteOpCtx() as write:
                write.new(rados.LIBRADOS_CREATE_IDEMPOTENT)
                for version in versions:
                    add(pool, write, version, erasure)
                pool.operate_write_op(write, archive)
            with rados.WriteOpCtx() as write:
                write.assert_version(seen)
                write.remove()
                return pool.operate_write_op(write, name)
        except rados.ObjectNotFound:
            return
        except rados.OSError as error:
            if error.errno not in (errno.ERANGE, errno.EOVERFLOW):
                raise


@contextmanager
def archive_of(pool: rados.Ioctx, name: str):
    pool.set_locator_key(name)
    try:
        yield name + ARCHIVE
    finally:
        pool.set_locator_key('')


def of_object(pool: rados.Ioctx, name: str, erasure: bool) -> list[int]:
    """The archive is read last, because a deletion may still be under way."""
    found = []
    with suppress(rados.ObjectNotFound):
        found += stored_in(pool, name, erasure)
    with suppress(rados.ObjectNotFound), archive_of(pool, name) as archive:
        found += stored_in(pool, archive, erasure)
    return found


def stored_in(pool: rados.Ioctx, name: str, erasure: bool) -> list[int]:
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
