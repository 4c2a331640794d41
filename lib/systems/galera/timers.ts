import { configTexts } from '../../configuration/text/read.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import { watchCounter } from '../../core/cluster/watch-counter.ts';
import type { TickSource } from '../../core/history/instant.ts';
import type { Layers } from '../../core/product/layers.ts';
import { lastOf } from '../../core/product/parsed-setting.ts';
import type { PeriodicTimer } from '../../core/product/periodic-timer.ts';
import { connectSql } from '../../protocols/mysql/connection.ts';
import { readGaleraServer } from './config/server-settings.ts';
import { checkPeriodMs } from './predict.ts';

const CONNECTS_WITHIN_MS = 5_000;

export function galeraTimers(layers: Layers): readonly PeriodicTimer[] {
  const settings = readGaleraServer(configTexts(layers)).settings.filter(
    ({ section }) => section === '',
  );
  const reported = (name: string) => Number(lastOf(settings, name)?.value ?? 1);
  const commit = reported('innodb_flush_log_at_trx_commit');
  const flushes: PeriodicTimer = {
    name: 'innodb_flush_log_at_timeout',
    tick: 'a log flush',
    periodMs: Math.max(1, reported('innodb_flush_log_at_timeout')) * 1_000,
    isRelevantTo: ({ fault, isOfMany }) =>
      isOfMany && (fault === 'power-cycle' || (fault === 'kill' && commit === 0)),
    // The node that flushed last sends its rows to the others.
    sources: ({ targets }) => targets.map(logFlushes),
  };
  const checks: PeriodicTimer = {
    name: 'evs.inactive_check_period',
    tick: 'a check for unresponsive nodes',
    periodMs: checkPeriodMs(layers),
    isRelevantTo: ({ loss }) => loss !== undefined && loss.how !== 'leaves',
  };
  return commit === 0 || commit === 2 ? [flushes, checks] : [checks];
}

const logFlushes =
  (machine: Machine): TickSource =>
  async (onTick, clock) => {
    await using open = new AsyncDisposableStack();
    const sql = open.adopt(await connectSql(machine, CONNECTS_WITHIN_MS), (one) => one.destroy());
    const flushed = async () =>
      `${await sql.query("SHOW GLOBAL STATUS LIKE 'Innodb_lsn_flushed'")}`;
    open.use(await watchCounter(flushed)(onTick, clock));
    return open.move();
  };
