import { z } from 'zod';
import { parseJsonAnswer } from '../../../core/errors/unreadable-answer.ts';

const schema = z.object({
  projects: z.array(z.object({ name: z.string() })),
  truncated: z.boolean().optional(),
});

/** Names of projects as Keystone lists them. */
export interface ProjectList {
  readonly names: readonly string[];
  /** False if `list_limit` truncated the list. Keystone has no pagination. */
  readonly isWhole: boolean;
}

/** Parses the response to GET /v3/projects. */
export function projectsIn(body: string): ProjectList {
  const { projects, truncated = false } = parseJsonAnswer('/v3/projects', body, schema);
  return { names: projects.map(({ name }) => name), isWhole: !truncated };
}

/** Requests the projects that match a filter of the identity API. */
type AskForProjects = (filter: string) => Promise<ProjectList>;

const DIGITS = '0123456789';

/**
 * Lists the names that consist of this prefix and optional digits. A truncated list is split by the
 * next digit.
 */
export async function numberedFrom(
  beginning: string,
  ask: AskForProjects,
): Promise<readonly string[]> {
  const { names, isWhole } = await ask(`name__startswith=${beginning}`);
  if (isWhole) return names;
  const found = [...(await ask(`name=${beginning}`)).names];
  for (const digit of DIGITS) found.push(...(await numberedFrom(`${beginning}${digit}`, ask)));
  return found;
}
