"""A broker connection that tests itself, because a missing reply may be the fault of the sender's connection."""

import random
import socket
import sys
import threading
import time
import uuid
from concurrent.futures import Future
from typing import Callable

import oslo_messaging

ANSWER_WITHIN_SECONDS = 3
# On unresponsive connections, oslo.messaging may wait much longer than its timeout.
GIVE_UP_AFTER_SECONDS = ANSWER_WITHIN_SECONDS + 1
ECHO_EVERY_SECONDS = 1
KNOCK_SECONDS = 0.25


class Line:
    """Connections to one broker node, with their own echo server that replies through that node."""

    def __init__(self, conf, url: oslo_messaging.TransportURL) -> None:
        self.transport = oslo_messaging.get_rpc_transport(conf, url)
        self.own = oslo_messaging.Target(topic='deployer', server=uuid.uuid4().hex)
        self.server = oslo_messaging.get_rpc_server(self.transport, self.own, [Echo()], executor='threading')

    def ask(self, target: oslo_messaging.Target, method: str) -> bool | None:
        """Whether a reply arrived. None if the broker did not accept the request."""
        client = oslo_messaging.get_rpc_client(self.transport, target, timeout=ANSWER_WITHIN_SECONDS, retry=0)
        return outcome_of(lambda: client.call({'is_admin': False, 'read_deleted': 'no'}, method), f'asking {target}')

    def echoes(self) -> bool:
        return self.ask(self.own, 'echo') is True

    def close(self) -> None:
        outcome_of(self.server.stop, 'ending an echo')
        outcome_of(self.server.wait, 'ending an echo')
        self.transport.cleanup()


class Echo:
    def echo(self, _context: dict) -> None:
        pass


class ProvenLine:
    """Reconnects whenever the last connection fails, without the growing back-off of oslo.messaging."""

    def __init__(self, conf) -> None:
        self.conf = conf
        self.line: Line | None = None
        self.changed = threading.Condition()
        threading.Thread(target=self.keep, daemon=True).start()

    def wait(self) -> Line:
        with self.changed:
            return self.changed.wait_for(lambda: self.line)

    def keep(self) -> None:
        while True:
            line = Line(self.conf, self.listening_node())
            if outcome_of(line.server.start, 'starting an echo'):
                while line.echoes():
                    self.offer(line)
                    time.sleep(ECHO_EVERY_SECONDS)
            self.offer(None)
            threading.Timer(GIVE_UP_AFTER_SECONDS, line.close).start()
            time.sleep(KNOCK_SECONDS)

    def offer(self, line: Line | None) -> None:
        with self.changed:
            self.line = line
            self.changed.notify_all()

    def listening_node(self) -> oslo_messaging.TransportURL:
        url = oslo_messaging.TransportURL.parse(self.conf)
        while True:
            for host in random.sample(url.hosts, len(url.hosts)):
                if listens(host):
                    url.hosts = [host]
                    return url
            time.sleep(KNOCK_SECONDS)


def listens(host: oslo_messaging.TransportHost) -> bool:
    try:
        socket.create_connection((host.hostname, host.port or 5672), KNOCK_SECONDS).close()
    except OSError:
        return False
    return True


def outcome_of(act: Callable[[], object], what: str) -> bool | None:
    """True on success, False if no reply arrived, None if the call failed or hangs."""
    done: Future = Future()

    def attempt() -> None:
        try:
            done.set_result(act())
        except Exception as error:
            done.set_exception(error)

    threading.Thread(target=attempt, daemon=True).start()
    try:
        done.result(GIVE_UP_AFTER_SECONDS)
    except oslo_messaging.MessagingTimeout:
        return False
    except Exception as error:
        print(f'deployer: {what} failed: {error!r}', file=sys.stderr, flush=True)
        return None
    return True
