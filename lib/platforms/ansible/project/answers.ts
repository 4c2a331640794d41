import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { extname, join } from 'node:path';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import { runProgramSync } from '../../../core/run-program.ts';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import type { Outline } from '../changes/outline.ts';
import { linksOf, programFiles } from '../controller/contents.ts';
import type { Provisioner } from '../plan.ts';
import type { Question } from './container.ts';
import { copyDigest } from './copy.ts';
import type { Inventory } from './inventory.ts';
import { type ErrorReply, errorOfReply } from './refusal.ts';
import { vaultFiles } from './vault.ts';

/**
 * Ansible's answers. They have the values of the vault, so each is encrypted with a key that is made from its inputs.
 * The vault password is one of those.
 */
export const answersFolder = (): string =>
  join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'blackstart', 'inventories');

const KEPT_ANSWERS = 50;

/** Caches Ansible's rejections, because each scenario of a file reads the project again. */
const refusals = new Map<string, ErrorReply>();

/**
 * Asks Ansible, unless it has answered for the same inputs.
 *
 * @throws UsageError if it rejects the project
 */
export const inventoryOf = (provisioner: Provisioner, wanted?: string): Inventory =>
  answerTo({ provisioner, wanted });

/**
 * Like `inventoryOf`, for the plays, tasks and variables in the changed files of several versions. The versions are
 * read in parallel.
 */
export function outlinesOf(questions: readonly Required<Omit<Question, 'wanted'>>[]): Outline[] {
  const asked = questions.filter(({ changed }) => changed.length > 0);
  const answers = answersTo<{ outline: Outline }>(asked);
  return questions.map((one) => answers[asked.indexOf(one)]?.outline ?? {});
}

const answerTo = <Answer extends object>(question: Question): Answer =>
  answersTo<Answer>([question])[0] as Answer;

function answersTo<Answer extends object>(questions: readonly Question[]): readonly Answer[] {
  const all = questions.map((question) => {
    const key = keyOf(question);
    const path = join(answersFolder(), `${createHash('sha256').update(key).digest('hex')}.enc`);
    const known: Answer | ErrorReply | undefined = existsSync(path)
      ? JSON.parse(decrypted(readFileSync(path), key))
      : refusals.get(path);
    return { question, key, path, known };
  });
  const open = all.flatMap(({ question, known }) => (known === undefined ? question : []));
  const replies = open.length === 0 ? [] : ask<Answer>('inventory', open);
  return all.map(({ question, key, path, known }) => {
    const reply = known ?? (replies[open.indexOf(question)] as Answer | ErrorReply);
    if ('code' in reply) {
      const error = errorOfReply(reply);
      if (error instanceof UsageError) refusals.set(path, reply);
      throw error;
    }
    if (known === undefined) keep(path, encrypted(JSON.stringify(reply), key));
    return reply;
  });
}

function keyOf({ provisioner, wanted, changed }: Question): Buffer {
  const { workingFolder, playbooks, commands, inventories, limit, environment } = provisioner;
  const texts = [join(IMAGES_FOLDER, 'ansible', 'Dockerfile'), ...vaultFiles(provisioner)].map(
    (path) => readFileSync(path, 'latin1'),
  );
  const all = [
    [texts, programFiles(), provisioner.groups, provisioner.controller, imageId(provisioner)],
    [workingFolder, playbooks, commands, inventories, limit, provisioner.arguments, environment],
    // The links are an input too: a command that does not find an absolute path still gives an answer, but another one.
    [copyDigest(provisioner), commands.length > 0 && linksOf(provisioner), wanted, changed],
  ];
  return createHash('sha256').update(JSON.stringify(all)).digest();
}

const CIPHER = 'aes-256-ctr';
const NONCE_BYTES = 16;

function encrypted(text: string, key: Buffer): Buffer {
  const nonce = randomBytes(NONCE_BYTES);
  return Buffer.concat([nonce, createCipheriv(CIPHER, key, nonce).update(text)]);
}

const decrypted = (bytes: Buffer, key: Buffer): string =>
  createDecipheriv(CIPHER, key, bytes.subarray(0, NONCE_BYTES))
    .update(bytes.subarray(NONCE_BYTES))
    .toString();

const imageIds = new Map<string, { readonly id: string }>();

/** The tag of an execution environment may have moved. */
function imageId(provisioner: Provisioner): string | undefined {
  const { controller } = provisioner;
  if (controller === undefined || !('image' in controller)) return undefined;
  const known = imageIds.get(controller.image);
  if (known !== undefined) return known.id;
  const [reply] = ask<{ id: string }>('image', [{ provisioner }]);
  if ('code' in reply) throw errorOfReply(reply);
  imageIds.set(controller.image, reply);
  return reply.id;
}

/** A topology is built synchronously, and Docker's client is not. The child limits its own waits. */
function ask<Reply>(
  what: 'inventory' | 'image',
  questions: readonly Question[],
): readonly [Reply | ErrorReply, ...(Reply | ErrorReply)[]] {
  const main = join(import.meta.dirname, `ask-main${extname(import.meta.filename)}`);
  const { exitCode, signal, stdout } = runProgramSync(process.execPath, [main, what], {
    input: JSON.stringify(questions),
    stderr: 'inherit',
    maxBuffer: 2 ** 28,
  });
  if (exitCode === 0) return JSON.parse(stdout);
  throw new HarnessError(
    'INVENTORY',
    `the process that asks Ansible for the inventory ended with ${signal ?? `code ${exitCode}`}`,
    { hint: '`blackstart doctor` checks Docker.' },
  );
}

function keep(path: string, answer: Buffer): void {
  const folder = answersFolder();
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const draft = `${path}.${process.pid}`;
  writeFileSync(draft, answer, { mode: 0o600, flush: true });
  renameSync(draft, path);
  const timeOf = (one: string) => statSync(one, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const newestFirst = readdirSync(folder)
    .map((name) => join(folder, name))
    .toSorted((one, other) => timeOf(other) - timeOf(one));
  // Remove the unencrypted answers of earlier releases.
  const plain = newestFirst.filter((one) => one.endsWith('.json'));
  for (const old of [...plain, ...newestFirst.slice(KEPT_ANSWERS)]) rmSync(old, { force: true });
}
