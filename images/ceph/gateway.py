#!/usr/bin/env python3
"""A TCP gateway to a Ceph cluster: translates JSON Lines requests into librados calls.

Each connection is one client. Its requests run one at a time, and each gets a response when
librados returns. librados blocks while a placement group is inactive. A client that times out
closes the connection, and its operation may still take effect.

Without arguments, it waits for the files of a user's cluster. Beside each "pool" may be a "namespace" and "erasure".

{"do": "connect", "config": "...", "keyring": "...", ...}   ->  null; see login.py
{"do": "log_in", ...}    ->  null, if a new client can connect with these files
{"do": "write", "pool": "objects", "name": "7", "version": 3}   ->  {"ok": true}
{"do": "read", ...}      ->  {"version": 3}, null if it is missing, -1 if it is corrupt
{"do": "delete", ...}    ->  {"ok": true}, also if it is missing
{"do": "list", "pools": [{"pool": "objects"}]}   ->  [[7, 3, <receipts>]]; with "from_osds": [2], from those OSDs;
                                                     a deleted object has the version null
{"do": "create_image", "pool": "objects", "image": "disk", "bytes": 83886080}   ->  {"ok": true}
{"do": "write_block", "image": "disk", "place": 4096, "block": 1, "version": 3, "slot": 0, "flush": true, ...}
{"do": "read_block", ...}   ->  {"version": 3}, null if never written, -1 if corrupt
{"do": "list_blocks", "blocks": [{"block": 1, "slots": 1, ...}]}   ->  [[1, 3, <receipts>]]; also "from_osds"
{"do": "write_records", "records": [{"pool": "objects", "name": "0", "value": "..."}]}   ->  null
{"do": "read_record", "pool": "objects", "name": "0"}   ->  its value, null if it is missing
{"do": "set_affinities", "weights": {"2": 1}}       ->  the former weights; other OSDs get 0
{"do": "health"}         ->  OSD status (from the monitors) and PG status (from the manager)
{"do": "status"}         ->  the quorums, OSDs and pools, and that health if a manager answers
{"do": "locate", "pools": [...]}   ->  the OSD of each copy of the first objects
{"do": "command", "command": {"prefix": "osd lost", ...}}       ->  {"output": ...}
Errors: {"error": "<code>", "message": "..."}; NOT_CONNECTED, NO_POOL, NO_IMAGE: nothing was sent.
"""

import argparse
import errno
import json
import os
import re
import signal
import socketserver
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import rados
import rbd

import images
import receipts
import visits
from login import Refused, new_client, settings_of
from patterns import BYTES, content, version_in
from quorums import OtherQuorums

PORT = int(os.environ.get('PORT', 7100))
# A status check must leave a silent monitor sooner than the user's clients may.
RESTLESS = {
    'rados_mon_op_timeout': '3',
    'mon_client_ping_interval': '1',
    'mon_client_ping_timeout': '4',
    'mon_client_hunt_interval': '1',
    'mon_client_hunt_interval_max_multiple': '2',
}
ENDS_WITHIN_SECONDS = 5
PEERS_WITHIN_SECONDS = 30
LOCATED_OBJECTS = 20
RECORD_BYTES = 2**20
PG_STAT = '{"prefix": "pg stat", "format": "json"}'

# What each connection has asked last, for the error about an answer that cannot be parsed.
LAST_COMMAND = threading.local()


class Cluster:
    """Two connections: one with a timeout for status checks, one without for all other requests."""

    def __init__(self, settings: dict, impatient: dict, manager_seconds: tuple[float, float]) -> None:
        # Validating that a pool supports snapshots would cost two OSD map updates.
        self.patient = Connection(settings, {'rbd_validate_pool': 'false'})
        self.impatient = Connection(settings, impatient)
        self.manager = Manager(self.patient, *manager_seconds)
        # When a read last changed the primaries, and the OSDs at that time.
        self.moved = float('-inf'), []

    def has_moved_primaries(self, osds: list[dict]) -> bool:
        """Whether a read has just done so, and no OSD has come or gone since."""
        at, before = self.moved
        then, now = ([(one['up'], one['in'], one['up_from']) for one in each] for each in (before, osds))
        return time.monotonic() - at < PEERS_WITHIN_SECONDS and then == now


