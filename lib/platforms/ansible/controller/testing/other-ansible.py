"""other-ansible.py FORM: writes a copy of the built-in Ansible to /tmp/other, with the internals of another version."""

import re
import shutil
import sys
from pathlib import Path

import ansible

COPY = Path("/tmp/other/ansible")
EXECUTOR = "executor/task_executor.py"

# As in _internal/_task.py and executor/task_executor.py of 2.21: a result is no dictionary, a loop takes the object
# that was recorded, and the variables are in the context.
RESULTS_OF_2_21 = """
from ansible._internal._task import TaskContext

class UnifiedTaskResult:
    __slots__ = ("failed", "rc", "exception", "failed_when_result", "result_data")

    def __init__(self, fields):
        self.result_data = dict(fields)
        for name in self.__slots__[:-1]:
            setattr(self, name, self.result_data.pop(name, None))

    def as_result_dict(self):
        own = {name: getattr(self, name) for name in self.__slots__[:-1]}
        return {**{name: value for name, value in own.items() if value is not None}, **self.result_data}

def run(self):
    TaskContext.task_vars = self._variables
    return UnifiedTaskResult(self._plain_run())

def execute(self):
    self._recorded = UnifiedTaskResult(self._plain_execute(*self._arguments))
    return self._recorded

def recorded(self, templar, variables):
    self._arguments = (templar, variables)
    self._execute()
    return self._recorded.as_result_dict()

TaskExecutor.run, TaskExecutor._execute, TaskExecutor._as_recorded = run, execute, recorded
"""

CALLBACKS_OF_2_21 = """
with_failed = CallbackTaskResult.result.func

def without_failed(self):
    fields = with_failed(self)
    for item in fields.get("results", ()):
        item.pop("failed", None)
    return fields

CallbackTaskResult.result = property(without_failed)
"""

END = r"\Z"
FORMS = {
    "2.21": [
        (EXECUTOR, r"def (?:run|_(execute))\(", lambda found: f"def _plain_{found[1] or 'run'}("),
        (EXECUTOR, r"self\._execute\(", "self._as_recorded("),
        (EXECUTOR, "_job_vars", "_variables"),
        (EXECUTOR, END, RESULTS_OF_2_21),
        ("executor/process/worker.py", r"\)\.run\(\)", ").run().as_result_dict()"),
        ("executor/task_result.py", END, CALLBACKS_OF_2_21),
        ("plugins/loader.py", r"self\.aliases", "self._aliases"),
    ],
    "removed": [(EXECUTOR, r"\b_execute\(", "_attempt(")],
    "not-called": [
        (EXECUTOR, r"\b_execute\(", "_attempt("),
        (EXECUTOR, END, "TaskExecutor._execute = TaskExecutor._attempt"),
    ],
    "not-read": [
        ("cli/playbook.py", r"pbex\.run\(", "pbex.start("),
        ("executor/playbook_executor.py", END, "PlaybookExecutor.start = PlaybookExecutor.run"),
        ("executor/playbook_executor.py", r"_tqm\.run\(", "_tqm.start("),
        ("executor/task_queue_manager.py", END, "TaskQueueManager.start = TaskQueueManager.run"),
    ],
}

shutil.copytree(Path(ansible.__file__).parent, COPY)
for name, pattern, replacement in [("release.py", r"__version__ = .*", "__version__ = '2.99.1'"), *FORMS[sys.argv[1]]]:
    text, count = re.subn(pattern, replacement, (COPY / name).read_text())
    assert count, f"{name} has no {pattern}"
    (COPY / name).write_text(text)
