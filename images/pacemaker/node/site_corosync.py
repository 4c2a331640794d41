"""Adapts your corosync.conf to the machines of a run: their names and addresses, one link, logging to standard error."""

import os
import socket
import sys

from places import FILES, NODES, passed_over, text_of

# Keys with a value, or with a nested block.
Block = list[tuple[str, 'str | Block']]

OF_SITE = {'key', 'keyfile', 'ip_version', 'nodeid', 'bindnetaddr', 'mcastaddr', 'mcastport', 'broadcast', 'member', 'rrp_mode'}
ENCRYPTION = {'secauth', 'crypto_cipher', 'crypto_hash'}
OURS: Block = [
    ('logging', [('to_stderr', 'yes'), ('to_syslog', 'no'), ('timestamp', 'off'), ('blackbox', 'off')]),
    # Outside its cgroup, Corosync would not be paused with its node.
    ('system', [('sched_rr', 'no'), ('move_to_root_cgroup', 'no')]),
]


def read() -> Block:
    opened: list[Block] = [[]]
    for number, line in enumerate(map(str.strip, text_of(FILES / 'corosync.conf').split('\n')), 1):
        if line == '' or line.startswith('#'):
            continue
        if line.endswith('{'):
            opened[-1].append((line[:-1].strip(), inner := []))
            opened.append(inner)
        elif ':' in line and '{' not in line:
            name, _, value = line.partition(':')
            opened[-1].append((name.strip(), value.strip()))
        elif line == '}' and len(opened) > 1:
            opened.pop()
        else:
            sys.exit(f'error: corosync.conf line {number}: expected "name: value", "name {{" or "}}"')
    if len(opened) > 1:
        sys.exit('error: corosync.conf: a closing brace is missing')
    return opened[0]


def within(block: Block, name: str) -> Block:
    return [entry for called, inner in block if called == name and isinstance(inner, list) for entry in inner]


def nodes_in(site: Block) -> list[dict]:
    return [dict(node) for name, node in within(site, 'nodelist') if name == 'node']


def has_device(site: Block) -> bool:
    return bool(within(within(site, 'quorum'), 'device'))


def for_run(site: Block) -> str:
    listed = nodes_in(site)
    if len(listed) not in (0, len(NODES)):
        sys.exit(f'error: corosync.conf lists {len(listed)} nodes, and this scenario has {len(NODES)}: it needs "nodes: {len(listed)}"')
    if has_device(site) and 'CLUSTER_DEVICE' not in os.environ:
        sys.exit('error: corosync.conf has a quorum device, and this scenario has none: it needs "quorumDevice: true"')
    if any('ring1_addr' in node for node in listed):
        passed_over('every link of Corosync but the first')
    nodelist = [('node', node_of(number, listed)) for number in range(1, len(NODES) + 1)]
    return written([*((name, adapted(within(site, name))) for name in ('totem', 'quorum')), ('nodelist', nodelist), *OURS])


def node_of(number: int, listed: list[dict]) -> Block:
    name, said = NODES[number - 1], listed[number - 1] if listed else {}
    kept = {'nodeid': str(number)} | {key: said[key] for key in ('nodeid', 'quorum_votes') if key in said}
    return [('name', name), ('ring0_addr', socket.gethostbyname(name)), *kept.items()]


def adapted(block: Block) -> Block:
    kept: Block = []
    for name, value in block:
        if name in ENCRYPTION and dict(block).get('transport', 'knet') != 'knet':
            passed_over('encryption without knet, which only Corosync 2 has,')
            continue
        if name in OF_SITE or (name == 'interface' and is_further_link(dict(value))):
            continue
        if name == 'net':
            value = list((dict(value) | {'host': os.environ['CLUSTER_DEVICE'], 'port': '5403', 'tls': 'off'}).items())
        if (name, value) == ('transport', 'udp'):
            passed_over('multicast (udpu stands in)')
            value = 'udpu'
        if name == 'heuristics':
            passed_over('the block heuristics of the quorum device')
            continue
        kept.append((name, adapted(value) if isinstance(value, list) else value))
    return kept


def is_further_link(interface: dict) -> bool:
    return interface.get('linknumber', interface.get('ringnumber', '0')) != '0'


def written(block: Block) -> str:
    return ''.join(f'{name} {{\n{written(value)}}}\n' if isinstance(value, list) else f'{name}: {value}\n' for name, value in block)