class Connection:
    def __init__(self, settings: dict, more: dict) -> None:
        self.handle = rados.Rados(**{**settings, 'conf': {**settings['conf'], **more}})
        self.connected = threading.Event()
        threading.Thread(target=self.connect, daemon=True).start()

    def connect(self) -> None:
        while not self.connected.is_set():
            try:
                self.handle.connect(timeout=5)
                self.connected.set()
            except rados.Error as error:
                print(f'gateway: not connected yet: {error}', file=sys.stderr, flush=True)
                time.sleep(0.1)

    def use(self) -> rados.Rados:
        if not self.connected.is_set():
            raise Refused('NOT_CONNECTED', 'the gateway has not reached the cluster yet')
        return self.handle


class Manager:
    """Placement group status from the active manager, polled by a single thread.

    Request handlers do not query the manager themselves: if the response to a manager command
    arrives after the timeout, librados 16 writes it into freed memory.
    """

    def __init__(self, connection: Connection, every_seconds: float, silent_after_seconds: float) -> None:
        self.every_seconds = every_seconds
        self.silent_after_seconds = silent_after_seconds
        self.connection = connection
        self.answer = ({}, float('-inf'))
        threading.Thread(target=self.ask_forever, daemon=True).start()

    def ask_forever(self) -> None:
        self.connection.connected.wait()
        while True:
            try:
                code, output, _ = self.connection.handle.mgr_command(PG_STAT, b'')
                if code == 0:
                    self.answer = (json.loads(output), time.monotonic())
            except (rados.Error, ValueError) as error:
                print(f'gateway: pg stat: {error}', file=sys.stderr, flush=True)
            time.sleep(self.every_seconds)

    def latest(self) -> dict:
        summary, at = self.answer
        if time.monotonic() - at > self.silent_after_seconds:
            raise Refused('NO_MANAGER', 'no manager answers')
        LAST_COMMAND.asked, LAST_COMMAND.answer = 'ceph pg stat', json.dumps(summary)
        return summary['pg_summary']


