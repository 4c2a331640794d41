import type { History } from './events.ts';

/** The service name under which a history records Blackstart's own warnings. */
export const HARNESS_LOG_SERVICE = 'blackstart';

/** The words before each action of a repair, in such a line. */
export const NEEDED_OPERATOR = 'needed an operator';

const REPAIR = ` ${NEEDED_OPERATOR}: `;

/** The first word of a repair that replaced the data of a node. The node's name follows. */
export const REBUILT = 'rebuilt';

const harnessLines = ({ events }: History): readonly string[] =>
  events
    .of('log')
    .filter(({ service }) => service === HARNESS_LOG_SERVICE)
    .map(({ line }) => line);

/** The problems of the final restart of all services, each as a sentence without a full stop. */
export const finalRestartProblems = (history: History): readonly string[] =>
  harnessLines(history).filter((line) => !line.includes(REPAIR));

/** What Blackstart did in an operator's place before the final reads, each as a sentence without a subject. */
export const repairsOf = (history: History): readonly string[] =>
  harnessLines(history).flatMap((line) => line.split(REPAIR).slice(1));

/** The machines whose data a repair has replaced. */
export const rebuiltMachinesOf = (history: History): readonly string[] =>
  repairsOf(history).flatMap((repair) => {
    const [verb, machine] = repair.split(/,? /);
    return verb === REBUILT ? (machine ?? []) : [];
  });
