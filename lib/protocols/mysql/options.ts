import { z } from 'zod';
import { loginOptions, reference, wireOptions } from '../options.ts';

export const mysqlOptions = z.strictObject({
  protocol: z.literal('mysql'),
  ...wireOptions,
  ...loginOptions('root'),
  database: reference
    .exactOptional()
    .describe(
      'An existing database for the workload’s tables. Default: a new one named blackstart.',
    ),
});

export type MysqlOptions = z.output<typeof mysqlOptions>;
