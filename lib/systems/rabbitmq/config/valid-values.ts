import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';
import {
  choice,
  type InvalidValueEffect,
  type ValueKind,
} from '../../../core/product/value-kind.ts';
import { bytesOf } from './normalize.ts';
import { schemaTypes } from './schema-types.ts';

/** rabbitmq.conf is checked against a schema before a node starts. Erlang terms are not checked. */
const bySchema = ({ file, value }: ParsedSetting): InvalidValueEffect => {
  if (file.endsWith('.conf')) return 'refused';
  return TERM.test(value) ? 'taken' : 'unknown';
};

/** Erlang terms that are valid where the schema expects a number or a keyword. */
const TERM = /^(?:[{[].*|infinity|undefined)$/s;

/** A fraction must be an Erlang float: 40 and .4 are not. */
const FRACTION = /^\+?\d+\.\d+$/;

const isAmount = (value: string): boolean => !/^\d+$/.test(value) && bytesOf(value) !== undefined;

/**
 * Valid memory and disk limits. The schema accepts any text as an absolute limit, but the broker
 * may not be able to parse it.
 */
const limitValues: readonly ValueKind[] = [
  {
    isOf: (name) => name === 'vm_memory_high_watermark',
    takes: { test: (value) => (FRACTION.test(value) && Number(value) <= 1) || isAmount(value) },
    expected: 'a fraction of the memory like 0.4, or an amount like 2GB',
    // parse_mem_limit, vm_memory_monitor
    otherwise: (setting) => (FRACTION.test(setting.value) ? { takes: '1.0' } : notRead(setting)),
  },
  {
    isOf: (name) => name === 'disk_free_limit',
    takes: { test: (value) => /^\{mem_relative, \+?\d+\.\d+\}$/.test(value) || isAmount(value) },
    expected: 'a multiple of the memory like 1.5, or an amount like 5GB',
    otherwise: notRead,
  },
];

/**
 * The schema rejects an invalid relative limit. The broker ignores an invalid absolute limit, and
 * logs it.
 */
function notRead({ written }: ParsedSetting): InvalidValueEffect {
  return written.endsWith('.relative') ? 'refused' : 'ignored';
}

/** deps/rabbit/priv/schema/rabbit.schema */
export const rabbitmqValues: readonly ValueKind[] = [
  {
    ...choice('cluster_partition_handling', [], bySchema),
    takes: /^(ignore|pause_minority|autoheal|pause_if_all_down|\{pause_if_all_down,.*)$/s,
    expected: 'ignore, pause_minority, autoheal or pause_if_all_down',
  },
  ...limitValues,
  ...schemaTypes(bySchema),
  {
    isOf: (_, byDefault) => /^(true|false)$/.test(byDefault),
    takes: /^(true|false)$/,
    expected: 'true or false',
    otherwise: bySchema,
  },
  {
    isOf: (_, byDefault) => /^\d+(\.\d+)?$/.test(byDefault),
    takes: /^(\d[\w. ]*|infinity|undefined|none|false|[{[].*)$/s,
    expected: 'a number',
    otherwise: bySchema,
  },
];
