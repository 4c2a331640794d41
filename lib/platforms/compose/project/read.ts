import type { ComposeSource } from '../../../core/cluster/compose-plan.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { maskerOf } from '../../../core/text/masker.ts';
import { assertNoHostAccess } from './host-access.ts';
import { secretsOfRejected } from './masking.ts';
import { mountedFiles } from './mounted-files.ts';
import { nameOf, resolveProject } from './resolve.ts';
import type { ReadProject } from './secrets.ts';

/**
 * Reads a project that is to be run.
 *
 * @throws UsageError if it is invalid, lacks a variable, needs the host, or mounts too much
 */
export function readProject(source: ComposeSource): ReadProject {
  try {
    const project = resolveProject(source);
    assertNoHostAccess(project, nameOf(source));
    return { source, project, files: mountedFiles(project) };
  } catch (error) {
    if (error instanceof UsageError)
      error.message = maskerOf(secretsOfRejected(source))(error.message);
    throw error;
  }
}
