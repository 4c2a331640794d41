"""Replaces the compute host monitor of a real deployment: it evacuates the servers of an unresponsive host.

It does not fence a host, and does not re-enable one.
"""

import socket
import sys
import threading
import time
from datetime import datetime, timezone

from keystoneauth1.adapter import Adapter
from keystoneauth1.exceptions import ClientException
from keystoneauth1.session import Session

COMPUTES = ['compute-1', 'compute-2']
HYPERVISOR_PORT = 7206
ASK_EVERY_SECONDS = 0.5
GONE_AFTER_SECONDS = 5
TRY_AGAIN_AFTER_SECONDS = 2


def monitor(administrator: Session, recovery: str) -> None:
    recover = {'evacuate': evacuate, 'masakari': notify_masakari}[recovery]
    for host in COMPUTES:
        threading.Thread(target=watch, args=(administrator, host, recover), daemon=True).start()


def watch(administrator: Session, host: str, recover) -> None:
    heard_at = time.monotonic()
    while time.monotonic() - heard_at < GONE_AFTER_SECONDS:
        if is_there(host):
            heard_at = time.monotonic()
        time.sleep(ASK_EVERY_SECONDS)
    say(f'{host} has been silent for {GONE_AFTER_SECONDS} s')
    while True:
        try:
            return recover(administrator, host)
        except ClientException as error:
            say(f'{host} is not recovered yet: {error}')
            time.sleep(TRY_AGAIN_AFTER_SECONDS)


def is_there(host: str) -> bool:
    """A refused connection also shows that the host is up."""
    try:
        socket.create_connection((host, HYPERVISOR_PORT), ASK_EVERY_SECONDS).close()
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return True


def evacuate(administrator: Session, host: str) -> None:
    """`openstack compute service set --down`, then `nova evacuate` for each server that runs and has no task."""
    nova = Adapter(administrator, service_type='compute', default_microversion='2.53')
    [service] = nova.get(f'/os-services?binary=nova-compute&host={host}').json()['services']
    nova.put(f'/os-services/{service["id"]}', json={'forced_down': True})
    marker = ''
    while servers := nova.get(f'/servers?all_tenants=1&status=ACTIVE&host={host}{marker}').json()['servers']:
        for server in servers:
            nova.post(f'/servers/{server["id"]}/action', json={'evacuate': {}})
            say(f'{server["name"]} is being evacuated')
        marker = f'&marker={servers[-1]["id"]}'


def notify_masakari(administrator: Session, host: str) -> None:
    """Masakari only accepts a host that Nova knows, so the host is registered here, in its own segment."""
    masakari = Adapter(administrator, service_type='instance-ha')
    segments = [one for one in masakari.get('/segments').json()['segments'] if one['name'] == host]
    wanted = {'name': host, 'service_type': 'COMPUTE', 'recovery_method': 'auto'}
    [segment] = segments or [masakari.post('/segments', json={'segment': wanted}).json()['segment']]
    hosts = f'/segments/{segment["uuid"]}/hosts'
    if not masakari.get(hosts).json()['hosts']:
        masakari.post(hosts, json={'host': {'name': host, 'type': 'COMPUTE', 'control_attributes': 'SSH'}})
    notification = {
        'type': 'COMPUTE_HOST',
        'hostname': host,
        'generated_time': datetime.now(timezone.utc).strftime('%Y-%m-%dT%H:%M:%S'),
        'payload': {'event': 'STOPPED', 'host_status': 'NORMAL', 'cluster_status': 'OFFLINE'},
    }
    masakari.post('/notifications', json={'notification': notification})
    say(f'Masakari is told of {host}')


def say(words: str) -> None:
    print(f'host monitor: {words}', file=sys.stderr, flush=True)
