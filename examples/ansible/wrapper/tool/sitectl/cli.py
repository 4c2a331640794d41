"""Runs a playbook of this package, with the inventory and the variables in SITECTL_CONFIG."""

import argparse
import os
from pathlib import Path

PLAYBOOKS = {
    "bootstrap": "bootstrap.yml",
    "deploy": "site.yml",
    "reconfigure": "site.yml",
    "upgrade": "upgrade.yml",
    "recover": "recover.yml",
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("action", choices=PLAYBOOKS)
    options, for_ansible = parser.parse_known_args()
    config = Path(os.environ.get("SITECTL_CONFIG", "/etc/sitectl"))
    os.execlp(
        "ansible-playbook",
        "ansible-playbook",
        f"--inventory={config}/inventory",
        f"--extra-vars=@{config}/globals.yml",
        f"--extra-vars=@{config}/passwords.yml",
        f"--extra-vars=sitectl_action={options.action}",
        *for_ansible,
        Path(__file__).parent / "ansible" / PLAYBOOKS[options.action],
    )
