import { stripVTControlCharacters } from 'node:util';
import { OF_ANSIBLE } from './journal.ts';
import { objectIn } from './relay.ts';

/** The paths that a log may have. Python reads this expression too. */
export const LOG_NAME =
  /[._-](log|err|out)([._-]\d[\d_-]{5,})?$|\/logs?\/(.*\/)?[^./]+(\.txt|\.json)?$/;

/** rsyslog's copies of the journal, and Podman's copy of a container's output. */
const COPY =
  /^\/var\/log\/(syslog|messages|secure|debug|(auth|cron|daemon|kern|user)(\.log)?)$|\/ctr\.log$/;

/** Data has such names too: 000003.log of RocksDB, the segments of Kafka, and their like. */
const SEGMENT = /\/0\d+\.log$/;

export interface LogName {
  /** The path that the writing process sees. */
  readonly name: string;
  readonly isStderr: boolean;
}

/**
 * Whether a file that a service writes is a log, and no data. A log is text. Outside a folder of logs, it must also have
 * times of day. Undefined if its first bytes do not show that yet.
 */
export function isLog({ name, isStderr }: LogName, head: Buffer): boolean | undefined {
  if (COPY.test(name) || SEGMENT.test(name) || !(isStderr || LOG_NAME.test(name))) return false;
  if (isStderr) return true;
  // A power cut or `copytruncate` may leave zeros in a log.
  const text = head.toString('latin1').replace(/^\0+|(?<=\n)\0+/g, '');
  const isBinary = [...text].some((one) => one < '\t');
  // Those of Redis's protocol, and the index of binary logs.
  if (isBinary || /^(\*\d+|#TS:\d+)\r\n|^\S+\.\d{6}\n/.test(text)) return false;
  if (text === '') return undefined;
  return /\/logs?\//.test(name) || /\d:\d\d:\d\d/.test(text) || undefined;
}

/** The id of the container whose output Docker keeps in this file. */
export const outputOf = (name: string): string | undefined =>
  /\/([\da-f]{64})-json\.log$/.exec(name)?.[1];

const LONGEST_LINE = 4_000;

/** The lines of a log as a report shows them. */
export const linesOf = (
  name: string,
  text: string,
  mask: (text: string) => string,
): readonly string[] =>
  text
    .replaceAll('\0', '')
    .split('\n')
    .map((line) => (outputOf(name) === undefined ? line : String(objectIn(line)?.['log'] ?? '')))
    .filter((line) => line.trim() !== '' && !OF_ANSIBLE.test(line))
    .map((line) => mask(stripVTControlCharacters(line)).trimEnd().slice(0, LONGEST_LINE));
