"""Gives Blackstart access to the systemd, the processes and the cgroups of one machine.

It follows in-machine.py. It also prints {"path", "properties"} whenever a watched unit changes.
"""

import contextlib
import errno
import itertools
import json
import os
import select
import signal
import socket
import time

from jeepney import DBusAddress, HeaderFields, MessageType, Parser, new_method_call

SYSTEMD = "org.freedesktop.systemd1"
# JavaScript cannot hold this number, so it is -1 in JSON.
INFINITY = 2**64 - 1


def write(path, text):
    with open(path, "wb", buffering=0) as file:
        file.write(text.encode())


def open_files(pid):
    return for_each(os.listdir(f"/proc/{pid}/fd"), lambda fd: os.readlink(f"/proc/{pid}/fd/{fd}"))


def move(pid, cgroup):
    """In a user namespace, cgroup v1 lets only a process's own user move it. The file belongs to root."""
    os.seteuid(int(read(f"/proc/{pid}/status").split("\nUid:")[1].split()[0]))
    try:
        libc.setfsuid(0)
        write(f"{cgroup}/cgroup.procs", str(pid))
    finally:
        os.seteuid(0)


VERBS = {
    "read": lambda path: "".join(for_each([path], read)),
    "write": lambda path, text: for_each([path], lambda one: write(one, text)),
    "mkdir": lambda path: os.makedirs(path, exist_ok=True),
    "remove": lambda path: for_each([path], os.unlink),
    "processes": lambda: for_each(all_pids(), process),
    "files": lambda pids: sum(for_each(pids, open_files), []),
    "move": lambda cgroup, pids: for_each(pids, lambda pid: move(pid, cgroup)),
    "kill": lambda pids: for_each(pids, lambda pid: os.kill(pid, signal.SIGKILL)),
}


def plain(properties):
    return {name: -1 if value == INFINITY else value for name, (_, value) in properties.items()}


class Bus:
    """A connection to systemd's own socket, which needs no D-Bus daemon and carries all signals."""

    def __init__(self):
        self.serials = itertools.count(1)
        self.calls = {}
        self.watched = {}
        self.is_reloading = False
        self.connect()

    def connect(self):
        """systemd closes the connection when it executes itself again, as after its own upgrade."""
        while True:
            try:
                self.log_in()
                break
            except OSError:
                time.sleep(0.1)
        for serial in self.calls:
            self.send(serial)
        self.refresh()

    def log_in(self):
        self.parser = Parser()
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.connect("/run/systemd/private")
        self.socket.sendall(b"\0AUTH EXTERNAL 30\r\nBEGIN\r\n")
        if not self.socket.recv(len("OK \r\n") + 32, socket.MSG_WAITALL).startswith(b"OK"):
            raise ConnectionError

    def refresh(self):
        self.is_reloading = False
        for path in self.watched:
            self.watch(None, path)

    def send(self, serial):
        with contextlib.suppress(ConnectionError):
            self.socket.sendall(self.calls[serial][1].serialise(serial=serial))

    def call(self, id, path, interface, method, signature, arguments, then):
        address = DBusAddress(path, SYSTEMD, interface)
        serial = next(self.serials)
        self.calls[serial] = (id, new_method_call(address, method, signature or None, arguments), then)
        self.send(serial)

    def manager(self, id, method, signature, *arguments):
        path = "/org/freedesktop/systemd1"
        self.call(id, path, f"{SYSTEMD}.Manager", method, signature, arguments, lambda value=None: value)

    def limit(self, id, unit, limits):
        values = [(name, ("t", INFINITY if value < 0 else value)) for name, value in limits.items()]
        self.manager(id, "SetUnitProperties", "sba(sv)", unit, True, values)

    def properties(self, id, path, then=plain):
        self.call(id, path, "org.freedesktop.DBus.Properties", "GetAll", "s", ("",), then)

    def watch(self, id, path):
        self.watched[path] = {}
        self.properties(id, path, lambda found: emit(path=path, properties=plain(found)))

    def receive(self):
        data = b""
        with contextlib.suppress(ConnectionError):
            data = self.socket.recv(1 << 16)
        if not data:
            return self.connect()
        for message in self.parser.feed(data):
            fields, kind = message.header.fields, message.header.message_type
            if kind == MessageType.signal:
                self.on_signal(fields[HeaderFields.member], fields[HeaderFields.path], message.body)
                continue
            id, _, then = self.calls.pop(fields[HeaderFields.reply_serial])
            if kind == MessageType.error:
                emit(id=id, error=" ".join(message.body))
            else:
                emit(id=id, value=then(*message.body))

    def on_signal(self, name, path, body):
        if name == "Reloading":
            self.is_reloading = body[0]
            if not self.is_reloading:
                self.refresh()
        elif name == "PropertiesChanged" and path in self.watched and not self.is_reloading:
            # One change has two signals: first for the service, and then for the unit.
            self.watched[path].update(plain(body[1]))
            if body[0] == f"{SYSTEMD}.Unit":
                emit(path=path, properties=self.watched[path])
                self.watched[path] = {}


def answer(bus, id, verb, *arguments):
    if verb not in VERBS:
        return getattr(bus, verb)(id, *arguments)
    try:
        emit(id=id, value=VERBS[verb](*arguments))
    except OSError as error:
        emit(id=id, error=errno.errorcode[error.errno])


def main():
    join_machine()
    bus = Bus()
    rest = b""
    while True:
        if bus.socket in select.select([0, bus.socket], [], [])[0]:
            bus.receive()
            continue
        data = os.read(0, 1 << 16)
        if not data:
            return
        *lines, rest = (rest + data).split(b"\n")
        for line in lines:
            answer(bus, *json.loads(line))


main()
