"""Digests that are equal for two spellings of the same task or value. Ansible's and Jinja's parsers decide that."""

import contextlib
import hashlib
import json
import re
from collections.abc import Mapping

from jinja2 import Environment, TemplateSyntaxError, nodes
from jinja2.visitor import NodeTransformer

from .common import is_template

JINJA = Environment(keep_trailing_newline=True, extensions=["jinja2.ext.do", "jinja2.ext.loopcontrols"])
BOOLEANS = {"yes": "True", "true": "True", "no": "False", "false": "False"}
# The argument for which the free form of a module stands.
FREE_FORM = {"command": "cmd", "shell": "cmd", "include_tasks": "file", "import_tasks": "file", "include_vars": "file"}


def digest(value, of_text=str):
    """This decrypts."""

    def plain(part):
        if isinstance(part, Mapping):
            return {str(key): plain(one) for key, one in part.items()}
        if isinstance(part, (list, tuple)):
            return [plain(one) for one in part]
        return part if part is None or isinstance(part, (int, float)) else of_text(str(part))

    return hashlib.sha256(json.dumps(plain(value)).encode()).hexdigest()[:20]


def meaning_of(value):
    return digest(value, parsed)


def parsed(text):
    with contextlib.suppress(TemplateSyntaxError):
        if is_template(text):
            return repr(FactsAsVariables().visit(JINJA.parse(text)))
    return text


class FactsAsVariables(NodeTransformer):
    """ansible_facts.x and ansible_facts['x'] become ansible_x."""

    def visit_Getattr(self, node):
        key = getattr(node, "attr", None) or getattr(node.arg, "value", None)
        is_fact = key and isinstance(node.node, nodes.Name) and node.node.name == "ansible_facts"
        return nodes.Name(f"ansible_{key}", "load") if is_fact else self.generic_visit(node)

    visit_Getitem = visit_Getattr


def as_list(value):
    return [] if value is None else list(value) if isinstance(value, (list, tuple)) else [value]


def conditions(given):
    """A list of conditions is the same as one with `and`."""

    def terms(node):
        return [*terms(node.left), *terms(node.right)] if isinstance(node, nodes.And) else [repr(node)]

    def of_one(text):
        try:
            return terms(FactsAsVariables().visit(JINJA.parse("{{ %s }}" % text)).body[0].nodes[0])
        except TemplateSyntaxError:
            return [text]

    return [term for one in as_list(given) for term in of_one(str(one))]


def call_of(task):
    """The module of a task, its arguments, and its other keywords."""
    from ansible.parsing.mod_args import ModuleArgsParser

    action, given, delegate = ModuleArgsParser(task).parse(skip_action_validation=True)
    module = full_name(str(action))
    arguments = {
        FREE_FORM.get(module, key) if key == "_raw_params" else key: argument(key, value) for key, value in given.items()
    }
    keywords = {key: value for key, value in task.items() if key not in (action, "action", "local_action", "args")}
    return module, arguments, {**keywords, **({"delegate_to": delegate} if isinstance(delegate, str) else {})}


def full_name(action):
    from ansible.errors import AnsibleError
    from ansible.plugins.loader import module_loader

    # The module may have been removed from this core.
    with contextlib.suppress(AnsibleError):
        action = module_loader.find_plugin_with_context(action, ignore_deprecated=True).resolved_fqcn or action
    name = re.sub(r"^ansible\.(builtin|legacy)\.", "", action)
    # This alias is a copy of the file, and no redirect.
    return "systemd_service" if name == "systemd" else name


def argument(key, value):
    """In the form `key=value`, each argument is a text."""
    if key == "mode" and not isinstance(value, bool) and isinstance(value, int):
        return f"{value:04o}"
    if isinstance(value, (str, int, float)):
        return str(value) if key in ("content", "line", "value", "replace") else BOOLEANS.get(str(value), str(value))
    return value
