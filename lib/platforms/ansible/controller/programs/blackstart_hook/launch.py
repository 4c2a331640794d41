"""What each Ansible gets, whatever arguments a command gives it: no prompts, the groups, the limit, and the program ssh."""

from .common import SETTINGS, around, is_control_node

# Only the program ssh has the key of the run, and asks for the account.
OTHER_SSH = [
    "smart",
    "libssh",
    "ansible.netcommon.libssh",
    *(prefix + name for prefix in ("", "ansible.builtin.", "ansible.legacy.") for name in ("paramiko", "paramiko_ssh")),
]

# The hosts of the inventory that the limit leaves out, with their addresses.
outside = {}


def use_ssh_program(module):
    @around(module.connection_loader, "get_with_context")
    def with_ssh(get, name, *args, **kwargs):
        return get("ssh" if name in OTHER_SSH else name, *args, **kwargs)


def adapt(module):
    from .members import keep_only_groups
    from .parts import watch_inventories

    watch_inventories()
    keep_only_groups()

    @around(module.CLI, "post_process_args")
    def without_prompts(process, cli, options):
        for prompt in ("ask_pass", "become_ask_pass", "ask_vault_pass"):
            setattr(options, prompt, False)
        return process(cli, options)

    @around(module.CLI, "get_host_list")
    def with_limit(get_host_list, inventory, *args, **kwargs):
        hosts = get_host_list(inventory, *args, **kwargs)
        if SETTINGS.get("limit"):
            apply_limit(inventory)
        return hosts

    if "question" in SETTINGS:
        from .errors import watch_command

        watch_command(module.CLI)


def apply_limit(inventory):
    """Unlike --limit, this adds to the command's own limit, and keeps its plays for the control node."""
    own = inventory._subset
    inventory.subset(SETTINGS["limit"])
    inside = inventory._evaluate_patterns(inventory._subset)
    inventory._subset = own
    outside.update(
        (name, str(host.vars.get("ansible_host", name)))
        for name, host in inventory.hosts.items()
        if host not in inside and not is_control_node(host)
    )

    @around(inventory, "get_hosts")
    def within_limit(get_hosts, pattern="all", ignore_limits=False, *args, **kwargs):
        hosts = get_hosts(pattern, ignore_limits, *args, **kwargs)
        return [host for host in hosts if ignore_limits or host.name not in outside]
