"""Pings services by name over RPC, for as long as their status is being polled."""

import threading
import time

import oslo_messaging
from proven_line import ProvenLine

PING_EVERY_SECONDS = 2
# A reply counts as current until two more pings could have timed out.
ANSWER_COUNTS_SECONDS = 12
MISSES_OF_THE_DEAF = 2


class Ping:
    """The pings to one process."""

    def __init__(self, target: dict) -> None:
        self.target = oslo_messaging.Target(**target)
        self.asked_at = self.answered_at = float('-inf')
        self.is_asking = False
        # Consecutive pings without a reply, on a connection that delivered an echo before and after
        # each.
        self.misses = 0

    def verdict(self) -> bool | None:
        """None if the state is unknown: the broker accepts no ping, or delivers no replies at all."""
        was_answered = time.monotonic() - self.answered_at < ANSWER_COUNTS_SECONDS
        if was_answered:
            return self.misses < MISSES_OF_THE_DEAF
        return False if self.misses > 0 else None


class Pings:
    def __init__(self, conf) -> None:
        self.pings: dict[str, Ping] = {}
        self.lock = threading.Lock()
        self.proven = ProvenLine(conf)

    def of(self, process: str, target: dict) -> Ping:
        """Returns the last known state, and sends another ping if one is due."""
        with self.lock:
            ping = self.pings.setdefault(process, Ping(target))
            if self.proven.line is None:
                ping.misses = 0
            if not ping.is_asking and time.monotonic() - ping.asked_at >= PING_EVERY_SECONDS:
                ping.is_asking, ping.asked_at = True, time.monotonic()
                threading.Thread(target=self.ask, args=(ping,), daemon=True).start()
            return ping

    def ask(self, ping: Ping) -> None:
        line = self.proven.wait()
        answered = line.ask(ping.target, 'oslo_rpc_server_ping')
        is_missed = answered is False and line.echoes()
        with self.lock:
            ping.is_asking = False
            ping.misses = ping.misses + 1 if is_missed else 0
            if answered:
                ping.answered_at = time.monotonic()
