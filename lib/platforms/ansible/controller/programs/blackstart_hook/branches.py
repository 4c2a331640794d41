"""Finds the branches of a template. The outline of a file and the running Ansible give them the same places."""

import collections
import re
import zlib

from jinja2 import nodes

from .meaning import digest

HEADER = re.compile(r"\A#jinja2:(.*)\n")

# `arm` is then, else or fallback. `tests` decide whether it is taken; the last one is its own.
Branch = collections.namedtuple("Branch", "node arm tests body")


def branches_in(tree):
    found, elifs = [], set()
    for node in tree.find_all(nodes.Node):
        elifs.update(map(id, getattr(node, "elif_", ())))
        found += [] if id(node) in elifs else [one for one in branches_of(node) if not all(map(is_blank, one.body))]
    return found


def branches_of(node):
    if isinstance(node, nodes.If):
        tests = []
        for one in (node, *node.elif_):
            tests = [*tests, one.test]
            yield Branch(one, "then", tests, one.body)
        yield Branch(node, "else", tests, node.else_)
    elif isinstance(node, nodes.For):
        tests = [nodes.Tuple([node.iter, *filter(None, [node.test])], "load")]
        yield from (Branch(node, "then", tests, node.body), Branch(node, "else", tests, node.else_))
    elif isinstance(node, (nodes.Macro, nodes.Block)):
        yield Branch(node, "then", [nodes.Const(node.name)], node.body)
    elif isinstance(node, nodes.CondExpr) and names_in(node.test):
        yield Branch(node, "then", [node.test], [node.expr1])
        yield Branch(node, "else", [node.test], [*filter(None, [node.expr2])])
    elif isinstance(node, nodes.Filter) and names_in(node.node):
        arms = {"ternary": ("then", "else"), "default": ("fallback",), "d": ("fallback",)}.get(short_name(node.name), ())
        yield from (Branch(node, arm, [node.node], [body]) for arm, body in zip(arms, node.args))


def is_blank(node):
    """With trim_blocks, such a node does not exist."""
    return isinstance(node, nodes.Output) and all(isinstance(one, nodes.TemplateData) and not one.data.strip() for one in node.nodes)


def short_name(plugin):
    return re.sub(r"^ansible\.(builtin|legacy)\.", "", str(plugin))


def names_in(*expressions):
    return sorted({one.name for one in nodes.List(list(expressions)).find_all(nodes.Name)})


def shape_of(branches):
    """Equal if two parsers have found the same branches. A task may give its template other delimiters."""
    return "?" + (digest([[one.arm, names_in(*one.tests)] for one in branches])[:8] if branches else "")


def inline_place(source, branches):
    """The place of a template in a task or a variable. Reports have it, so the checksum is too short to reveal a value."""
    return f"{shape_of(branches)}-{zlib.crc32(essence(source).encode(errors='replace')) % 256}"


def essence(source):
    """Without what Ansible may change before Jinja gets it."""
    return re.sub(r"[\s\\]", "", HEADER.sub("", source))
