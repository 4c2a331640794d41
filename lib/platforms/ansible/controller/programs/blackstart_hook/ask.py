"""Runs the playbooks or the command with an Ansible that only answers, and prints the answers as one.

The question comes from project/container.ts.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import time

from . import FOLDER
from .common import SETTINGS, is_template
from .trial import Ansible, failure_of
from .variables import replaces

QUESTION = SETTINGS["question"]
ADDRESS = re.compile(r"(?<![\d.])(?:\d{1,3}\.){3}\d{1,3}(?!\.?\d)")
PLAIN_VARIABLE = re.compile(r"""^(\w+): +["']?([^\s"'|>!&*\[{].*?)["']?(?: +#.*)?$""", re.M)
MOST_FILE_BYTES = 2**20
# A command may wait for a machine or a download, which do not exist here.
MOST_SECONDS_WITHOUT_ANSIBLE = 60
NO_PLAYS = ".blackstart.yml"

# For each Ansible that provisioning will start, whether it has answered.
started: dict[Ansible, bool] = {}


def ask_and_try():
    """A broken hook may also be the cause of a refusal."""
    answer = ask()
    if "wanted" in QUESTION:
        return answer
    # The hook may not even have been loaded.
    if not started and shutil.which("ansible-playbook"):
        started[Ansible(("ansible-playbook",), os.environ["PYTHONPATH"])] = False
    for ansible, has_answered in started.items():
        if failure := failure_of(ansible, has_answered=has_answered):
            return {"unsupported": failure}
    return answer


def ask():
    texts = dict(small_texts())
    with open(f"{FOLDER}/vaults", "w") as vaults:
        vaults.writelines(f"{path}\0" for path, text in texts.items() if "$ANSIBLE_VAULT;" in text)
    of_stages = [event for words in QUESTION["stages"] for event in run(words, {})]
    answers = of_type("answer", of_stages)
    # A playbook for only the control node needs no inventory.
    refusals = [one for one in of_type("refusal", of_stages) if one["kind"] != "empty"]
    direct = run_directly() if QUESTION["arguments"] or not answers else []
    listed = of_type("answer", direct)
    # The variables that a command may give to an Ansible that was not reached.
    is_incomplete = refusals or QUESTION["stages"] and not answers
    plain = [
        pair
        for path, text in texts.items()
        if is_incomplete and path.endswith((".yml", ".yaml")) and "/ansible_collections/" not in path
        for pair in PLAIN_VARIABLE.findall(text)
        if not is_template(pair[1])
    ]
    if not answers and not listed:
        first = (direct if QUESTION["hasInventory"] else refusals or direct)[0]
        return {"refusal": {**first, "variables": plain}}
    inventory = merged([*listed, *answers], listed if listed and QUESTION["hasInventory"] else [*listed, *answers])
    if len(inventory["hosts"]) > QUESTION["maxHosts"]:
        return {"refusal": {"kind": "size", "text": str(len(inventory["hosts"])), "vaulted": []}}
    inventory["addresses"] = sorted(set(ADDRESS.findall("\n".join([*texts.values(), *inventory["addresses"]]))))
    inventory["gaps"] += [one["text"] for one in refusals if one["kind"] not in ("size", "groups", "limit")]
    inventory["replaced"] += plain
    return {"inventory": inventory}


def ask_outline():
    """Only some Ansibles of a command may have the inventory, or the password of a vault."""
    answers = of_type("answer", [event for words in QUESTION["stages"] for event in run(words, {})])
    direct = of_type("answer", run_directly()) if QUESTION["arguments"] or not answers else []
    pairs = [pair for answer in [*answers, *direct] for pair in answer["files"].items()]
    files = dict(sorted(pairs, key=lambda pair: (pair[1]["isAnsible"], len(pair[1]))))
    for name, file in files.items():
        for part in file.get("parts", ()):
            sources = [one["overridden"].get(name, {}).get(part["name"]) for one in answers or direct]
            if part["kind"] == "variable" and all(sources):
                part["unusable"] = f"{sources[0]} overrides it"
    return {"outline": files}


def small_texts():
    for folder, _, names in os.walk(QUESTION["root"]):
        for path in sorted(os.path.join(folder, name) for name in names):
            if os.path.isfile(path) and os.path.getsize(path) <= MOST_FILE_BYTES:
                with open(path, errors="replace") as file:
                    yield path, file.read()


def run_directly():
    with open(NO_PLAYS, "w") as playbook:
        playbook.write("- hosts: all\n")
    words = ["env", "ansible-playbook", *(QUESTION["playbooks"] or [NO_PLAYS]), *QUESTION["arguments"]]
    return run(words, {"BLACKSTART_DIRECT": "1"}) or [{"type": "refusal", "kind": "empty", "text": "", "vaulted": []}]


def run(words, environment):
    """Returns the answers and the refusals of each Ansible that the program has started."""
    with open(f"{FOLDER}/events", "w+") as events, open(f"{FOLDER}/log", "w+", errors="replace") as log:
        process = subprocess.Popen(
            words, env={**os.environ, **environment}, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True
        )
        lines, active_at = "", time.monotonic()
        while process.poll() is None and (environment or time.monotonic() < active_at + MOST_SECONDS_WITHOUT_ANSIBLE):
            time.sleep(0.1)
            lines += events.read()
            if lines.count('{"type": "started"}') > lines.count('{"type": "ended"}'):
                active_at = time.monotonic()
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        found = [json.loads(line) for line in (lines + events.read()).splitlines()]
        log.seek(0)
        last = " ".join(log.read().strip().splitlines()[-3:])
    # A direct run may have another Ansible than the command.
    if not environment or not started:
        note_started(found)
    if process.returncode != 0:
        end = "did not end" if process.returncode is None else f"ended with code {process.returncode}"
        found.append({"type": "refusal", "kind": "command", "text": f"it {end}: {last}", "vaulted": []})
    return of_type("answer", found) + of_type("refusal", found)


def note_started(events: list[dict]) -> None:
    for one in of_type("ansible", events):
        # A command may remove its virtual environment at its end.
        if os.path.exists(one["python"]):
            ansible = Ansible((one["python"], "-m", "ansible.cli.playbook"), ":".join(one["path"]))
            started[ansible] = started.get(ansible) or bool(of_type("answer", events))


def of_type(kind, events):
    return [event for event in events if event["type"] == kind]


def merged(answers, with_machines):
    names = dict.fromkeys(host["name"] for answer in with_machines for host in answer["hosts"])
    hosts, replaced, groups = [], set(), {}
    for name in names:
        values, in_vault, seen, in_plays = {}, {}, set(), set()
        for host in (host for answer in answers for host in answer["hosts"] if host["name"] == name):
            for variable, value in host.pop("values").items():
                seen.update(value[1].items())
                if replaces(value, values.get(variable)):
                    values[variable] = value
            in_vault.update(host.pop("in_vault"))
            seen.update(map(tuple, host.pop("seen")))
            in_plays.update(map(tuple, host.pop("in_plays")))
        variables = {path: text for _, own in values.values() for path, text in own.items()}
        replaced.update(seen - variables.items())
        ambiguous = sorted({path for path, _ in in_plays - variables.items()})
        hosts.append({**host, "variables": {**variables, **in_vault, **variables}, "ambiguous": ambiguous})
    for answer in answers:
        replaced.update(map(tuple, answer["secrets"]))
        for group, members in answer["groups"].items():
            groups[group] = [name for name in names if name in members or name in groups.get(group, ())]

    def all_of(key):
        return list(dict.fromkeys(one for answer in answers for one in answer[key]))

    pairs = [pair for host in hosts for pair in host["variables"].items()]
    return {
        "hosts": hosts,
        "groups": groups,
        "unread": all_of("unread"),
        "gaps": all_of("gaps"),
        "vaulted": sorted(all_of("vaulted")),
        "addresses": [*all_of("everyone"), *(value for _, value in pairs)],
        "keys": sorted({value for path, value in pairs if re.match(r"ansible_(ssh_)?private_key_file$", path)}),
        "replaced": sorted(replaced),
    }


with open(f"{FOLDER}/answer", "w") as output:
    json.dump(ask_outline() if "changed" in QUESTION else ask_and_try(), output)
