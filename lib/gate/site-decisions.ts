// No run is told the addresses, ports and logins of a site. Most changes of them are harmless, but they must fit each other.
import type { Layer, LayerFile } from '../configuration/layer.ts';
import { leftOut } from '../configuration/left-out.ts';
import { inReadingOrder, textsLike } from '../configuration/reading-order.ts';
import type { FoundSetting } from '../core/found-setting.ts';
import { unheldParts } from './unheld-parts.ts';

type Files = readonly LayerFile[];

/** What lines of a site decide otherwise than today, as parts that are not judged. */
export function changedDecisions(candidate: Layer, baseline: Layer | undefined): readonly string[] {
  const before = inReadingOrder(baseline?.files ?? []);
  const after = inReadingOrder(candidate.files, leftOut(before, candidate.files).stay);
  const ofEachProgram = new Map(before.map((file) => [file.kind.program, file]));
  return [...ofEachProgram.values()].flatMap((file) => [
    ...decidedOtherwise(decisionsOf(file, before), decisionsOf(file, after)),
    ...portMovedAlone(file, before, after),
  ]);
}

type Decisions = ReadonlyMap<string, string | boolean>;

/** A risk counts where it is new, not where it goes away. */
const decidedOtherwise = (before: Decisions, after: Decisions): readonly string[] =>
  [...after].flatMap(([what, is]) => {
    const was = before.get(what);
    if (typeof is === 'boolean') return is && !was ? [`${what}: no -> yes`] : [];
    return unheldParts(new Map([[what, String(was)]]), new Map([[what, is]]));
  });

function decisionsOf(file: LayerFile, files: Files): Decisions {
  const { system, kind } = file;
  const beside = files.filter((one) => one.system === system);
  const texts = new Map(beside.map(({ name, text }) => [name, text]));
  const found = Object.entries(kind.siteDecisions?.(settingsOf(file, files), texts) ?? {});
  return new Map(found.map(([what, how]) => [`${system}: ${what}`, how]));
}

/** Another program's files named its port, and none names the new one. */
function portMovedAlone(file: LayerFile, before: Files, after: Files): readonly string[] {
  const [was, is] = [before, after].map((files) => file.kind.port?.(settingsOf(file, files)));
  if (was === undefined || is === undefined || was === is) return [];
  const naming = (port: string): LayerFile | undefined =>
    after
      .filter(({ kind }) => kind.program !== file.kind.program)
      .find((one) =>
        settingsOf(one, [one]).some(({ value }) =>
          value
            .split(/[\s:,/]/)
            .slice(1)
            .includes(port),
        ),
      );
  const left = naming(was);
  if (left === undefined || naming(is) !== undefined) return [];
  return [
    `${file.system}: its port: ${was} -> ${is}, but ${left.system}/${left.name} still has ${was}`,
  ];
}

const settingsOf = (file: LayerFile, files: Files): readonly FoundSetting[] =>
  file.kind.read(textsLike(file, files)).settings;
