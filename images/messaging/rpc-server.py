#!/usr/bin/env python3
"""An RPC server that uses green threads, like the OpenStack services.

Each request is a number. The server writes it to disk and then replies. MESSAGING_NAME is the
server's name.

{"do": "state"}   ->  {"broker": "rabbitmq-2"}: the broker node that it uses or is connecting to; null before it listens
{"do": "done"}    ->  {"done": [3, 1]}: every request that it has executed, in order
"""

import eventlet

eventlet.monkey_patch()

import os
import signal
import threading

import oslo_messaging
from eventlet import tpool

from configured import configured
from lines import serve

DONE = '/var/lib/messaging/done'
STOPS_WITHIN_SECONDS = 5


class Record:
    """The executed numbers on disk, one per line."""

    def __init__(self, path: str) -> None:
        self.path = path
        self.file = open(path, 'ab+')
        # A power cut may have truncated the last line.
        self.file.truncate(self.read().rfind(b'\n') + 1)

    def read(self) -> bytes:
        with open(self.path, 'rb') as file:
            return file.read()

    def add(self, number: int) -> None:
        self.file.write(b'%d\n' % number)
        self.file.flush()
        # In a separate thread, so that other requests do not wait for the disk.
        tpool.execute(os.fdatasync, self.file.fileno())


class Work:
    """The RPC methods."""

    def __init__(self, name: str, record: Record) -> None:
        self.name = name
        self.record = record

    def carry_out(self, _context: dict, number: int) -> str:
        self.record.add(number)
        return self.name


def main() -> None:
    name = os.environ['MESSAGING_NAME']
    record = Record(DONE)
    transport = oslo_messaging.get_rpc_transport(configured())
    target = oslo_messaging.Target(topic='rpc', server=name)
    server = oslo_messaging.get_rpc_server(transport, target, [Work(name, record)], executor='eventlet')

    def broker() -> str | None:
        # oslo.messaging does not expose this, and a server has further connections for its replies.
        listener = server.listener and server.listener._poll_style_listener
        return listener and listener.conn.connection.connection.hostname

    serve(
        7200,
        state=lambda: {'broker': broker()},
        done=lambda: {'done': [int(line) for line in record.read().split()]},
    )
    ending = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: ending.set())
    server.start()
    ending.wait()
    with eventlet.Timeout(STOPS_WITHIN_SECONDS, False):
        server.stop()
        server.wait()
    os._exit(128 + signal.SIGTERM)


if __name__ == '__main__':
    main()
