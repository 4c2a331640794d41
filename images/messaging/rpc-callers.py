#!/usr/bin/env python3
"""RPC clients behind a TCP port: translates JSON lines to oslo.messaging calls and back.

Each caller acts as a separate service, with its own connections and reply queue. MESSAGING_SERVERS is a
comma-separated list of the servers that can be called.

{"do": "call", "caller": 0, "server": "rpc-1", "number": 3, "seconds": 1}   ->  {"server": "rpc-1"}
{"do": "cast", "caller": 0, "number": 4}      ->  {}: the broker has it, for one of the servers
{"do": "fanout", "caller": 0, "number": 5}    ->  {}: the broker has it, for every server
{"do": "pongs"}   ->  {"servers": {"rpc-1": 0.2}, "echo": 0.1}: the age in seconds of the last ping that each server
                      replied to, or null. echo is a ping to this process itself, which shows that the broker
                      delivers requests and replies
"""

import os
import signal
import sys
import threading
import time

import oslo_messaging

from configured import configured
from lines import serve

PING_EVERY_SECONDS = 0.5
PONG_WITHIN_SECONDS = 1


class Callers:
    def __init__(self, conf) -> None:
        self.conf = conf
        self.clients = {}
        self.making = threading.Lock()

    def client(self, caller: int) -> oslo_messaging.RPCClient:
        with self.making:
            if caller not in self.clients:
                self.clients[caller] = client_of(oslo_messaging.get_rpc_transport(self.conf), 'rpc')
            return self.clients[caller]

    def call(self, caller: int, server: str, number: int, seconds: float) -> dict:
        calling = self.client(caller).prepare(server=server, timeout=seconds)
        return {'server': calling.call({}, 'carry_out', number=number)}

    def cast(self, caller: int, number: int) -> dict:
        self.client(caller).cast({}, 'carry_out', number=number)
        return {}

    def fanout(self, caller: int, number: int) -> dict:
        self.client(caller).prepare(fanout=True).cast({}, 'carry_out', number=number)
        return {}


class Pings:
    """Pings every server by name, continuously."""

    def __init__(self, conf, servers: list[str]) -> None:
        self.transport = oslo_messaging.get_rpc_transport(conf)
        self.pongs = {}
        echo = oslo_messaging.Target(topic='echo', server='echo')
        oslo_messaging.get_rpc_server(self.transport, echo, [], executor='threading').start()
        for topic, server in [('echo', 'echo'), *(('rpc', name) for name in servers)]:
            threading.Thread(target=self.ask_forever, args=(topic, server), daemon=True).start()

    def ask_forever(self, topic: str, server: str) -> None:
        asking = client_of(self.transport, topic).prepare(server=server, timeout=PONG_WITHIN_SECONDS)
        while True:
            asked = time.monotonic()
            try:
                asking.call({}, 'oslo_rpc_server_ping')
                self.pongs[server] = asked
            except oslo_messaging.MessagingTimeout:
                pass
            except Exception as error:
                print(f'rpc-callers: {server} can not be asked: {error}', file=sys.stderr, flush=True)
            time.sleep(PING_EVERY_SECONDS)

    def ago(self, server: str) -> float | None:
        return time.monotonic() - self.pongs[server] if server in self.pongs else None


def client_of(transport, topic: str) -> oslo_messaging.RPCClient:
    return oslo_messaging.get_rpc_client(transport, oslo_messaging.Target(topic=topic))


def main() -> None:
    conf = configured()
    signal.signal(signal.SIGTERM, lambda *_: os._exit(128 + signal.SIGTERM))
    servers = os.environ['MESSAGING_SERVERS'].split(',')
    callers = Callers(conf)
    pings = Pings(conf, servers)
    serve(
        7200,
        call=callers.call,
        cast=callers.cast,
        fanout=callers.fanout,
        pongs=lambda: {'servers': {name: pings.ago(name) for name in servers}, 'echo': pings.ago('echo')},
    )
    while True:
        signal.pause()


if __name__ == '__main__':
    main()
