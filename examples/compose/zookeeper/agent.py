"""Keeps one of three MariaDB servers primary, with a lease in ZooKeeper. One agent runs beside each server.

The lease is the ephemeral node /primary. Without one, each agent stops its server's replication and stands as a
candidate with its position. The best of a majority takes the lease. Every acknowledged write is on two servers, so
that majority has it. The other servers are then rebuilt from a dump, which suits only a small database.
"""
import json
import os
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pymysql
from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError

SERVER, DATABASE, PASSWORD = (os.environ[name] for name in ('SERVER', 'DATABASE', 'MYSQL_PWD'))
MAJORITY = 2
CANDIDATE = f'/candidates/{SERVER}'
# The lease under which the server got its data. A deposed primary may have more transactions, and must still lose.
EPOCH_FILE = '/var/lib/agent/epoch'
INCOMPLETE = -1

zookeeper = KazooClient(os.environ['ZOOKEEPER'], timeout=4, connection_retry={'max_tries': -1, 'max_delay': 0.5})
confirmed_at = 0.0


def sql(*statements: str, host: str = SERVER) -> list[dict]:
    """Returns the rows of the last statement."""
    with pymysql.connect(host=host, user='root', password=PASSWORD, connect_timeout=1, read_timeout=5) as connection:
        cursor = connection.cursor(pymysql.cursors.DictCursor)
        for statement in statements:
            cursor.execute(statement)
        return list(cursor.fetchall())


def is_writable(host: str = SERVER) -> bool:
    return sql('SELECT @@read_only AS read_only', host=host)[0]['read_only'] == 0


def epoch() -> int:
    return int(open(EPOCH_FILE).read()) if os.path.exists(EPOCH_FILE) else 0


def save_epoch(value: int) -> None:
    with open(f'{EPOCH_FILE}.new', 'w') as file:
        file.write(str(value))
        file.flush()
        os.fsync(file.fileno())
    os.replace(f'{EPOCH_FILE}.new', EPOCH_FILE)
    os.fsync(folder := os.open(os.path.dirname(EPOCH_FILE), os.O_RDONLY))
    os.close(folder)


def demote() -> None:
    """Commits that wait for a replica would block read_only, so their connections are ended first."""
    if is_writable():
        print('making the server read-only')
        sql('KILL USER app', 'SET SESSION lock_wait_timeout = 1', 'SET GLOBAL read_only = ON')


def stand() -> None:
    """Publishes the server's final position, after it has applied all that it has received."""
    if zookeeper.exists(CANDIDATE) or epoch() == INCOMPLETE:
        return
    for replica in sql('STOP SLAVE IO_THREAD', 'SHOW SLAVE STATUS'):
        if replica['Slave_SQL_Running'] == 'Yes':
            sql(f"DO MASTER_GTID_WAIT('{replica['Gtid_IO_Pos']}')")
    gtid = sql('STOP SLAVE', 'SELECT @@gtid_current_pos AS gtid')[0]['gtid']
    position = [epoch(), int(gtid.rpartition('-')[2] or 0), SERVER]
    zookeeper.create(CANDIDATE, json.dumps(position).encode(), ephemeral=True, makepath=True)


def is_best() -> bool:
    zookeeper.ensure_path('/candidates')
    names = zookeeper.get_children('/candidates')
    positions = [json.loads(zookeeper.get(f'/candidates/{name}')[0]) for name in names]
    return len(positions) >= MAJORITY and max(positions)[2] == SERVER


def withdraw() -> None:
    if zookeeper.exists(CANDIDATE):
        zookeeper.delete(CANDIDATE)


def lead(lease: int) -> None:
    global confirmed_at
    if not is_writable():
        # The election may be out of date by now, or the server has restarted.
        if not zookeeper.exists(CANDIDATE) or not is_best():
            zookeeper.delete('/primary')
            return
        print('making the server the primary')
        withdraw()
        save_epoch(lease)
        sql('RESET SLAVE ALL', 'SET GLOBAL rpl_semi_sync_master_enabled = ON', 'SET GLOBAL read_only = OFF')
    confirmed_at = time.monotonic()


def follow(primary: str, lease: int) -> None:
    replicates = any(row['Slave_SQL_Running'] == 'Yes' for row in sql('SHOW SLAVE STATUS'))
    if (replicates and epoch() == lease) or not is_writable(primary):
        return
    print(f'rebuilding the server from {primary}')
    withdraw()
    save_epoch(INCOMPLETE)
    sql('STOP SLAVE', 'RESET MASTER', f"CHANGE MASTER TO MASTER_HOST = '{primary}', MASTER_USER = 'root', "
        f"MASTER_PASSWORD = '{PASSWORD}', MASTER_CONNECT_RETRY = 1")
    dump = ['mariadb-dump', '-h', primary, '--master-data', '--gtid', '--single-transaction', '--add-drop-database']
    data = subprocess.run([*dump, '-B', DATABASE], check=True, stdout=subprocess.PIPE, timeout=60).stdout
    subprocess.run(['mariadb', '-h', SERVER, '--init-command=SET sql_log_bin = 0'], check=True, input=data)
    save_epoch(lease)
    sql('START SLAVE')


def step() -> None:
    if not zookeeper.connected:
        return demote()
    try:
        holder, lease = zookeeper.get('/primary')
    except NoNodeError:
        demote()
        stand()
        if is_best():
            zookeeper.create('/primary', SERVER.encode(), ephemeral=True)
        return
    if lease.ephemeralOwner == zookeeper.client_id[0]:
        try:
            lead(lease.czxid)
        except pymysql.Error:
            withdraw()
            zookeeper.delete('/primary')
            raise
    else:
        demote()
        follow(holder.decode(), lease.czxid)


class Check(BaseHTTPRequestHandler):
    """HAProxy's health check: 200 if the lease was confirmed within the last second."""

    def do_GET(self) -> None:
        self.send_response(200 if time.monotonic() - confirmed_at < 1 else 503)
        self.end_headers()

    def log_message(self, *_) -> None:
        pass


threading.Thread(target=ThreadingHTTPServer(('', 8008), Check).serve_forever, daemon=True).start()
zookeeper.start_async()
while True:
    try:
        step()
    except Exception as error:  # The next step starts from what is true then.
        print(f'{type(error).__name__}: {error}')
    time.sleep(0.25)
