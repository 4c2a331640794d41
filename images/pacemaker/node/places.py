"""Names, addresses and folders that the harness has assigned."""

import os
import socket
from pathlib import Path

FILES = Path('/etc/cluster')
NAME = socket.gethostname()
NODES = os.environ.get('CLUSTER_NODES', '').split()
SERVICE = os.environ.get('CLUSTER_SERVICE')
STORAGE = os.environ.get('CLUSTER_STORAGE')
MOUNT_POINT = '/srv/shared'
MOST_ADDRESSES = 32


def in_network(last_byte: int) -> str:
    return f"{os.environ['CLUSTER_ADDRESS'].rpartition('.')[0]}.{last_byte}"


def address(number: int) -> str:
    """A virtual IP, numbered from 1."""
    return in_network(200 + number)


def passed_over(what: str) -> None:
    """The report lists it as ignored."""
    print(f'not as in its files: {what}')


def text_of(path: Path) -> str:
    saved = path.read_bytes()
    encoding = 'utf-16' if saved[:2] in (b'\xff\xfe', b'\xfe\xff') else 'utf-8-sig'
    return saved.decode(encoding, 'replace').replace('\r\n', '\n')
