import { mountedFiles } from '../project/host-access.ts';
import type { ReadProject } from '../project/plan.ts';
import { type Project, projectSchema } from '../project/project.ts';

type Services = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

/** A project as Compose would print it, for tests that run without Compose. */
export const literalProject = (
  services: Services,
  rest: Readonly<Record<string, unknown>> = {},
): Project =>
  projectSchema.parse({
    name: 'shop',
    networks: { default: { name: 'shop_default' } },
    ...rest,
    services: Object.fromEntries(
      Object.entries(services).map(([name, service]) => [
        name,
        { ...('network_mode' in service ? {} : { networks: { default: null } }), ...service },
      ]),
    ),
  });

/** The same with its files, as if it had been read from a folder. */
export const literalRead = (project: Project, folder = '/srv/shop'): ReadProject => ({
  source: { files: [`${folder}/compose.yaml`], envFiles: [], profiles: [] },
  project,
  files: mountedFiles(project),
});
