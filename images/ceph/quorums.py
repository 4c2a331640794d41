"""Finds monitors that have left the quorum and formed another one."""

import threading
import time

from login import Refused
from visits import visit

EVERY_SECONDS = 1
VALID_FOR_SECONDS = 3


class OtherQuorums:
    """Only a monitor in a quorum lets a client in. So each one outside ours gets a client that knows no other."""

    def __init__(self, login: dict) -> None:
        self.login = login
        self.outside: set[str] = set()
        # By the address of each monitor that was ever in the map: its last answer, and the time.
        self.answers: dict[str, tuple[dict | None, float]] = {}

    def beside(self, quorum: dict) -> list[dict]:
        """Takes our quorum_status, and returns at once the latest ones of the monitors outside it."""
        addresses = {
            one['name']: '{type}:{addr}'.format(**one['public_addrs']['addrvec'][0])
            for one in quorum['monmap']['mons']
        }
        for address in set(addresses.values()) - set(self.answers):
            self.answers[address] = None, 0
            threading.Thread(target=self.follow, args=[address], daemon=True).start()
        self.outside = set(self.answers) - {addresses[name] for name in quorum['quorum_names']}
        since = time.monotonic() - VALID_FOR_SECONDS
        return [answer for answer, at in map(self.answers.get, self.outside) if answer and at > since]

    def follow(self, address: str) -> None:
        while True:
            if address in self.outside:
                self.answers[address] = self.ask(address), time.monotonic()
            time.sleep(EVERY_SECONDS)

    def ask(self, address: str) -> dict | None:
        try:
            return visit(self.login, {'mon_host': address, 'rados_mon_op_timeout': '3'}, 'quorum_status')
        except Refused:
            return None
