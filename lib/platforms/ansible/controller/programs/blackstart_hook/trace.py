"""Collects what one task evaluates. Whether that was of use shows only later, so flow.py decides it at the end.

Tasks run in forked workers, so the notes meet in a file. The digests of values never leave this container.
"""

import collections
import contextlib
import json
import os
import threading
from collections.abc import Mapping

from . import FOLDER
from .common import MAGIC, is_template
from .meaning import digest
from .origins import in_project
from .values import items_in, keys_in, sign_of_item, texts_in

NOTES = f"{FOLDER}/usage-{os.getpid()}"

# A value that is being templated. It may be for some `facts` of set_fact. If it is the value of
# a variable, `owners` has that name and the keys that lead to it.
Step = collections.namedtuple("Step", "engine is_title facts owners")
OUTSIDE = Step(None, False, (), ())


class Scope:
    """What was evaluated for the same facts and owners."""

    def __init__(self):
        self.reads, self.keys, self.branches, self.files = set(), set(), set(), set()
        # They are examined last, because core 2.19 fills a container only as it is used.
        self.whole_values, self.handed_values = {}, {}

    def described(self):
        whole = list(self.whole_values.values())
        used = self.keys.union(keys_in(whole), (sign_of_item("used", item) for _, item in items_in(whole)))
        handed = set(keys_in(list(self.handed_values.values()))) - used
        return {
            "reads": sorted(self.reads),
            "keys": sorted(used.union(handed, (f"handed {one}" for one in handed))),
            "places": sorted({*self.branches, *filter(None, map(in_project, list(self.files)))}),
        }


class Trace(threading.local):
    def __init__(self):
        self.steps = []
        self.begin(None)

    def begin(self, task):
        self.task = task
        # For each item of the task, whether it ran.
        self.items = []
        self.opened = []
        # For each template in the arguments of set_fact, its facts. For each fact, the digests of its values.
        self.facts_of, self.facts = {}, {}
        self.is_cacheable = False
        self.scopes = collections.defaultdict(Scope)
        # Both are by id, and keep the value, so that no other gets its id.
        self.digests, self.owners = {}, {}

    @property
    def step(self):
        return self.steps[-1] if self.steps else OUTSIDE

    @property
    def is_on(self):
        return bool(self.task or self.steps) and not self.step.is_title

    @property
    def scope(self):
        return self.scopes[self.step.facts, self.step.owners] if self.is_on else Scope()

    @contextlib.contextmanager
    def templating(self, engine, text, titles):
        outer = self.step
        is_title = outer.is_title if self.steps else text in titles
        owners = self.owners.get(id(text), (text, outer.owners))[1]
        self.steps.append(Step(engine, is_title, outer.facts or self.facts_of.get(text, ()), owners))
        try:
            yield
        finally:
            self.steps.pop()
            # Ansible itself has used it, as for the hosts of a play.
            if not self.steps and not self.task:
                self.end("ran")

    def read(self, variables, name):
        if self.is_on and not MAGIC.match(str(name)):
            self.scope.reads.add((str(name), self.examine(variables, name)))

    def examine(self, variables, name):
        """Learns which templates belong to a variable, and returns its digest."""
        try:
            raw = definition_in(variables, name)
        except KeyError:
            return "unset"
        if (name, id(raw)) not in self.digests:
            self.digests[name, id(raw)] = (raw, value_of(raw))
            for path, text in texts_in(raw):
                if is_template(text):
                    others = self.owners.get(id(text), (text, ()))[1]
                    self.owners[id(text)] = (text, (*others, (str(name), path)))
        return self.digests[name, id(raw)][1]

    def end(self, how, **links):
        self.task = None
        if self.scopes:
            scopes = [{"facts": facts, "owners": owners, **one.described()} for (facts, owners), one in self.scopes.items()]
            write({"how": how, "scopes": scopes, "facts": self.facts, **links})
        self.begin(None)


trace = Trace()
written = set()


def note(how, path, place=""):
    write([how, path and os.path.realpath(path), place])


def write(entry):
    line = json.dumps(entry)
    if line not in written:
        written.add(line)
        with open(NOTES, "ab", buffering=0) as notes:
            notes.write(line.encode() + b"\n")


def value_of(raw):
    from ansible import constants

    if isinstance(raw, Mapping) and constants.DEFAULT_HASH_BEHAVIOUR == "merge":
        return "merged"
    # Ansible decides whether a value that cannot be decrypted or templated is an error.
    with contextlib.suppress(Exception):
        return digest(raw)
    return "unreadable"


def definition_in(variables, name):
    """The value before templating. Raises KeyError if there is none."""
    if isinstance(variables, collections.ChainMap):
        return definition_in(next((one for one in variables.maps if name in one), {}), name)
    return dict.__getitem__(variables, name) if isinstance(variables, dict) else variables[name]
