import { z } from 'zod';
import { UsageError } from '../core/errors/errors.ts';
import { recipe } from '../core/schema/recipe.ts';
import { ATTACHED_SYSTEM } from '../model/cluster/attached-project.ts';
import type { Workload } from '../model/scenario/workload.ts';
import { cautiousRate, load, loadOptions } from './load.ts';

const optionsSchema = loadOptions.extend({
  path: z
    .string()
    .nullable()
    .exactOptional()
    .describe(
      "The path to request. A system of your own sets the method, headers, body and answer in its `request`. Default: the system's own default path.",
    ),
  to: z
    .enum(['virtual-address', 'each-machine', 'each-backend'])
    .exactOptional()
    .describe('For edge: where clients connect. Default: the virtual IP.'),
  address: z
    .int()
    .min(1)
    .max(32)
    .exactOptional()
    .describe('For Pacemaker: which of its virtual IPs to use. Default: the first.'),
  url: z
    .url({
      protocol: /^http$/,
      error: 'expected a URL such as http://web:80/ (https is not supported)',
    })
    .exactOptional()
    .describe(
      'For an attached project: a service and its port, such as http://web:80/healthz, or a port that it publishes on this host. A status below 400 is a success. Default: no URL.',
    ),
});

/**
 * Sends the same HTTP request repeatedly, through a proxy, to a virtual IP or to a URL. It stores
 * no data.
 */
export const requests = recipe({ word: 'requests', options: optionsSchema, make: gets });

function gets({
  path = null,
  to,
  url,
  address,
  ...options
}: z.output<typeof optionsSchema>): Workload {
  if (url !== undefined) return getsOf(url, { path, ...options });
  return load(
    {
      on: 'edge',
      dataModel: 'requests',
      ...(to === undefined ? {} : { settings: { to } }),
      ...(address === undefined ? {} : { on: 'pacemaker', settings: { address } }),
      operation: () => ({ f: 'get', value: path }),
    },
    options,
  );
}

function getsOf(
  url: string,
  { path, ...options }: Omit<z.output<typeof optionsSchema>, 'to' | 'url' | 'address'>,
): Workload {
  const { username, password } = new URL(url);
  if (path !== null && path !== undefined) {
    throw new UsageError('requests path: expected no path together with a url, which has its own', {
      hint: 'url=http://web:80/healthz, for example.',
    });
  }
  if (username !== '' || password !== '') {
    throw new UsageError('requests url: expected no user name or password in it', {
      hint: 'The URL is written to the history and the report.',
    });
  }
  return load(
    {
      on: ATTACHED_SYSTEM,
      dataModel: 'requests',
      settings: { url },
      operation: () => ({ f: 'get', value: url }),
    },
    { ...cautiousRate, ...options },
  );
}
