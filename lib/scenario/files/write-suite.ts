import { relative, sep } from 'node:path';
import type { Assertion } from '../../history/format/assertion.ts';
import type { Selection, Target } from '../../model/scenario/target.ts';
import { type AssertionEntry, assertionOf, isDuration, suiteWordFor } from './syntax/assertion.ts';
import {
  AFTER_RECOVERY,
  delayOf,
  type ScenarioDocument,
  type ScheduleEntry,
  WITH_PREVIOUS,
  type WrittenDocument,
} from './syntax/document.ts';
import type { Named } from './syntax/named.ts';
import { toCamelCase } from './syntax/named.ts';
import { targetOf } from './syntax/target.ts';
import { waiverOf } from './syntax/waiver.ts';

/** A document as parsed and as written. Comparing the two identifies durations and folders. */
export interface BothForms {
  readonly document: ScenarioDocument;
  readonly written: WrittenDocument;
}

/** Generates the TypeScript source of a scenario, for use with `--suites`. */
export function suiteOf({ document, written }: BothForms): string {
  const words = new Set(['chaos']);
  const use: UseImport = (word) => {
    words.add(word);
    return word;
  };
  const { name, title, topology, workloads, setup = [], schedule, expect, timing } = document;
  const steps = setup.map(
    ({ step, target }, index) =>
      `{ step: ${call(step, written.setup?.[index]?.step, use)}, target: ${targetCode(targetOf(target), use)} }`,
  );
  const injections = schedule.map((injection, index) =>
    faultCode(injection, written.schedule[index], use),
  );
  const fields = [
    `title: ${text(title)},`,
    `topology: ${call(topology, written.topology, use)},`,
    `workloads: ${list(workloads.map((one, index) => call(one, written.workloads[index], use)))},`,
    ...(steps.length === 0 ? [] : [`setup: ${list(steps)},`]),
    `schedule: ${list(injections)},`,
    `expect: ${list(expect.map((one) => assertionCode(one, use)))},`,
    ...(document.waivers
      ? [`waivers: ${list(document.waivers.map((one) => literal(waiverOf(one), one, use)))},`]
      : []),
    ...(document.mayStayUnhealthy
      ? [`mayStayUnhealthy: ${list(document.mayStayUnhealthy.map(text))},`]
      : []),
    ...(timing === undefined ? [] : [`timing: ${literal(timing, written.timing, use)},`]),
  ];
  const imports = [...words].toSorted((one, other) => one.localeCompare(other, 'en'));
  return [
    `import {\n${imports.map((word) => `  ${word},\n`).join('')}} from 'blackstart';`,
    '',
    `export const ${variableFor(name, words)} = chaos(${text(name)}, {`,
    ...fields.map((field) => `  ${field}`),
    '});',
    '',
  ].join('\n');
}

/** The variable name for a scenario. It avoids reserved words and imported names. */
function variableFor(name: string, words: ReadonlySet<string>): string {
  const parts = name.split('-').filter((part) => part !== '');
  const variable = toCamelCase(parts.join('-'));
  return parts.length === 1 || words.has(variable) ? `${variable}Scenario` : variable;
}

function faultCode(
  injection: ScheduleEntry,
  written: WrittenDocument['schedule'][number] | undefined,
  use: UseImport,
): string {
  const { at, withinMs, jitterMs, tick, event, until, repeat } = injection;
  const on = event?.on;
  const delayMs = delayOf(at);
  const further = {
    ...(delayMs === undefined || delayMs === 0 ? {} : { delayMs }),
    ...(withinMs === undefined ? {} : { withinMs }),
    ...(jitterMs === undefined ? {} : { jitterMs }),
    ...(tick && { tick }),
    ...(event && { event: { ...event, on: on && (() => targetCode(targetOf(on), use)) } }),
    ...(until && { until }),
    ...(repeat && { repeat }),
  };
  const options = Object.keys(further).length === 0 ? [] : [literal(further, written, use)];
  const faultAndTarget = [
    call(injection.step ?? injection.fault ?? '', written?.step ?? written?.fault, use),
    targetCode(targetOf(injection.target ?? 'all'), use),
    ...options,
  ];
  if (at === WITH_PREVIOUS) return `${use('withPrevious')}(${faultAndTarget.join(', ')})`;
  if (delayMs !== undefined) return `${use('afterPrevious')}(${faultAndTarget.join(', ')})`;
  return at === AFTER_RECOVERY
    ? `${use('afterRecovery')}(${faultAndTarget.join(', ')})`
    : `${use('at')}(${[literal(at, written?.at, use), ...faultAndTarget].join(', ')})`;
}

function targetCode({ selection, order, service, system }: Target, use: UseImport): string {
  const selected = selectionCode(selection, system, use);
  const ordered =
    order.order === 'rolling'
      ? `${use('rolling')}(${selected})`
      : order.order === 'staggered'
        ? `${use('staggered')}(${selected}, ${count(order.everyMs)})`
        : selected;
  return service === undefined ? ordered : `${use('service')}(${text(service)}, ${ordered})`;
}

