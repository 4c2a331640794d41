"""Lets Ansible report its hosts and variables instead of running tasks. inventory.ts describes the answer."""

import contextlib
import os
import re

from ansible import constants, context
from ansible.errors import AnsibleError

from . import FOLDER
from .common import LOCALHOST, SETTINGS, emit, leaves
from .errors import Refusal, explain, unread, vaulted
from .members import unknown_groups
from .outline import outline, overridden
from .passwords import of_secret_files, variables_in
from .variables import Variables, compile_once, templar_for

QUESTION = SETTINGS["question"]
INLINE_VAULT = re.compile(r"\$ANSIBLE_VAULT;\S+(?:\s+[0-9a-f]+(?=\s|$))+")
# False if Blackstart has started this Ansible itself.
IS_OF_COMMAND = "BLACKSTART_DIRECT" not in os.environ


def instead_of_playbooks(module):
    run = module.PlaybookExecutor.run
    # Without a queue, it only lists or checks.
    module.PlaybookExecutor.run = lambda self: answer(self, self._playbooks) if self._tqm else run(self)


def instead_of_tasks(module):
    module.TaskQueueManager.run = lambda self, play: answer(self, [])


def answer(executor, playbooks):
    from ansible.utils.collection_loader._collection_finder import _get_collection_playbook_path
    from ansible.vars.hostvars import HostVars

    loader, inventory, manager = executor._loader, executor._inventory, executor._variable_manager
    if "changed" in QUESTION:
        files = outline(QUESTION["changed"], loader, inventory)
        emit("answer", files=files, overridden=overridden(files, loader))
        return 0
    # Ansible would continue with the hosts above a syntax error.
    if unread and not inventory._inventory.processed_sources:
        raise Refusal("invalid", "; ".join(unread))
    HostVars(inventory=inventory, variable_manager=manager, loader=loader)
    compile_once()
    in_vault = open_vaults(loader)
    paths = [(_get_collection_playbook_path(one) or (None, one))[1] for one in playbooks]
    loader.set_basedir(os.path.dirname(os.path.abspath((paths or ["-"])[0])))
    chosen = chosen_hosts(inventory)
    variables = {host: Variables(loader, manager.get_vars(host=host), manager.extra_vars) for host in chosen}
    unmatched, gaps = [], []
    try:
        unmatched = add_plays(variables, plays(paths, loader, manager), inventory, loader, manager)
    except AnsibleError as error:
        # An earlier task or download of the command may supply what is missing.
        if not IS_OF_COMMAND:
            raise
        gaps.append(explain(error))
    described = [describe(host, own, in_vault) for host, own in variables.items()]
    hosts = [one for one in described if one["connection"] != "local" and one["name"] not in LOCALHOST]
    if not hosts:
        raise Refusal("invalid" if unread else "empty", "; ".join(unread))
    if unmatched and not IS_OF_COMMAND:
        raise Refusal("plays", ", ".join(dict.fromkeys(unmatched)))
    emit(
        "answer",
        hosts=hosts,
        unread=unread,
        gaps=gaps,
        groups=inventory.get_groups_dict(),
        vaulted=vaulted,
        secrets=list(of_secret_files()),
        everyone=[str(host.vars.get("ansible_host", name)) for name, host in inventory.hosts.items()],
    )
    return 0


def open_vaults(loader):
    """Fills `vaulted`, and returns the variables of the encrypted files. A task may include any of them."""
    variables = {}
    with open(f"{FOLDER}/vaults") as listed:
        paths = listed.read().split("\0")[:-1]
    for path in filter(os.path.exists, paths):
        with open(path, errors="replace") as file:
            text = file.read()
        for block in INLINE_VAULT.findall(text):
            # It may be for another inventory.
            with contextlib.suppress(AnsibleError):
                plain = loader._vault.decrypt("\n".join(block.split())).decode(errors="replace")
                own = variables_in(plain) if text.startswith("$ANSIBLE_VAULT") else {}
                variables.update(own)
                vaulted.extend(own.values() or [plain])
    # The answer is cached under a key from the project's files. That cannot protect a password that a script fetches.
    of_files = (secret for _, secret in loader._vault.secrets if "Script" not in type(secret).__name__)
    vaulted.extend(secret.bytes.decode(errors="replace") for secret in of_files)
    return variables


