import { posix } from 'node:path';
import { parseDocument } from 'yaml';
import { z } from 'zod';
import { LoginRefused, type RunFiles } from '../members.ts';
import type { CloudSettings } from './login.ts';

/** By the name of the cloud. An openrc file has one, without a name. */
export type Clouds = ReadonlyMap<string | undefined, CloudSettings>;

/**
 * Reads a clouds.yaml with the secure.yaml beside it, or an openrc file. No message quotes them.
 *
 * @throws LoginRefused if the file is missing, which a job of the project may still change
 */
export async function readLoginFile(path: string, files: RunFiles | undefined): Promise<Clouds> {
  const [text] = (await files?.read(path)) ?? [];
  if (text === undefined) {
    throw new LoginRefused(
      `${path} is neither in the project nor on a node, and provisioning has not written it`,
    );
  }
  const clouds = cloudsIn(text);
  if (clouds.size === 0) return new Map([[undefined, openrcSettings(text)]]);
  const [secure = ''] = (await files?.read(posix.join(path, '../secure.yaml'))) ?? [];
  const secrets = cloudsIn(secure);
  return new Map([...clouds].map(([name, own]) => [name, { ...own, ...secrets.get(name) }]));
}

const cloudsSchema = z.object({
  clouds: z.record(z.string(), z.looseObject({ auth: z.looseObject({}).default({}) })),
});

function cloudsIn(text: string): Clouds {
  // With this schema, a password of digits stays a text.
  const document = parseDocument(text, { schema: 'failsafe', merge: true, uniqueKeys: false });
  if (document.errors.length > 0) return new Map();
  const { clouds = {} } = cloudsSchema.safeParse(document.toJS()).data ?? {};
  return new Map(
    Object.entries(clouds).map(([name, cloud]) => [
      name,
      settingsOf(Object.entries({ ...cloud, ...cloud.auth })),
    ]),
  );
}

/** As in openstacksdk, `domain-name` is `domain_name`. */
const settingsOf = (entries: readonly (readonly [string, unknown])[]): CloudSettings =>
  Object.fromEntries(
    entries
      .filter(([, value]) => typeof value === 'string' && value !== '')
      .map(([key, value]) => [key.replaceAll('-', '_'), value]),
  );

const ASSIGNMENT =
  /^[ \t]*(?:export[ \t]+)?(\w+)=((?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\;])*)/gm;

/** The file is not executed. A value that needs a command, a prompt or the user's shell is left out. */
function openrcSettings(text: string): CloudSettings {
  const variables = new Map<string, string | undefined>();
  for (const [, name = '', word = ''] of text.matchAll(ASSIGNMENT))
    variables.set(name, expand(word, variables));
  return settingsOf(
    [...variables]
      .filter(([name]) => name.startsWith('OS_'))
      .map(([name, value]) => [name.slice('OS_'.length).toLowerCase(), value]),
  );
}

const EXPANSION = String.raw`\$(?<plain>\w+)|\$\{(?<braced>\w+)(?::?-(?<usual>[^}$]*))?\}|\$[({]|\x60`;
const IN_WORD = new RegExp(
  String.raw`'(?<literal>[^']*)'|"(?<quoted>(?:\\.|[^"\\])*)"|\\(?<escaped>.)|${EXPANSION}`,
  'g',
);
const IN_QUOTES = new RegExp(String.raw`\\(?<escaped>["$\\\x60])|${EXPANSION}`, 'g');

function expand(
  word: string,
  variables: ReadonlyMap<string, string | undefined>,
  parts: RegExp = IN_WORD,
): string | undefined {
  let isKnown = true;
  const value = word.replace(parts, (...match) => {
    const { literal, quoted, escaped, plain, braced, usual } = match.at(-1);
    const part: string | undefined =
      quoted === undefined
        ? (literal ?? escaped ?? variables.get(plain ?? braced) ?? usual)
        : expand(quoted, variables, IN_QUOTES);
    isKnown &&= part !== undefined;
    return part ?? '';
  });
  return isKnown ? value : undefined;
}
