"""Reports the variables that may be secret before a task can print them. variables.ts decides which ones are."""

import contextlib
import os
import re
from collections.abc import Mapping

from .common import MAGIC, around, emit, is_template, leaves

MAY_BE_SECRET = re.compile(r"pas|pw|secret|key|token|auth|salt|pin|cookie|credential", re.I)


def report(module):
    from ansible.errors import AnsibleError
    from ansible.parsing.vault import VaultLib

    examined, reported = {}, set()

    @around(module.VariableManager, "get_vars")
    def of_variables(get_vars, *args, **kwargs):
        scope = get_vars(*args, **kwargs)
        found = set() if examined else set(of_secret_files())
        of_host = examined.setdefault(scope.get("inventory_hostname"), {})
        for name, raw in scope.items():
            if of_host.get(name) is not raw:
                of_host[name] = raw
                # Ansible fails only if a task uses what it cannot decrypt.
                with contextlib.suppress(AnsibleError):
                    found.update([] if MAGIC.match(str(name)) else candidates(name, raw))
        if found - reported:
            emit("secrets", variables=sorted(found - reported), vaulted=[])
            reported.update(found)
        return scope

    @around(VaultLib, "decrypt_and_get_vault_id")
    def of_vault(decrypt, *args, **kwargs):
        result = decrypt(*args, **kwargs)
        if result[0] not in reported:
            reported.add(result[0])
            plain = result[0].decode(errors="replace")
            values = list(variables_in(plain).values()) if "\n" in plain else []
            emit("secrets", variables=[], vaulted=values or [plain])
        return result


def of_secret_files():
    """The long values of a file such as `-e @passwords.yml`, whatever their names."""
    from ansible import context

    for given in context.CLIARGS.get("extra_vars") or ():
        if re.match(r"@.*(password|secret)[^/]*$", given) and os.path.isfile(given[1:]):
            with open(given[1:], errors="replace") as file:
                pairs = variables_in(file.read()).items()
            yield from ((f"secrets.{path}", value) for path, value in pairs if re.fullmatch(r"[\w+/=-]{12,}", value))


def candidates(name, raw):
    return (pair for pair in leaves(str(name), raw) if MAY_BE_SECRET.search(pair[0]) and not is_template(pair[1]))


def variables_in(text):
    """By their paths. Empty unless the text is a file of variables."""
    from ansible.parsing.dataloader import DataLoader

    # It may be any text, and YAML has errors of many types.
    with contextlib.suppress(Exception):
        data = DataLoader().load(text)
        if isinstance(data, Mapping):
            return dict(pair for name, value in data.items() for pair in leaves(str(name), value))
    return {}
