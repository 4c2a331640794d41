"""Lets a playbook continue after tasks that a container cannot do, or that `mayFail` names."""
import re
import stat
from pathlib import Path

from . import usage
from .common import SETTINGS, around, emit
from .results import as_success, error_of, fields_of

SYSCTL_ERROR = re.compile(r'(?<!Failed to reload )sysctl: .*')
DENIED_KEY = re.compile(r'permission denied on key "([^"]+)"|setting key "([^"]+)".*: (?:Operation not permitted|Read-only)')
NETWORK_KEY = re.compile(r'setting key "(net\.[^"]+)"')
MISSING_KEY = re.compile(r'cannot stat /proc/sys/(\S+): No such file')
OF_MODULES = ('net/bridge/', 'net/ipv4/vs/')
ONE_COMMAND = re.compile(r'(?:\S*/)?([\w-]+)[^;&|`$\n]*')
NO_RIGHT = re.compile(r'Operation not permitted|Not superuser')


def host_key(error):
    """The key in an error of sysctl, if only the host or a kernel module has it. A misspelt key exists nowhere."""
    if denied := DENIED_KEY.search(error):
        return denied[1] or denied[2]
    if (unset := NETWORK_KEY.search(error)) and is_read_only(unset[1]):
        return unset[1]
    missing = MISSING_KEY.search(error)
    if missing and (missing[1] in SETTINGS['hostSysctls'] or missing[1].startswith(OF_MODULES)):
        return missing[1].replace('/', '.')
    return None


def is_read_only(key):
    """sysctl may call such a key an invalid argument. The controller has its own network, as a machine has, so it sees the same mode."""
    path = Path('/proc/sys', *key.split('.'))
    return path.exists() and not path.stat().st_mode & stat.S_IWUSR


def impossible_part(task, result):
    """What a container cannot do, if that is all that went wrong. A script could have done more after it."""
    program = task.action.split('.')[-1]
    if program in ('command', 'shell'):
        words = result.get('cmd') or ''
        command = ONE_COMMAND.fullmatch((words if isinstance(words, str) else ' '.join(words)).strip())
        program = command and command[1]
    if program == 'sysctl':
        keys = [host_key(error) for error in SYSCTL_ERROR.findall(error_of(result))]
        name = str(task.args.get('name'))
        # Without a reload, the module only writes its file.
        if not result.get('failed') and not result.get('skipped') and re.fullmatch(r'vm\.\w+', name):
            keys = [name]
        if keys and all(keys):
            return 'kernel settings' if task.no_log else ', '.join(dict.fromkeys(keys))
    if not result.get('failed'):
        return None
    if program == 'modprobe' and ('rc' in result or re.search(r'executable|/modules', error_of(result))):
        return 'kernel modules'
    if program in ('swapon', 'swapoff') and NO_RIGHT.search(error_of(result)):
        return 'swap'
    if program == 'hwclock' or program == 'date' and NO_RIGHT.search(error_of(result)):
        return 'the clock'
    return None


def tolerate(module):
    @around(module.TaskExecutor, '_execute')
    def tolerant(execute, executor, *args, **kwargs):
        def may_fail():
            return {executor._task.name, executor._task.get_name()} & set(SETTINGS['mayFail'])

        try:
            result = execute(executor, *args, **kwargs)
        except module.AnsibleError as error:
            # From core 2.19 on, such an error is a result.
            if not may_fail():
                raise
            # It may quote a template, which must not be evaluated in a registered result.
            result = {'failed': True, 'msg': module.wrap_var(str(error))}
        task, fields = executor._task, fields_of(result)
        what = impossible_part(task, fields)
        place = {'task': task.get_name(), 'host': executor._host.name}
        if what:
            emit('impossible', what=what, **place)
        elif fields.get('failed') and may_fail():
            emit('allowed', error='hidden by no_log' if task.no_log else error_of(fields), **place)
        else:
            usage.note_item(fields)
            return result
        usage.note_item({'skipped': True})
        return as_success(result)
