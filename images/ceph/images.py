"""Block access to a pool's RBD images. A block's content encodes its number and version."""

import threading

import rados
import rbd

import receipts
from patterns import BYTES, content, version_in


class OpenImages:
    """One handle per image for the whole process, as in a virtual machine.

    With one handle per connection, every write would have to take over the exclusive lock.
    """

    def __init__(self) -> None:
        self.opened: dict[tuple[str, str], rbd.Image] = {}
        self.lock = threading.Lock()

    def use(self, pool: rados.Ioctx, names: tuple[str, str]) -> rbd.Image:
        """The handle of (pool, image), opened on first use."""
        with self.lock:
            if names not in self.opened:
                self.opened[names] = rbd.Image(pool, names[1])
            return self.opened[names]

    def close(self) -> None:
        """Flushes and releases exclusive locks. A lock left behind would block the next client."""
        for image in self.opened.values():
            image.close()


def create(pool: rados.Ioctx, name: str, size: int) -> None:
    """Creates an image with the features set in ceph.conf. The default includes exclusive-lock."""
    rbd.RBD().create(pool, name, size)


def write_block(image: rbd.Image, place: int, block: int, version: int, slot: int | None, flush: bool) -> None:
    """Writes a block. Without a flush the data may exist only in this process's librbd cache."""
    image.write(content(block, version), place)
    if slot is not None:
        receipts.add_to_block(image, place, slot, version)
    if flush:
        image.flush()


def read_block(image: rbd.Image, place: int, block: int) -> int | None:
    """The version of a block; None if it was never written."""
    data = image.read(place, BYTES)
    return version_in(block, data) if any(data) else None
