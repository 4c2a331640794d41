"""nova.virt.guests: Nova's fake driver. Its guests are kept in hypervisor.py, so they outlive this process."""

import json
import socket

from nova.compute import power_state
from nova.virt import driver, fake

HYPERVISOR = ('127.0.0.1', 7206)


class GuestsDriver(fake.FakeDriver):
    def init_host(self, host):
        super().init_host(host)
        for guest in ask('state')['guests']:
            self.instances[guest['uuid']] = fake.FakeInstance(guest['name'], power_state.RUNNING, guest['uuid'])

    def spawn(self, context, instance, *arguments, block_device_info=None, **options):
        super().spawn(context, instance, *arguments, block_device_info=block_device_info, **options)
        volumes = driver.block_device_info_get_mapping(block_device_info)
        disk = f'volume {volumes[0].volume_id}' if volumes else f'a file on {self._host}'
        ask('start', uuid=instance.uuid, name=instance.display_name, disk=disk)

    def resume_state_on_host_boot(self, context, instance, network_info, block_device_info=None):
        self.spawn(context, instance, None, None, None, None, block_device_info=block_device_info)

    def destroy(self, context, instance, *arguments, **options):
        super().destroy(context, instance, *arguments, **options)
        ask('destroy', uuid=instance.uuid)


def ask(do: str, **about) -> dict:
    with socket.create_connection(HYPERVISOR, timeout=10) as connection:
        connection.sendall(json.dumps({'do': do, **about}).encode() + b'\n')
        return json.loads(connection.makefile().readline())
