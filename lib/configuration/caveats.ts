import { isUnfilled } from '../core/as-if-deployed.ts';
import type { Caveat } from '../core/caveat.ts';
import type { NotUnderstood, Place } from '../core/found-setting.ts';
import { shortList } from '../core/short-list.ts';
import { closedDoors } from './closed-doors.ts';
import { ofEachMachine, onMachineOf } from './each-machine.ts';
import { isEmpty } from './empty-files.ts';
import type { KnownFile } from './file-kinds.ts';
import type { Layer, LayerFile } from './layer.ts';
import { oddValuesIn } from './odd-values.ts';
import { placeIn } from './place-in.ts';
import { plainPortsIn } from './plain-ports.ts';
import { productOf } from './product-of.ts';
import { textsLike } from './reading-order.ts';
import { unendedLines } from './unended-lines.ts';
import { unknownNamesIn } from './unknown-names.ts';

/** What a product makes of a line otherwise than its author would think. */
export interface FoundCaveat
  extends Pick<
    Caveat,
    'words' | 'stops' | 'meant' | 'mayBeOfOtherVersion' | 'isSlip' | 'isBeyondRuns'
  > {
  /** `redis/redis.conf line 3`. */
  readonly where: string;
  /** Whose settings are not known with it: there is a line that it can't read, or one that others depend on. */
  readonly unread?: string;
  /** Of a setting that its product does not know here: to tell one from another, and never shown. */
  readonly value?: string;
  /** Whether the file is read here as its author meant it: what it costs is foretold. */
  readonly isReadHere?: true;
}

/**
 * What products would make of files otherwise than who wrote them: values that are none of their setting's, and settings
 * that forbid others. What belongs to a site is left out, as no machine of a run is told it, unless
 * other machines no longer reach a product by it.
 *
 * @param before the files until now
 */
export const caveatsIn = (
  { files }: Pick<Layer, 'files'>,
  before: Pick<Layer, 'files'> = { files: [] },
): readonly FoundCaveat[] =>
  files.flatMap((file) =>
    ofEachMachine(file, (one) =>
      caveatsOf(one, {
        files: files.map((other) => (other === file ? one : other)),
        earlier: before.files.map((other) => onMachineOf(one, other)),
      }),
    ),
  );

interface Among {
  readonly files: readonly LayerFile[];
  /** Those until now. */
  readonly earlier: readonly LayerFile[];
}

function caveatsOf(file: LayerFile, { files, earlier }: Among): readonly FoundCaveat[] {
  const { kind, name, text } = file;
  const lines = text.split('\n');
  const isFilled = ({ line }: Place) => !isUnfilled(lines[line - 1]);
  const { settings, notUnderstood } = kind.read(new Map([[name, text]]));
  const found = [
    ...unknownNamesIn(kind, settings),
    ...oddValuesIn(kind, settings),
    ...[...ofAllTogether(file, files, earlier), ...ofOthersBeside(file, files)].filter(
      ({ words }) => !isDoubtful(words, file, notUnderstood),
    ),
  ];
  return [
    ...savedOtherwise(file),
    ...emptyIn(file),
    ...unendedIn(file),
    ...unreadIn(file, notUnderstood.filter(isFilled)),
    ...found
      // Of a value that nobody knows nothing is wrong.
      .filter(({ words }) => !isUnfilled(words))
      .map(
        ({
          setting,
          words,
          stops,
          meant,
          isOfValue,
          mayBeOfOtherVersion,
          isSlip,
          isBeyondRuns,
        }) => ({
          ...{ where: placeIn(file, setting.line), words: asGiven(words, files) },
          ...(stops && { stops }),
          ...(stops && kind.isOneWhole && { unread: kind.program }),
          ...(meant !== undefined && { meant }),
          ...(mayBeOfOtherVersion && { mayBeOfOtherVersion }),
          ...(isSlip && { isSlip }),
          ...(isBeyondRuns && { isBeyondRuns }),
          ...(isOfValue && { value: setting.value }),
        }),
      ),
    ...closedDoors(file, { files, earlier }).map(({ setting, words }) => ({
      ...({ where: placeIn(file, setting.line), words, stops: true, isReadHere: true } as const),
    })),
  ];
}

/** Who does not start with a name that he does not know does not start with a line that is none either. */
const isStrict = ({ names, endsAtBadLine }: KnownFile): boolean =>
  endsAtBadLine === true || names?.otherwise === 'refused';

