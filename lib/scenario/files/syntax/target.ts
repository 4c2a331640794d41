import { z } from 'zod';
import { duration } from '../../../core/schema/duration.ts';
import type { Order, Selection, Target } from '../../../model/scenario/target.ts';
import { foundOneOf } from '../problems/problem.ts';

/** Selections that need nothing but their name. */
const groups = ['all', 'minority', 'majority', 'primaries', 'replicas', 'event'] as const;

const word = z.enum(['one', ...groups]);

const SELECTORS = ['role', 'machine', 'named', 'some', 'machines'] as const;

/** A fault's target in scenario file syntax. */
export const targetSchema = z.union(
  [
    word,
    z
      .strictObject({
        role: z
          .enum(['primary', 'replica', 'serving', 'any'])
          .optional()
          .describe(
            'One machine that reports this role when the fault is injected. serving is the node that carries most of the load.',
          ),
        machine: z.int().min(1).optional().describe('The machine with this number, from 1.'),
        named: z.array(z.string()).min(1).optional().describe('The machines with these names.'),
        some: z.int().min(1).optional().describe('This many machines, chosen by the seed.'),
        machines: z
          .enum(groups)
          .optional()
          .describe('A group of machines, or the node of the entry’s event.'),
        of: z.string().optional().describe('The system from which machines and roles are chosen.'),
        service: z
          .string()
          .optional()
          .describe(
            'Only this service of the selected machines. Network (except reset), power, disk and clock faults still affect the whole machine.',
          ),
        order: z
          .union([z.enum(['together', 'rolling']), z.strictObject({ everyMs: duration })])
          .optional()
          .describe(
            'rolling: one machine at a time, each after the previous one is healed. everyMs: one after another, starting at this interval.',
          ),
      })
      .refine((found) => selectorsIn(found).length === 1, {
        error: ({ input }) =>
          `expected one of ${SELECTORS.join(', ')}, found ${selectorsIn(input ?? {}).join(', ') || 'none'}`,
      }),
  ],
  {
    error: ({ input }) =>
      `expected a target such as { role: primary } or the name of one, ${foundOneOf(word.options, input)}`,
  },
);

type TargetEntry = z.output<typeof targetSchema>;
type TargetMap = Exclude<TargetEntry, string>;

const selectorsIn = (found: object): readonly string[] =>
  SELECTORS.filter((name) => name in found && found[name as keyof typeof found] !== undefined);

/** Parses a target. */
export function targetOf(entry: TargetEntry): Target {
  if (typeof entry === 'string') return { selection: groupNamed(entry), order: together };
  const { of, service, order } = entry;
  return {
    selection: selectionOf(entry),
    order: orderOf(order),
    ...(service === undefined ? {} : { service }),
    ...(of === undefined ? {} : { system: of }),
  };
}

const together: Order = { order: 'together' };

const groupNamed = (name: z.output<typeof word>): Selection =>
  name === 'one' ? { select: 'role', role: 'any' } : { select: name };

function selectionOf({ role, machine, named, some, machines }: TargetMap): Selection {
  if (role !== undefined) return { select: 'role', role };
  if (machine !== undefined) return { select: 'machine', number: machine };
  if (named !== undefined) return { select: 'named', names: named };
  if (some !== undefined) return { select: 'some', count: some };
  if (machines !== undefined) return { select: machines };
  throw new RangeError('a target without a selection');
}

function orderOf(order: TargetMap['order']): Order {
  if (order === undefined || order === 'together') return together;
  return order === 'rolling'
    ? { order: 'rolling' }
    : { order: 'staggered', everyMs: order.everyMs };
}

/** Converts a target to scenario file syntax. */
export function targetEntryOf({ selection, order, service, system }: Target): TargetEntry {
  const further = {
    ...(system === undefined ? {} : { of: system }),
    ...(service === undefined ? {} : { service }),
    ...(order.order === 'rolling' ? { order: 'rolling' as const } : {}),
    ...(order.order === 'staggered' ? { order: { everyMs: order.everyMs } } : {}),
  };
  if (Object.keys(further).length === 0) {
    if (selection.select === 'role' && selection.role === 'any') return 'one';
    const group = groups.find((name) => name === selection.select);
    if (group !== undefined) return group;
  }
  return { ...selectorOf(selection), ...further };
}

function selectorOf(selection: Selection): TargetMap {
  switch (selection.select) {
    case 'role':
      return { role: selection.role };
    case 'machine':
      return { machine: selection.number };
    case 'named':
      return { named: [...selection.names] };
    case 'some':
      return { some: selection.count };
    default:
      return { machines: selection.select };
  }
}
