"""The machine that serves the shared disk, by iSCSI or NFS in user space. Ready: it accepts on port 7402."""

import os
import socket
import subprocess
import sys
import time
from pathlib import Path

from lines import serve

PORT = 7402
DISK = Path('/var/lib/node/disk')


def make_disk(path: Path) -> None:
    """An ext4 file system with the initial data of MariaDB."""
    if not path.exists():
        features = '^has_journal,^metadata_csum'
        run('mkfs.ext4', '-q', '-b', '4096', '-O', features, '-d', '/usr/share/seed', str(path), '192M')


def serve_iscsi() -> subprocess.Popen:
    server = listening(3260, 'tgtd', '-f')
    target = ['tgtadm', '--lld', 'iscsi', '--tid', '1']
    run(*target, '--mode', 'target', '--op', 'new', '--targetname', 'iqn.2026-01.test:shared')
    run(*target, '--mode', 'logicalunit', '--op', 'new', '--lun', '1', '--backing-store', str(DISK))
    run(*target, '--mode', 'target', '--op', 'bind', '--initiator-address', 'ALL')
    return server


def serve_nfs() -> subprocess.Popen:
    listening(111, 'rpcbind', '-f')
    return listening(2049, 'ganesha.nfsd', '-F', '-L', 'STDERR')


def listening(port: int, *command: str) -> subprocess.Popen:
    server = subprocess.Popen(command)
    while server.poll() is None:
        with socket.socket() as knock:
            if knock.connect_ex(('127.0.0.1', port)) == 0:
                return server
        time.sleep(0.05)
    sys.exit(f'error: {command[0]} ended with code {server.returncode}')


def run(*command: str) -> None:
    subprocess.run(command, check=True)


if __name__ == '__main__':
    make_disk(DISK)
    serving = {'iscsi': serve_iscsi, 'nfs': serve_nfs}[os.environ['CLUSTER_STORAGE']]()
    serve(PORT, state=dict)
    sys.exit(serving.wait())
