/** The size of a chart, in SVG units. */
export const size = { width: 460, height: 76, left: 52, right: 8, top: 8, bottom: 10 } as const;

/** Maps runs and times to chart coordinates. */
export interface Scale {
  readonly x: (index: number) => number;
  readonly y: (ms: number) => number;
  /** The largest time on the y axis. */
  readonly mostMs: number;
}

/** Places runs along the x axis with the newest on the right. The y axis starts at 0. */
export function scaleOf(runs: number, times: readonly number[]): Scale {
  const { width, height, left, right, top, bottom } = size;
  const mostMs = Math.max(1, ...times) * 1.05;
  const gap = Math.min(22, (width - left - right - 12) / Math.max(1, runs - 1));
  return {
    mostMs,
    x: (index) => round(width - right - 6 - (runs - 1 - index) * gap),
    y: (ms) => round(height - bottom - (ms / mostMs) * (height - top - bottom)),
  };
}

const round = (value: number): number => Math.round(value * 10) / 10;