function selectionCode(selection: Selection, system: string | undefined, use: UseImport): string {
  const of = system === undefined ? [] : [`{ of: ${text(system)} }`];
  const among = (word: string, ...given: readonly string[]) =>
    `${use(word)}(${[...given, ...of].join(', ')})`;
  const fixed = (code: string) =>
    system === undefined ? code : `{ ...${code}, system: ${text(system)} }`;
  switch (selection.select) {
    case 'role':
      return selection.role === 'any' ? among('one') : among('role', text(selection.role));
    case 'some':
      return among('some', count(selection.count));
    case 'machine':
      return fixed(`${use('machine')}(${selection.number})`);
    case 'named':
      return fixed(`${use('named')}(${selection.names.map(text).join(', ')})`);
    case 'event':
      return among('eventNode');
    default:
      return among(selection.select);
  }
}

function assertionCode(words: AssertionEntry, use: UseImport): string {
  const assertion = assertionOf(words);
  if (typeof assertion === 'string') throw new RangeError(assertion);
  const { blow: faultIndex, workload, system } = assertion;
  const wrappers = [
    ...(system === undefined ? [] : [[use('ofSystem'), text(system)]]),
    ...(workload === undefined ? [] : [[use('ofWorkload'), text(workload)]]),
    ...(faultIndex === undefined ? [] : [[use('ofFault'), String(faultIndex + 1)]]),
  ];
  return wrappers.reduce(
    (inner, [word, given]) => `${word}(${given}, ${inner})`,
    limitCode(assertion, use),
  );
}

function limitCode({ measure, atMost, rate }: Assertion, use: UseImport): string {
  if (rate !== undefined) {
    const limit = limitCode({ measure, atMost }, use);
    return `${use('violatedInAtMost')}('${rate.percent} %', ${limit}, { confidence: ${rate.confidence} })`;
  }
  const found = suiteWordFor(measure, atMost);
  if (found === undefined) return `{ measure: ${text(measure)}, atMost: ${count(atMost)} }`;
  const [root = ''] = found.word.split('.');
  use(root);
  if (found.given === undefined) return found.word;
  return `${found.word}(${isDuration(measure) ? durationCode(found.given, use) : count(found.given)})`;
}

/** Records that a name must be imported, and returns it. */
type UseImport = (word: string) => string;

/** A list up to this length is written on one line. */
const FITS = 80;

/** An array literal on one line, or with one item on each line. */
function list(items: readonly string[]): string {
  const line = `[${items.join(', ')}]`;
  if (line.length <= FITS) return line;
  return `[\n${items.map((item) => `    ${item},\n`).join('')}  ]`;
}

/** The code that calls a recipe with its options. `written` is the same in file syntax. */
function call(named: Named, written: unknown, use: UseImport): string {
  if (typeof named === 'string') return `${use(toCamelCase(named))}()`;
  const [[word, given] = ['', {}]] = Object.entries(named);
  const inFile = typeof written === 'object' && written !== null ? Object.values(written)[0] : {};
  return `${use(toCamelCase(word))}(${literal(given, inFile, use)})`;
}

/** A value as code. `written` is the same value in file syntax. A function returns its own code. */
function literal(value: unknown, written: unknown, use: UseImport): string {
  if (typeof value === 'function') return value();
  if (typeof value === 'number') {
    return typeof written === 'string' ? durationCode(value, use) : count(value);
  }
  if (typeof value === 'string') return textOrFolder(value, written, use);
  const of = (key: string | number): unknown => (written as Readonly<Record<string, unknown>>)[key];
  if (Array.isArray(value)) {
    return `[${value.map((item, index) => literal(item, of(index), use)).join(', ')}]`;
  }
  if (typeof value !== 'object' || value === null) return String(value);
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
  const fields = entries.map(([key, inner]) => `${keyOf(key)}: ${literal(inner, of(key), use)}`);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

/** A duration as code, with its unit. */
const durationCode = (ms: number, use: UseImport): string =>
  ms % 1_000 === 0 || (ms > 1_000 && ms % 100 === 0)
    ? `${use('seconds')}(${count(ms / 1_000)})`
    : `${use('milliseconds')}(${count(ms)})`;

/** A number as code, with thousands separators. */
const count = (value: number): string =>
  Number.isSafeInteger(value) ? String(value).replaceAll(/\B(?=(\d{3})+$)/g, '_') : String(value);

/** A string, in quotes. */
const text = (value: string): string =>
  `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;

const FIXTURES = 'blackstart:fixtures/';

function textOrFolder(value: string, written: unknown, use: UseImport): string {
  if (typeof written !== 'string' || written === value) return text(value);
  if (written.startsWith(FIXTURES)) {
    return `${use('fixtureFolder')}(${text(written.slice(FIXTURES.length))})`;
  }
  const fromHere = relative(process.cwd(), value);
  return text((fromHere.startsWith('..') ? value : fromHere).split(sep).join('/'));
}

const keyOf = (key: string): string => (/^[A-Za-z_$][\w$]*$/.test(key) ? key : text(key));
