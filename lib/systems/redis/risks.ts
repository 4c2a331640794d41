import type { Risks } from '../../core/file-kind.ts';
import { lastOf } from '../../core/found-setting.ts';

const DATA_FILES = {
  dbfilename: 'dump.rdb',
  appenddirname: 'appendonlydir',
  appendfilename: 'appendonly.aof',
};

/** A run starts without data, so it does not miss the files that a renamed setting leaves behind. */
export const redisRisks: Risks = (settings) => ({
  'the server looks for its data in other files': Object.entries(DATA_FILES)
    .map(([name, byDefault]) => lastOf(settings, name)?.value ?? byDefault)
    .join('\n'),
});
