// The measures of virtual machines, from the polls of a `guests` workload.

import { z } from 'zod';
import { formatMs } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { type CheckResult, checkDataModel } from '../history/parse-operations.ts';
import type { Probe } from '../history/probes.ts';

/**
 * Counts the virtual machines that ran on two hosts in the same poll. Both copies then write to one
 * volume or respond at one address. An unresponsive host may still run its virtual machines, unless
 * it is proven to have lost power since it was last seen.
 */
export const twoCopies: Measure = {
  name: 'two-copies',
  unit: 'count',
  kind: 'safety',
  obligation: 'if-seen',
  meaning: 'virtual machines that ran on two hosts at the same time',
  of: (history) => checkGuestPolls(history, (visits) => checkCopies(visits, history)),
};

/**
 * Counts the virtual machines that ran from a different disk than at the start. They keep their
 * identity but lose their data.
 */
export const lostDisks: Measure = {
  name: 'lost-disks',
  unit: 'count',
  kind: 'safety',
  obligation: 'if-seen',
  meaning: 'virtual machines that came back with a new disk',
  of: (history) => checkGuestPolls(history, checkDisks),
};

function checkCopies(visits: readonly GuestPoll[], history: History): CheckResult {
  const twice = visits.flatMap((visit) =>
    [...Map.groupBy(visit.running, ({ name }) => name)]
      .filter(([, copies]) => copies.length > 1)
      .map(([name, copies]) => ({
        name,
        visit,
        hosts: copies.map(({ host }) => host).join(' and '),
      })),
  );
  const reason = twice.length === 0 ? hiddenCopy(visits, history) : undefined;
  if (reason !== undefined) return { status: 'unknown', reason };
  const notes = [...Map.groupBy(twice, ({ name }) => name)].map(([name, seen]) => {
    const times = seen.map(({ visit }) => visit.due);
    const forMs = Math.max(...times) - Math.min(...times);
    const end = seen.at(-1)?.visit === visits.at(-1) ? ', and still at the end of the run' : '';
    return `${name} on ${seen[0]?.hosts} for ${formatMs(forMs)}${end}`;
  });
  return {
    status: 'known',
    value: notes.length,
    ids: twice.map(({ visit }) => visit.id),
    note: notes.join('; '),
  };
}

/**
 * Describes a possible hidden copy: a virtual machine that ran elsewhere while its previous host
 * was unresponsive but powered on.
 */
function hiddenCopy(visits: readonly GuestPoll[], history: History): string | undefined {
  const cuts = powerCuts(history);
  const lastSeen = new Map<string, { name: string; host: string; at: number }>();
  for (const { running, silent, due, settledAt } of visits) {
    for (const [key, { name, host, at }] of lastSeen) {
      const isCut = cuts.some(({ machine, t }) => machine === host && t >= at && t <= settledAt);
      if (isCut || !silent.includes(host)) lastSeen.delete(key);
      else if (running.some((guest) => guest.name === name)) {
        return `${name} ran on another host while ${host} did not respond, so ${host} may still have been running it`;
      }
    }
    for (const { name, host } of running) lastSeen.set(`${name} ${host}`, { name, host, at: due });
  }
  return undefined;
}

const powerCuts = ({ events }: History) =>
  events
    .of('injection')
    .filter(({ fault }) =>
      ['power-cycle', 'reboot', 'disk-wipe', 'file-damage', 'replace'].includes(fault),
    )
    .flatMap(({ index, step, machines }) =>
      events
        .of('injected')
        .filter(
          (one) =>
            one.index === index && one.step === step && one.proofs.every(({ holds }) => holds),
        )
        .flatMap(({ t, uncertaintyMs }) =>
          machines.map((machine) => ({ machine, t: t + uncertaintyMs })),
        ),
    );

const answerSchema = z.object({
  running: z.array(z.object({ name: z.string(), host: z.string(), disk: z.string() })),
  silent: z.array(z.string()),
});

/**
 * The data model `guests`: a `visit` polls all hosts at once for the virtual machines that they
 * run.
 */
const visitSchema = z.object({
  f: z.literal('visit'),
  value: z.null(),
  answer: answerSchema.optional(),
});

export type GuestPoll = z.infer<typeof answerSchema> & Pick<Probe, 'id' | 'due' | 'settledAt'>;

/** One finding for each `guests` workload, computed from its polls in time order. */
const checkGuestPolls = (
  history: History,
  check: (visits: readonly GuestPoll[]) => CheckResult,
): readonly Finding[] =>
  checkDataModel(history, 'guests', visitSchema, (parsed) => {
    const visits = [...parsed].flatMap(
      ({ probe: { id, due, settledAt }, operation: { answer } }) =>
        answer === undefined ? [] : [{ ...answer, id, due, settledAt }],
    );
    return visits.some(({ running }) => running.length > 0)
      ? check(visits)
      : { status: 'unknown', reason: 'no virtual machine was ever seen running' };
  });

function checkDisks(visits: readonly GuestPoll[]): CheckResult {
  const seen = visits.flatMap(({ id, running }) => running.map((guest) => ({ ...guest, id })));
  const servers = Map.groupBy(seen, ({ name }) => name);
  const lost = [...servers].flatMap(([name, [first, ...later]]) => {
    const other = later.find(({ disk }) => disk !== first?.disk);
    return other === undefined
      ? []
      : [{ id: other.id, words: `${name} had ${first?.disk}, then ${other.disk}` }];
  });
  const grounds = {
    ids: lost.map(({ id }) => id),
    note: [`of ${servers.size} virtual machines`, ...lost.map(({ words }) => words)].join('; '),
  };
  const notRunning = [...servers.keys()].filter(
    (name) => !visits.at(-1)?.running.some((guest) => guest.name === name),
  );
  if (notRunning.length === 0) return { ...grounds, status: 'known', value: lost.length };
  if (lost.length > 0) return { ...grounds, status: 'censored', atLeast: lost.length };
  return { status: 'unknown', reason: `no host was running ${notRunning.join(', ')} at the end` };
}
