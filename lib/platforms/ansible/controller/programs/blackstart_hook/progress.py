"""Reports a playbook's progress as JSON lines, through Ansible's interface for callback plugins."""

from __future__ import annotations

import re
from types import ModuleType

from ansible.plugins.callback import CallbackBase

from . import usage
from .common import around, emit
from .launch import outside
from .results import error_of


def report(module: ModuleType) -> None:
    usage.watch(module.TaskQueueManager)

    # Ansible would not load it if a wrapper replaces the plugin paths, or for an ad hoc command.
    @around(module.TaskQueueManager, "load_callbacks")
    def with_progress(load, manager):
        load(manager)
        if not any(isinstance(one, Progress) for one in manager._callback_plugins):
            plugin = Progress()
            if hasattr(plugin, "_init_callback_methods"):  # from core 2.19 on
                plugin._init_callback_methods()
            manager._callback_plugins.append(plugin)


class Progress(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = _load_name = "blackstart"

    def __init__(self) -> None:
        super().__init__()
        self.last_failures: dict[str, dict[str, str]] = {}
        # From core 2.21 on, the result of a loop does not say which of its items failed.
        self.first_item_errors: dict[str, str] = {}

    def v2_playbook_on_task_start(self, task, is_conditional: bool) -> None:
        emit("task", task=task.get_name())

    def v2_playbook_on_handler_task_start(self, task) -> None:
        emit("task", task=task.get_name())

    def v2_runner_on_start(self, host, task) -> None:
        self.first_item_errors.pop(host.name, None)

    def v2_runner_item_on_failed(self, result) -> None:
        self.first_item_errors.setdefault(*host_and_error(result))

    def v2_runner_on_failed(self, result, ignore_errors: bool = False) -> None:
        if not ignore_errors:
            self.note_failure(result)

    def v2_runner_on_unreachable(self, result) -> None:
        self.note_failure(result)

    def v2_playbook_on_stats(self, stats) -> None:
        """Only now is it known which failures were rescued."""
        for host, failure in self.last_failures.items():
            counts = stats.summarize(host)
            if counts["failures"] or counts["unreachable"]:
                emit("failed", host=host, **failure)
        emit("recap", hosts=list(stats.processed), changed=list(stats.changed))

    def note_failure(self, result) -> None:
        host, error = host_and_error(result)
        self.last_failures.pop(host, None)
        self.last_failures[host] = {"task": result.task_name, "error": with_limit(self.first_item_errors.get(host, error))}


def host_and_error(result) -> tuple[str, str]:
    """A callback gets the result without what no_log hides. Core 2.19 has renamed its attributes."""
    host, fields = (result.host, result.result) if hasattr(result, "result") else (result._host, result._result)
    return host.name, error_of(fields)


def with_limit(error: str) -> str:
    """A task may be delegated to any host, as for its facts. remedy.ts knows these words."""
    tried = re.findall(r"(?:resolve hostname|connect to host) ([\w.-]+)", error)
    return error + "".join(f" ({name} is outside the limit)" for name, address in outside.items() if address in tried)
