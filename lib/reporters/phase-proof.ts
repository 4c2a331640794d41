import type { History } from '../core/history.ts';
import { withoutSecrets } from '../core/secrets.ts';
import { shortLine } from '../core/short-line.ts';
import type { SeenPhase } from '../measures/outage-phases.ts';
import { describeEvent } from './describe-event.ts';

/** The log line or the response that ends a phase, as one line. */
export function phaseProof({ events }: History, { evidence }: SeenPhase): string {
  const event = events.at(evidence);
  return event === undefined ? '' : shortLine(withoutSecrets(describeEvent(event, events)).text);
}
