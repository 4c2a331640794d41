#!/usr/bin/env python3
"""Replaces libvirt and QEMU: guests survive a restart of nova-compute, but not a power cut of their host.

Serves JSON lines on OPENSTACK_PORT:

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
