"""Reports a playbook's progress as JSON lines, and lets it continue after tasks that a container cannot do."""
import json
import os
import re

from ansible.executor.task_executor import TaskExecutor
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import connection_loader

FOLDER = '/run/blackstart'
SYSCTL_ERROR = re.compile(r'(?<!Failed to reload )sysctl: .*')
DENIED_KEY = re.compile(r'permission denied on key "([^"]+)"|setting key "([^"]+)".*: (?:Operation not permitted|Read-only)')
MISSING_KEY = re.compile(r'cannot stat /proc/sys/(\S+): No such file')
OF_MODULES = ('net/bridge/', 'net/ipv4/vs/')
ONE_COMMAND = re.compile(r'(?:\S*/)?([\w-]+)[^;&|`$\n]*')
NO_RIGHT = re.compile(r'Operation not permitted|Not superuser')
# Only the program ssh has the key of the run, and asks for the account.
SSH_LIBRARIES = ['libssh', 'ansible.netcommon.libssh', *(
    prefix + name for prefix in ('', 'ansible.builtin.', 'ansible.legacy.') for name in ('paramiko', 'paramiko_ssh'))]


def emit(kind, **fields):
    with open(f'{FOLDER}/events', 'ab', buffering=0) as events:
        events.write(json.dumps({'type': kind, **fields}).encode() + b'\n')


def error_of(result):
    items = [one for one in result.get('results') or [] if isinstance(one, dict) and one.get('failed')]
    if items:
        return error_of(items[0])
    texts = [str(result.get(key) or '').strip() for key in ('censored', 'msg', 'reason', 'stderr', 'module_stderr')]
    return '\n'.join(dict.fromkeys(filter(None, texts))) or str(result.get('stdout') or 'failed')


def host_key(error, settings):
    """The key in an error of sysctl, if only the host or a kernel module has it. A misspelt key exists nowhere."""
    if denied := DENIED_KEY.search(error):
        return denied[1] or denied[2]
    missing = MISSING_KEY.search(error)
    if missing and (missing[1] in settings['hostSysctls'] or missing[1].startswith(OF_MODULES)):
        return missing[1].replace('/', '.')
    return None


def impossible_part(task, result, settings):
    """What a container cannot do, if that is all that went wrong. A script could have done more after it."""
    program = task.action.split('.')[-1]
    if program in ('command', 'shell'):
        words = result.get('cmd') or ''
        command = ONE_COMMAND.fullmatch((words if isinstance(words, str) else ' '.join(words)).strip())
        program = command and command[1]
    if program == 'sysctl':
        keys = [host_key(error, settings) for error in SYSCTL_ERROR.findall(error_of(result))]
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


def tolerate(settings):
    """A callback cannot change a result. The image has one version of Ansible, so its executor is wrapped."""
    execute = TaskExecutor._execute

    def tolerant(self, templar, variables):
        result = execute(self, templar, variables)
        task = self._task
        what = impossible_part(task, result, settings)
        place = {'task': task.get_name(), 'host': self._host.name}
        if what:
            emit('impossible', what=what, **place)
        elif result.get('failed') and {task.name, task.get_name()} & set(settings['mayFail']):
            emit('allowed', error='hidden by no_log' if task.no_log else error_of(result), **place)
        else:
            return result
        result.pop('exception', None)
        result.pop('failed_when_result', None)
        return {**result, 'failed': False, **({'rc': 0} if 'rc' in result else {})}

    TaskExecutor._execute = tolerant


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = 'notification'
    CALLBACK_NAME = 'blackstart'
    CALLBACK_NEEDS_ENABLED = not os.path.exists(f'{FOLDER}/settings.json')

    def __init__(self):
        super().__init__()
        self.last_failures = {}
        connection_loader.aliases.update(dict.fromkeys(SSH_LIBRARIES, 'ssh'))
        with open(f'{FOLDER}/settings.json', encoding='utf-8') as settings:
            tolerate(json.load(settings))

    def v2_playbook_on_task_start(self, task, is_conditional):
        emit('task', task=task.get_name())

    def v2_playbook_on_handler_task_start(self, task):
        emit('task', task=task.get_name())

    def v2_runner_on_failed(self, result, ignore_errors=False):
        if not ignore_errors:
            self.last_failures.pop(result.host.name, None)
            self.last_failures[result.host.name] = {'task': result.task_name, 'error': error_of(result.result)}

    def v2_runner_on_unreachable(self, result):
        self.v2_runner_on_failed(result)

    def v2_playbook_on_stats(self, stats):
        """Only now is it known which failures were rescued."""
        for host, failure in self.last_failures.items():
            if stats.failures.get(host) or stats.dark.get(host):
                emit('failed', host=host, **failure)
        emit('recap', hosts=list(stats.processed), changed=list(stats.changed))
