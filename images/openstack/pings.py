"""Asks services by name whether they are there, for as long as somebody wants to know."""

import sys
import threading
import time

import oslo_messaging

PING_EVERY_SECONDS = 2
PONG_WITHIN_SECONDS = 3
# An answer says that a service hears until two more pings could have gone without one.
ANSWER_COUNTS_SECONDS = 12
MISSES_OF_THE_DEAF = 2


class Ping:
    """The questions to one process."""

    def __init__(self, target: dict) -> None:
        self.target = oslo_messaging.Target(**target)
        self.asked_at = self.answered_at = float('-inf')
        self.is_asking = False
        # Pings in a row that the broker took, and that nobody answered.
        self.misses = 0

    def was_answered(self) -> bool:
        return time.monotonic() - self.answered_at < ANSWER_COUNTS_SECONDS


class Pings:
    def __init__(self, conf) -> None:
        self.conf = conf
        self.pings: dict[str, Ping] = {}
        self.lock = threading.Lock()
        self.transport = oslo_messaging.get_rpc_transport(conf)

    def of(self, process: str, target: dict) -> Ping:
        """What is known so far; asks again where that is due."""
        with self.lock:
            ping = self.pings.setdefault(process, Ping(target))
            if not ping.is_asking and time.monotonic() - ping.asked_at >= PING_EVERY_SECONDS:
                ping.is_asking, ping.asked_at = True, time.monotonic()
                threading.Thread(target=self.ask, args=(ping,), daemon=True).start()
            return ping

    def verdict_of(self, ping: Ping) -> bool | None:
        """None where nobody can tell: the broker takes no ping, or carries nobody's answer."""
        if ping.misses < MISSES_OF_THE_DEAF:
            return ping.was_answered() or None
        with self.lock:
            others_answer = any(one.misses == 0 and one.was_answered() for one in self.pings.values())
        return False if others_answer else None

    def ask(self, ping: Ping) -> None:
        transport = self.transport
        # With connections that don't answer, oslo.messaging may wait for much longer than it was told.
        giving_up = threading.Timer(2 * PONG_WITHIN_SECONDS, self.settle, (ping, ping.asked_at, transport, None))
        giving_up.start()
        asked_at, answered = ping.asked_at, None
        try:
            client = oslo_messaging.get_rpc_client(transport, ping.target, timeout=PONG_WITHIN_SECONDS, retry=0)
            client.call({'is_admin': False, 'read_deleted': 'no'}, 'oslo_rpc_server_ping')
            answered = True
        except oslo_messaging.MessagingTimeout:
            answered = False
        except Exception as error:
            print(f'deployer: {ping.target} can not be asked: {error}', file=sys.stderr, flush=True)
        giving_up.cancel()
        self.settle(ping, asked_at, transport, answered)

    def settle(self, ping: Ping, asked_at: float, transport, answered: bool | None) -> None:
        with self.lock:
            if not ping.is_asking or ping.asked_at != asked_at:
                return
            ping.is_asking = False
            ping.misses = ping.misses + 1 if answered is False else 0
            if answered:
                ping.answered_at = time.monotonic()
            elif transport is self.transport:
                self.begin_anew()

    def begin_anew(self) -> None:
        """Who asks may be the deaf one: the next pings have new connections, and a new queue for their answers."""
        threading.Timer(2 * PONG_WITHIN_SECONDS, self.transport.cleanup).start()
        self.transport = oslo_messaging.get_rpc_transport(self.conf)