def chosen_hosts(inventory):
    """A command's own --limit chooses no machines, because it may reach the others in another way."""
    if unknown := unknown_groups(inventory):
        raise Refusal("groups", unknown[0])
    own = inventory._subset
    if IS_OF_COMMAND:
        inventory.subset(None)
    chosen = inventory.get_hosts("all")
    inventory._subset = own
    if not chosen and inventory.get_hosts("all", ignore_limits=True):
        raise Refusal("limit", SETTINGS.get("limit") or context.CLIARGS["subset"])
    # One of them may be the control node.
    if len(chosen) > QUESTION["maxHosts"] + 1:
        raise Refusal("size", str(len(chosen)))
    return chosen


def plays(paths, loader, manager):
    from ansible.playbook import Playbook
    from ansible.utils.collection_loader import AnsibleCollectionConfig
    from ansible.utils.collection_loader._collection_finder import _get_collection_name_from_path

    for path in paths:
        AnsibleCollectionConfig.default_collection = _get_collection_name_from_path(path)
        playbook = Playbook.load(path, variable_manager=manager, loader=loader)
        for play in playbook.get_plays():
            loader.set_basedir(play._included_path or playbook._basedir)
            yield play


def add_plays(variables, all_plays, inventory, loader, manager):
    """Returns the patterns of the plays if none can run. Any that runs may fill the groups of the others."""
    unmatched, may_run = [], False
    for play in all_plays:
        matched = None
        # The pattern may be known only when the playbook runs.
        with contextlib.suppress(AnsibleError):
            matched = inventory.get_hosts(templar_for(loader, manager.get_vars(play=play)).template(play.hosts))
        if matched == []:
            unmatched.extend(pattern for _, pattern in leaves("", play.hosts))
        else:
            may_run = True
        hosts = [host for host in variables if host in (matched or []) or "wanted" in QUESTION and not matched]
        tasks = list(tasks_with_variables(play.compile(), play, loader, manager, set())) if hosts else []
        roles = [*play.get_roles(), *(task._role for task in tasks)] if hosts else []
        defaults = {}
        for role in roles:
            for name, raw in role.get_default_vars().items():
                defaults.setdefault(name, []).append(raw)
        for host in hosts:
            # Outside its roles, a play has the default of the last one.
            scopes = (manager.get_vars(play=play, host=host, task=task) for task in [*tasks, None])
            variables[host].add_play(scopes, defaults)
    return [] if may_run else unmatched


def tasks_with_variables(blocks, play, loader, manager, seen):
    """One task of each role, because only its tasks see its parameters."""
    from ansible.playbook.role_include import IncludeRole

    for task in (task for block in blocks for task in block.get_tasks()):
        if task._role is not None and task._role.get_name() not in seen:
            seen.add(task._role.get_name())
            yield task
        if isinstance(task, IncludeRole) and task._role_name not in seen:
            # Its name or its condition may depend on facts.
            with contextlib.suppress(AnsibleError):
                included, _ = task.get_block_list(play=play, variable_manager=manager, loader=loader)
                yield from tasks_with_variables(included, play, loader, manager, seen)


def describe(host, own, in_vault):
    variables = own.flat()

    def setting(name, usual):
        return variables.get(f"ansible_ssh_{name}") or variables.get(f"ansible_{name}") or usual

    port = str(setting("port", constants.DEFAULT_REMOTE_PORT or 22))
    if not port.isdigit():
        raise Refusal("invalid", f"the ansible_port of {host.name} is '{port}'")
    return {
        "name": host.name,
        "host": setting("host", host.name),
        "user": setting("user", context.CLIARGS.get("remote_user") or "root"),
        "port": int(port),
        "connection": kind_of(setting("connection", context.CLIARGS.get("connection") or "ssh")),
        "values": own.values,
        "in_vault": in_vault,
        "in_plays": sorted(own.leaves_in_plays()),
        "seen": sorted(own.seen - variables.items()),
    }


def kind_of(connection):
    """A plugin of any name may be derived from ssh."""
    from ansible.plugins.loader import connection_loader

    with contextlib.suppress(AnsibleError, ImportError):
        plugin = connection_loader.get(connection, class_only=True)
        if plugin and any(one.__module__.endswith(".ssh") for one in plugin.__mro__):
            return "ssh"
    return connection.split(".")[-1]
