"""Turns the errors of an Ansible that is asked for its inventory into the refusals that refusal.ts knows."""

import contextlib
import io
import os
import re

from .common import around, emit, position_of

# The values of the vault. An error is masked with those that are known by then.
vaulted = []
# The inventories that Ansible ignores, each with its error.
unread = []


class Refusal(Exception):
    """Has a kind and a text."""


def refuse(kind, text):
    emit("refusal", kind=kind, text=text, vaulted=vaulted)


def watch_command(base):
    from ansible.errors import AnsibleError

    @around(base, "__init__")
    def watched(initialise, cli, *args, **kwargs):
        initialise(cli, *args, **kwargs)
        if type(cli).__name__ in ("PlaybookCLI", "AdHocCLI"):
            around(cli, "parse")(parsing)
            around(cli, "run")(running)

    def parsing(parse):
        usage = io.StringIO()
        try:
            with contextlib.redirect_stderr(usage):
                parse()
        except SystemExit as end:
            if end.code:
                raise Refusal("arguments", " ".join(re.findall(r"error: (.*)", usage.getvalue())))
            raise

    def running(run):
        """Succeeds, so that the command continues to its next Ansible."""
        from ansible import context

        emit("started")
        try:
            return run()
        except Refusal as refusal:
            refuse(*refusal.args)
        except AnsibleError as error:
            if "no hosts to target" in str(error):
                refuse("limit", context.CLIARGS["subset"] or "all")
            else:
                refuse("invalid", "; ".join([explain(error), *unread]))
        finally:
            emit("ended")
        return 0


def watch_inventories(module):
    """Ansible only warns of an inventory that it cannot read, once for each of its plugins."""
    failures = {}

    def parsing(parse, *args, **kwargs):
        try:
            return parse(*args, **kwargs)
        except Exception as error:
            failures[parse.__self__._load_name.split(".")[-1]] = error
            raise

    @around(module.InventoryManager, "_fetch_inventory_plugins")
    def watched(fetch, manager):
        plugins = fetch(manager)
        for plugin in plugins:
            if "parse" not in vars(plugin):
                around(plugin, "parse")(parsing)
        return plugins

    @around(module.InventoryManager, "parse_source")
    def noting(parse_source, manager, source, *args, **kwargs):
        is_parsed = parse_source(manager, source, *args, **kwargs)
        if failures and not is_parsed:
            is_yaml = re.search(r"\.(ya?ml|json)$", source) or "YAML" in str(failures.get("ini"))
            is_plugin = "Plugin configuration" in str(failures.get("yaml"))
            meant = "auto" if is_plugin else "yaml" if is_yaml else "ini"
            why = explain(failures.get("script") or failures.get(meant) or failures.popitem()[1])
            unread.append(why if why.startswith(near(source)) else f"{near(source)}: {why}")
        failures.clear()
        return is_parsed


def explain(error):
    """The message with its place, but without the lines there, which may be from the vault."""
    causes = []
    while error is not None:
        causes.append(error)
        error = error.__cause__ or error.__context__
    place = next(filter(None, (place_of(getattr(one, "obj", None)) for one in causes)), None)
    helps = (getattr(one, "_help_text", None) or "" for one in causes)
    of_script = next((text for text in helps if text.startswith("Standard error")), "")
    message = f"{str(causes[0]).split('The error appears to be in')[0]} {of_script}".strip()
    message = re.sub(r"Traceback \(most recent call last\):\n( .*\n)+", "", message).replace(os.getcwd() + "/", "")
    return f"{place}: {message}" if place else message


def place_of(source):
    path, line, _ = position_of(source)
    return path and near(path) + (f":{line}" if line else "")


def near(path):
    return os.path.relpath(path) if path.startswith("/project") else path
