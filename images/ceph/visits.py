"""Clients that connect once. Each is a process of its own, because librados does not free all of its memory."""

import json
import os
import signal
import socket
import socketserver
import tempfile

import rados

from login import Refused, new_client

SOCKET = f'{tempfile.mkdtemp()}/socket'
ENDS_WITHIN_SECONDS = 15


def visit(login: dict, more: dict, prefix: str | None = None) -> dict | None:
    """Connects as new_client does. Returns the output of a monitor's command, if one is given."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(SOCKET)
        connection.sendall(json.dumps([login, more, prefix]).encode() + b'\n')
        code, answer = json.loads(connection.makefile().read() or '["NOT_CONNECTED", "no answer"]')
    if code:
        raise Refused(code, answer)
    return answer


def start_server() -> None:
    """Must be called before this process has threads."""
    with Server(SOCKET, Visit) as server:
        if os.fork() == 0:
            server.serve_forever()


class Server(socketserver.ForkingMixIn, socketserver.UnixStreamServer):
    pass


class Visit(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        signal.alarm(ENDS_WITHIN_SECONDS)
        login, more, prefix = json.loads(self.rfile.readline())
        try:
            with new_client(login, more) as client:
                output = prefix and client.mon_command(json.dumps({'prefix': prefix}), b'')[1]
            answer = None, json.loads(output or 'null')
        except (Refused, rados.Error) as error:
            answer = getattr(error, 'code', 'REFUSED'), str(error)
        self.wfile.write(json.dumps(answer).encode())
