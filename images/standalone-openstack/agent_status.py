#!/usr/bin/python3
"""Reports what the L3 or DHCP agent in this container has set up, as JSON Lines on PORT."""

import os
import signal
from contextlib import suppress
from glob import glob
from pathlib import Path

from lines import serve


def namespaces(pid_files: str) -> list[str]:
    """The routes and addresses in the network namespace of each running process, according to the kernel."""
    found = []
    for path in glob(pid_files):
        with suppress(OSError, ValueError):
            found.append(Path(f'/proc/{int(Path(path).read_text())}/net/fib_trie').read_text())
    return found


def router(gateway: str) -> str:
    own = namespaces('/run/neutron/ha_confs/*.pid.keepalived')
    if not own:
        return 'absent'
    return 'active' if f'-- {gateway}\n' in own[0] else 'standby'


def serves(mac: str) -> bool:
    known = any(mac in Path(path).read_text() for path in glob('/run/neutron/dhcp/*/host'))
    return known and bool(namespaces('/run/neutron/dhcp/*/pid'))


serve(int(os.environ['PORT']), router=router, serves=serves)
signal.pause()
