import { HarnessError, receivedError, UsageError } from '../../../core/errors/errors.ts';
import { describeError } from '../../../core/text/describe-error.ts';
import { maskerOf } from '../../../core/text/masker.ts';
import { withoutSecrets } from '../../../core/text/secrets.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import { ProjectRejectedError } from '../../../model/deployment/project.ts';
import { controllerRemedy, PAGE } from '../controller/requirements.ts';
import { MAX_HOSTS } from './inventory.ts';
import { type MaybeSecret, secretsAmong } from './variables.ts';

/** Why ask.py has no answer. */
export interface Refused extends MaybeSecret {
  readonly kind:
    | 'invalid'
    | 'arguments'
    | 'empty'
    | 'groups'
    | 'limit'
    | 'plays'
    | 'size'
    | 'command';
  readonly text: string;
}

export const FEWER_HOSTS = 'Name the groups to test in `groups` (for init: --set groups=NAME).';

export function refusalError(
  { kind, text, ...values }: Refused,
  vaultFiles: readonly string[],
): UsageError {
  const said = shortLine(maskerOf(secretsAmong(values))(text).replaceAll(/\s+/g, ' '), 600);
  switch (kind) {
    case 'size':
      return new UsageError(`expected an inventory of at most ${MAX_HOSTS} hosts, found ${text}`, {
        hint: `${FEWER_HOSTS} If some are containers on the others, see docs/reference/ansible-machines.md#containers-in-a-machine.`,
      });
    case 'groups':
      return new UsageError(
        `groups: expected a group or a host of the inventory, found '${text}'`,
        {
          hint: '`ansible-inventory --graph` lists them.',
        },
      );
    case 'limit':
      return new UsageError(`expected a limit that matches a host or a group, found '${text}'`, {
        hint: '`ansible-inventory --graph` lists them.',
      });
    case 'plays':
      return new UsageError(`expected a play that matches a host, found only plays for '${said}'`, {
        hint: 'Compare `hosts` of the plays with `ansible-inventory --graph`, and with `limit`.',
      });
    case 'empty':
      return new UsageError('expected an inventory with a host besides localhost, found none', {
        hint: 'Name the inventory with -i or `inventory`, or by a relative path in ansible.cfg.',
      });
    case 'arguments':
      return new UsageError(`expected arguments of ansible-playbook: ${said}`, {
        hint: 'Write each word as an entry of the list: [--skip-tags, sysctl].',
      });
    case 'command':
      return new UsageError(`expected Ansible to start and report its inventory, but ${said}`, {
        hint: `A command first runs without a network, with only \`folders\`, \`environment\` and the programs of \`controller\`. Add what it misses (for init: --set folders=/etc/site), or name the inventory with -i. See ${PAGE}.`,
      });
    case 'invalid':
      // The gate must not blame a change for a password that this host lacks.
      return /vault secrets|undecryptable|Decryption failed|vault password/i.test(text)
        ? new UsageError(`expected a password that opens the vault: ${said}`, {
            hint:
              vaultFiles.length > 0
                ? `Check the password in ${vaultFiles.join(', ')}.`
                : 'Name its file in `vaultPasswordFile`, or in ANSIBLE_VAULT_PASSWORD_FILE.',
          })
        : new ProjectRejectedError(`Ansible rejects the project: ${said}`, {
            hint: controllerRemedy(text) ?? hintFor(text),
          });
  }
}

function hintFor(text: string): string {
  if (/inventory has invalid structure.*list/i.test(text))
    return 'That file is a list, as a playbook is. Check that the playbook and the inventory are not swapped.';
  if (/not a valid attribute for a Play/.test(text))
    return 'A playbook is a list of plays, each with `hosts`. Tasks belong below `tasks`.';
  if (/not (be )?found|couldn't resolve|could not find|unable to retrieve/i.test(text))
    return `Ansible has only a copy of the project. Install roles and collections into it, such as with \`ansible-galaxy role install -r requirements.yml -p roles\`, or add their place to \`folders\`; see docs/reference/ansible.md#files. If they need another version of Ansible, set \`controller\`.`;
  return 'Fix that file. Ansible reads it without a network, and has only the variables in `environment` and the files in `folders`.';
}

/** An error of the process that asks Ansible, as plain data. */
export type ErrorReply = Parameters<typeof receivedError>[0];

const REJECTED = 'PROJECT_REJECTED';

export const replyOfError = (error: unknown): ErrorReply => ({
  ...describeError(error),
  ...(error instanceof ProjectRejectedError && { code: REJECTED }),
});

export const errorOfReply = (reply: ErrorReply): HarnessError =>
  reply.code === REJECTED
    ? new ProjectRejectedError(reply.message, { hint: reply.hint })
    : receivedError(reply);

/** What trial.py reports of an Ansible in which the hook does not work. */
export interface Unsupported {
  /** That of ansible-core. Empty if Ansible does not start even without the hook. */
  readonly version: string;
  /** The first effect of the hook that the trial did not show, such as `report a task`. */
  readonly missing: string;
  /** Ansible's last error. Empty if it printed none. */
  readonly error: string;
}

/**
 * The error for an unsupported Ansible. It is no UsageError, because it can happen with a valid project and a harmless
 * change.
 */
export function unsupportedError({ version, missing, error }: Unsupported): HarnessError {
  const cause = error && ` (${shortLine(withoutSecrets(error).text, 300)})`;
  if (version === '') {
    return new HarnessError(
      'INVENTORY',
      `expected \`ansible-playbook --version\` to name a version of ansible-core, but it does not${cause}`,
      {
        hint: `Check that Ansible starts with the Python and the libraries of \`controller\` (${PAGE}).`,
      },
    );
  }
  return new HarnessError(
    'INVENTORY',
    `Blackstart does not work with ansible-core ${version}: in a trial playbook, its hook could not ${missing}${cause}`,
    {
      hint: `Use ansible-core 2.15 to 2.21: put \`ansible-core>=2.15,<2.22\` into the requirements of \`controller\` in place of the pinned version, or choose another image. Without \`controller\`, the built-in Ansible runs (docs/reference/ansible.md#versions).`,
    },
  );
}
