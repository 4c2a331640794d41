import { isDeepStrictEqual } from 'node:util';
import type { ComposeSource } from '../plan.ts';
import type { Project } from '../project.ts';
import { printProject } from './print.ts';

/** Compose validates unused services too, so a value must fit its place: a number, an address or a path. */
const TRIAL_VALUES: readonly string[] = ['1', '192.0.2.1', '/trial'];

/** Has the values of the configs and secrets that come from variables, which Compose does not print. */
const CONTENTS = 'x-blackstart-contents';

/**
 * The unset variables on which a project depends. Compose also warns of those in profiles that are off,
 * in unused anchors and in overridden values. It is asked whether a value would change the project.
 */
export function variablesInUse(
  unset: readonly string[],
  source: ComposeSource,
  { configs, secrets }: Project,
): readonly string[] {
  if (unset.length === 0) return [];
  const contents = [...Object.values(configs), ...Object.values(secrets)].flatMap(
    ({ environment }) => (environment === undefined ? [] : `\${${environment}-}`),
  );
  const resolvedWith = (names: readonly string[], value: string): unknown => {
    const { document } = printProject(source, {
      extensions: { [CONTENTS]: contents },
      variables: Object.fromEntries(names.map((name) => [name, value])),
    });
    return (
      document &&
      Object.entries(document).filter(([key]) => key === CONTENTS || !key.startsWith('x-'))
    );
  };
  const usual = resolvedWith([], '');
  const areUsed = (names: readonly string[]): boolean => {
    for (const value of TRIAL_VALUES) {
      const resolved = resolvedWith(names, value);
      if (resolved !== undefined) return !isDeepStrictEqual(resolved, usual);
    }
    return true;
  };
  return areUsed(unset) ? unset.filter((name) => areUsed([name])) : [];
}
