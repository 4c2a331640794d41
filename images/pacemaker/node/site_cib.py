"""Adapts your CIB to the machines of a run: cib.xml or cib.crm, then every other *.crm, sorted by name."""

import os
import re
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from places import FILES, NODES, passed_over, text_of
from stand_ins import replace_agents

DRAFT = Path('/run/cib.xml')

# The first election waits for dc-deadtime, 20 s by default. The harness deletes this set when the cluster has formed.
FORMING = """<cluster_property_set id="blackstart-forming" score="INFINITY">
<nvpair id="blackstart-forming-deadtime" name="dc-deadtime" value="1s"/>
</cluster_property_set>"""


def empty(properties: str = '') -> str:
    sections = f'<crm_config>{properties}</crm_config><nodes/><resources/><constraints/>'
    versions = 'validate-with="pacemaker-3.9" admin_epoch="0" epoch="0" num_updates="0"'
    return f'<cib {versions}><configuration>{sections}</configuration><status/></cib>'


def for_run(listed: list[dict]) -> str:
    """`listed` are the nodes in your corosync.conf."""
    cib = read()
    rename_nodes(cib, listed)
    replace_agents(cib)
    for parent in cib.iter():
        for child in [one for one in parent if is_left_out(one)]:
            parent.remove(child)
    cib.find('configuration/crm_config').insert(0, ElementTree.fromstring(FORMING))
    # The other nodes start with an empty CIB, and adopt the newest one.
    cib.set('admin_epoch', '1')
    DRAFT.write_bytes(ElementTree.tostring(cib))
    # Warnings have the same exit code as errors.
    if errors := complaints(run('crm_verify', '--xml-file', str(DRAFT), '-V').stdout, r'\berror ?:'):
        sys.exit(f'error: Pacemaker refuses the CIB: {errors}')
    return DRAFT.read_text()


def read() -> Element:
    whole = FILES / 'cib.xml'
    texts = sorted(FILES.glob('*.crm'), key=lambda path: (path.name != 'cib.crm', path.name))
    DRAFT.write_text(from_xml(whole) if whole.exists() else empty())
    orders = []
    for path in texts:
        if path.name != 'cib.crm' or not whole.exists():
            (plain := DRAFT.with_name(f'{len(orders)}.crm')).write_text(text_of(path))
            orders.append(f'load update {plain}\n')
    if orders:
        done = run('crm', '--force', '--file', '-', given=f"configure\n{''.join(orders)}commit force\n")
        if done.returncode != 0:
            sys.exit(f"error: crm refuses {', '.join(path.name for path in texts)}: {complaints(done.stdout, 'ERROR')}")
    return ElementTree.parse(DRAFT).getroot()


def from_xml(path: Path) -> str:
    """Only the configuration section: the output of `cibadmin --query` also has the status of your cluster."""
    try:
        site = ElementTree.fromstring(text_of(path).strip())
    except ElementTree.ParseError as error:
        sys.exit(f'error: cib.xml is no XML: {error}')
    configuration = next(site.iter('configuration'), None)
    if configuration is None or configuration.find('crm_config') is None:
        sys.exit('error: cib.xml has no whole <configuration>: expected what `cibadmin --query` prints')
    cib = ElementTree.fromstring(empty())
    cib[0] = configuration
    return ElementTree.tostring(cib, 'unicode')


def rename_nodes(cib: Element, listed: list[dict]) -> None:
    nodes = cib.findall('configuration/nodes/node')
    if len(nodes) not in (0, len(NODES)) and not {node.get('uname') for node in nodes} <= set(NODES):
        sys.exit(f'error: the CIB lists {len(nodes)} nodes, and this scenario has {len(NODES)}: it needs "nodes: {len(nodes)}"')
    ids = dict(zip(NODES, (node.get('nodeid') for node in listed)))
    names = dict(zip(sorted(node.get('uname') for node in nodes), NODES))
    names |= dict(zip((node.get('name', node.get('ring0_addr')) for node in listed), NODES))
    names |= dict(zip(NODES, NODES))
    for element in cib.iter():
        for key in {'uname', 'node', 'value', 'target'} & set(element.keys()):
            element.set(key, re.sub(r'[\w.-]+', lambda word: names.get(word[0], word[0]), element.get(key)))
    for node in nodes:
        node.set('id', ids.get(node.get('uname')) or str(NODES.index(node.get('uname')) + 1))
    if strangers := {one.get('node') for one in cib.iterfind('.//rsc_location[@node]')} - set(NODES):
        passed_over(f"every constraint for {', '.join(sorted(strangers))} (no file lists such a node)")


def is_left_out(element: Element) -> bool:
    name = element.get('name') if element.tag == 'nvpair' else element.tag
    if name in ('alerts', 'stonith-watchdog-timeout'):
        passed_over(f'the setting {name}')
    return name in ('alerts', 'stonith-watchdog-timeout', 'have-watchdog')


def run(*command: str, given: str = '') -> subprocess.CompletedProcess:
    told = {'env': os.environ | {'CIB_file': str(DRAFT)}, 'stdout': subprocess.PIPE, 'stderr': subprocess.STDOUT}
    return subprocess.run(command, input=given, text=True, **told)


def complaints(output: str, sign: str) -> str:
    """Removes quoted values, because a fence device has a password."""
    lines = dict.fromkeys(line.strip() for line in re.sub(r'\x1b\[[\d;]*m', '', output).split('\n') if re.search(sign, line))
    return '; '.join(re.sub(r'=.*', '=…', line) for line in lines)
