import { UsageError } from '../../core/errors/errors.ts';
import { OF_PARTS } from '../../core/history/format/waiver.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { measures } from '../../judge/measures/index.ts';

/** Rejects a waiver that cannot cover anything. */
export function checkWaivers({ waivers = [], topology, workloads }: Scenario): void {
  const known = [...new Set([...topology.systems, ...workloads].map(({ name }) => name))];
  for (const { measure, on, atMost } of waivers) {
    const refusal = (message: string, hint: string): UsageError =>
      new UsageError(`the waiver of ${measure}: ${message}`, { hint });
    if (!measures.some(({ name }) => name === measure))
      throw refusal('there is no such measure', 'docs/verdicts.md lists the obligations.');
    if (OF_PARTS.includes(measure)) {
      if ((on === undefined) === (atMost === undefined))
        throw refusal(
          'expected either `on` or `atMost`',
          'Name the service or check as the verdict does, for example `on: db/redundancy`.',
        );
    } else if (on !== undefined && !known.includes(on))
      throw refusal(
        `expected a system or a workload (${known.join(', ')}), found '${on}'`,
        'A waiver for several scenarios names the system.',
      );
  }
}
