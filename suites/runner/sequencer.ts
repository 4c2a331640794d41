import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Divides the test files among the shards in turn, by project and path. Long files are neighbours in
 * that order, so they get into different shards. Vitest's own order is a hash, which lets them pile up.
 */
export class InTurnSequencer extends BaseSequencer {
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    const keyOf = ({ project, moduleId }: TestSpecification): string =>
      `${project.name} ${moduleId}`;
    return files
      .toSorted((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1))
      .filter((_, position) => position % count === index - 1);
  }
}
