import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runInProcess } from '../../../cli/testing/run-in-process.ts';
import { spawnBlackstart } from '../../../cli/testing/spawn-blackstart.ts';
import { silent } from '../../../core/async/progress.ts';
import { runProgram } from '../../../core/run-program.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import { setUp } from '../../docker/setup/set-up.ts';

const IMAGE = 'registry.blackstart.test/shop/web:1';

/** It logs to a file in a volume, beside a file with data. A second log is open only for each line. */
const SERVE = [
  'exec 2>> /logs/web.log 3>> /logs/bin.index',
  'echo only-data >&3',
  'echo started with $PASSWORD in $(cat /proc/sys/kernel/random/uuid) >&2',
  '(sleep 1; while echo tick >> /logs/tick.log; do sleep 2; done) & exec httpd -fv -p 8080',
].join('; ');

/** As with Kolla, the unit `web` only waits for its container. `side` has no unit, and publishes its port. */
const PLAYBOOK = `
- hosts: web1
  become: true
  gather_facts: false
  vars: { web_password: Zq7-in-a-log }
  tasks:
    - command: getent hosts shop.test
      delegate_to: localhost
    - apt: { name: docker.io, install_recommends: false, update_cache: true }
    - shell: |
        set -e
        docker create --name web --network host -v logs:/logs -e PASSWORD={{ web_password }} ${IMAGE} sh -c '${SERVE}'
        docker run --detach --name side --restart always --stop-timeout 1 --publish 8081:80 --health-cmd '[ ! -e /broken ]' ${IMAGE} httpd -fv
        docker exec side nslookup -type=a shop.test
        printf '%s\\n' [Unit] After=docker.service [Service] Restart=always \\
          'ExecStartPre=/usr/bin/docker pull ${IMAGE}' 'ExecStartPre=-ip address add 10.79.0.100/32 dev eth0' \\
          'ExecStart=/usr/bin/docker start -a web' 'ExecStop=/usr/bin/docker stop -t 1 web' \\
          [Install] WantedBy=multi-user.target > /etc/systemd/system/web.service
        systemctl enable --now web
`;

async function buildImage(): Promise<void> {
  const { docker, images } = await setUp({
    images: ['machine'],
    folder: IMAGES_FOLDER,
    env: process.env,
    progress: silent,
  });
  await runProgram('docker', ['build', '--tag', IMAGE, '-'], {
    input: `FROM scratch
COPY --from=${images.get('machine')} /bin/busybox /bin/sh
RUN for one in httpd nslookup; do ln /bin/sh /bin/$one; done; echo hello > /index.html`,
  });
  onTestFinished(() => docker.getImage(IMAGE).remove());
}

test('containers in a machine get an image of this host, are targets with or without a unit, and have their log files', async () => {
  await buildImage();
  const cwd = temporaryFolder({
    inventory: 'web1 ansible_host=10.79.0.11\npeer ansible_host=10.79.0.12\n',
    'site.yml': PLAYBOOK,
    'blackstart.yaml': `
name: wrapped
title: A unit that wraps a container
topology:
  ansible:
    playbooks: [site.yml]
    inventory: [inventory]
    names: { shop.test: 10.79.0.100 }
    containerImages: [registry.blackstart.test/shop/*]
    units: [web1/side]
    systems:
      site: { protocol: http, nodes: [web1/web], port: 8080, through: 'shop.test:8080' }
workloads: [{ requests: { on: site, ratePerSecond: 5 } }]
schedule: []
expect: [{ measure: rto.all, atMost: 5m }]
timing: { recoverWithinMs: 3s }
`,
  });
  const env = { XDG_STATE_HOME: temporaryFolder() };
  const blackstart = async (words: string, ...more: readonly string[]): Promise<string> => {
    const { status, stdout, stderr } = await runInProcess([...words.split(' '), ...more], {
      cwd,
      env,
    });
    expect(status, `${words}: ${stdout}${stderr}`).toBe(0);
    return stdout + stderr;
  };
  const shell = async (script: string): Promise<string> => {
    const { code, output } = await spawnBlackstart(
      ['shell', 'web1', '--', 'bash', '-c', script],
      env,
    ).ended;
    expect(code, output).toBe(0);
    return output;
  };
  const answers = (): Promise<string> =>
    shell(
      `for port in 8080 8081; do timeout 3 /.blackstart/busybox wget -qO /dev/null http://127.0.0.1:$port && echo $port; done 2> /dev/null | xargs`,
    );
  let report = '';
  try {
    await blackstart('up blackstart.yaml');
    expect(await answers()).toBe('8080 8081\n');
    await shell('docker restart -t 0 side');
    await expect.poll(answers, { timeout: 60_000 }).toBe('8080 8081\n');
    for (const fault of ['kill', 'stop', 'pause']) {
      await blackstart(`fault ${fault} web1/web`);
      expect(await answers(), fault).toBe('8081\n');
      await blackstart('heal');
      await expect.poll(answers, { timeout: 60_000 }).toBe('8080 8081\n');
      await blackstart(`fault ${fault} web1/side`);
      expect(await answers(), fault).toBe('8080\n');
      await blackstart('heal');
    }
    for (const fault of [
      'cpu-starve web1/web cpus=0.05',
      'memory-squeeze web1/web memoryMiB=32',
      'crash web1/web',
      'crash web1/side',
      'kill web1',
      'power-cycle web1',
    ]) {
      await blackstart(`fault ${fault}`);
      await blackstart('heal');
      await expect.poll(answers, { timeout: 60_000 }).toBe('8080 8081\n');
    }
    const lastStart = (
      await shell('grep -ao " in .*" /var/lib/docker/volumes/logs/_data/web.log | tail -1')
    ).trim();
    const log = () => readFileSync(globSync(join(cwd, 'reports/**/web1-web.log'))[0] ?? '', 'utf8');
    await expect.poll(log, { timeout: 30_000 }).toContain(`started with *** ${lastStart}`);
    const starts = log().match(/started with .*/g) ?? [];
    expect(starts).toEqual([...new Set(starts)]);
    expect(log()).toContain('tick');
    expect(log()).not.toContain('only-data');
    expect(await blackstart('logs web1/web')).toContain('response:200');
    expect(await blackstart('logs web1/side')).toContain('response:200');
    expect(await blackstart('logs web1/journal')).toContain('systemd: ');
    await shell('(while sleep 0.1; do echo > /dev/udp/peer/9; done) > /dev/null 2>&1 &');
    expect(
      await blackstart('capture web1 --for 3s --write', join(env.XDG_STATE_HOME, 'web1.pcap')),
    ).toMatch(/: [1-9]\d* packets/);
    await shell('docker exec side sh -c ": > /broken"');
  } finally {
    report = (await runInProcess(['down'], { cwd, env })).stdout;
  }
  expect(report.match(/not (?:as )?healthy.*/g), report).toEqual([
    'not healthy at the end: web1/side: its health check exits with code 1',
  ]);
  const { restarts } = JSON.parse(readFileSync(join(cwd, 'reports/latest/results.json'), 'utf8'));
  expect(restarts[0]).toMatchObject({ service: 'side', inner: true });
  await blackstart(
    'init --force site.yml -i inventory --set containerImages=registry.blackstart.test/shop/* --set',
    'names={ shop.test: 10.79.0.100 }',
  );
  const found = readFileSync(join(cwd, 'blackstart.yaml'), 'utf8');
  expect(found).toMatch(/nodes: \[web1\/web\].*\n.*port: 8080/);
  expect(found).toMatch(/nodes: \[web1\/side\].*\n.*port: 8081/);
}, 600_000);
