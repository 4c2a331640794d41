import { parseDocument } from 'yaml';
import { z } from 'zod';
import { runProgramSync } from '../../../core/run-program.ts';
import type { ComposeSource, Definition } from './plan.ts';
import { composeCommand, composeInput, composeSurroundings, messagesIn } from './program.ts';

interface Outcome {
  /** Compose's message, if it has rejected the project. It may contain secrets. */
  readonly failure: string | undefined;
  /** The variables without a value that Compose has warned of, sorted. */
  readonly unset: readonly string[];
}

export interface Printed extends Outcome {
  /** Undefined after a failure. */
  readonly document: Definition | undefined;
}

type Variables = Readonly<Record<string, string>>;

export interface PrintOptions {
  /** Top-level `x-` fields, which Compose interpolates and prints with the project. */
  readonly extensions?: Definition;
  readonly variables?: Variables;
}

/**
 * The resolved project, in a form that Compose can read again. It comes from Compose's JSON. Its YAML
 * loses the indentation of some texts, and does not quote a text such as `12e45678`.
 */
export function printProject(
  source: ComposeSource,
  { extensions = {}, variables = {} }: PrintOptions = {},
): Printed {
  const print = (keys: SshKeys): Printed => {
    const resets = [...keys.keys()].map(
      (name) => `${composeInput(name)}: { build: { ssh: !reset [] } }`,
    );
    const override = [
      ...Object.entries(extensions).map(([key, value]) => `${key}: ${composeInput(value)}`),
      ...(resets.length === 0 ? [] : [`services: { ${resets.join(', ')} }`]),
    ].join('\n');
    const { text, failure, unset } = composeConfig(source, ['--format', 'json'], {
      override,
      variables,
    });
    return {
      failure,
      unset,
      document: failure === undefined ? repaired(JSON.parse(text), keys) : undefined,
    };
  };
  const printed = print(new Map());
  // Compose cannot print a key file of `build.ssh` as JSON at all.
  return printed.failure?.includes('SSHKey') === true
    ? print(sshKeysIn(composeConfig(source, [], { variables }).text))
    : printed;
}

const sshSchema = z.object({
  services: z.record(
    z.string(),
    z.object({ build: z.object({ ssh: z.array(z.string()).optional() }).optional() }),
  ),
});

/** Compose prints them as `id: path`, in random order, and reads them as `id=path`. */
function sshKeysIn(yaml: string): SshKeys {
  const { data } = sshSchema.safeParse(parseDocument(yaml, { schema: 'failsafe' }).toJS());
  return new Map(
    Object.entries(data?.services ?? {}).flatMap(([name, { build }]) =>
      build?.ssh === undefined
        ? []
        : [[name, build.ssh.map((key) => key.replace(': ', '=')).toSorted()] as const],
    ),
  );
}

const RESOLVES_WITHIN_MS = 30_000;
const MAX_OUTPUT_BYTES = 16 * 2 ** 20;

/** Runs `docker compose config`. `override` is the text of one more Compose file. */
export function composeConfig(
  source: ComposeSource,
  options: readonly string[],
  { override = '', variables }: { readonly override?: string; readonly variables?: Variables } = {},
): Outcome & { readonly text: string } {
  const [program, ...words] = [
    ...composeCommand(source),
    ...[...source.files, ...(override === '' ? [] : ['-'])].flatMap((file) => ['-f', file]),
    ...source.profiles.flatMap((profile) => ['--profile', profile]),
    'config',
    ...options,
  ];
  const { cwd, env } = composeSurroundings(source);
  const { exitCode, stdout, stderr, originalMessage } = runProgramSync(program, words, {
    cwd,
    env: { ...env, ...variables },
    input: override,
    stripFinalNewline: false,
    timeout: RESOLVES_WITHIN_MS,
    maxBuffer: MAX_OUTPUT_BYTES,
  });
  const messages = messagesIn(stderr ?? '');
  const unset = messages.flatMap((line) => /"(\w+)" variable is not set/.exec(line)?.[1] ?? []);
  const why = originalMessage || messages.filter((line) => !/is obsolete/.test(line)).join('; ');
  return {
    text: stdout ?? '',
    failure: exitCode === 0 ? undefined : why,
    unset: [...new Set(unset)].toSorted(),
  };
}

/** The entries of `build.ssh`, by service. */
type SshKeys = ReadonlyMap<string, readonly string[]>;

/** Corrects the values that Compose prints as JSON in a form that it does not read. */
const repaired = (document: Definition, keys: SshKeys): Definition => ({
  ...document,
  // The labels of `label_file` are already in `labels`. Only some versions still print the key.
  services: mapValues(document['services'], (service, name) => {
    const { label_file: _, ...settings }: Definition = Object(service);
    const ssh = keys.get(name);
    return mapValues(
      ssh === undefined ? settings : { ...settings, build: { ...Object(settings['build']), ssh } },
      repairedSetting,
    );
  }),
});

function repairedSetting(value: unknown, key: string): unknown {
  switch (key) {
    case 'build':
      return mapValues(value, repairedSetting);
    // A limit of 0 is left out.
    case 'ulimits':
      return mapValues(value, (limit) =>
        typeof limit === 'object' ? { soft: 0, hard: 0, ...limit } : limit,
      );
    // Compose 2 prints these as text, and reads a negative one only as a number.
    case 'mem_limit':
    case 'mem_swappiness':
    case 'memswap_limit':
      return Number(value) < 0 ? Number(value) : value;
    // The keys of a device are capitalised.
    case 'blkio_config':
      return mapValues(value, (one) => (Array.isArray(one) ? one.map(withLowerCaseKeys) : one));
    default:
      return value;
  }
}

const mapValues = (map: unknown, change: (value: unknown, key: string) => unknown): Definition =>
  Object.fromEntries(Object.entries(map ?? {}).map(([key, value]) => [key, change(value, key)]));

const withLowerCaseKeys = (map: Definition): Definition =>
  Object.fromEntries(Object.entries(map).map(([key, value]) => [key.toLowerCase(), value]));
