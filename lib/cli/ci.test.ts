import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { packageFolder } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { gateExitCodes } from '../gate/report/json.ts';
import {
  githubCompose,
  githubJob,
  githubTemplate,
  gitlabCompose,
  gitlabTemplate,
  templateText,
} from './testing/ci-runner.ts';
import { type Comment, type CommentApi, commentApi } from './testing/comment-api.ts';
import { runInProcess } from './testing/run-in-process.ts';
import { inShell, outputOf, type Variables } from './testing/user-project.ts';

// ci.docker.test.ts and pipelines.docker.test.ts run the jobs. These are the checks that need no installation.
describe.each([
  ['github-actions.yml', githubTemplate()],
  ['github-compose.yml', githubCompose()],
  ['gitlab-ci.yml', gitlabTemplate()],
  ['gitlab-compose.yml', gitlabCompose()],
])('%s', (file, template) => {
  const jobs = Object.values(template);

  test('uses commands and options that exist', async () => {
    const calls = jobs.flatMap(
      ({ commands }) => commands.join('\n').match(/\bblackstart \w.*/g) ?? [],
    );
    expect(calls.length).toBeGreaterThanOrEqual(jobs.length);
    for (const call of calls) {
      const [, command = '', ...words] = call.split(' ');
      const { stdout: help } = await runInProcess([command, '--help']);
      expect(help).toContain(`Usage: blackstart ${command} `);
      for (const option of words.filter((word) => word.startsWith('--'))) {
        expect(help).toMatch(new RegExp(`^ +${option}\\b`, 'm'));
      }
    }
  });

  test('gives the gate the patterns of the labels accept:PATTERN, as they are', () => {
    const labels = 'bug,accept:services.*.ports,accept:* $(exit 9)';
    const [script] = /set -f;.*/s.exec(template.gate.commands.at(-1) ?? '') ?? [];
    const cwd = temporaryFolder({
      'production/a': '',
      blackstart: '#!/bin/sh\nprintf "<%s>" "$@" >> words',
    });
    outputOf(cwd, `chmod +x blackstart; PATH=$PWD:$PATH\n${script}`, {
      PROJECT: '.',
      BLACKSTART_LABELS: labels,
      CI_MERGE_REQUEST_LABELS: labels,
    });
    expect(readFileSync(join(cwd, 'words'), 'utf8').match(/<--accept.*/)?.[0]).toBe(
      '<--accept=services.*.ports><--accept=* $(exit 9)>',
    );
  });

  test.for(['', 'blackstart', 'tools/blackstart'])(
    'stops before npm looks up the source "%s"',
    (source) => {
      expect(templateText(file)).toContain('BLACKSTART_SOURCE: "" # TODO');
      const cwd = temporaryFolder();
      for (const { commands } of jobs) {
        const variables = { BLACKSTART_SOURCE: source, CI_PROJECT_DIR: cwd };
        expect(inShell(cwd, `npm() { exit 9; }\n${commands[0]}`, variables)).toMatchObject({
          status: 64,
          output: expect.stringContaining('Set BLACKSTART_SOURCE'),
        });
      }
    },
  );
});

test.for([githubTemplate(), gitlabTemplate()])(
  'nightly job %$ names scenarios that exist, for several shards',
  async ({ night }) => {
    expect(night.shards).toBeGreaterThan(1);
    const { status, stderr } = await runInProcess([
      'list',
      ...String(night.variables['SCENARIOS']).split(' '),
    ]);
    expect(status, stderr).toBe(0);
  },
);

describe.each([
  ['github-actions.yml', 'gate'],
  ['github-compose.yml', 'blackstart'],
])('%s', (file, job) => {
  const text = templateText(file);

  test.for([
    ['pull_request', 'HEAD^1'],
    ['merge_group', 'queue-base'],
  ] as const)('gates every %s, so that it can be a required check', ([event, baseline]) => {
    expect(Object.keys(parse(text).on[event] ?? {})).toEqual(
      event === 'merge_group' ? [] : ['types'],
    );
    const { commands, variables } = githubJob(text, job, event);
    expect(commands.join('\n').match(/blackstart (gate|run)/g)).toEqual(['blackstart gate']);
    expect(variables['BLACKSTART_BASELINE']).toBe(baseline);
  });

  test('uses only actions that run on Node 24, and no cache that needs a lock file', () => {
    const first: Record<string, number> = {
      checkout: 5,
      'setup-node': 5,
      cache: 5,
      'upload-artifact': 6,
      'download-artifact': 7,
    };
    for (const [, name = '', major] of text.matchAll(/uses: actions\/([\w-]+).*@v(\d+)/g))
      expect(Number(major), name).toBeGreaterThanOrEqual(first[name] ?? Infinity);
    expect(new Set(text.match(/\S*cache: .*/g))).toEqual(new Set(['package-manager-cache: false']));
  });
});

