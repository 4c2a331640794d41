"""Reports which tasks ran, and which definitions of variables they used. core/history/usage.ts has the form.

Tasks run in forked workers, so the notes meet in a file. The digests of values never leave this container.
"""

import contextlib
import functools
import json
import os
import re
from collections.abc import Mapping

from . import FOLDER
from .common import MAGIC, PROJECT, SETTINGS, around, emit, position_of
from .meaning import as_list, digest
from .parts import definitions, inventories, place_of, role_place
from .reads import definition_in, settings_among, watch_reads

NOTES = f"{FOLDER}/usage-{os.getpid()}"
AFTER_CHANGE = re.compile(r"""(\.|\[['"]|\bis\s+|\|\s*)changed\b""")

written = set()
# For the position of a play, the entries that have imported it.
importers = {}
# For the task of a worker: the variables that it has evaluated, and for each item whether it ran.
current = None


def note(how, path, place, value=None):
    line = json.dumps([how, path and os.path.realpath(path), place, value])
    if line not in written:
        written.add(line)
        with open(NOTES, "ab", buffering=0) as notes:
            notes.write(line.encode() + b"\n")


def watch(queue):
    from ansible.executor.task_executor import TaskExecutor
    from ansible.plugins.strategy import StrategyBase

    watch_reads(note_read)
    watch_files()

    @around(TaskExecutor, "run")
    def in_worker(run, executor):
        global current
        current = {"reads": {}, "items": []}
        task = executor._task
        result = run(executor)
        if any(current["items"]):
            for name in settings_among(executor._job_vars):
                note_read(executor._job_vars, name)
        note_task(task, executor._host, result)
        return result

    @around(StrategyBase, "_execute_meta")
    def in_strategy(execute, strategy, task, play_context, iterator, target_host):
        global current
        current = {"reads": {}, "items": []}
        results = execute(strategy, task, play_context, iterator, target_host)
        for one in results:
            note_item(one._return_data if hasattr(one, "_return_data") else one._result)
        note_task(task, target_host, {})
        current = None
        return results

    @around(queue, "cleanup")
    def at_end(cleanup, manager):
        emit("used", marks=sorted(set(marks(manager._loader))))
        return cleanup(manager)


def watch_files():
    from ansible.parsing.dataloader import DataLoader
    from ansible.playbook.playbook_include import PlaybookInclude

    @around(DataLoader, "load")
    def parsing(load, loader, data, file_name=None, *args, **kwargs):
        if file_name and os.path.isfile(file_name):
            note("parsed", os.fsdecode(file_name), "")
        return load(loader, data, *([file_name] if file_name else []), *args, **kwargs)

    # The access times also show what other programs read, but not every file system has them.
    def reading(read, loader, *args, **kwargs):
        result = read(loader, *args, **kwargs)
        for path in args[:1]:
            note("read", loader.path_dwim(path), "")
        return result

    around(DataLoader, "get_real_file")(reading)
    around(DataLoader, "_get_file_contents")(reading)

    @around(PlaybookInclude, "load")
    def importing(load, data, *args, **kwargs):
        playbook = load(data, *args, **kwargs)
        for play in playbook.get_plays():
            importers.setdefault(position_of(play._ds), []).append(data)
        return playbook


def note_read(variables, name):
    if MAGIC.match(str(name)):
        return
    try:
        found = [definition_in(variables, name)]
    except KeyError:
        found = []
    reads = current["reads"] if current else {}
    key = (name, *map(id, found))
    if key not in reads:
        # A template may change the value later. It is kept, so that no other gets its id.
        reads[key] = (value_of(found[0]) if found else None, found)
    if not current:
        note("ran", None, f"${name}", reads[key][0])


def value_of(raw):
    from ansible import constants

    if isinstance(raw, Mapping) and constants.DEFAULT_HASH_BEHAVIOUR == "merge":
        return "merged"
    # Ansible decides whether a value that cannot be decrypted or templated is an error.
    with contextlib.suppress(Exception):
        return digest(raw)
    return None


