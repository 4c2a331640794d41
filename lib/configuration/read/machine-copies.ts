import { dirname, relative, sep } from 'node:path';
import { reportProblem } from '../../core/errors/collect-problems.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { caveatsIn } from '../warnings/warnings.ts';
import type { LayerFile } from './layer.ts';
import { differencesIn, mismatchErrors, type OnMachine } from './machine-differences.ts';

/**
 * Reduces the copies of a file from several machines to one: the first copy with the most warnings.
 * The copies may differ in per-machine settings, which runs do not use. Any other difference is
 * reported as an error.
 */
export function mergeMachineCopies(
  what: string,
  folder: string,
  files: readonly LayerFile[],
): readonly LayerFile[] {
  const stepsOf = ({ path }: LayerFile) => relative(folder, path).split(sep);
  // ctl1/etc/keepalived/keepalived.conf and ctl2/etc/keepalived/keepalived.conf.
  const isLike = (one: LayerFile, other: LayerFile) => {
    const steps = stepsOf(other);
    const differ = stepsOf(one).filter((step, index) => step !== steps[index]);
    return (
      one.system === other.system &&
      one.name === other.name &&
      stepsOf(one).length === steps.length &&
      differ.length <= 1
    );
  };
  const groups = Map.groupBy(files, (file) => files.find((one) => isLike(one, file)) ?? file);
  const machines = [...groups.values()].map((group): readonly OnMachine[] =>
    group.length === 1
      ? group.map((file) => ({ file, caveats: [] }))
      : group
          .map((file) => ({ ...file, home: relative(folder, dirname(file.path)) }))
          .map((file) => ({ file, caveats: caveatsIn({ files: [file] }) })),
  );
  for (const { message, hint } of mismatchErrors(machines.flatMap(differencesIn))) {
    reportProblem(new UsageError(`${what}: ${message}`, { hint }));
  }
  return machines.flatMap((group) => {
    const [first] = group.toSorted((one, other) => other.caveats.length - one.caveats.length);
    if (first === undefined) return [];
    if (group.length === 1) return [first.file];
    const { home: _, ...forAll } = first.file;
    return [{ ...forAll, machines: group.map(({ file }) => file) }];
  });
}