/** Whether something is said for want of a line that nobody can read. */
function isDoubtful(
  words: string,
  { kind, text }: LayerFile,
  unread: readonly NotUnderstood[],
): boolean {
  if (unread.length === 0) return false;
  // In blocks all that follows may be meant otherwise.
  if (kind.settingsAreLines !== true) return true;
  const lines = text.split('\n');
  return unread.some(({ line }) => {
    const [name] = /[\w-]+/.exec(lines[line - 1] ?? '') ?? [];
    return name !== undefined && words.toLowerCase().includes(name.toLowerCase());
  });
}

/** No product here reads these, and editors that write them do not show it. */
function savedOtherwise(file: LayerFile): readonly FoundCaveat[] {
  const { kind, saved } = file;
  if (saved === undefined || kind.isPrinted) return [];
  if (saved === 'UTF-16') {
    const outcome = isStrict(kind) ? 'does not start with it' : 'understands none of its lines';
    const words = `${productOf(kind)} reads no text in UTF-16, as this file is saved, and ${outcome}; here it is read as if it were in UTF-8`;
    return [{ where: placeIn(file, 1), words, stops: true, isReadHere: true }];
  }
  const outcome = isStrict(kind) ? 'does not start with it' : 'does not understand that line';
  const words = `${productOf(kind)} takes the byte order mark before this line for a part of it, and ${outcome}; here it is left out`;
  return [
    { where: placeIn(file, 1), words, isReadHere: true, ...(isStrict(kind) && { stops: true }) },
  ];
}

/** Others of its product may say what it does not. */
const emptyIn = (file: LayerFile): readonly FoundCaveat[] =>
  file.saved !== undefined || file.kind.whenEmpty !== undefined || !isEmpty(file)
    ? []
    : [
        {
          where: placeIn(file, 1),
          words: `the file is empty: ${productOf(file.kind)} takes its defaults for what no other file says`,
          value: file.name,
        },
      ];

/** The rest of the file may be missing: nothing is foretold from it. */
const unendedIn = (file: LayerFile): readonly FoundCaveat[] =>
  unendedLines(file).map((line) => ({
    where: placeIn(file, line),
    words: `${productOf(file.kind)} does not start with a last line that has no line end: the file may have been cut off there`,
    stops: true,
    unread: file.kind.program,
  }));

/** All of a file at once: of one that is cut off, or that is something else, there may be many. */
function unreadIn(file: LayerFile, lines: readonly NotUnderstood[]): readonly FoundCaveat[] {
  if (lines.length === 0) return [];
  const { kind } = file;
  const reasons = shortList([...new Set(lines.map(({ why }) => why))]);
  const outcome = isStrict(kind) ? 'does not start with' : 'does not understand';
  return [
    {
      where: shortList(lines.map(({ line }) => placeIn(file, line))),
      words: `${productOf(kind)} ${outcome} ${lines.length === 1 ? 'this line' : 'these lines'}: ${reasons}`,
      unread: kind.program,
      ...(isStrict(kind) && { stops: true }),
    },
  ];
}

/** With the names of files by which their author knows them. */
const asGiven = (words: string, files: readonly LayerFile[]): string =>
  files.reduce(
    (text, { name, given }) => (given === undefined ? text : text.replaceAll(name, given)),
    words,
  );

/** What one file says may take back what another one does. */
function ofAllTogether(
  file: LayerFile,
  files: readonly LayerFile[],
  earlier: readonly LayerFile[],
): readonly Caveat[] {
  const { kind, machines } = file;
  const [texts, before] = [textsLike(file, files), textsLike(file, earlier)];
  const beside = {
    before,
    plainPorts: () => plainPortsIn(files),
    ...(machines && { machines: machines.map(({ text }) => text) }),
  };
  const found = kind.caveats?.(kind.read(texts).settings, texts, beside) ?? [];
  return found.filter(({ setting }) => setting.file === file.name);
}

function ofOthersBeside({ system, name, kind }: LayerFile, files: readonly LayerFile[]) {
  const beside = files.filter((one) => one.system === system);
  const found = kind.caveatsBeside?.(new Map(beside.map((one) => [one.name, one.text]))) ?? [];
  return found.filter(({ setting }) => setting.file === name);
}
