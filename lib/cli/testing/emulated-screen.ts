import xterm from '@xterm/headless';
import type { Screen } from '../terminal/screen.ts';

/** An emulated terminal for tests. Like a real one, it rewraps its lines when it is resized. */
export interface EmulatedScreen extends Screen {
  /** The visible text and the scrollback, without trailing empty lines. */
  text(): Promise<readonly string[]>;
  cursorIsVisible(): boolean;
  resize(columns: number, rows: number): Promise<void>;
  /** Stops accepting output, as after Ctrl-S. */
  stop(): void;
  /** Every text that was written. */
  readonly written: readonly string[];
}

const ESC = '\u001B[';

/** Creates an empty terminal. */
export function emulatedScreen(columns: number, rows: number): EmulatedScreen {
  const terminal = new xterm.Terminal({ cols: columns, rows, allowProposedApi: true });
  // There is no line discipline here to add a carriage return to each line feed.
  terminal.options.convertEol = true;
  const written: string[] = [];
  let isIdle = true;
  let isCursorVisible = true;
  const taken = () => new Promise<void>((resolve) => terminal.write('', resolve));
  return {
    get columns() {
      return terminal.cols;
    },
    get rows() {
      return terminal.rows;
    },
    written,
    isIdle: () => isIdle,
    write: (text) => {
      written.push(text);
      terminal.write(text);
      const [shown, hidden] = [text.lastIndexOf(`${ESC}?25h`), text.lastIndexOf(`${ESC}?25l`)];
      if (shown !== hidden) isCursorVisible = shown > hidden;
    },
    flushed: taken,
    // Read inside the callback, before any later write is processed.
    text: () => new Promise((resolve) => terminal.write('', () => resolve(textOf(terminal)))),
    cursorIsVisible: () => isCursorVisible,
    resize: async (newColumns, newRows) => {
      await taken();
      terminal.resize(newColumns, newRows);
    },
    stop: () => {
      isIdle = false;
    },
  };
}

function textOf({ buffer: { active } }: xterm.Terminal): readonly string[] {
  const lines = Array.from({ length: active.length }, (_, row) =>
    (active.getLine(row)?.translateToString(true) ?? '').trimEnd(),
  );
  return lines.slice(0, lines.findLastIndex((line) => line !== '') + 1);
}
