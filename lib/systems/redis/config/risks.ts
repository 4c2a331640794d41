import type { Risks } from '../../../core/product/file-kind.ts';
import { lastOf } from '../../../core/product/parsed-setting.ts';

const DATA_FILES = {
  dbfilename: 'dump.rdb',
  appenddirname: 'appendonlydir',
  appendfilename: 'appendonly.aof',
};

/**
 * Risks that a run cannot show. It starts without data, so it does not miss the old files after a
 * file name changes.
 */
export const redisRisks: Risks = (settings) => ({
  'the server expects its data in different files': Object.entries(DATA_FILES)
    .map(([name, byDefault]) => lastOf(settings, name)?.value ?? byDefault)
    .join('\n'),
});
