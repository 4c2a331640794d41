#!/usr/bin/env python3
"""Stands for libvirt and QEMU: guests outlive nova-compute, and not the power of their host.

Answers JSON lines on OPENSTACK_PORT:

{"do": "start", "uuid": ..., "name": ..., "disk": ...}, {"do": "destroy", "uuid": ...}  ->  {}
{"do": "state"}  ->  {"guests": [{"uuid": ..., "name": ..., "disk": ...}]}
"""

import os
import signal
import sys

from lines import serve

guests: dict[str, dict] = {}


def start(**guest) -> dict:
    guests[guest['uuid']] = guest
    print(f'{guest["name"]} runs from {guest["disk"]}', file=sys.stderr, flush=True)
    return {}


def destroy(uuid: str) -> dict:
    if guest := guests.pop(uuid, None):
        print(f'{guest["name"]} is destroyed', file=sys.stderr, flush=True)
    return {}


serve(int(os.environ['OPENSTACK_PORT']), start=start, destroy=destroy, state=lambda: {'guests': list(guests.values())})
signal.pause()
