import { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import { withoutSecrets } from '../../../core/text/secrets.ts';
import { exec, TIMED_OUT } from '../../docker/api/exec.ts';
import { helperRun } from '../../docker/api/labels.ts';
import type { Outline } from '../changes/outline.ts';
import {
  addContents,
  containerOptions,
  inProject,
  OWN,
  PROJECT,
  playbookArguments,
  program,
} from '../controller/contents.ts';
import { PAGE } from '../controller/requirements.ts';
import type { Provisioner } from '../plan.ts';
import { type Inventory, MAX_HOSTS } from './inventory.ts';
import { type Refused, refusalError, type Unsupported, unsupportedError } from './refusal.ts';
import { vaultFiles } from './vault.ts';

export interface Question {
  readonly provisioner: Provisioner;
  /** Asks for only this variable, also in the plays whose hosts are known only when they run. */
  readonly wanted?: string | undefined;
  /** Asks for the outline of these files instead. They are relative to the working folder. */
  readonly changed?: readonly string[];
}

type Answer =
  | { inventory: Inventory }
  | { outline: Outline }
  | { refusal: Refused }
  | { unsupported: Unsupported };

const LIMIT_SECONDS = 600;
const LIFE_SECONDS = LIMIT_SECONDS + 60;
const LACKS_PROGRAMS = 69;

const ASK = `for one in bash python3 ssh ssh-keygen getent sed tail timeout; do command -v $one > /dev/null || lacks="$lacks $one"; done
[ -z "$lacks" ] || { echo $lacks; exit ${LACKS_PROGRAMS}; }
${program('container')} for_reading && ANSIBLE_CACHE_PLUGIN=memory timeout -k 5 ${LIMIT_SECONDS} ${program('ask')}`;

/**
 * Runs ask.py on a copy of a project. Commands, inventory scripts, plugins and lookups are the user's programs, so
 * the container has no network and no mounts. It removes itself, even if this process is killed.
 */
export async function askInContainer(
  docker: Docker,
  image: Docker.ImageInspectInfo,
  question: Question,
): Promise<Inventory | { outline: Outline }> {
  const { provisioner } = question;
  const container = await docker.createContainer({
    ...containerOptions(provisioner, image, LIFE_SECONDS),
    Labels: helperRun('inventory').labels,
    HostConfig: {
      NetworkMode: 'none',
      AutoRemove: true,
      CapDrop: ['ALL'],
      // In RHEL, not even root's own folders are writable without it.
      CapAdd: ['DAC_OVERRIDE'],
      SecurityOpt: ['no-new-privileges'],
      Memory: 2 ** 31,
      PidsLimit: 512,
    },
  });
  try {
    await container.start();
    const archive = pack();
    addContents(archive, provisioner, { image, question: forProgram(question) });
    archive.finalize();
    await container.putArchive(Readable.from(archive), { path: '/' });
    const { exitCode, output } = await exec(docker, container, ['sh', '-c', ASK], {
      withinMs: LIFE_SECONDS * 1_000,
    });
    if (exitCode !== 0) throw noAnswer(exitCode, output);
    const answer: Answer = JSON.parse(
      (await exec(docker, container, ['cat', `${OWN}/answer`])).output,
    );
    if ('inventory' in answer) return answer.inventory;
    if ('outline' in answer) return answer;
    if ('unsupported' in answer) throw unsupportedError(answer.unsupported);
    const { variables = [] } = answer.refusal;
    throw refusalError(
      { ...answer.refusal, variables: [...variables, ...Object.entries(provisioner.environment)] },
      vaultFiles(provisioner),
    );
  } finally {
    await container.remove({ force: true, v: true });
  }
}

function forProgram({ provisioner, wanted, changed }: Question): object {
  const { commands, inventories, limit, arguments: more } = provisioner;
  return {
    root: PROJECT,
    maxHosts: MAX_HOSTS,
    wanted,
    changed,
    stages: commands.map((one) => ['bash', '-c', one, 'bash', ...more]),
    playbooks: playbookArguments(provisioner),
    hasInventory: inventories.length > 0,
    arguments: [
      ...inventories.map((path) => `--inventory=${inProject(path)}`),
      ...(limit === undefined || commands.length > 0 ? [] : [`--limit=${limit}`]),
      ...more,
    ],
  };
}

function noAnswer(exitCode: number, output: string): HarnessError {
  if (exitCode === LACKS_PROGRAMS) {
    return new UsageError(`controller: expected an image with these programs: ${output.trim()}`, {
      hint: `Install them in the image (${PAGE}).`,
    });
  }
  const why =
    exitCode === TIMED_OUT
      ? `it did not end within ${LIMIT_SECONDS} s`
      : withoutSecrets(output.trim().split('\n').at(-1) || `exit code ${exitCode}`).text;
  return new HarnessError('INVENTORY', `Ansible could not read the project: ${why}`, {
    hint: 'Choose fewer hosts with `groups`, and check that no inventory script or lookup waits for a network.',
  });
}
