import type { ChangedLine } from '../../core/file-kind.ts';
import type { ParsedSetting } from '../../core/found-setting.ts';

const NAME = 'virtual_router_id';

/** The first ID for instances that have no virtual IP in a run. */
const SPARE = 200;

/**
 * Replaces each virtual_router_id, which is host-specific, with the scenario's. A duplicate ID is a
 * mistake, so it is kept.
 */
export function routerIdsIn(
  instances: readonly (readonly ParsedSetting[])[],
  meant: readonly (readonly ParsedSetting[])[],
): readonly ChangedLine[] {
  const idOf = (all: readonly ParsedSetting[] = []) => all.findLast(({ name }) => name === NAME);
  const ids = instances.flatMap((one) => idOf(one) ?? []);
  if (new Set(ids.map(({ value }) => value)).size < ids.length) return [];
  return instances.flatMap((one, index) => {
    const own = idOf(one);
    const value = idOf(meant[index])?.value ?? `${SPARE + index}`;
    if (own === undefined || own.value === value) return [];
    const line = { line: own.line, key: NAME, value: `${NAME} ${own.value}` };
    return [{ ...line, becomes: `${NAME} ${value}` }];
  });
}
