"""Substitutes for the resources of your deployment. Operations, meta attributes and constraints are not changed."""

import re
import sys
from xml.etree.ElementTree import Element, SubElement, fromstring

from places import FILES, MOST_ADDRESSES, MOUNT_POINT, NODES, SERVICE, STORAGE, address, in_network, passed_over

ADDRESSES = {'IPaddr', 'IPaddr2'}
WEB_SERVERS = {'nginx', 'apache', 'apache2', 'httpd', 'haproxy'}
DATABASES = {'mysql', 'mysqld', 'mariadb'}
AS_THEY_ARE = {'Dummy', 'Stateful', 'Delay', 'attribute', 'rabbitmq-cluster'}
ACCOUNT = {'test_user': 'cluster', 'test_passwd': 'cluster', 'replication_user': 'cluster', 'replication_passwd': 'cluster'}
PAGE_EVERYWHERE = """<clone id="blackstart-pages"><primitive id="blackstart-page" class="ocf" provider="heartbeat" type="nginx">
<instance_attributes id="blackstart-page-params"><nvpair id="blackstart-page-file" name="configfile" value="/etc/nginx/page-0.conf"/>
</instance_attributes></primitive></clone>"""


def replace_agents(cib: Element) -> None:
    refuse_templates(cib)
    primitives = list(cib.iter('primitive'))
    of_kind = lambda kinds: [one for one in primitives if type_of(one) in kinds]
    addresses = sorted(of_kind(ADDRESSES), key=lambda one: [int(n) for n in re.findall(r'\d+', params_of(one).get('ip', ''))])
    if not 1 <= len(addresses) <= MOST_ADDRESSES:
        sys.exit(f'error: expected 1 to {MOST_ADDRESSES} IPaddr2 resources in the CIB, at which clients can ask; found {len(addresses)}')
    disks = of_kind({'Filesystem'})[:1] if STORAGE else []
    servers = of_kind(WEB_SERVERS)
    asked = servers if SERVICE == 'web' else of_kind(DATABASES)
    # Clients use the first virtual IP, unless another one is configured.
    served = {address_beside(one, addresses, cib) for one in asked}
    addresses = [one for _, one in sorted(enumerate(addresses, 1), key=lambda numbered: numbered[0] not in served)]
    if SERVICE == 'web' and not servers:
        passed_over('whatever serves at the addresses (an nginx on every node stands in)')
        cib.find('configuration/resources').append(fromstring(PAGE_EVERYWHERE))
        for node in NODES:
            SubElement(cib.find('configuration/constraints'), 'rsc_location', id=f'blackstart-{node}', rsc='blackstart-pages', node=node, score='0')
    serving = {}
    for server in servers:
        serving.setdefault(address_beside(server, addresses, cib) if len(servers) > 1 else 0, server)
    pages = {server: number for number, server in serving.items() if number > 0 or len(serving) == 1}
    promotable = {one for clone in cib.iter() if is_promotable(clone) for one in clone.iter('primitive')}
    for one in primitives:
        said = params_of(one)
        if one.get('class') == 'stonith':
            become(one, 'stonith:fence_blackstart', fencing(said))
        elif (FILES / 'ocf' / one.get('provider', '') / one.get('type')).is_file() or type_of(one) in AS_THEY_ARE:
            continue
        elif one in addresses:
            timers = {name: value for name, value in said.items() if name.startswith('arp_')}
            become(one, 'ocf:heartbeat:IPaddr2', timers | {'ip': address(addresses.index(one) + 1), 'cidr_netmask': '24'})
        elif one in pages:
            become(one, 'ocf:heartbeat:nginx', {'httpd': '/usr/sbin/nginx', 'configfile': f'/etc/nginx/page-{pages[one]}.conf'})
            for depth in one.iterfind(".//nvpair[@name='OCF_CHECK_LEVEL']"):
                passed_over(f"the depth of the monitor of {one.get('id')}")
                depth.set('value', '0')
        elif one in disks:
            mount = {'device': '/dev/null', 'directory': MOUNT_POINT, 'fstype': 'fuse.shared', 'run_fsck': 'no'}
            become(one, 'ocf:heartbeat:Filesystem', mount)
        elif one in of_kind(DATABASES)[:1]:
            become(one, *(replicated() if one in promotable else single(disks)))
        elif type_of(one) == 'ping':
            # As many targets as in your deployment, because its rules count them.
            become(one, 'ocf:pacemaker:ping', said | {'host_list': re.sub(r'\S+', in_network(1), said.get('host_list', ''))})
        else:
            become(one, f"ocf:pacemaker:{'Stateful' if one in promotable else 'Dummy'}", {})


