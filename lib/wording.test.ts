import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseAst } from 'vitest/node';
import { packageFolder } from './core/package-folder.ts';

/**
 * Public names of released versions, each with the word that has replaced it. Old names that are
 * also ordinary words, such as `look` and `claim`, are not listed.
 */
const RETIRED: readonly (readonly [pattern: string, instead: string])[] = [
  ['blows?', 'fault'],
  ['cure[sd]?', 'heal, fix or remedy'],
  ['expectations?', 'assertion'],
  ['foretold', 'predicted'],
  ['doubts', 'inconclusive reasons'],
  ['lanes?', 'client'],
  ['vocabular(?:y|ies)', 'data model'],
  ['vantages?', 'observer'],
  ['scatter', 'noise'],
];

/** Options and stored fields keep their old words. They are in code spans, or joined to others. */
function retiredIn(text: string): readonly string[] {
  const prose = text.replaceAll(/`[^`\n]*`/g, '`').replaceAll(/\s+/g, ' ');
  return RETIRED.flatMap(([pattern, instead]) => {
    const word = new RegExp(`(?<![\\w/.="'-])(?:${pattern})(?![\\w/="]|[.-]\\w)`, 'gi');
    return [...prose.matchAll(word)].map(
      ({ 0: found, index }) =>
        `"${prose.slice(Math.max(0, index - 30), index + found.length + 20)}": write ${instead}`,
    );
  });
}

/** The name of a random stream. Another name would change what a seed chooses. */
const STORED = /^blow x x$/;

const TOKENS =
  /\/\*.*?\*\/|(?<=^|\s)\/\/[^\n]*|'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|`(?:[^`\\]|\\.)*`/gms;

/** The comments of a source file, and its strings of several words. */
function proseOf(source: string): string {
  return (source.match(TOKENS) ?? [])
    .map((token) =>
      token.startsWith('/')
        ? token.replaceAll(/^\s*(?:\/\/|\*)/gm, '')
        : token
            .slice(1, -1)
            .replaceAll('\\`', '`')
            .replaceAll(/\$\{[^}]*\}?|^[^{]*\}/g, 'x'),
    )
    .filter((text) => /\w \w/.test(text) && !STORED.test(text))
    .join('\n.\n');
}

function findings(pattern: string, prose: (text: string) => string): readonly string[] {
  const files = globSync(pattern, {
    cwd: packageFolder,
    exclude: ['**/*.test.ts', 'fixtures/{released,field}/**'],
  });
  expect(files.length).toBeGreaterThan(20);
  return files.flatMap((file) =>
    retiredIn(prose(readFileSync(join(packageFolder, file), 'utf8'))).map(
      (finding) => `${file}: ${finding}`,
    ),
  );
}

test('no page uses a retired word', () => {
  expect(
    findings('{*,reports/README,{docs,examples,fixtures,reports/sample}/**/*}.md', String),
  ).toEqual([]);
});

test('no message or comment uses a retired word', () => {
  expect(findings('{bin,examples,lib,suites}/**/*.{ts,js}', proseOf)).toEqual([]);
});

test.for([
  ["const message = 'no blow fell';", 1],
  ['/** Each lane has a\n * vocabulary. */', 2],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: this is the source text of a template
  ['const message = `the ${blow.kind} was foretold`;', 1],
  ["events.of('blow'); // The stored field `lane` has an upper bound.", 0],
] as const)('the check finds the retired words in %j', ([source, count]) => {
  expect(retiredIn(proseOf(source))).toHaveLength(count);
});

const RETIRED_IN_NAMES = RETIRED.map(([pattern]) => pattern).join('|');

/** The files that state a stored or released name, and the tests of what is stored. */
const BOUNDARY = [
  'lib/core/history/{history.ts,outage-records.ts,format/*}',
  'lib/report/{results-schema,trend/stored-run}.ts',
  'lib/features/{by-hand/daemon/protocol,gate/mutations/result}.ts',
  'lib/{index,core/aliases,core/model/workload,cli/command-list,cli/commands/setup/doctor}.ts',
  'lib/{scenario/files/syntax/assertion,report/vitest/select-recovery}.ts',
  'lib/released/*',
  'lib/{cli/cli,cli/commands/cluster/fault-scope,core/stored-names,core/history/parse,report/json}.test.ts',
  'lib/features/{gate/report/reports,shards/remote/remote.docker}.test.ts',
];

/**
 * Fields of a scenario: `blow` of an assertion, and the others of a workload. Users' programs write,
 * spread and read these objects, which the harness then uses as they are, and stored digests are made of
 * them. Any file may use the fields, but none may name a variable or a member of a type after them.
 */
const KEPT_FIELDS = ['blow', 'lanes', 'vocabulary'];

const retiredName = new RegExp(`(?<![a-z])(?:${RETIRED_IN_NAMES})(?![a-z])`, 'i');
const hasRetired = (text: string) => retiredName.test(text.replaceAll(/([a-z])([A-Z])/g, '$1 $2'));

/** The identifiers in a syntax tree, except for uses of the kept fields. */
function namesIn(node: unknown, place = ''): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  const { type, name } = Object(node);
  const isField = place === 'Property.key' || place === 'MemberExpression.property';
  const own = typeof name === 'string' && !(isField && KEPT_FIELDS.includes(name)) ? [name] : [];
  return [
    ...own,
    ...Object.entries(node).flatMap(([key, child]) => namesIn(child, `${type}.${key}`)),
  ];
}

const retiredNamesIn = (source: string): readonly string[] =>
  hasRetired(source)
    ? [...new Set(namesIn(parseAst(source, { lang: 'ts' })))].filter(hasRetired)
    : [];

test('only the files at the boundary have a retired word in an identifier', () => {
  const found = globSync('{examples,lib,suites}/**/*.{ts,js}', { cwd: packageFolder }).flatMap(
    (file) =>
      retiredNamesIn(readFileSync(join(packageFolder, file), 'utf8')).map((name) => ({
        file,
        name,
      })),
  );
  const boundary = globSync(BOUNDARY, { cwd: packageFolder });
  expect(found).toContainEqual({ file: 'lib/index.ts', name: 'ofBlow' });
  expect(found.filter(({ file }) => !boundary.includes(file))).toEqual([]);
}, 30_000);

test.for([
  ['const nextBlow = verdict.doubts;', ['nextBlow', 'doubts']],
  ['const { lanes } = workload;', ['lanes']],
  ['interface Mine { blow: number }', ['blow']],
  ["const { lanes: count } = controlPlane(one.vocabulary, 'blow');", []],
] as const)('the check finds the retired names in %j', ([source, names]) => {
  expect(retiredNamesIn(source)).toEqual(names);
});
