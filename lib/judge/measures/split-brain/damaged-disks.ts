import { pollsBySystem } from '../../../history/polls.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';

/** The resource that a machine reports in `holds` while it has the shared disk mounted. */
export const SHARED_DISK = 'the shared disk';

/**
 * Counts the shared disks that a machine reported as damaged. If the damage keeps a database from
 * starting, its lost rows cannot be counted. Damage is found only when a disk is mounted, so a
 * result of 0 needs the final restart.
 */
export const damagedDisks: Measure = {
  name: 'damaged-disks',
  unit: 'count',
  kind: 'safety',
  obligation: 'if-seen',
  stalls: 'none',
  meaning: 'shared disks that the file system check or the database reported as damaged',
  of: ({ events }) =>
    [...pollsBySystem(events)]
      .filter(([, { all }]) => all.some(({ holds }) => holds?.includes(SHARED_DISK)))
      .map(([system, { all: polls }]): Finding => {
        const base = { subject: { system }, resolution: 0, evidence: [], note: '' };
        const found = polls.find(({ state }) => 'damage' in state);
        if (found !== undefined) {
          const note = `${found.machine}: ${found.state['damage']}`;
          return { ...base, status: 'known', value: 1, evidence: [found.position], note };
        }
        return events
          .of('final-read')
          .some(({ pass, error }) => pass === 'restarted' && error === undefined)
          ? { ...base, status: 'known', value: 0 }
          : {
              ...base,
              status: 'unknown',
              reason: 'the shared disk was not remounted and read after the final restart',
            };
      }),
};
