import { resolve } from 'node:path';
import { UsageError } from '../../../core/errors/errors.ts';
import { shortList } from '../../../core/text/wording.ts';
import { smallTextAt } from '../../../core/user-files/mounted-files.ts';
import type { Provisioner } from '../plan.ts';
import { pathFrom } from '../project/config.ts';
import { sourceOf } from '../project/layout.ts';
import { freeze } from './freeze.ts';

type Variables = Provisioner['environment'];

/**
 * The values for the setting `environment`.
 *
 * @throws UsageError if the shell lacks one, because another deployment might be tested without it
 */
export function environmentOf(entries: readonly string[] = []): Variables {
  const config = process.env['ANSIBLE_CONFIG'];
  const pairs = entries.map((entry) => {
    const [name = '', value = process.env[name]] = entry.split(/=(.*)/s);
    if (value !== undefined) return [name, value];
    throw new UsageError(`environment: expected the variable ${name} in this shell, found none`, {
      hint: `Export it, or write ${name}=value.`,
    });
  });
  return {
    ...(config && { ANSIBLE_CONFIG: pathFrom(resolve(), config) }),
    ...Object.fromEntries(pairs),
  };
}

/** These change only the output or the login, or reach Ansible in another way. */
const WITHOUT_EFFECT =
  /COLOR|COW|CALLBACK|LOG_PATH|HOST_KEY|PRIVATE_KEY|_SSH_|PIPELINING|GALAXY|VAULT_PASSWORD_FILE/;

/** The names of Ansible's settings in this shell. */
export const settingsOfShell = (): readonly string[] =>
  Object.keys(process.env).filter((name) => /^ANSIBLE_/.test(name) && !WITHOUT_EFFECT.test(name));

export function environmentNotes(environment: Variables): readonly string[] {
  const left = settingsOfShell().filter((name) => !(name in environment));
  return left.length === 0
    ? []
    : [
        `Ansible does not get ${shortList(left)} of your shell, which \`environment\` does not name`,
      ];
}

/**
 * The inputs from the operator's shell: variables, and the virtual environment. The controller is built from a
 * requirements file instead of that environment. So only packages that the file does not list can change unnoticed.
 */
export function takenFromShell(provisioner: Provisioner): ReadonlyMap<string, string> {
  const variables = Object.entries(provisioner.environment)
    .filter(([name]) => !provisioner.fixedVariables?.includes(name))
    .map(([name, value]) => [`$${name}`, value] as const);
  const unnamed = unnamedPackages(provisioner).join('\n');
  return new Map([
    ...variables,
    ...(unnamed ? [['the virtual environment', unnamed] as const] : []),
  ]);
}

function unnamedPackages(provisioner: Provisioner): readonly string[] {
  const { controller, root, workingFolder } = provisioner;
  if (controller && 'image' in controller) return [];
  const named = controller?.virtualEnv && resolve(root, workingFolder, controller.virtualEnv);
  const frozen = [named, process.env['VIRTUAL_ENV']]
    .flatMap((folder) => (folder ? freeze(folder) : []))
    .find(({ python }) => python !== undefined);
  const text = controller && smallTextAt(sourceOf(provisioner, controller.requirements));
  const lines = (text ?? '').split('\n').map((line) => line.trim());
  return frozen?.requirements.filter((one) => !lines.includes(one)) ?? [];
}
