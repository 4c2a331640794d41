// The names that released versions used. They keep working, but the manual has only the new ones.
import { UsageError } from './errors/errors.ts';

export type { Assertion as Expectation } from './history/format/assertion.ts';
export type { DataModelClient as Asking, NodeStatus as Said } from './model/custom-product.ts';
export { ofFault as ofBlow } from './verdict/scoped-assertions.ts';

/** Old names, each with its current name. */
export const ALIASES = {
  workload: { lanes: 'clients' },
  assertion: { ofBlow: 'ofFault' },
  product: { look: 'poll', vocabularies: 'dataModels' },
  matcher: { blow: 'fault' },
  sweep: { blow: 'fault' },
  margin: { scatter: 'noise' },
  environment: { BLACKSTART_RACK: 'BLACKSTART_DISK_STORE' },
} as const;

type Aliases = Readonly<Record<string, string>>;

/** The options of `Current`, each of which may be given under its old name instead. */
export type OrOldName<Current, Old extends string, Name extends keyof Current> =
  | (Pick<Current, Name> & { readonly [Key in Old]?: undefined })
  | ({ readonly [Key in Old]: Current[Name] } & { readonly [Key in Name]?: undefined });

/**
 * Renames old keys to their current names.
 *
 * @throws UsageError if an option is given under both names
 */
export function withCurrentNames<Options extends object>(
  options: Options,
  aliases: Aliases,
): Options {
  const entries = Object.entries(options);
  const isGiven = (name: string): boolean =>
    entries.some(([key, value]) => key === name && value !== undefined);
  const renamed = Object.entries(aliases).filter(([old]) => isGiven(old));
  if (renamed.length === 0) return options;
  for (const [old, current] of renamed) {
    if (!isGiven(current)) continue;
    throw new UsageError(`expected ${current} or its old name ${old}, found both`, {
      hint: `Remove ${old}.`,
    });
  }
  const names = new Map(renamed);
  const kept = entries.filter(([key]) => !renamed.some(([, current]) => key === current));
  return Object.fromEntries(kept.map(([key, value]) => [names.get(key) ?? key, value])) as Options;
}

/** The metadata of an old key in the schema of scenario files. */
export const deprecated = (current: string): { deprecated: true; description: string } => ({
  deprecated: true,
  description: `The old name of ${current}.`,
});