def single(disks: list[Element]) -> tuple[str, dict]:
    folder = f'{MOUNT_POINT}/mysql' if disks else '/var/lib/mysql'
    return 'ocf:heartbeat:mysql', ACCOUNT | {'binary': '/usr/sbin/mariadb-node', 'datadir': folder}


def replicated() -> tuple[str, dict]:
    # The agent promotes no node before the first transaction.
    more = '--log-bin=binlog --log-slave-updates --relay-log=relay --read-only --init-file=/var/lib/mysql/first.sql'
    # A node that crashed while promoted drops the transactions that no replica confirmed. Otherwise
    # it could not follow the new primary.
    more += ' --init-rpl-role=SLAVE --rpl-semi-sync-slave-enabled=ON'
    return 'ocf:heartbeat:mariadb', single([])[1] | {'node_list': ' '.join(NODES), 'additional_parameters': more}


def fencing(said: dict) -> dict:
    """The nodes that a device can fence, and its delay."""
    kept = {name: value for name, value in said.items() if re.fullmatch(r'delay|pcmk_(?!host_).*', name)}
    mapped = ' '.join(re.findall(r'([^\s;:=]+)[:=]', said.get('pcmk_host_map', '')))
    named = [said.get('pcmk_host_list'), mapped, said.get('hostlist'), said.get('hostname')]
    return kept | {'pcmk_host_list': next(filter(None, named), ' '.join(NODES))}


def address_beside(server: Element, addresses: list[Element], cib: Element) -> int:
    """The number of the virtual IP in its group or colocated with it. 0 if there is none."""
    together = [{one.get('id') for one in group} for group in cib.iter('group')]
    together += [{one.get('rsc'), one.get('with-rsc')} for one in cib.iter('rsc_colocation') if not one.get('score', '').startswith('-')]
    near = set().union(*(ids for ids in together if server.get('id') in ids))
    return next((number for number, one in enumerate(addresses, 1) if one.get('id') in near), 0)


def refuse_templates(cib: Element) -> None:
    if templates := [one.get('id') for one in cib.iter('template')] + [one.get('id') for one in cib.iter('bundle')]:
        sys.exit(f"error: resource templates and bundles can't be run: {', '.join(templates)}; write them as primitives")


def is_promotable(element: Element) -> bool:
    said = element.find("meta_attributes/nvpair[@name='promotable']")
    return element.tag == 'master' or (said is not None and said.get('value').lower() in ('true', 'yes', 'on', 'y', '1'))


def type_of(primitive: Element) -> str:
    return primitive.get('type').removesuffix('.service')


def params_of(primitive: Element) -> dict:
    return {pair.get('name', ''): pair.get('value', '') for pair in primitive.iterfind('instance_attributes/nvpair')}


def become(primitive: Element, agent: str, params: dict) -> None:
    name = primitive.get('id')
    was = ':'.join(primitive.attrib.pop(key) for key in ('class', 'provider', 'type') if key in primitive.attrib)
    if was != agent:
        passed_over(f'the agent {was} of {name} ({agent} stands in)')
    parts = agent.split(':')
    primitive.attrib.update(zip(('class', 'provider', 'type') if len(parts) == 3 else ('class', 'type'), parts))
    for old in primitive.findall('instance_attributes'):
        primitive.remove(old)
    block = SubElement(primitive, 'instance_attributes', id=f'{name}-in-run')
    for key, value in params.items():
        SubElement(block, 'nvpair', id=f'{name}-in-run-{key}', name=key, value=value)
