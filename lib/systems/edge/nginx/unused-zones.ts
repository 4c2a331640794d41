import type { Statement } from './statements.ts';

/** The directive that uses each kind of zone. */
const USED_BY: Readonly<Record<string, string>> = {
  limit_req_zone: 'limit_req',
  limit_conn_zone: 'limit_conn',
};

/**
 * The limit zones that are unused once these statements are left out. Alone they have no effect.
 */
export function unusedZones(
  all: readonly Statement[],
  leftOut: ReadonlySet<Statement>,
): readonly Statement[] {
  const left = keptOf(all, leftOut);
  return left.filter(({ name, value }) => {
    const user = USED_BY[name];
    const [, zone = ''] = /\bzone=([^:\s]+)/.exec(value) ?? [];
    const names = (one: Statement) => one.value.split(' ').map((word) => word.replace('zone=', ''));
    return (
      user !== undefined && !left.some((one) => one.name === user && names(one).includes(zone))
    );
  });
}

const keptOf = (all: readonly Statement[], leftOut: ReadonlySet<Statement>): readonly Statement[] =>
  all
    .filter((one) => !leftOut.has(one))
    .flatMap((one) => [one, ...keptOf(one.inner ?? [], leftOut)]);
