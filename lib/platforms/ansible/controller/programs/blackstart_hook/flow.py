"""Follows the traces of the tasks backwards, to find what has reached a task that does something with it.

A value is not used just because set_fact stores it, or because Jinja prepares it for a branch that it does not take.
"""

import collections

# From the weakest to the strongest.
OUTCOMES = ("skipped", "handled", "ran")


class Flow:
    def __init__(self, traces):
        # By a variable's name and digest, or by a link between tasks: the outcome and the keys of each task that used it.
        self.uses = collections.defaultdict(set)
        self.marks = set()
        self.opened = set()
        for trace in traces:
            self.add(trace)

    def add(self, trace):
        of_facts = {name: self.uses_of_fact(name, trace) for name in trace["facts"]}
        later = [(name, use) for name, uses in of_facts.items() for use in uses]
        later += [(None, use) for link in trace.get("passes", ()) for use in self.uses[link]]
        later += [] if of_facts else [(None, ("ran", ()))]
        for how in OUTCOMES:
            own = [(name, keys) for name, (outcome, keys) in later if min(outcome, trace["how"], key=OUTCOMES.index) == how]
            if own:
                self.use(trace, how, {name for name, _ in own if name}, set().union(*(keys for _, keys in own)))
        for scope in trace["scopes"]:
            self.opened.update(scope["places"])
            if of_facts:
                self.marks.update(f"stored ${name}" for name, _ in scope["reads"])

    def uses_of_fact(self, name, trace):
        uses = {use for value in trace["facts"][name] for use in self.uses[name, value]}
        # It is also a key of ansible_facts.
        return uses | {use for use in self.uses[None] if name in use[1]} if trace["isCacheable"] else uses

    def use(self, trace, how, facts, keys):
        waiting = [one for one in trace["scopes"] if not one["facts"] or facts.intersection(one["facts"])]
        names, reads = set(), set()

        def is_reached(scope):
            return not scope["owners"] or any(name in names and keys.issuperset(path) for name, path in scope["owners"])

        while reached := list(filter(is_reached, waiting)):
            waiting = [one for one in waiting if not is_reached(one)]
            for scope in reached:
                names.update(name for name, _ in scope["reads"])
                reads.update(map(tuple, scope["reads"]))
                keys.update(scope["keys"])
                self.marks.update(f"{how} {place}" for place in scope["places"])
        use = (how, frozenset(keys))
        for source in (*reads, *names, *trace.get("within", ()), None):
            self.uses[source].add(use)
        self.marks.update(f"{how} ${name}" for name in names)
        self.marks.update(f"unset ${name}" for name, value in reads if value == "unset")
        self.marks.update(f"{how} {trace['place']}={name}" for name in facts if trace["place"])
