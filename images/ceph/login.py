"""Turns the ceph.conf and the keyring of a user's deployment into the settings of a client."""

import errno
import os
import re
from pathlib import Path

import rados

CONFIGURATION = '/tmp/ceph.conf'
KEYRING = '/tmp/keyring'
WITHIN_SECONDS = 4


class Refused(Exception):
    """The request was rejected before anything was written to the cluster."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(message)
        self.code = code


def settings_of(request: dict) -> dict:
    """The arguments of rados.Rados. Raises unless the monitors accept them."""
    Path(CONFIGURATION).write_text(request['config'])
    Path(KEYRING).write_text(request['keyring'])
    given = {'conffile': CONFIGURATION, 'name': request['user']}
    hosts = rados.Rados(**given).conf_get('mon_host') or ','.join(request['monitors'])
    conf = {
        # The gateway has no name server.
        'mon_host': re.sub(r'[\w.-]+', lambda name: request['addresses'].get(name[0], name[0]), hosts),
        'keyring': KEYRING if request['keyring'] else '/nonexistent',
        'log_file': '',
        'admin_socket': '',
        'rados_mon_op_timeout': '0',
    }
    probe = rados.Rados(**given, conf={**conf, 'client_mount_timeout': str(WITHIN_SECONDS)})
    try:
        probe.connect()
    except rados.OSError as error:
        if error.errno == errno.ETIMEDOUT:
            raise Refused('NOT_CONNECTED', f'no quorum answers at {hosts} in this run') from error
        raise Refused('REFUSED', f'{os.strerror(error.errno)} (mon_host = {hosts})') from error
    finally:
        probe.shutdown()
    return {**given, 'conf': conf}
