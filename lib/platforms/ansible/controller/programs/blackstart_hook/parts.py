"""Finds the plays, tasks and variables of a file, and names their places as usage.py does."""

import os
import re
from collections.abc import Mapping

from .common import around, position_of
from .meaning import as_list

SECTIONS = ("pre_tasks", "tasks", "post_tasks", "handlers")
BRANCHES = ("block", "rescue", "always")
INCLUDE = re.compile(r"(ansible\.\w+\.)?(include|(include|import)_(tasks|role|playbook))$")

# For the real path of each inventory, its values by group or host, and name.
inventories = {}


def watch_inventories():
    from ansible.inventory.data import InventoryData

    @around(InventoryData, "set_variable")
    def noting(set_variable, inventory, entity, varname, value):
        if inventory.current_source:
            own = inventories.setdefault(os.path.realpath(inventory.current_source), {})
            if varname not in ("inventory_file", "inventory_dir"):
                own[entity, varname] = value
        return set_variable(inventory, entity, varname, value)


def place_of(entry):
    _, line, column = position_of(entry)
    return f":{line}:{column}"


def entries(data, section="tasks", blocks=()):
    """Each play and task of a list, with its section and the blocks around it."""
    for entry in data or ():
        if "hosts" in entry:
            yield entry, "play", ()
            for own in SECTIONS:
                yield from entries(entry.get(own), own)
        elif "block" in entry:
            for branch in BRANCHES:
                yield from entries(entry.get(branch), section, (*blocks, (entry, branch)))
        else:
            yield entry, section, blocks


def is_meta(path):
    return re.search(r"/meta/main(\.\w+)?$", path)


def role_of(entry):
    """The name, the keywords and the variables of an entry of `roles` or `dependencies`."""
    from ansible.playbook.role.include import RoleInclude

    own = dict(entry) if isinstance(entry, Mapping) else {"role": entry}
    name = own.pop("role", None) or own.pop("name", None) or own.get("src")
    parameters = {key: own.pop(key) for key in list(own) if key not in (*RoleInclude.fattributes, "src", "version", "scm")}
    return str(name), own, {**(own.pop("vars", None) or {}), **parameters}


def role_place(name):
    return " role " + re.split(r"[./]", name.rstrip("/"))[-1]


def included_by(task):
    """The key with which a task includes or imports others."""
    return next((key for key in task if INCLUDE.match(key)), None)


def definitions(path, data):
    """The place, the scope, the name and the value of each variable."""
    if path in inventories:
        scopes = [("", entity, {name: value}) for (entity, name), value in inventories[path].items()]
    elif is_meta(path):
        scopes = scopes_of_roles("", data.get("dependencies"))
    elif isinstance(data, Mapping):
        scopes = [("", "", data)]
    else:
        blocks = {id(block): block for _, _, around_it in entries(data) for block, _ in around_it}
        scopes = [scope for entry, section, _ in entries(data) for scope in scopes_in(entry, section)]
        scopes += [(place_of(block), "task", block.get("vars")) for block in blocks.values()]
    for place, scope, variables in scopes:
        for name, value in (pair for own in as_list(variables) for pair in own.items()):
            yield f"{place} {scope}${name}", str(scope), name, value


def scopes_in(entry, section):
    if section == "play":
        yield place_of(entry), entry["hosts"], entry.get("vars")
        yield from scopes_of_roles(place_of(entry), entry.get("roles"))
    else:
        yield place_of(entry), "include" if included_by(entry) else "task", entry.get("vars")


def scopes_of_roles(place, roles):
    return [(f"{place}:{index}", name, variables) for index, (name, _, variables) in enumerate(map(role_of, roles or ()))]
