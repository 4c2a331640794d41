"""Sees which variables Ansible evaluates: in a template, through hostvars or vars, or as its own settings."""

import re
from collections import ChainMap

from .common import around

INTERPRETER = re.compile(r"ansible_\w+_interpreter$")


def watch_reads(note):
    """Calls `note` with the variables and the name."""
    from ansible.plugins.lookup.vars import LookupModule
    from ansible.vars.hostvars import HostVarsVars
    from ansible.vars.manager import VariableManager

    try:
        from ansible._internal._templating._engine import TemplateEngine as Engine
        from ansible._internal._templating._jinja_bits import AnsibleEnvironment
    except ImportError:  # before core 2.19
        from ansible.template import AnsibleEnvironment, Templar as Engine

    # What is being templated, from the outside in: the engine, and whether it is only the name of a task.
    stack, titles = [], set()

    def read(name, variables=None):
        if stack and not any(is_title for _, is_title in stack):
            note(stack[-1][0].available_variables if variables is None else variables, name)

    def templating(template, engine, *args, **kwargs):
        text = args[0] if args and isinstance(args[0], str) else ""
        stack.append((engine, not stack and text in titles))
        try:
            # Before core 2.19, a number or a boolean does not reach Jinja.
            if single := re.fullmatch(r"{{\s*(\w+)\s*}}\n?", text):
                read(single[1])
            return template(engine, *args, **kwargs)
        finally:
            stack.pop()

    for method in ("template", "do_template", "evaluate_expression"):
        if hasattr(Engine, method):
            around(Engine, method)(templating)
    watch_names(read)

    def of_vars(get, environment, owner, key):
        if isinstance(owner, dict) and isinstance(key, str) and "playbook_dir" in owner:
            read(key)
        return get(environment, owner, key)

    around(AnsibleEnvironment, "getitem")(of_vars)
    around(AnsibleEnvironment, "getattr")(of_vars)

    @around(HostVarsVars, "__getitem__")
    def of_host(get, host, name):
        read(name, host._vars)
        return get(host, name)

    @around(LookupModule, "run")
    def of_lookup(run, lookup, terms, variables=None, **kwargs):
        for term in terms:
            if isinstance(term, str):
                note(variables or {}, term)
        return run(lookup, terms, variables, **kwargs)

    @around(VariableManager, "get_vars")
    def with_title(get_vars, *args, **kwargs):
        titles.update(filter(None, [getattr(kwargs.get("task"), "name", None)]))
        return get_vars(*args, **kwargs)


def watch_names(read):
    """Jinja looks up all names at the start of a template. Only the compiled code knows which ones it reaches."""
    from jinja2 import Environment
    from jinja2.compiler import CodeGenerator

    Environment.blackstart_read = staticmethod(read)

    @around(CodeGenerator, "visit_Name")
    def reporting(visit, generator, node, frame):
        load = node.ctx == "load" and frame.symbols.find_load(frame.symbols.ref(node.name))
        if not load or load[0] not in ("resolve", "alias"):
            return visit(generator, node, frame)
        generator.write(f"(environment.blackstart_read({node.name!r}) or ")
        visit(generator, node, frame)
        return generator.write(")")


def settings_among(variables):
    """The names that Ansible or one of its loaded plugins takes as settings, such as ansible_user."""
    from ansible import constants

    plugins = [plugin for of_type in constants.config._plugins.values() for plugin in of_type.values()]
    options = [option for own in (constants.config._base_defs, *plugins) for option in own.values()]
    known = {one["name"] for option in options for one in option.get("vars") or ()}
    known.update(*constants.MAGIC_VARIABLE_MAPPING.values())
    return [name for name in variables if name in known or INTERPRETER.match(str(name))]


def definition_in(variables, name):
    """The value before templating. Raises KeyError if there is none."""
    if isinstance(variables, ChainMap):
        return definition_in(next((one for one in variables.maps if name in one), {}), name)
    return dict.__getitem__(variables, name) if isinstance(variables, dict) else variables[name]
