"""Turns the ceph.conf and the keyring of a user's deployment into the settings of a client."""

import errno
import os
import re
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import rados

WITHIN_SECONDS = 4


class Refused(Exception):
    """The request was rejected before anything was written to the cluster."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(message)
        self.code = code


def settings_of(login: dict, folder: str) -> dict:
    """The arguments of rados.Rados, whose files it writes to the folder."""
    Path(folder, 'ceph.conf').write_text(login['config'])
    Path(folder, 'keyring').write_text(login['keyring'])
    conf = {
        'keyring': f'{folder}/keyring' if login['keyring'] else '/nonexistent',
        'log_file': '',
        'admin_socket': '',
        'rados_mon_op_timeout': '0',
    }
    return {'conffile': f'{folder}/ceph.conf', 'name': login['user'], 'conf': conf}


@contextmanager
def new_client(login: dict, more: dict):
    """A client that knows only the files and these further settings. Raises unless the monitors let it in."""
    with TemporaryDirectory() as folder:
        settings = settings_of(login, folder)
        settings['conf'] |= {'client_mount_timeout': str(WITHIN_SECONDS), 'err_to_stderr': 'false', **more}
        client = rados.Rados(**settings)
        try:
            connect(client, login)
            yield client
        finally:
            client.shutdown()


def connect(client: rados.Rados, login: dict) -> None:
    hosts = client.conf_get('mon_host') or ','.join(login['monitors'])
    # The gateway has no name server.
    client.conf_set('mon_host', re.sub(r'[\w.-]+', lambda name: login['addresses'].get(name[0], name[0]), hosts))
    try:
        client.connect()
    except rados.OSError as error:
        if error.errno == errno.ETIMEDOUT:
            raise Refused('NOT_CONNECTED', f'no quorum answers at {hosts} in this run') from error
        raise Refused('REFUSED', f'{os.strerror(error.errno)} (mon_host = {hosts})') from error
