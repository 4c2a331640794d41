import { z } from 'zod';
import type { Recipe } from '../../core/schema/recipe.ts';
import { faults } from '../../faults/index.ts';
import { topologies } from '../../systems/index.ts';
import { workloads } from '../../workloads/index.ts';
import { loadOptions } from '../../workloads/load.ts';

const HEAD = `# Scenario settings

This page is generated from the schemas of scenario files, and a test keeps it up to date. The structure of a file is in
[scenarios.md](scenarios.md). An omitted setting has the same default as in suites. Settings in **bold** are required.
`;

/** Generates the documentation page of every topology, workload and fault with its settings. */
export function settingsPage(): string {
  const parts = [
    section('Topologies', topologies),
    section(
      'Workloads',
      workloads,
      `Settings of every workload:\n\n${table(loadOptions)}`,
      loadOptions,
    ),
    section(
      'Faults',
      faults.map(({ recipe }) => recipe),
    ),
  ];
  return `${[HEAD.trimEnd(), ...parts].join('\n\n')}\n`;
}

function section(
  title: string,
  recipes: readonly Recipe<object>[],
  first?: string,
  common?: z.ZodType,
): string {
  const parts = recipes.map(({ word, options }) => `### ${word}\n\n${table(options, common)}`);
  return [`## ${title}`, ...(first === undefined ? [] : [first]), ...parts].join('\n\n');
}

const settingsOf = (options: z.ZodType) => z.toJSONSchema(options, { io: 'input' });

/** A table with one row for each setting, except the common ones. */
function table(options: z.ZodType, common?: z.ZodType): string {
  const { properties = {}, required = [] } = settingsOf(options);
  const known = common === undefined ? {} : settingsOf(common).properties;
  const own = Object.entries(properties).filter(
    ([name, property]) => !(name in (known ?? {})) && !isDeprecated(property),
  );
  if (own.length === 0)
    return common === undefined ? 'It takes no settings.' : 'It has no further settings.';
  const rows = own.map(([name, property]) => {
    const key = required.includes(name) ? `**\`${name}\`**` : `\`${name}\``;
    return `| ${key} | ${typeOf(property)} | ${describe(property)} |`;
  });
  return ['| setting | type | description |', '| --- | --- | --- |', ...rows].join('\n');
}

type Property = z.core.JSONSchema._JSONSchema;

const isDeprecated = (property: Property): boolean =>
  typeof property === 'object' && property.deprecated === true;

const describe = (property: Property): string =>
  typeof property === 'object' ? (property.description ?? '').replaceAll('|', '\\|') : '';

function typeOf(property: Property): string {
  if (typeof property === 'boolean') return 'anything';
  const { anyOf, enum: values, const: only, type, items, properties, title } = property;
  if (title !== undefined) return title;
  if (values !== undefined) return values.map((value) => `\`${value}\``).join(', ');
  if (only !== undefined) return `\`${only}\``;
  if (anyOf?.some((one) => typeof one === 'object' && one.pattern !== undefined)) return 'duration';
  if (anyOf !== undefined) return anyOf.map(typeOf).join(' or ');
  if (type === 'array') return `list: ${[items ?? true].flat().map(typeOf).join(', ')}`;
  if (properties !== undefined) {
    const inner = Object.entries(properties).map(([name, one]) => `\`${name}\`: ${typeOf(one)}`);
    return `map of ${inner.join('; ')}`;
  }
  if (type === 'object') return 'map';
  return (
    [type ?? []]
      .flat()
      .map((one) => words[one] ?? one)
      .join(' or ') || 'anything'
  );
}

const words: Readonly<Record<string, string>> = {
  string: 'text',
  integer: 'whole number',
  boolean: '`true`, `false`',
  null: 'nothing',
};
