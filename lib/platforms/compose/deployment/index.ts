import { resolve } from 'node:path';
import { z } from 'zod';
import { diskSize } from '../../../core/schema/disk-size.ts';
import { file } from '../../../core/schema/folder.ts';
import type { DeploymentPlatform } from '../../../model/deployment/platform.ts';
import { fingerprintOf } from '../project/fingerprint.ts';
import { inputsOf, unfollowedLinks } from '../project/inputs.ts';
import { machineSchema } from '../project/placement.ts';
import type { ComposePlan } from '../project/plan.ts';
import { WORDING } from '../project/wording.ts';
import { makeRoom } from '../revision/make-room.ts';
import { compareProjects } from '../versions/compare.ts';
import { shardParts } from '../versions/shard-parts.ts';
import { composeInit } from './init.ts';
import { readProject, userProject } from './read.ts';

const options = z.strictObject({
  files: z
    .array(file)
    .min(1)
    .readonly()
    .describe('The Compose files. Later ones override earlier ones, as with -f.'),
  envFiles: z
    .array(file)
    .readonly()
    .exactOptional()
    .describe('Files with variables, as with --env-file. Default: .env.'),
  profiles: z
    .array(z.string())
    .readonly()
    .exactOptional()
    .describe('The Compose profiles to enable. Default: those in COMPOSE_PROFILES.'),
  rollout: file
    .exactOptional()
    .describe(
      'A shell script that applies a change to the running project, in the gate and in the step `apply` (docs/reference/steps.md#apply). Default: docker compose up.',
    ),
  diskSize: diskSize
    .exactOptional()
    .describe(
      'The size of each machine’s disk, which it may fill. Default: thin disks of at least 64GiB; see docs/reference/compose.md#disks.',
    ),
  machines: z
    .record(z.string().regex(/^[a-zA-Z0-9][\w-]*$/), machineSchema)
    .exactOptional()
    .describe(
      'Machines with several containers, by name; see docs/reference/compose.md#machines. Default: each container is a machine.',
    ),
});

export const composeDeployment: DeploymentPlatform<z.output<typeof options>, ComposePlan> = {
  name: 'compose',
  wording: WORDING,
  options,
  pathOptions: ['files', 'envFiles'],
  read: ({ files, envFiles = [], profiles = [], machines, rollout, diskSize }) => {
    const absolute = (paths: readonly string[]) => paths.map((path) => resolve(path));
    const source = { files: absolute(files), envFiles: absolute(envFiles), profiles };
    return userProject(readProject(source), {
      machines,
      diskSize,
      rollout: rollout && resolve(rollout),
    });
  },
  init: composeInit,
  makeRoom,
  fingerprint: fingerprintOf,
  inputs: inputsOf,
  unfollowedLinks,
  compare: compareProjects,
  shardParts,
};
