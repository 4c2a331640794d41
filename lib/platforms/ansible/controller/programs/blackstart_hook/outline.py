"""Describes the parts of changed files, without their values. changes/outline.ts has the form."""

import contextlib
import os
import re
from collections.abc import Mapping

from ansible import constants, context

from . import pieces
from .common import MOST_TEMPLATE_BYTES, SETTINGS, is_template, position_of
from .meaning import as_list, call_of, conditions, meaning_of
from .members import hidden
from .parts import BRANCHES, SECTIONS, definitions, entries, included_by, inventories, is_meta, place_of, role_of, role_place
from .values import texts_in

CONDITIONS = ("changed_when", "failed_when", "until")
# They decide in which order the hosts get a change.
ROLLING = ("serial", "strategy", "order", "throttle", "max_fail_percentage", "any_errors_fatal")
DEPLOYED = re.compile(r"/(files|templates)/")
OF_ANSIBLE = re.compile(r"/(tasks|handlers|defaults|vars|group_vars|host_vars|meta)/")


def outline(names, loader, inventory):
    """A file that Ansible cannot parse or decrypt has no parts."""
    found = {}
    for name in names:
        path = path_of(name)
        found[name] = {"isAnsible": False}
        # It may be any text or data.
        with contextlib.suppress(Exception):
            if os.path.getsize(path) <= MOST_TEMPLATE_BYTES:
                found[name]["template"] = pieces.of_template(loader._get_file_contents(path)[0].decode())
        if name.endswith(".j2"):
            continue
        with contextlib.suppress(Exception):
            data = None if path in inventories else loader.load_from_file(path)
            parts = [*others_in(path, data, inventory), *variables_in(path, data)]
            has_plays = any(one["kind"] == "play" for one in parts)
            is_ansible = (has_plays or OF_ANSIBLE.search(path)) and not DEPLOYED.search(path)
            found[name].update(parts=parts, isAnsible=path in inventories or bool(is_ansible))
    return found


def overridden(files, loader):
    """For each file, the variables that a later -e sets too, with that -e. No other definition wins against it."""
    from ansible.parsing.splitter import parse_kv

    sources = []
    for given in context.CLIARGS.get("extra_vars", ()) if constants.DEFAULT_HASH_BEHAVIOUR == "replace" else ():
        if given.startswith("@"):
            sources.append((os.path.realpath(given[1:]), loader.load_from_file(given[1:])))
        else:
            sources.append((None, loader.load(given) if given.startswith("{") else parse_kv(given)))
    found = {}
    for name, file in files.items():
        own = [at + 1 for at, (path, _) in enumerate(sources) if path == path_of(name)]
        if own or file["isAnsible"]:
            found[name] = {
                str(variable): os.path.relpath(path, SETTINGS["workingFolder"]) if path else "an argument -e"
                for path, variables in sources[max(own, default=0) :]
                for variable in variables
            }
    return found


def path_of(name):
    return os.path.realpath(os.path.join(SETTINGS["workingFolder"], name))


def variables_in(path, data):
    with open(path, "rb") as file:
        unnamed = {"name": "one of its keys"} if file.read(14) == b"$ANSIBLE_VAULT" else {}
    for place, scope, name, value in definitions(path, data):
        yield {
            **part("variable", name, name, place),
            "scope": scope,
            "meaning": meaning_of(value),
            "isLiteral": not any(is_template(text) for _, text in texts_in(value)),
            "pieces": [*({**one, **unnamed} for one in pieces.keys(value)), *pieces.items(value), *pieces.inline_branches(value)],
        }


def part(kind, name, source, place):
    line = position_of(source)[1]
    return {"kind": kind, "name": str(name), "place": place, **({"line": line} if line else {})}


