"""One node: starts Corosync and Pacemaker, stops them in reverse order, and reports its state.

  {"do": "state"}     ->  members and quorum; what the node holds according to the kernel; `view`: see view.py
  {"do": "together"}  ->  {}: at its next start it waits for all other nodes, as at its first start

A daemon that dies is not restarted. The processes that it started keep running, as under systemd.
"""

import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path

import site_cib
import site_corosync
from lines import serve
from pages import write_pages
from places import FILES, MOUNT_POINT, NAME, NODES, STORAGE, text_of
from quorum import Quorum
from storage import make_disk
from view import View

PORT = 7400
CIB = Path('/var/lib/pacemaker/cib/cib.xml')
JOINED = Path('/var/lib/node/joined')
DAMAGE = re.compile(r'(InnoDB: .*(?:corrupt|in the future|Missing FILE_CHECKPOINT).*|e2fsck: Multiply-claimed.*)', re.I)


class Node:
    def __init__(self) -> None:
        self.site = site_corosync.read()
        self.listed = site_corosync.nodes_in(self.site)
        Path('/etc/corosync/corosync.conf').write_text(site_corosync.for_run(self.site))
        ids = (dict(site_corosync.node_of(number, self.listed))['nodeid'] for number in range(1, len(NODES) + 1))
        self.quorum = Quorum(dict(zip(map(int, ids), NODES)))
        self.view = View()
        self.daemons: list[subprocess.Popen] = []
        self.damage: str | None = None

    def start(self) -> None:
        log = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        log.bind('/dev/log')
        os.chmod('/dev/log', 0o666)
        threading.Thread(target=self.pass_on, args=(log,), daemon=True).start()
        serve(PORT, state=self.state, together=lambda: JOINED.unlink(missing_ok=True) or {})
        if not CIB.exists():
            self.install()
        self.daemons.append(subprocess.Popen(['corosync', '-f']))
        # A partition with quorum fences nodes that it has not seen, so a forming cluster waits for
        # its slowest machine.
        self.wait_for_members(1 if JOINED.exists() else len(NODES))
        JOINED.touch()
        if site_corosync.has_device(self.site):
            self.daemons.append(subprocess.Popen(['corosync-qdevice', '-f']))
        self.daemons.append(subprocess.Popen(['pacemakerd'], env=os.environ | {'PCMK_logfile': 'none', 'PCMK_logfacility': 'daemon'}))

    def install(self) -> None:
        write_pages()
        for agent in FILES.glob('ocf/*/*'):
            place = Path('/usr/lib/ocf/resource.d', agent.parent.name, agent.name)
            place.parent.mkdir(exist_ok=True)
            place.write_text(text_of(agent))
            place.chmod(0o755)
        is_first = NAME == NODES[0]
        if is_first and STORAGE == 'disk':
            make_disk(Path('/var/lib/shared/disk'))
        CIB.write_text(site_cib.for_run(self.listed) if is_first else site_cib.empty(site_cib.FORMING))
        shutil.chown(CIB, 'hacluster', 'haclient')

    def wait_for_members(self, count: int) -> None:
        while len(self.quorum.now()['members']) < count:
            if (code := self.daemons[0].poll()) is not None:
                sys.exit(code)
            time.sleep(0.05)

    def pass_on(self, log: socket.socket) -> None:
        while True:
            line = re.sub(r'^<\d+>.{16}', '', log.recv(8192).decode(errors='replace').rstrip('\n\0'))
            sys.stdout.write(f'{line}\n')
            self.view.hear(line)
            if self.damage is None and (found := DAMAGE.search(line)):
                self.damage = found[1][:160]

    def state(self) -> dict:
        quorum = self.quorum.now()
        is_running = bool(self.daemons) and all([daemon.poll() is None for daemon in self.daemons])
        local = re.findall(r'\.(2\d\d)\n +/32 host LOCAL', Path('/proc/net/fib_trie').read_text())
        return quorum | {
            'addresses': sorted({int(last_byte) - 200 for last_byte in local}),
            'hasDisk': bool(STORAGE) and f' {MOUNT_POINT} ' in Path('/proc/mounts').read_text(),
            'damage': self.damage,
            'view': self.view.now() if is_running else None,
        }

    def stop(self) -> None:
        for daemon in reversed(self.daemons):
            daemon.terminate()
            daemon.wait()
        os._exit(0)


if __name__ == '__main__':
    node = Node()
    signal.signal(signal.SIGTERM, lambda *_: node.stop())
    node.start()
    while True:
        signal.pause()
