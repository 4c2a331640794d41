import { z } from 'zod';
import { loginOptions, reference, wireOptions } from '../options.ts';

const orOfFile = (what: string, usual: string) =>
  reference.exactOptional().describe(`${what} Default: that of loginFile, or ${usual}.`);

export const openstackOptions = z.strictObject({
  protocol: z.literal('openstack'),
  ...wireOptions,
  loginFile: z
    .string()
    .min(1)
    .exactOptional()
    .describe(
      'A clouds.yaml or an openrc file: one that provisioning wrote, one of the project, or one on a node. Default: no file.',
    ),
  cloud: z.string().exactOptional().describe('An entry of that clouds.yaml. Default: the first.'),
  ...loginOptions('that of loginFile, or admin', 'that of loginFile'),
  project: orOfFile('The name of the project.', 'admin'),
  domain: orOfFile('The name of the domain of the user and the project.', 'the default domain'),
  authUrl: orOfFile('The URL at which clients log in.', 'that in the catalogue'),
  region: orOfFile('The region of the endpoints.', 'any region'),
  interface: z
    .enum(['public', 'internal', 'admin'])
    .exactOptional()
    .describe(
      'The endpoints of the catalogue that clients use. Default: that of loginFile, or public.',
    ),
});

export type OpenstackOptions = z.output<typeof openstackOptions>;
