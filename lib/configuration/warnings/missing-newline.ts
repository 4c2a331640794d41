import type { LayerFile } from '../read/layer.ts';

/**
 * The numbers (from 1) of last lines whose missing newline prevents startup. In a merged file, the
 * last line of each part is checked.
 */
export function linesMissingNewline({ kind, text, origins }: LayerFile): readonly number[] {
  const lines = text.split('\n');
  const partOf = (index: number) => origins?.[index]?.replace(/ line \d+$/, '');
  return lines.flatMap((line, index) => {
    const isLast = index === lines.length - 1 || partOf(index) !== partOf(index + 1);
    return isLast && line !== '' && kind.failsWithoutFinalNewline?.test(line) ? [index + 1] : [];
  });
}
