import type { Finding, Measure } from '../core/measure.ts';

/** What a machine says that it holds while it has the disk of several mounted. */
export const SHARED_DISK = 'the shared disk';

/**
 * Shared disks of which a machine said that they are damaged. Where that keeps a database from starting, nobody can
 * count the rows that are lost. Damage is found by who mounts a disk: none is known only after the final restart.
 */
export const damagedDisks: Measure = {
  name: 'damaged-disks',
  unit: 'count',
  kind: 'safety',
  stalls: 'none',
  meaning:
    'shared disks that the check of their file system, or the database on them, found damaged',
  of: ({ events }) =>
    [...Map.groupBy(events.recorded('observation'), ({ event }) => event.system)]
      .filter(([, looks]) => looks.some(({ event }) => event.holds?.includes(SHARED_DISK)))
      .map(([system, looks]): Finding => {
        const base = { subject: { system }, resolution: 0, evidence: [], note: '' };
        const found = looks.find(({ event }) => 'damage' in event.state);
        if (found !== undefined) {
          const note = `${found.event.machine}: ${found.event.state['damage']}`;
          return { ...base, status: 'known', value: 1, evidence: [found.position], note };
        }
        return events
          .of('final-read')
          .some(({ pass, error }) => pass === 'restarted' && error === undefined)
          ? { ...base, status: 'known', value: 0 }
          : { ...base, status: 'unknown', reason: 'it was not mounted anew and read in the end' };
      }),
};
