#!/usr/bin/env python3
"""Runs a service that has no port of its own, given as the module of its command: nova.cmd.conductor.

As soon as it listens to the broker, and not before, the process also serves JSON lines on OPENSTACK_PORT:

{"do": "state"}  ->  {"broker": "rabbitmq-2", "process": "9f0c...", "target": {"exchange": ..., "topic": ..., "server": ...}}

`broker` is the node that it uses or is connecting to. `target` is its own queue. `process` changes with each start.
"""

import importlib
import sys

# Must be the first import: it patches threads into green threads.
command = importlib.import_module(sys.argv.pop(1))

import functools
import os
import traceback
import uuid
from pathlib import Path

from oslo_messaging.rpc.server import RPCServer

from lines import serve

HAS_LISTENED = Path('/var/lib/has-listened')
PROCESS = uuid.uuid4().hex
started: list[RPCServer] = []
start = RPCServer.start


@functools.wraps(start)
def start_and_tell(server: RPCServer, *arguments, **options) -> None:
    start(server, *arguments, **options)
    started.append(server)
    if len(started) == 1:
        HAS_LISTENED.touch()
        serve(int(os.environ['OPENSTACK_PORT']), state=state)


def state() -> dict:
    # cinder-volume has two RPC servers. Requests go to the second.
    server = started[-1]
    target = server._target
    return {
        'broker': server.listener._poll_style_listener.conn.connection.connection.hostname,
        'process': f'{PROCESS}-{os.getpid()}',
        'target': {
            'exchange': target.exchange or server.conf.control_exchange,
            'topic': target.topic,
            'server': target.server,
        },
    }


RPCServer.start = start_and_tell
sys.argv[0] = command.__name__.replace('.cmd.', '-')
try:
    sys.exit(command.main())
except Exception:
    if not HAS_LISTENED.exists():
        raise
    # Like systemd's Restart=on-failure: Nova exits if Placement or Keystone is down when it starts.
    traceback.print_exc()
    os.execv(sys.executable, sys.orig_argv)
