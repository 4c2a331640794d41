"""Prints what a playbook finds on this host, as one JSON object of strings. It runs as root, and changes the host."""
import json
import stat
import subprocess
from pathlib import Path

PRELUDE, *TASKS = Path(__file__).with_name('tasks.sh').read_text().split('\n## ')


def run(script):
    return subprocess.run(['bash', '-ec', f'{PRELUDE}\n{script}'], stdin=subprocess.DEVNULL, capture_output=True, text=True)


def lines(script):
    result = run(script)
    if result.returncode != 0:
        raise SystemExit(f'{script}: {result.stdout}{result.stderr}')
    return [line for line in result.stdout.splitlines() if line]


def sysctls():
    for line in lines("sysctl --all --pattern '^net[.]'"):
        key, _, value = line.partition(' =')
        mode = Path('/proc/sys', key.replace('.', '/')).stat().st_mode
        yield key, value + ('' if mode & stat.S_IWUSR else ' (read-only)')


def flattened(values, prefix=''):
    for key, value in values.items():
        name = prefix + key.removeprefix('ansible_')
        if isinstance(value, dict):
            yield from flattened(value, f'{name}.')
        else:
            yield name, ' '.join(sorted(map(str, value))) if isinstance(value, list) else value


def facts():
    found = json.loads(lines('''answer setup '"gather_timeout": 600' ''')[-1])['ansible_facts']
    found['ansible_mounts'] = {mount['mount']: mount for mount in found['ansible_mounts']}
    return flattened(found)


def mounts():
    return (line.split(' ', 1) for line in lines('findmnt --raw --noheadings --output TARGET,FSTYPE,VFS-OPTIONS,PROPAGATION'))


def devices():
    return (line.split(' ', 1) for line in lines(r"find /dev /dev/net -mindepth 1 -maxdepth 1 -printf '%p %M %u:%g %l\n'"))


def limits():
    for where, prefix in (('login', ''), ('unit', 'unit')):
        for line in lines(f'{prefix} prlimit --raw --noheadings --output RESOURCE,SOFT,HARD'):
            name, values = line.split(' ', 1)
            yield f'{where}.{name}', values


def units():
    for line in lines('systemctl list-units --plain --no-legend --type service,socket,timer,target,path --state active,failed'):
        name, _, state, *_ = line.split()
        yield name, state


def tasks():
    for task in TASKS:
        name, script = task.split('\n', 1)
        result = run(script)
        yield name, f'ok {result.stdout}' if result.returncode == 0 else f'failed {result.stderr}'


# The tasks are last, because they change the rest.
PARTS = {'sysctl': sysctls, 'unit': units, 'mount': mounts, 'device': devices, 'fact': facts, 'limit': limits, 'task': tasks}
print(json.dumps({f'{part} {key}': ' '.join(str(value).split()) for part, read in PARTS.items() for key, value in read()}))
