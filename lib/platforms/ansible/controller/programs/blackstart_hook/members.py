"""Takes hosts out of the inventory, so that no template lists them as peers, and no task gathers their facts."""

from .common import SETTINGS, around, is_control_node

# The hosts that the setting `groups` has removed, each with the names of its groups.
hidden = {}


def leave_out(module):
    """The hosts that are held back or retired."""

    @around(module.InventoryData, "reconcile_inventory")
    def without_absent(reconcile, inventory):
        reconcile(inventory)
        for name in SETTINGS.get("absent", []):
            if name in inventory.hosts:
                inventory.remove_host(inventory.hosts[name])
        inventory._groups_dict_cache = {}


def keep_only_groups():
    from ansible.inventory.manager import InventoryManager

    @around(InventoryManager, "parse_sources")
    def with_only_groups(parse, manager, *args, **kwargs):
        parse(manager, *args, **kwargs)
        # A command may also start an Ansible with another inventory.
        if unknown_groups(manager) == SETTINGS.get("groups", []):
            return
        for host in list(manager.hosts.values()):
            groups = sorted(one.name for one in host.get_groups())
            if not is_control_node(host) and {host.name, *groups}.isdisjoint(SETTINGS["groups"]):
                hidden[host.name] = groups
                manager._inventory.remove_host(host)
        manager._inventory._groups_dict_cache = {}
        manager.clear_caches()


def unknown_groups(manager):
    return [one for one in SETTINGS.get("groups", []) if one not in manager.groups and one not in manager.hosts]
