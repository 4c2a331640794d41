"""Members and quorum, as reported by Corosync's library: votequorum_getinfo(3)."""

import ctypes
import threading

CS_OK = 1
MEMBER, QUORATE = 1, 2
NUMBERS = 'node_id node_state node_votes node_expected_votes highest_expected total_votes quorum flags qdevice_votes'
GONE = {'members': [], 'quorate': False, 'votes': 0, 'expectedVotes': 0}


class Info(ctypes.Structure):
    _fields_ = [*((name, ctypes.c_uint) for name in NUMBERS.split()), ('qdevice_name', ctypes.c_char * 255)]


class Quorum:
    def __init__(self, names: dict[int, str]) -> None:
        self.names = names
        self.library = ctypes.CDLL('libvotequorum.so.8')
        self.handle = ctypes.c_uint64()
        self.is_open = False
        self.lock = threading.Lock()

    def now(self) -> dict:
        """Reports no members if Corosync does not respond, for example while it forms a new ring."""
        with self.lock:
            self.is_open = self.is_open or self.library.votequorum_initialize(ctypes.byref(self.handle), None) == CS_OK
            own = self.ask(0)
            if own is None:
                return GONE
            members = [name for number, name in self.names.items() if (one := self.ask(number)) and one.node_state == MEMBER]
        return {'members': members, 'quorate': bool(own.flags & QUORATE), 'votes': own.total_votes, 'expectedVotes': own.highest_expected}

    def ask(self, node_id: int) -> Info | None:
        info = Info()
        is_told = self.is_open and self.library.votequorum_getinfo(self.handle, ctypes.c_uint(node_id), ctypes.byref(info)) == CS_OK
        return info if is_told else None