test('GitHub merges only the last attempt of each shard', () => {
  const attempts = ['1-1', '1-9', '1-10', '2-1', '11-2'];
  const cwd = temporaryFolder(
    Object.fromEntries(attempts.map((one) => [`shards/shard-${one}/a`, ''])),
  );
  const [, ...steps] = githubTemplate().trend.commands;
  const merged = outputOf(
    cwd,
    `blackstart() { [ "$1" != merge ] || ls -v "$2"; }\n${steps.join('\n')}`,
  );
  expect(merged).toBe('shard-1-10\nshard-2-1\nshard-11-2\n');
});

test('GitLab gates every merge request, and keeps the trend on a runner with a tag of its own', () => {
  const { gate, trend } = parse(templateText('gitlab-ci.yml'));
  expect(gate.rules).toEqual([{ if: '$CI_PIPELINE_SOURCE == "merge_request_event"' }]);
  expect(trend.tags).toEqual(['chaos-trend']);
});

describe.each([
  ['GitHub', githubCompose()],
  ['GitLab', gitlabCompose()],
])('the pipeline for a project on %s', (service, { gate, night }) => {
  test('keeps the baselines of its reports, and the history of the nightly runs', () => {
    expect(gate.caches).toEqual(['reports/baselines']);
    expect(night.caches).toEqual(['reports/baselines', 'reports/runs.jsonl']);
    for (const { commands } of [gate, night])
      expect(commands.at(-1)).toMatch(/--reports "\$(GITHUB_WORKSPACE|CI_PROJECT_DIR)\/reports"/);
  });

  test.for([
    [0, 0, 0],
    [0, 1, 1],
    [1, 0, 1],
    [3, 64, 3],
  ])('checks the trend after a run with %i; with its %i, the job has %i', ([run, trend, job]) => {
    const cwd = temporaryFolder({
      blackstart: `#!/bin/sh\necho "$1 $2"; [ "$1" = run ] && exit ${run}; exit ${trend}`,
    });
    const [script] = /cd "\$PROJECT".*/s.exec(night.commands.at(-1) ?? '') ?? [];
    expect(
      inShell(cwd, `chmod +x blackstart; PATH=$PWD:$PATH\n${script}`, night.variables),
    ).toMatchObject({ status: job, stdout: 'run --reports\ntrend --check\n' });
  });

  describe('comments', () => {
    beforeEach(({ skip }) =>
      skip(inShell('.', 'command -v curl && command -v jq').status !== 0, 'missing curl or jq'),
    );

    /** Runs what follows a gate that has written this summary. */
    function comment(api: CommentApi, summary?: string, variables: Variables = {}) {
      const cwd = temporaryFolder(
        summary === undefined ? {} : { 'reports/gate-1/summary.md': summary },
      );
      const all = { ...gate.variables, ...api.variables, ...variables };
      return { cwd, ...inShell(cwd, gate.afterwards.join('\n'), all) };
    }

    const own = async (api: CommentApi): Promise<readonly string[]> =>
      (await api.comments()).filter(({ author }) => author === 'pipeline').map(({ body }) => body);

    test('once, and updates that comment, also behind a page of others that quote it', async () => {
      const quote: Comment = { author: 'reviewer', body: '<!-- blackstart gate: . -->\nWhy?' };
      const others = Array.from({ length: 130 }, () => quote);
      await using api = await commentApi({ comments: others.map((one) => ({ ...one })) });
      expect(comment(api, '### fail')).toMatchObject({ status: 0, output: '' });
      expect(await own(api)).toEqual([expect.stringMatching(/\n\n### fail$/)]);
      comment(api, '### pass', { BLACKSTART_COMMIT: 'c0ffee', CI_COMMIT_SHA: 'c0ffee' });
      expect(await api.comments()).toEqual([
        ...others,
        {
          author: 'pipeline',
          body: expect.stringMatching(/^<!-- .* -->\n.*c0ffee.*\n\n### pass$/),
        },
      ]);
      expect((await own(api))[0]?.split('\n')[0]).toBe(quote.body.split('\n')[0]);
    });

    test('separately for each project of a repository', async () => {
      await using api = await commentApi();
      for (const PROJECT of ['a', 'a/b', 'a']) comment(api, PROJECT, { PROJECT });
      expect(await own(api)).toHaveLength(2);
    });

    test('with the summary as it is, whatever a shell or a template would make of it', async () => {
      await using api = await commentApi();
      const text = `$(touch ran) \`touch ran\` $HOME \${{ github.token }} "it's" \\(1) \\n %s ✕\n@a\n`;
      const { cwd } = comment(api, text);
      expect((await own(api))[0]?.slice(-text.length)).toBe(text);
      expect(existsSync(join(cwd, 'ran'))).toBe(false);
    });

    test('with the beginning of a summary that is too long', async () => {
      await using api = await commentApi();
      comment(api, `### fail\n${'✕'.repeat(100_000)}`);
      expect(await own(api)).toEqual([expect.stringContaining('cut short.\n\n### fail\n✕')]);
    });

    test('that there is no verdict, in place of an earlier pass', async () => {
      await using api = await commentApi();
      comment(api, '### pass');
      comment(api);
      expect(await own(api)).toEqual([
        expect.stringMatching(/\n\nThe gate ended without a verdict/),
      ]);
    });

    test('not at all if it cannot read the comments, and prints no token', async () => {
      await using api = await commentApi({ broken: 'GET' });
      const { status, output } = comment(api, '### pass');
      expect([status, await own(api)]).toEqual([22, []]);
      expect(output).not.toContain(api.variables['BLACKSTART_COMMENT_TOKEN']);
    });

    if (service !== 'GitLab') return;

    test('without a line that would be a quick action', async () => {
      await using api = await commentApi();
      comment(api, '/close\n\r/label a\n/etc/a is changed');
      expect((await own(api))[0]).toMatch(/\n\n \/close\n \/label a\n \/etc\/a is changed$/);
    });

    test('not at all without a token, and says so', async () => {
      await using api = await commentApi();
      expect(comment(api, '### pass', { BLACKSTART_COMMENT_TOKEN: '' })).toMatchObject({
        status: 0,
        output: expect.stringContaining('Set BLACKSTART_COMMENT_TOKEN'),
      });
    });
  });
});

test('GitHub comments only on a pull request of the repository itself, and expands nothing in a script', () => {
  const text = templateText('github-compose.yml');
  const comments = (event: string, source?: string) =>
    githubJob(text, 'blackstart', event, source).afterwards.length;
  expect([comments('pull_request'), comments('pull_request', 'fork/shop')]).toEqual([1, 0]);
  expect([comments('merge_group'), comments('schedule')]).toEqual([0, 0]);
  const { permissions, jobs } = parse(text);
  expect(permissions).toEqual({ contents: 'read', 'pull-requests': 'write' });
  for (const { run = '' } of jobs.blackstart.steps) expect(run).not.toContain('${{');
});

test.for(['reports/baselines', 'reports/runs.jsonl'])(
  'GitHub restores %s before it runs, saves it after any verdict, and runs a pull request only in its own scope',
  (path) => {
    const { on, jobs } = parse(templateText('github-compose.yml'));
    const [restore, ...rest] = jobs.blackstart.steps.filter(
      (step: { run?: string; with?: { path?: string } }) =>
        step.with?.path === path || /blackstart (gate|run) /.test(step.run ?? ''),
    );
    expect(restore.uses).toContain('cache/restore');
    expect(rest.at(-1)).toMatchObject({
      if: expect.stringMatching(/^always\(\)/),
      uses: expect.stringContaining('cache/save'),
      with: {
        key: `${restore.with['restore-keys']}\${{ github.run_id }}-\${{ github.run_attempt }}`,
      },
    });
    expect(Object.keys(on)).toEqual([
      'pull_request',
      'merge_group',
      'schedule',
      'workflow_dispatch',
    ]);
  },
);

test('on GitLab, a merge request reads the nightly baselines, and writes only its own', () => {
  const file = parse(templateText('gitlab-compose.yml'));
  const paths = ['reports/baselines'];
  expect(file['blackstart-run'].cache).toEqual([
    { key: 'blackstart-night', paths, when: 'always' },
    { key: 'blackstart-history', paths: ['reports/runs.jsonl'], when: 'always' },
  ]);
  expect(file['blackstart-gate'].cache).toEqual([
    { key: 'blackstart-night', paths, policy: 'pull' },
    { key: 'blackstart-request-$CI_MERGE_REQUEST_IID', paths, when: 'always' },
  ]);
});

test('the exit codes that it documents match the command line', () => {
  const page = readFileSync(join(packageFolder, 'docs/guides/ci.md'), 'utf8');
  const codes = [...page.matchAll(/^\| (\d+) \|/gm)].map(([, code]) => Number(code));
  expect(codes).toEqual([...new Set(Object.values(gateExitCodes)), 64].toSorted((a, b) => a - b));
});
