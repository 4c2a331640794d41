import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { thisProcess } from '../../../platforms/docker/api/owner.ts';
import { reserveName, writeDaemon } from '../../../tools/by-hand/clusters.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

let state = '';

beforeAll(() => {
  state = mkdtempSync(join(tmpdir(), 'bs-'));
});
afterAll(() => rmSync(state, { recursive: true }));

/** Runs the command line on a host without Docker. */
const blackstart = (args: readonly string[], stateFolder = join(state, 'none')) =>
  runInProcess(args, {
    cwd: state,
    env: {
      DOCKER_HOST: 'unix:///nonexistent/docker.sock',
      XDG_STATE_HOME: stateFolder,
      BLACKSTART_INSTALL_ENGINE: '0',
    },
  });

describe('wrong usage exits with 64, prints a message and the next step, and changes nothing', () => {
  test.each<[string, string[], string[]]>([
    ['status without a cluster', ['status'], ['nothing is up', 'blackstart up']],
    ['fault without a cluster', ['fault', 'kill', 'galera-1'], ['nothing is up']],
    ['heal without a cluster', ['heal'], ['nothing is up']],
    ['down without a cluster', ['down', '--name', 'galera'], ["found 'galera'"]],
    ['an unknown topology', ['up', 'galerra'], ["'galerra'", "did you mean 'galera'?"]],
    ['an unknown setting', ['up', 'galera', 'node=3'], ["'node'", "did you mean 'nodes'?"]],
    [
      'a missing required setting',
      ['up', 'ledger'],
      ['topology.ledger.flush', "'before' or 'never'"],
    ],
    ['an invalid name', ['up', 'galera', '--name', 'A b'], ["'A b'", 'lower-case letters']],
    [
      '--config for an unknown system',
      ['up', 'galera', '--config', 'nova=x'],
      ["'nova'", 'galera'],
    ],
    ['a file that is not there', ['up', 'none.yaml'], ['none.yaml']],
    [
      'scenario save without a session',
      ['scenario', 'save', 'mine'],
      ['brought-up.yaml', '--from'],
    ],
  ])('%s', async (_, args, words) => {
    const { status, stderr } = await blackstart(args);
    expect(status).toBe(64);
    for (const word of words) expect(stderr).toContain(word);
    expect(readdirSync(state)).toEqual([]);
  });
});

test('without Docker, up starts nothing and frees the name again', async () => {
  const folder = join(state, 'engineless');
  for (const _ of ['first', 'again']) {
    const { status, stderr } = await blackstart(['up', 'galera'], folder);
    expect(stderr).toContain('Docker');
    expect(status).toBe(3);
    expect(readdirSync(join(folder, 'blackstart'))).toEqual([]);
  }
});

test('without Docker, attach fails and installs nothing', async () => {
  const folder = join(state, 'unattached');
  for (const more of [['--dry-run'], ['--json']]) {
    const { status, stdout, stderr } = await blackstart(
      ['attach', '--project', 'shop', ...more],
      folder,
    );
    expect(`${stdout}${stderr}`).toContain('no Docker Engine responds');
    expect(status).toBe(3);
  }
  expect(existsSync(folder)).toBe(false);
});

test('every command reports a killed daemon as an error, not as a verdict', async () => {
  const folder = join(state, 'killed');
  const asked = {
    load: 'usual',
    clock: 'plain',
    seed: 1,
    config: {},
    reports: state,
    document: {},
  } as const;
  const place = reserveName({ ...asked, name: 'galera' }, { XDG_STATE_HOME: folder });
  // This process's id with another start time, so it counts as dead.
  writeDaemon(place, { owner: thisProcess().replace(/[^/]*$/, '1') });
  for (const args of [['status'], ['fault', 'kill', 'galera-1']]) {
    const { status, stderr } = await blackstart(args, folder);
    expect(stderr).toContain('the daemon of galera is gone: it was killed or it crashed');
    expect(stderr).toContain('blackstart down --name galera');
    expect(status).toBe(3);
  }
});

describe('completion', () => {
  let stdout = '';
  beforeAll(async () => {
    ({ stdout } = await blackstart(['completion', 'bash']));
  });
  const completed = (words: readonly string[]): readonly string[] => {
    const ask = `COMP_WORDS=(${words.map((word) => `'${word}'`).join(' ')}); COMP_CWORD=${words.length - 1}; _blackstart; echo "\${COMPREPLY[@]}"`;
    const { stdout: replies, stderr } = execaSync('bash', ['-c', `${stdout}\n${ask}`], {
      reject: false,
    });
    expect(stderr).toBe('');
    return replies.trim().split(' ');
  };

  test('bash completes commands, subcommands and options', () => {
    expect(completed(['blackstart', 'sta'])).toEqual(['status']);
    expect(completed(['blackstart', 'fault', 'power'])).toEqual(['power-cycle']);
    expect(completed(['blackstart', 'load', 'st'])).toEqual(['start', 'stop']);
    expect(completed(['blackstart', 'load', 'start', '--na'])).toEqual(['--name']);
    expect(completed(['blackstart', 'status', '--w'])).toEqual(['--watch']);
    expect(completed(['blackstart', ''])).not.toContain('keeper');
  });

  test('zsh reuses the bash script, and fish gets one line for each word', async () => {
    expect((await blackstart(['completion', 'zsh'])).stdout).toContain('bashcompinit');
    expect((await blackstart(['completion', 'fish'])).stdout).toContain(
      "complete -c blackstart -n '__fish_seen_subcommand_from fault' -a power-cycle -d ''",
    );
    expect((await blackstart(['completion', 'tcsh'])).status).toBe(64);
  });
});
