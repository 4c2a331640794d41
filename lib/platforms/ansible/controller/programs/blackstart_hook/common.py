"""The settings from contents.ts, the events for Blackstart, and the forms in which variables are reported."""

import functools
import json
import re
import sys
from collections.abc import Mapping

from . import FOLDER

with open(f"{FOLDER}/settings.json", encoding="utf-8") as given:
    SETTINGS = json.load(given)

PROJECT = SETTINGS.get("project", "/project")
LOCALHOST = ("localhost", "127.0.0.1", "::1")
MOST_TEMPLATE_BYTES = 2**20
MAGIC = re.compile(
    r"(_task|vars|hostvars|groups|group_names|omit|environment|play_hosts|playbook_dir|role_(names?|path|uuid)"
    r"|inventory_(dir|file)|ansible_(play_\w+|\w*role_(name|path)s?|collection_name|version|facts|inventory_sources))$"
)


def emit(kind, /, **fields):
    with open(f"{FOLDER}/events", "ab", buffering=0) as events:
        events.write(json.dumps({"type": kind, **fields}).encode() + b"\n")


def around(owner, name):
    """Replaces a method by the decorated function, which gets the original as its first argument."""

    def replace(function):
        original = getattr(owner, name)

        @functools.wraps(original)
        def replaced(*args, **kwargs):
            return function(original, *args, **kwargs)

        is_static = isinstance(vars(owner).get(name), staticmethod)
        setattr(owner, name, staticmethod(replaced) if is_static else replaced)

    return replace


def leaves(path, value):
    """The texts and numbers in a value, by paths such as users.0.password. This decrypts."""
    if isinstance(value, (Mapping, list, tuple)):
        for key, part in value.items() if isinstance(value, Mapping) else enumerate(value):
            yield from leaves(f"{path}.{key}", part)
    elif value is not None and not isinstance(value, bool):
        yield path, str(value)


def position_of(source):
    """The file, the line and the column from which Ansible has parsed a value."""
    origins = sys.modules.get("ansible._internal._datatag._tags")
    if origins is None:  # before core 2.19
        return getattr(source, "ansible_pos", (None, None, None))
    origin = source if isinstance(source, origins.Origin) else origins.Origin.get_tag(source)
    return (origin.path, origin.line_num, origin.col_num) if origin else (None, None, None)


def is_control_node(host):
    return host.name in LOCALHOST or host.vars.get("ansible_connection") == "local"


def is_template(text):
    return "{{" in text or "{%" in text