class Client(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        for line in self.rfile:
            answer = self.answer(json.loads(line))
            try:
                self.wfile.write(json.dumps(answer).encode() + b'\n')
            except OSError:
                return

    def answer(self, request: dict) -> dict:
        try:
            return getattr(self, f'do_{request["do"]}')(request)
        except Refused as refused:
            return {'error': refused.code, 'message': str(refused)}
        except (rados.OSError, rbd.OSError) as error:
            code = errno.errorcode.get(abs(error.errno or 0), 'UNKNOWN')
            return {'error': code, 'message': str(error)}
        except (rados.Error, rbd.Error) as error:
            return {'error': type(error).__name__, 'message': str(error)}
        except (KeyError, TypeError, json.JSONDecodeError) as error:
            return {'error': 'UNREADABLE', 'message': f'{type(error).__name__}: {error}', **vars(LAST_COMMAND)}

    def pool(self, request: dict) -> rados.Ioctx:
        handle = CLUSTER.patient.use()
        try:
            pool = handle.open_ioctx(request['pool'])
        except rados.ObjectNotFound as error:
            raise Refused('NO_POOL', str(error)) from error
        pool.set_namespace(request.get('namespace', ''))
        return pool

    def do_connect(self, request: dict) -> None:
        global CLUSTER, OTHER_QUORUMS
        settings = settings_of(request, '/tmp')
        with new_client(request, {}) as client:
            settings['conf']['mon_host'] = client.conf_get('mon_host')
        OTHER_QUORUMS = OtherQuorums(request)
        CLUSTER = Cluster(settings, RESTLESS, manager_seconds=(1, 4))

    def do_log_in(self, request: dict) -> None:
        visits.visit(request, {})
        OTHER_QUORUMS.login = request

    def do_write(self, request: dict) -> dict:
        with self.pool(request) as pool, rados.WriteOpCtx() as write:
            write.write_full(content(request['name'], request['version']))
            receipts.add(pool, write, request['version'], request.get('erasure'))
            pool.operate_write_op(write, request['name'])
        return {'ok': True}

    def do_read(self, request: dict) -> dict:
        with self.pool(request) as pool:
            return {'version': read(pool, request['name'])}

    def do_delete(self, request: dict) -> dict:
        with self.pool(request) as pool:
            receipts.delete_object(pool, request['name'], request.get('erasure'))
        return {'ok': True}

    def do_list(self, request: dict) -> list:
        make_primaries(request.get('from_osds'))
        found = []
        for place in request['pools']:
            with self.pool(place) as pool:
                # The same pool may also hold the objects in which librbd stores images.
                names = {entry.key.removesuffix(receipts.ARCHIVE) for entry in pool.list_objects()}
                for name in filter(str.isdigit, names):
                    found.append([int(name), read(pool, name), receipts.of_object(pool, name, place.get('erasure'))])
        return sorted(found, key=lambda one: one[0])

    def do_write_records(self, request: dict) -> None:
        for record in request['records']:
            with self.pool(record) as pool:
                pool.write_full(record['name'], record['value'].encode())

    def do_read_record(self, request: dict) -> str | None:
        with self.pool(request) as pool:
            try:
                return pool.read(request['name'], length=RECORD_BYTES + 1).decode('latin1')
            except rados.ObjectNotFound:
                return None

    def do_set_affinities(self, request: dict) -> dict:
        return set_affinities({int(osd): weight for osd, weight in request['weights'].items()})

    def image(self, request: dict) -> rbd.Image:
        with self.pool(request) as pool:
            try:
                return IMAGES.use(pool, (request['pool'], request['image']))
            except rbd.ImageNotFound as error:
                raise Refused('NO_IMAGE', str(error)) from error

    def do_create_image(self, request: dict) -> dict:
        with self.pool(request) as pool:
            images.create(pool, request['image'], request['bytes'])
        return {'ok': True}

    def do_write_block(self, request: dict) -> dict:
        what = (request['place'], request['block'], request['version'], request['slot'], request['flush'])
        images.write_block(self.image(request), *what)
        return {'ok': True}

    def do_read_block(self, request: dict) -> dict:
        image = self.image(request)
        return {'version': images.read_block(image, request['place'], request['block'])}

    def do_list_blocks(self, request: dict) -> list:
        """Reads the blocks as a second client, which does not see this client's unflushed writes."""
        make_primaries(request.get('from_osds'))
        found, opened = [], {}
        with ExitStack() as closing:
            for one in request['blocks']:
                if one['pool'] not in opened:
                    pool = closing.enter_context(self.pool(one))
                    opened[one['pool']] = closing.enter_context(rbd.Image(pool, one['image'], read_only=True))
                image = opened[one['pool']]
                version = images.read_block(image, one['place'], one['block'])
                if version is not None:
                    found.append([one['block'], version, receipts.of_block(image, one['place'], one['slots'])])
        return found

    def do_command(self, request: dict) -> dict:
        return {'output': command(CLUSTER.patient, **request['command'])}

    def do_health(self, _: dict) -> dict:
        status = command(CLUSTER.impatient, prefix='status')
        return {
            'quorum': status['quorum_names'],
            'osds': status['osdmap'],
            'manager': status['mgrmap']['available'],
            'pgs': CLUSTER.manager.latest(),
        }

    def do_status(self, request: dict) -> dict:
        quorum = command(CLUSTER.impatient, prefix='quorum_status')
        osds = command(CLUSTER.impatient, prefix='osd dump')
        try:
            health = {**self.do_health(request), 'moved_primaries': CLUSTER.has_moved_primaries(osds['osds'])}
        except Refused:
            health = None
        ours, *others = [{**one, 'mons': one['monmap']['mons']} for one in [quorum, *OTHER_QUORUMS.beside(quorum)]]
        return {**ours, 'others': others, 'osds': osds['osds'], 'pools': osds['pools'], 'health': health}

    def do_locate(self, request: dict) -> list:
        copies = []
        for name in range(LOCATED_OBJECTS):
            place = request['pools'][name % len(request['pools'])]
            where = {'pool': place['pool'], 'nspace': place['namespace'], 'object': str(name)}
            copies += command(CLUSTER.impatient, prefix='osd map', **where)['acting']
        return copies


def command(connection: Connection, **words) -> dict | list | str:
    """Sends a command to the monitors. Raises if they return an error."""
    asked = json.dumps({**words, 'format': 'json'})
    code, output, said = connection.use().mon_command(asked, b'')
    if code != 0:
        raise rados.OSError(said, errno=-code)
    LAST_COMMAND.asked, LAST_COMMAND.answer = f'ceph {words["prefix"]}', output[:4096].decode(errors='replace')
    # Ceph 18 writes a pool's read balance as inf or nan if a primary affinity is 0.
    return json.loads(re.sub(rb'(?<=":)\s*-?(inf|nan)\b', b'null', output)) if output.strip() else said


def make_primaries(osds: list[int] | None) -> None:
    """Makes these OSDs the primaries of all their placement groups, so that reads return their copies."""
    if osds is not None:
        set_affinities(dict.fromkeys(osds, 1))


def set_affinities(weights: dict) -> dict:
    """Sets the primary affinity of every OSD, by default to 0. Returns the former ones.

    Sends all changes at once: the monitors publish the changes of one second in a single map.
    """
    found = {entry['osd']: entry for entry in command(CLUSTER.patient, prefix='osd dump')['osds']}
    wanted = {number: float(weights.get(number, 0)) for number in found}
    changes = [
        {'prefix': 'osd primary-affinity', 'id': number, 'weight': weight}
        for number, weight in wanted.items()
        if found[number]['primary_affinity'] != weight
    ]
    CLUSTER.moved = time.monotonic(), list(found.values())
    with ThreadPoolExecutor() as threads:
        list(threads.map(lambda change: command(CLUSTER.patient, **change), changes))
    CLUSTER.patient.use().wait_for_latest_osdmap()
    return {number: entry['primary_affinity'] for number, entry in found.items()}


def read(pool: rados.Ioctx, name: str) -> int | None:
    try:
        return version_in(name, pool.read(name, length=2 * BYTES))
    except rados.ObjectNotFound:
        return None


def end(*_) -> None:
    """Closes the images, as the shutdown of a virtual machine does, but with a timeout."""
    closing = threading.Thread(target=IMAGES.close, daemon=True)
    closing.start()
    closing.join(ENDS_WITHIN_SECONDS)
    os._exit(128 + signal.SIGTERM)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128


def built_in_cluster() -> Cluster:
    parser = argparse.ArgumentParser(description='JSON lines to librados')
    for option in ('--fsid', '--mon-host', '--keyring'):
        parser.add_argument(option, required=True)
    settings = {'conffile': '/etc/ceph/ceph.conf', 'name': 'client.admin', 'conf': vars(parser.parse_args())}
    return Cluster(settings, {'rados_mon_op_timeout': '1'}, manager_seconds=(0.1, 1))


CLUSTER = OTHER_QUORUMS = None
if sys.argv[1:]:
    CLUSTER = built_in_cluster()
else:
    visits.start_server()
IMAGES = images.OpenImages()
signal.signal(signal.SIGTERM, end)
Server(('', PORT), Client).serve_forever()
