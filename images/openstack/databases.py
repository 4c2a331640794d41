"""Creates the services' databases from the dumps of make-seed. Their migrations would take minutes."""

import sys
import time
from pathlib import Path
from urllib.parse import urlsplit

import pymysql

SEED = Path('/usr/share/openstack-seed')

# cell0, for servers that could not be scheduled, has the same tables as any other cell.
DATABASES = {
    **{name: name for name in ('placement', 'nova_api', 'nova', 'glance', 'neutron', 'cinder', 'masakari')},
    'nova_cell0': 'nova',
}


def fill(url: str) -> None:
    began = time.monotonic()
    with connect(url) as connection, connection.cursor() as cursor:
        cursor.execute('SET foreign_key_checks = 0')
        for database, seed in DATABASES.items():
            cursor.execute(f'CREATE DATABASE {database} CHARACTER SET utf8')
            cursor.execute(f'USE {database}')
            # make-seed escapes a newline within a value as \n.
            for statement in (SEED / f'{seed}.sql').read_text('utf-8').rstrip(';\n').split(';\n'):
                cursor.execute(statement)
    print(f'deployer: databases filled in {time.monotonic() - began:.1f} s', file=sys.stderr, flush=True)


def connect(url: str) -> pymysql.Connection:
    at = urlsplit(url)
    return pymysql.connect(
        host=at.hostname, port=at.port or 3306, user=at.username, password=at.password, autocommit=True
    )
