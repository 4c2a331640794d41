import { createHash } from 'node:crypto';
import { readFileSync, rmSync, statSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { monotonicClock } from '../../../core/async/clock.ts';
import type { Header } from '../../../core/history/format/header.ts';
import { gateNames } from '../../../core/stored-names.ts';
import { maskValue } from '../../../core/text/mask-file.ts';
import { writeReportFile } from '../../../run/store/report-file.ts';
import type { Sample } from '../verdict/outcome.ts';

/**
 * A cache of baseline samples from earlier gates, by set-up. Old or damaged entries are ignored.
 */
export interface BaselineStore {
  read(setUp: string): readonly Sample[];
  write(setUp: string, samples: readonly Sample[]): void;
}

const WEEK_MS = 7 * 24 * 3_600_000;

export function baselineStore(folder: string): BaselineStore {
  const pathOf = (setUp: string): string => join(folder, `${setUp}.jsonl`);
  return {
    read: (setUp) => {
      const modifiedMs = statSync(pathOf(setUp), { throwIfNoEntry: false })?.mtimeMs ?? 0;
      if (monotonicClock.wallTime() - modifiedMs > WEEK_MS) return [];
      const [digest, json = ''] = readFileSync(pathOf(setUp), 'utf8').split('\n');
      return digest === JSON.stringify(digestOf(json))
        ? gateNames.fromStored(JSON.parse(json))
        : [];
    },
    write: (setUp, samples) => {
      if (samples.length === 0) return rmSync(pathOf(setUp), { force: true });
      // Only valid samples are stored, and JSON cannot hold the infinite amounts of their gaps.
      const plain = samples.map(({ gaps: _, ...one }) => one);
      const json = JSON.stringify(maskValue(gateNames.toStored(plain)));
      writeReportFile(pathOf(setUp), `${JSON.stringify(digestOf(json))}\n${json}\n`);
    },
  };
}

/**
 * A digest of everything that a sample depends on: the host, the images, the files, the load, and
 * the fault with its limits and waivers. The files' folders are left out, because each gate has its own.
 */
export function setUpOf(header: Header, fault: unknown): string {
  const { configuration: _withFolders, ...versions } = header.versions;
  const settings = Object.entries(header.topology.settings).filter(
    ([name]) => !name.startsWith('config of '),
  );
  const { workloads, stabilityMs, observeEveryMs } = header;
  const timing = [stabilityMs, observeEveryMs];
  const parts = [cpus()[0]?.model, versions, settings, workloads, timing, fault];
  return digestOf(JSON.stringify([...parts, ...(header.waivers ?? [])]));
}

const digestOf = (text: string): string =>
  createHash('sha256').update(text).digest('hex').slice(0, 16);
