import type { ComposePlan } from '../../../core/cluster/compose-plan.ts';
import { composePlanOf } from '../../../core/cluster/compose-plan.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Topology } from '../../../core/model/topology.ts';
import { originOf } from '../../../core/schema/recipe.ts';
import { digest } from '../../../core/text/digest.ts';
import {
  fileParts,
  filesBelow,
  filesDigest,
} from '../../../platforms/compose/project/digests/files.ts';
import { fingerprintOf } from '../../../platforms/compose/project/fingerprint.ts';
import { projectFolder } from '../../../platforms/compose/project/program.ts';
import { configurationDigest } from '../../../run/recording/setup-versions.ts';
import type { Job } from '../job.ts';
import { dockerImages, type IdentifyImage, ownImageParts, projectImageParts } from './images.ts';

export interface ScenarioPartsOptions {
  /** The folder with the user's scenarios in TypeScript. */
  readonly suites?: string | undefined;
  readonly identify?: IdentifyImage;
}

/**
 * The parts of a job that say which scenarios it has, and what each is made of: its files, its Compose project and its
 * images. They leave out where the files are and which user owns them, because that differs between hosts.
 */
export async function scenarioParts(
  scenarios: readonly Scenario[],
  { suites, identify = dockerImages() }: ScenarioPartsOptions = {},
): Promise<Job> {
  const parts: Record<string, string> = {
    'list of scenarios': scenarios.map(({ name }) => name).join(', '),
    ...(suites !== undefined && { 'folder of suites': filesDigest(filesBelow(suites)) }),
  };
  const projects = new Map<string, Job>();
  for (const scenario of scenarios) {
    const { name, topology } = scenario;
    const plan = composePlanOf(topology);
    const key = JSON.stringify(plan?.source ?? null);
    if (plan !== undefined && !projects.has(key)) {
      const own = {
        ...projectParts(plan),
        ...(await projectImageParts(plan, identify)),
      };
      Object.assign(parts, projects.size === 0 ? own : suffixed(own, ` in ${name}`));
      projects.set(key, own);
    }
    Object.assign(parts, await ownImageParts(topology, identify));
    parts[`configuration of ${name}`] = digest([
      configurationDigest({
        ...scenario,
        topology: { ...topology, settings: settingsOf(topology) },
      }),
      plan && [[...projects.keys()].indexOf(key), projectOptionsOf(topology)],
    ]);
  }
  return parts;
}

export const suffixed = (parts: Job, suffix: string): Job =>
  Object.fromEntries(Object.entries(parts).map(([name, value]) => [`${name}${suffix}`, value]));

function projectParts(plan: ComposePlan): Job {
  const { project, files } = fingerprintOf(plan);
  const folder = projectFolder(plan.source);
  const withoutPlace = (key: string, value: unknown): unknown => {
    if (key === 'additional_contexts') return Object.keys(Object(value));
    return typeof value === 'string' ? value.replaceAll(folder, '.') : value;
  };
  const definitions = Object.entries(project).flatMap(([section, all]) =>
    Object.entries(all).map(([name, definition]) => [
      `definition of ${section}.${name}`,
      digest(JSON.parse(JSON.stringify(definition, withoutPlace))),
    ]),
  );
  return { ...Object.fromEntries(definitions), ...fileParts([...files]) };
}

/** The others have paths. */
const settingsOf = ({ settings, platform }: Topology): Topology['settings'] =>
  Object.fromEntries(
    Object.entries(platform === undefined ? settings : {}).filter(
      ([name]) => !name.startsWith('config of '),
    ),
  );

/** How a project is tested: its systems, their proxies, and its machines. */
function projectOptionsOf(topology: Topology): unknown {
  const origin = originOf(topology);
  const { files: _, envFiles: __, ...options } = Object('given' in origin ? origin.given : {});
  return options;
}
