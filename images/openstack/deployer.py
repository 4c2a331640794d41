#!/usr/bin/env python3
"""Prepares the services once, like a deployment tool. Then it checks from outside that they respond to RPC.

It listens on OPENSTACK_PORT only after the databases and the catalog exist, and serves JSON lines:

{"do": "state"}  ->  {}
{"do": "pong", "service": "nova-compute", "process": ..., "target": ...}, as reported by rpc-service.py
                 ->  {"answers": false, "listed": "up"}: see pings.py and service_lists.py

OPENSTACK_API  the address of all APIs. OPENSTACK_DATABASE  mysql+pymysql://user:password@host
OPENSTACK_INSTANCE_HA  none, evacuate or masakari: see host_monitor.py
"""

import os
import signal
from pathlib import Path

from keystoneauth1 import loading, session
from oslo_config import cfg

from catalog import register
from databases import fill
from host_monitor import monitor
from lines import serve
from pings import Pings
from service_lists import ServiceLists

DEPLOYED = Path('/var/lib/deployed')
ACCOUNT = 'keystone_authtoken'
ANSWER_WITHIN_SECONDS = 30


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: os._exit(128 + signal.SIGTERM))
    conf = configured()
    administrator = session.Session(
        auth=loading.load_auth_from_conf_options(conf, ACCOUNT), timeout=ANSWER_WITHIN_SECONDS
    )
    if not DEPLOYED.exists():
        fill(os.environ['OPENSTACK_DATABASE'])
        register(administrator, os.environ['OPENSTACK_API'])
        DEPLOYED.touch()
    if (recovery := os.environ['OPENSTACK_INSTANCE_HA']) != 'none':
        monitor(administrator, recovery)
    pings = Pings(conf)
    lists = ServiceLists(administrator)

    def pong(service: str, process: str, target: dict) -> dict:
        ping = pings.of(process, target)
        listed = lists.state_of(service, target['server']) if ping.misses > 0 else None
        return {'answers': ping.verdict(), 'listed': listed}

    serve(int(os.environ['OPENSTACK_PORT']), state=dict, pong=pong)
    while True:
        signal.pause()


def configured() -> cfg.ConfigOpts:
    more = Path('/etc/openstack/common.conf.d')
    files = ['/etc/openstack/common.conf', *sorted(map(str, more.glob('*.conf'))), '/usr/share/openstack-run/common.conf']
    loading.register_auth_conf_options(cfg.CONF, ACCOUNT)
    cfg.CONF([], default_config_files=files, default_config_dirs=[])
    return cfg.CONF


main()
