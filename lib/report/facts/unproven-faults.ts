import { shortLine } from '../../core/text/short-line.ts';
import type { History } from '../../history/events.ts';
import type { Proof } from '../../history/format/fault-events.ts';
import type { EventOf } from '../../history/history.ts';
import { pollsBySystem, upTo } from '../../history/polls.ts';
import { entryName, isStep } from '../../model/scenario/step.ts';
import { FAULT_REMEDIES } from '../text/fault-remedies.ts';

/** For each fault or step that is not proven: what is not shown, why, and what to do. */
export const unprovenFaults = (history: History): readonly string[] => [
  ...new Set(proofGapsIn(history).map(({ gap, remedy }) => `${gap}. ${remedy}`)),
];

export function proofGapsIn(
  history: History,
): readonly { readonly gap: string; readonly remedy: string }[] {
  return history.events.of('injection').flatMap((fault) => {
    const name = `${entryName(fault.fault, fault.index)} (${fault.fault})`;
    if (fault.machines.length === 0)
      return {
        gap: `that ${name} took effect; ${whyNoTarget(fault, history)}`,
        remedy: 'Target a machine by its name, or wait for the role with `at: after recovery`.',
      };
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
      ? { gap: `that ${name} took effect; ${why}`, remedy: remedyFor(proof, fault) }
      : {
          gap: `that ${name} was healed; ${why}`,
          remedy: `Let it end before another fault begins. ${REPEAT}`,
        };
  });
}

const REPEAT = 'Check the host with `blackstart doctor`, and repeat the run.';

function whyNoTarget({ t, target }: EventOf<'injection'>, { events }: History): string {
  const roles = [...pollsBySystem(events).values()]
    .flatMap(({ byMachine }) => [...byMachine.values()])
    .flatMap((polls) => upTo(polls, t).at(-1) ?? [])
    .filter(({ role }) => role === 'primary' || role === 'replica')
    .map(({ machine, role, system }) => `${machine} was ${role} of ${system}`);
  return `no machine matched '${target}' when it was due (${roles.join(', ') || 'none reported a role'})`;
}

function remedyFor(
  { remedy, alreadyDown, tooSlow, checkFailed }: Proof,
  { fault }: EventOf<'injection'>,
): string {
  if (alreadyDown)
    return 'The service was already down. Choose another target, or use `at: after recovery`.';
  if (tooSlow)
    return 'The host was too slow to measure it. Repeat the run on a host with idle CPUs.';
  if (checkFailed) return REPEAT;
  return remedy ?? FAULT_REMEDIES[fault] ?? REPEAT;
}
