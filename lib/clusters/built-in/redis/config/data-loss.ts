import {
  type DurabilitySetting,
  durabilityIn,
  NOTHING_LOST,
  UNKNOWN_LOSS,
} from '../../../../model/product/durability.ts';
import {
  type ConfigTexts,
  lastOf,
  type ParsedSetting,
} from '../../../../model/product/parsed-setting.ts';
import { type ReplicaCheck, replicaCheckIn } from './min-replicas.ts';
import { readServerFiles } from './parse.ts';

/**
 * The data that may be lost with these settings. docs/reference/systems/redis.md lists where each loss was
 * measured.
 */
export function redisLosses(texts: ConfigTexts): readonly DurabilitySetting[] {
  const { settings } = readServerFiles(texts);
  const ofFile = durabilityIn('redis', settings, [
    {
      knob: 'appendfsync',
      unset: 'everysec',
      loses: {
        always: { extent: 'none', loses: `${NOTHING_LOST} and on the disk of the primary` },
        everysec: { extent: 'some', loses: 'a second of writes when all machines lose power' },
        no: {
          extent: 'some',
          loses:
            'writes that the kernel has not flushed yet (half a minute) when all machines lose power',
        },
      },
    },
    {
      knob: 'appendonly',
      unset: 'no',
      loses: {
        yes: { extent: 'some', loses: 'as much as appendfsync allows' },
        no: { extent: 'all', loses: 'all writes since the last snapshot, if there is one' },
      },
    },
  ]);
  return [
    ...ofFile.map((one) => withOthers(one, settings)),
    { system: 'redis', knob: 'min-replicas-to-write', ...isolatedPrimaryLoss(settings) },
  ];
}

/**
 * The writes that an isolated primary accepts and no replica has. Unknown for a value with which
 * Redis does not start.
 */
function isolatedPrimaryLoss(
  settings: readonly ParsedSetting[],
): Omit<DurabilitySetting, 'system' | 'knob'> {
  const odd = ['min-replicas-to-write', 'min-replicas-max-lag']
    .map((name) => lastOf(settings, name)?.value ?? '0')
    .find((value) => !/^\d+$/.test(value));
  if (odd !== undefined) return { value: odd, ...UNKNOWN_LOSS };
  const check = replicaCheckIn(settings);
  return {
    value: check.wanted === 0 ? '0' : `${check.wanted} within ${check.lagSeconds} s`,
    extent: check.acknowledgesForMs === Number.POSITIVE_INFINITY ? 'all' : 'some',
    needsPartition: true,
    loses: `${amountOf(check)} writes that a primary acknowledges while it is cut off together with its clients`,
  };
}

/** Settings that increase the loss of another setting, according to the redis.conf of 7.0. */
const AGGRAVATING_SETTINGS = [
  {
    name: 'no-appendfsync-on-rewrite',
    value: 'yes',
    knob: 'appendfsync',
    of: /^(always|everysec)$/,
    loses: 'half a minute of writes during a snapshot or an AOF rewrite',
  },
  {
    name: 'aof-load-truncated',
    value: 'no',
    knob: 'appendonly',
    of: /^yes$/,
    loses: 'a server whose AOF was truncated by a power cut: it does not start',
  },
  {
    name: 'save',
    value: '',
    knob: 'appendonly',
    of: /^no$/,
    loses: 'no server takes a snapshot by itself',
  },
];

const withOthers = (
  one: DurabilitySetting,
  settings: readonly ParsedSetting[],
): DurabilitySetting => {
  const found = AGGRAVATING_SETTINGS.find(
    ({ name, value, knob, of }) =>
      knob === one.knob && of.test(one.value) && lastOf(settings, name)?.value === value,
  );
  if (found === undefined) return one;
  const value = `${one.value} with ${found.name} ${found.value || '""'}`;
  return one.extent === 'none'
    ? { ...one, value, extent: 'some', loses: found.loses }
    : { ...one, value, worseThan: one.value, loses: `${one.loses}, and ${found.loses}` };
};

const amountOf = ({ acknowledgesForMs }: ReplicaCheck): string =>
  acknowledgesForMs === Number.POSITIVE_INFINITY ? 'all' : `${acknowledgesForMs / 1_000} s of`;
