"""The content of an object is derived from its name and its version."""

import hashlib

DAMAGED = -1


def content(name: int, version: int) -> bytes:
    head = f'{version} {name}\n'.encode()
    return head + hashlib.shake_128(head).digest(4096 - len(head))


def version_in(name: int, data: bytes) -> int:
    version = data.split(b' ', 1)[0]
    return int(version) if version.isdigit() and data == content(name, int(version)) else DAMAGED
