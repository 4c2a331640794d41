"""Pacemaker's view of the cluster. It is only queried after its log shows a change, so a poll starts no process."""

import re
import subprocess
import threading
import time
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

STATE = re.compile(r'State transition \w+ -> (\w+)')
CHANGE = re.compile(r'Calculated transition|Transition \d+ \(')
COORDINATING = {'S_INTEGRATION', 'S_FINALIZE_JOIN', 'S_POLICY_ENGINE', 'S_TRANSITION_ENGINE', 'S_IDLE'}
APART_SECONDS = 0.5


class View:
    def __init__(self) -> None:
        self.controller = 'S_STARTING'
        self.seen: dict | None = None
        self.changes = self.seen_changes = 0
        self.changed = threading.Event()
        threading.Thread(target=self.follow, daemon=True).start()

    def hear(self, line: str) -> None:
        if state := STATE.search(line):
            self.controller = state[1]
        if state or CHANGE.search(line):
            self.changes += 1
            self.changed.set()

    def now(self) -> dict | None:
        """Only valid on the DC: the other nodes do not log what happens elsewhere."""
        seen = self.seen
        if seen is None or self.controller not in COORDINATING:
            return None
        return seen | {'isSettled': self.controller == 'S_IDLE' and self.seen_changes == self.changes}

    def follow(self) -> None:
        while self.changed.wait():
            self.changed.clear()
            changes = self.changes
            self.seen = asked() if self.controller in COORDINATING else None
            if self.seen is None and self.controller in COORDINATING:
                self.changed.set()
            self.seen_changes = changes
            time.sleep(APART_SECONDS)


def asked() -> dict | None:
    told = subprocess.run(['crm_mon', '--output-as=xml', '--inactive', '--exclude=all', '--include=nodes,resources,failures'], capture_output=True)
    if told.returncode != 0:
        return None
    status = ElementTree.fromstring(told.stdout)
    nodes = status.findall('nodes/node')
    return {
        'online': [node.get('name') for node in nodes if node.get('online') == 'true' and node.get('pending') == 'false'],
        'unclean': [node.get('name') for node in nodes if node.get('unclean') == 'true'],
        # One failed start bans a node, and leaves no other trace of a clone's instance.
        'failedStarts': [
            f"{one.get('op_key').removesuffix('_start_0')} on {one.get('node')}" for one in status.iterfind("failures/failure[@task='start']")
        ],
        'resources': [resource_of(one) for one in status.iterfind('resources//resource')],
    }


def resource_of(resource: Element) -> dict:
    return {
        'id': resource.get('id'),
        'role': {'Master': 'Promoted', 'Slave': 'Unpromoted'}.get(resource.get('role'), resource.get('role')),
        'on': [node.get('name') for node in resource.iter('node')],
        'isWanted': resource.get('target_role', '').lower() != 'stopped',
        'isFailed': resource.get('failed') == 'true',
        'isBlocked': resource.get('blocked') == 'true',
    }
