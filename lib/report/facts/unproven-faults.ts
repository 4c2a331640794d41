import type { History } from '../../core/history/events.ts';
import type { Proof } from '../../core/history/format/fault-events.ts';
import type { EventOf } from '../../core/history/history.ts';
import { entryName, isStep } from '../../core/model/step.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { FAULT_REMEDIES } from '../text/fault-remedies.ts';

/** For each fault or step that is not proven: what is not shown, why, and what to do. */
export function unprovenFaults(history: History): readonly string[] {
  const lines = history.events.of('injection').flatMap((fault) => {
    const name = `${entryName(fault.fault, fault.index)} (${fault.fault})`;
    if (fault.machines.length === 0)
      return `that ${name} took effect; ${whyNoTarget(fault, history)}`;
    const failedIn = (type: 'injected' | 'healed'): Proof | undefined =>
      history.events
        .of(type)
        .find(({ index, step }) => index === fault.index && step === fault.step)
        ?.proofs.find(({ holds }) => !holds);
    const ofFault = failedIn('injected');
    const proof = ofFault ?? failedIn('healed');
    if (proof === undefined) return [];
    const why = `expected that ${proof.statement}, observed: ${shortLine(proof.observed)}`;
    return ofFault !== undefined || isStep(fault.fault)
      ? `that ${name} took effect; ${why}. ${remedyFor(proof, fault)}`
      : `that ${name} was healed; ${why}. Let it end before another fault begins. ${REPEAT}`;
  });
  return [...new Set(lines)];
}

const REPEAT = 'Check the host with `blackstart doctor`, and repeat the run.';

function whyNoTarget({ t, target }: EventOf<'injection'>, { events }: History): string {
  const polls = events.of('observation').filter((poll) => poll.t <= t);
  const latest = new Map(polls.map((poll) => [`${poll.system} ${poll.machine}`, poll]));
  const roles = [...latest.values()]
    .filter(({ role }) => role === 'primary' || role === 'replica')
    .map(({ machine, role, system }) => `${machine} was ${role} of ${system}`);
  return `no machine matched '${target}' when it was due (${roles.join(', ') || 'none reported a role'}). Target a machine by its name, or wait for the role with \`at: after recovery\`.`;
}

function remedyFor(
  { remedy, alreadyDown, tooSlow, checkFailed, observed }: Proof,
  { fault }: EventOf<'injection'>,
): string {
  if (alreadyDown)
    return 'The service was already down. Choose another target, or use `at: after recovery`.';
  if (tooSlow)
    return 'The host was too slow to measure it. Repeat the run on a host with idle CPUs.';
  // The histories of version 1.0.0 and before have only the words.
  if (checkFailed ?? observed.startsWith('the check failed')) return REPEAT;
  return remedy ?? FAULT_REMEDIES[fault] ?? REPEAT;
}
