import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import type { Pack } from 'tar-stream';
import type { Provisioner } from '../plan.ts';

type Vault = Pick<Provisioner, 'vaultPasswordFile' | 'vaultIdentities'>;

/** The files of this host with the vault passwords that Ansible gets. */
export const vaultFiles = ({ vaultPasswordFile, vaultIdentities }: Vault): readonly string[] => [
  ...new Set([vaultPasswordFile ?? [], vaultIdentities.map(({ file }) => file)].flat()),
];

/** Adds them to an archive, below a folder. Ansible runs an executable one. */
export function addVaultFiles(archive: Pack, vault: Vault, folder: string): void {
  for (const file of vaultFiles(vault)) {
    const mode = statSync(file).mode & 0o700;
    archive.entry({ name: copyOf(file, vault, folder), mode }, readFileSync(file));
  }
}

/** The environment that leads Ansible to these copies. */
export function vaultVariables(vault: Vault, folder: string): Readonly<Record<string, string>> {
  const { vaultPasswordFile: single, vaultIdentities } = vault;
  const list = vaultIdentities.map(({ prefix, file }) => prefix + copyOf(file, vault, folder));
  return {
    ...(single && { ANSIBLE_VAULT_PASSWORD_FILE: copyOf(single, vault, folder) }),
    ...(list.length > 0 && { ANSIBLE_VAULT_IDENTITY_LIST: list.join() }),
  };
}

/** It keeps its name, because Ansible passes the label to a script named `*-client`. */
const copyOf = (file: string, vault: Vault, folder: string): string =>
  `${folder}/vault-${vaultFiles(vault).indexOf(file)}/${basename(file)}`;
