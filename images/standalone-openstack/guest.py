#!/usr/bin/python3
"""A guest on the tenant network, with the MAC address in MAC. It is driven by JSON Lines on PORT."""

import os
import signal
import socket
import subprocess
from pathlib import Path

from lines import serve

OUTSIDE = '203.0.113.1'

# The route is not the default one, which the machine needs for the harness.
SCRIPT = Path('/run/on-lease')
SCRIPT.write_text(f"""#!/bin/sh
[ "$1" = bound ] || exit 0
ip address replace "$ip/$mask" dev tenant && ip route replace {OUTSIDE} via "$router" && echo "$serverid"
""")
SCRIPT.chmod(0o755)


def lease() -> str:
    """Gets a lease with BusyBox's DHCP client, as a CirrOS guest does. Returns the server's address."""
    options = ['--interface', 'tenant', '--script', SCRIPT, '--retries', '1', '--timeout', '1']
    done = subprocess.run(['busybox', 'udhcpc', '-fqn', *options], capture_output=True, text=True)
    if done.returncode != 0:
        raise TimeoutError(done.stderr.splitlines()[-1])
    return done.stdout.strip()


def connect(ms: int) -> None:
    socket.create_connection((OUTSIDE, 80), ms / 1000).close()


subprocess.check_call(['ip', 'link', 'set', 'tenant', 'address', os.environ['MAC']])
serve(int(os.environ['PORT']), lease=lease, connect=connect)
signal.pause()
