"""Tries the hook with a tiny playbook. It relies on internals of Ansible, which a new version may remove or no longer call."""

from __future__ import annotations

import json
import os
import re
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple

from . import FOLDER

MOST_SECONDS = 120
# `in_vault: in-the-vault`, encrypted with the password `trial`.
VAULT = """$ANSIBLE_VAULT;1.1;AES256
32306431626430396232653133313438353534373465343032636365356466336630353165636634
6437323832623462666130623239626436303535616132360a323732363238646465633339393364
37653938356534636666353334343331313533336130343031633961646263373665343231333534
3137633162393561340a666339646138653932643432353663386434626632373462333433613339
61393233323062636230613161336561393163656337396131386164326135633962"""
# The tasks fail without a login or a module. `mayFail` allows only the first.
FILES = {
    "ansible.cfg": "[defaults]\ninventory = hosts\nvault_password_file = password",
    "password": "trial",
    "hosts": "hidden\n[tested]\npresent\nabsent\noutside",
    "group_vars/all/plain.yml": "trial_password: in-a-variable",
    "group_vars/all/vault.yml": VAULT,
    "site.yml": """
- hosts: all
  connection: libssh
  gather_facts: false
  tasks:
    - { name: First, fail: { msg: first } }
    - { name: Second, fail: { msg: "{{ item }}" }, loop: ["{{ trial_password }}"] }""",
}
RUNNING = {"mayFail": ["First"], "absent": ["absent"], "groups": ["tested"], "limit": "all:!outside", "hostSysctls": []}
READING = {"question": {"maxHosts": 4}}


class Ansible(NamedTuple):
    """A way to start ansible-playbook."""

    words: tuple[str, ...]
    python_path: str


def failure_of(ansible: Ansible, *, has_answered: bool) -> dict[str, str] | None:
    """What does not work, with the version. An Ansible that has reported an inventory has shown that part already."""
    trials = [(RUNNING, lacks_in_run)] if has_answered else [(RUNNING, lacks_in_run), (READING, lacks_in_answer)]
    for settings, lacks in trials:
        events, output = run(ansible, "site.yml", settings)
        if missing := lacks(events):
            version = re.search(r"\[core (\S+)\]|^ansible-playbook (\d\S+)", run(ansible, "--version", None)[1], re.M)
            errors = re.findall(r"^.*(?:\w(?:Error|Exception): |Unexpected |has no attribute|dead state|^timeout: ).*", output, re.M)
            return {"version": version[version.lastindex] if version else "", "missing": missing, "error": "".join(errors[-1:])}
    return None


def lacks_in_run(events: list[dict]) -> str | None:
    def values(kind: str, key: str) -> list:
        found = [event[key] for event in events if event["type"] == kind]
        return [one for value in found for one in (value if isinstance(value, list) else [value])]

    marks = values("used", "marks")
    effects = {
        "report a task": "First" in values("task", "task"),
        "replace a connection plugin": not any("libssh" in one for one in values("allowed", "error")),
        "apply `mayFail`": "first" in values("allowed", "error") and "Second" in values("task", "task"),
        "report a failed task": "in-a-variable" in values("failed", "error"),
        "limit the hosts": values("recap", "hosts") == ["present"],
        "find the passwords to mask": ["trial_password", "in-a-variable"] in values("secrets", "variables"),
        "find the values of the vault to mask": any("in-the-vault" in one for one in values("secrets", "vaulted")),
        "report that a task ran": any(re.fullmatch(r"ran site\.yml.*\[0\]", one) for one in marks),
        "report the variables that a task used": "ran $trial_password" in marks,
    }
    return next((what for what, is_shown in effects.items() if not is_shown), None)


def lacks_in_answer(events: list[dict]) -> str | None:
    return None if any(event["type"] == "answer" for event in events) else "report the inventory"


def run(ansible: Ansible, argument: str, settings: dict | None) -> tuple[list[dict], str]:
    """Returns the events and the output. It has none of the project's settings, and without `settings` no hook."""
    with tempfile.TemporaryDirectory(dir=FOLDER) as own:
        project = f"{own}/project"
        files = {**{f"project/{name}": text for name, text in FILES.items()}, "events": "", "vaults": "", "started": ""}
        if settings:
            files["settings.json"] = json.dumps({**settings, "project": project, "workingFolder": project})
        for name, text in files.items():
            Path(own, name).parent.mkdir(parents=True, exist_ok=True)
            Path(own, name).write_text(text)
        environment = {
            **{name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")},
            "ANSIBLE_CONFIG": f"{project}/ansible.cfg",
            "ANSIBLE_HOME": own,
            "BLACKSTART_FOLDER": own,
            "PYTHONPATH": ansible.python_path,
        }
        with open(f"{own}/log", "w") as log:
            words = ["timeout", "--verbose", "-k", "2", str(MOST_SECONDS), *ansible.words, argument]
            subprocess.run(words, cwd=project, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        events = [json.loads(line) for line in Path(own, "events").read_text().splitlines()]
        return events, Path(own, "log").read_text(errors="replace")
