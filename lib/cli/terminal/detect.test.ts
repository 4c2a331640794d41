import { join } from 'node:path';
import { execaSync } from 'execa';
import { describe, expect, test } from 'vitest';
import { packageFolder } from '../../core/package-folder.ts';
import { mayRedraw } from './detect.ts';

const terminal = { isTTY: true, columns: 80, rows: 24 };

test('output is redrawn only on a capable terminal that a user is watching', () => {
  expect(mayRedraw(terminal, { TERM: 'xterm' })).toBe(true);
  expect(mayRedraw(terminal, { TERM: 'xterm', CI: '', NO_COLOR: '1' })).toBe(true);
});

test.each([
  ['a pipe', { columns: 80, rows: 24 }, {}],
  ['a terminal without a size', { isTTY: true, columns: 0, rows: 0 }, {}],
  ['a dumb terminal', terminal, { TERM: 'dumb' }],
  ['a build server', terminal, { CI: 'true' }],
])('%s gets plain lines', (_, output, env) => {
  expect(mayRedraw(output, env)).toBe(false);
});

describe('a run that cannot start, on a pseudo-terminal', () => {
  const ESC = '\u001B[';
  const HIDE = `${ESC}?25l`;
  const SHOW = `${ESC}?25h`;
  /** The last letters of all control sequences: `m` is a colour, `A` goes up. */
  const sequencesIn = (text: string) =>
    new Set(
      text
        .split(ESC)
        .slice(1)
        .map((rest) => rest.replace(/^[?\d;]*/, '').charAt(0)),
    );

  /** Runs Node on a terminal of 80 columns, with additional environment variables. */
  function onTerminal(
    words: readonly string[],
    env: Readonly<Record<string, string>> = {},
    input = '',
  ) {
    const quoted = [process.execPath, ...words].map((word) => `'${word}'`).join(' ');
    const { CI: _, NO_COLOR: __, ...here } = process.env;
    const { stdout, exitCode: status } = execaSync(
      'script',
      ['-qec', `stty cols 80 rows 24; ${quoted}`, '/dev/null'],
      { input, env: { ...here, TERM: 'xterm', ...env }, reject: false, extendEnv: false },
    );
    return { stdout, status };
  }

  /** Without Docker, the run ends with an error within a second. */
  const runOn = (env: Readonly<Record<string, string>>, flags: readonly string[] = []) =>
    onTerminal([join(packageFolder, 'bin', 'blackstart.js'), 'run', 'ledger-kill', ...flags], {
      DOCKER_HOST: 'unix:///nonexistent/docker.sock',
      ...env,
    });

  test.for([
    ['\n', 64, 'no scenario was run'],
    ['y\n', 3, 'no Docker Engine'],
  ] as const)(
    'a bare run outside a project asks first, and gets the answer %j',
    ([answer, code, text]) => {
      const words = [join(packageFolder, 'bin', 'blackstart.js'), 'run'];
      const { stdout, status } = onTerminal(
        words,
        { DOCKER_HOST: 'unix:///nonexistent/docker.sock' },
        answer,
      );
      expect(stdout).toMatch(/Run all \d+ built-in scenarios\?/);
      expect([status, stdout]).toEqual([code, expect.stringContaining(text)]);
    },
  );

  test('shows the live view, then restores the cursor and prints the reason', () => {
    const { stdout, status } = runOn({});
    expect(status).toBe(3);
    expect(stdout).toContain('ledger-kill');
    expect(sequencesIn(stdout)).toContain('A');
    expect(sequencesIn(stdout)).toContain('m');
    expect(stdout.lastIndexOf(SHOW)).toBeGreaterThan(stdout.lastIndexOf(HIDE));
    expect(stdout).toContain('unix:///nonexistent/docker.sock (DOCKER_HOST)');
  });

  test('has no colours with NO_COLOR', () => {
    const { stdout } = runOn({ NO_COLOR: '1' });
    expect(stdout).toContain(HIDE);
    expect(sequencesIn(stdout)).not.toContain('m');
  });

  test.each([
    ['on a build server', { CI: 'true' }, []],
    ['on a dumb terminal', { TERM: 'dumb' }, []],
    ['with --no-live', {}, ['--no-live']],
  ])('prints plain lines %s', (_, env, flags) => {
    const { stdout, status } = runOn(env, flags);
    expect(status).toBe(3);
    expect(stdout).toMatch(/ 0\.0 s {2}ledger-kill: /);
    expect(stdout).not.toContain(HIDE);
    expect(sequencesIn(stdout)).not.toContain('A');
  });

  test('also restores the cursor if it is cut short', () => {
    const { stdout, status } = onTerminal([
      '--input-type=module',
      '--eval',
      `import { showTrial } from "${join(packageFolder, 'lib/cli/terminal/show-trial.ts')}";
       const place = { scenario: 1, scenarios: 1, trial: 1, trials: 1 };
       showTrial({ name: "toy", title: "A toy" }, { place, as: "live" });
       setTimeout(() => process.exit(7), 300);`,
    ]);
    expect(status).toBe(7);
    expect(stdout).toContain(HIDE);
    expect(stdout.lastIndexOf(SHOW)).toBeGreaterThan(stdout.lastIndexOf(HIDE));
  });
});