def note_item(result):
    """`creates` and `removes` skip a command with the result ok."""
    if current:
        current["items"].append(not result.get("skipped") and not str(result.get("msg")).startswith("Did not run command"))


def note_task(task, host, result):
    from ansible.playbook.handler import Handler
    from ansible.playbook.task_include import TaskInclude

    if task.implicit:
        return
    chain = [task]
    while getattr(chain[-1], "_parent", None):
        chain.append(chain[-1]._parent)
    sources = [one._ds for one in chain if isinstance(getattr(one, "_ds", None), Mapping)]
    is_handler = any(isinstance(one, Handler) for one in chain) or any(
        AFTER_CHANGE.search(str(condition)) for one in sources for condition in as_list(one.get("when"))
    )
    # A host that joins the running cluster has no data yet.
    is_new = host.name in SETTINGS.get("newHosts", ())
    if is_new and is_handler:
        return
    how = "skipped" if not any(current["items"]) else "handled" if is_handler else "ran"
    for (name, *_), (value, _) in current["reads"].items():
        note(how, None, f"${name}", value)
    own = getattr(task, "_ds", None)
    if task.loop is not None:
        for index, has_run in enumerate(current["items"]):
            note_at(how if has_run else "skipped", own, f"[{index}]")
    # An include has run if one of its tasks has.
    if isinstance(task, TaskInclude) and how != "skipped":
        return
    play = getattr(chain[-1], "_play", None)
    of_play = getattr(play, "_ds", None)
    for source in (*sources, of_play, *importers.get(position_of(of_play), ())):
        note_at(how, source)
    for role in filter(None, [task._role, *(task.get_dep_chain() or ())]):
        note_at(how, of_play, role_place(role.get_name()))
        note(how, None, role_place(role.get_name()))
    if result.get("changed") and not is_new:
        for source in (*sources, *([of_play] if is_handler or not getattr(play, "handlers", None) else [])):
            note_at("changed", source)


def note_at(how, source, suffix=""):
    if path := position_of(source)[0]:
        note(how, path, place_of(source) + suffix)


def marks(loader):
    for path in inventories:
        note("parsed", path, "")
    notes, uses = set(), {}
    with contextlib.suppress(FileNotFoundError), open(NOTES) as file:
        notes = {tuple(json.loads(line)) for line in file}
    for how, path, place, value in notes:
        if value:
            uses.setdefault(place, []).append((value, how))
        if not path or in_project(path):
            yield f"{how} {in_project(path) if path else ''}{place}"
    for path in (path for how, path, _, _ in notes if how == "parsed" and in_project(path)):
        # It may have any data.
        with contextlib.suppress(Exception):
            for place, _, name, raw in definitions(path, None if path in inventories else loader.load_from_file(path)):
                hows = [how for value, how in uses.get(f"${name}", ()) if value == value_of(raw)]
                yield from (f"{how} {in_project(path)}{place}" for how in hows)


@functools.lru_cache(None)
def in_project(path):
    """The name of a file in the project. pip or a wrapper may have copied it to another place."""
    if not path.startswith(f"{PROJECT}/"):
        named = files_by_name().get(os.path.basename(path), ()) if os.path.isfile(path) else ()
        same = [one for one in named if os.path.isfile(one) and is_copy(path, one)]
        path = max(same, key=lambda one: len(os.path.commonprefix([one[::-1], path[::-1]])), default=None)
    return path and os.path.relpath(path, SETTINGS["workingFolder"])


def is_copy(path, original):
    """The original must not count as read."""
    with open(path, "rb") as one, open(os.open(original, os.O_NOATIME), "rb") as other:
        return one.read() == other.read()


@functools.lru_cache(None)
def files_by_name():
    found = {}
    for folder, _, names in os.walk(PROJECT):
        for name in names:
            found.setdefault(name, []).append(os.path.join(folder, name))
    return found