def others_in(path, data, inventory):
    if path in inventories:
        yield {**part("rest", "hosts and groups", None, ""), "meaning": meaning_of(inventory.get_groups_dict())}
        if hidden:
            unusable = "`groups` leaves them out"
            yield {**part("rest", "other hosts", None, " hidden"), "meaning": meaning_of(hidden), "unusable": unusable}
    elif is_meta(path):
        yield from roles_in("", data.get("dependencies"))
        for key in data.keys() - {"galaxy_info", "dependencies"}:
            yield {**part("rest", key, key, ""), "meaning": meaning_of(data[key])}
    elif not isinstance(data, Mapping):
        for entry, section, blocks in entries(data, "handlers" if "/handlers/" in path else "tasks"):
            if not position_of(entry)[1]:
                raise ValueError("the tasks of a JSON file have no places")
            if section == "play":
                yield play_part(entry)
                yield from roles_in(place_of(entry), entry.get("roles"))
            else:
                yield task_part(entry, section, blocks)


def roles_in(place, roles):
    for entry in roles or ():
        name, keywords, _ = role_of(entry)
        yield {**part("role", name, entry, place + role_place(name)), **aspects(name, [keywords])}


def play_part(play):
    keywords = {key: value for key, value in play.items() if key not in (*SECTIONS, *ROLLING, "roles", "vars")}
    return {
        **part("play", play.get("name") or play["hosts"], play, place_of(play)),
        **aspects(None, [keywords]),
        "onChange": [f"{key} {meaning_of(play[key])}" for key in ROLLING if key in play],
    }


def task_part(task, section, blocks):
    module, arguments, keywords = call_of_any(task)
    more = {}
    if included_by(task):
        keywords.pop("vars", None)
        if not blocks and keywords.keys() <= {"name", "tags"} and "file" in arguments:
            more["onlyIncludes"] = os.path.basename(arguments["file"])
    evaluated = [value for key, value in keywords.items() if key in ("vars", "environment", "loop") or key.startswith("with_")]
    more["pieces"] = [*pieces.facts(arguments if module == "set_fact" else {}), *pieces.inline_branches([arguments, evaluated])]
    if items := pop_items(keywords):
        more["items"] = [meaning_of(one) for one in items]
    if section == "handlers":
        more["listens"] = [str(one) for one in as_list(task.get("listen"))]
    layers = [*({key: value for key, value in block.items() if key not in BRANCHES} for block, _ in blocks), keywords]
    branches = [branch for block, branch in blocks if branch != "block" or block.get("rescue")]
    return {
        **part("handler" if section == "handlers" else "task", task.get("name") or module, task, place_of(task)),
        **aspects([module, sorted(arguments.items()), branches], layers),
        **more,
    }


def call_of_any(task):
    key = included_by(task) or ""
    if not key.endswith("import_playbook"):
        return call_of(task)
    return "import_playbook", {"file": str(task[key])}, {one: value for one, value in task.items() if one != key}


def pop_items(keywords):
    """The items of a loop, if they are known without a run. with_items would flatten a list."""
    for key in ("loop", "with_items"):
        items = keywords.get(key)
        if not items or not isinstance(items, list):
            continue
        if key == "loop" or not any(isinstance(one, list) or isinstance(one, str) and is_template(one) for one in items):
            return keywords.pop(key)
    return None


def aspects(call, layers):
    """`layers` are the keywords of the blocks around a task, and then its own."""

    def of_all(key):
        return [one for layer in layers for one in as_list(layer.get(key))]

    own = {key: value for layer in layers for key, value in layer.items()}
    own.update({key: conditions(own[key]) for key in CONDITIONS if key in own})
    own.update({key: of_all(key) for key in ("vars", "environment", "module_defaults")})
    left_out = {"name", "listen", "when", "tags", "notify", "no_log", "diff"}
    if not own.keys() & {"notify", "register"}:
        left_out.add("changed_when")
    return {
        "meaning": meaning_of([call, sorted(pair for pair in own.items() if pair[0] not in left_out)]),
        "condition": meaning_of([conditions(of_all("when")), "never" in of_all("tags")]),
        "onChange": [str(one) for one in as_list(own.get("notify"))],
    }
