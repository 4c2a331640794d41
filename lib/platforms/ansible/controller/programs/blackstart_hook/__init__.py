"""Changes the classes of any Ansible, from core 2.15 to 2.21, as they are imported. trial.py checks the effect.

Plugins alone would not do: a wrapper may replace the plugin paths, and a callback cannot change a result.
"""

import os
import sys

FOLDER = os.environ.get("BLACKSTART_FOLDER", "/run/blackstart")

# For a module of Ansible, the function of this package that gets it.
ALWAYS = {"ansible.cli": "launch.adapt", "ansible.plugins.loader": "launch.use_ssh_program"}
RUNNING = {
    "ansible.executor.task_executor": "tasks.tolerate",
    "ansible.executor.task_queue_manager": "progress.report",
    "ansible.inventory.data": "members.leave_out",
    "ansible.vars.manager": "passwords.report",
}
READING = {
    "ansible.executor.playbook_executor": "answer.instead_of_playbooks",
    "ansible.executor.task_queue_manager": "answer.instead_of_tasks",
    "ansible.inventory.manager": "errors.watch_inventories",
}


class Finder:
    def find_spec(self, name, path, target=None):
        if name not in ALWAYS and name not in RUNNING and name not in READING:
            return None
        from importlib import import_module, machinery

        from .common import SETTINGS, emit

        change = {**ALWAYS, **(READING if "question" in SETTINGS else RUNNING)}.get(name)
        spec = change and machinery.PathFinder.find_spec(name, path)
        if spec:
            if name == "ansible.cli" and "question" in SETTINGS:
                # For trial.py. It comes before any change, which may fail.
                emit("ansible", python=sys.executable, path=[os.path.abspath(one) for one in sys.path])
            load = spec.loader.exec_module

            def load_and_change(module):
                load(module)
                file, function = change.split(".")
                getattr(import_module(f"{__name__}.{file}"), function)(module)

            spec.loader.exec_module = load_and_change
        return spec


if os.access(f"{FOLDER}/settings.json", os.R_OK):
    sys.meta_path.insert(0, Finder())
