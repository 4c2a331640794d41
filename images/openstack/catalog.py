"""Registers the services in Keystone's catalog, where they look up each other and Keystone itself."""

from keystoneauth1.session import Session

SERVICES = {
    'placement': '8778',
    'compute': '8774/v2.1',
    'image': '9292',
    'network': '9696',
    'volumev3': '8776/v3',
    'instance-ha': '15868/v1',
}


def register(administrator: Session, address: str) -> None:
    keystone = f'http://{address}:5000/v3'
    for endpoint in administrator.get(f'{keystone}/endpoints').json()['endpoints']:
        administrator.patch(f'{keystone}/endpoints/{endpoint["id"]}', json={'endpoint': {'url': keystone}})
    for kind, rest in SERVICES.items():
        made = administrator.post(f'{keystone}/services', json={'service': {'name': kind, 'type': kind}})
        for interface in ('public', 'internal'):
            endpoint = {
                'service_id': made.json()['service']['id'],
                'interface': interface,
                'region_id': 'RegionOne',
                'url': f'http://{address}:{rest}',
            }
            administrator.post(f'{keystone}/endpoints', json={'endpoint': endpoint})
    # The current token still has the old catalog.
    administrator.invalidate()
