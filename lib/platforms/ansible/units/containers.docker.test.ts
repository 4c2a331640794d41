import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runInProcess } from '../../../cli/testing/run-in-process.ts';
import { spawnBlackstart } from '../../../cli/testing/spawn-blackstart.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';

/** As with Kolla, the unit `web` only waits for its container. `side` has no unit, and publishes its port. */
const PLAYBOOK = `
- hosts: web1
  become: true
  gather_facts: false
  tasks:
    - apt: { name: docker.io, install_recommends: false, update_cache: true }
    - shell: |
        set -e
        mkdir /image && cp /.blackstart/busybox /image/httpd && echo hello > /image/index.html
        mkdir /image/bin && ln /image/httpd /image/bin/sh
        tar -C /image -c . | docker import - web
        docker create --name web --network host web /httpd -fv -p 8080
        docker run --detach --name side --restart always --publish 8081:80 --health-cmd '[ ! -e /broken ]' web /httpd -f
        printf '%s\\n' [Unit] After=docker.service [Service] Restart=always \\
          'ExecStart=/usr/bin/docker start -a web' 'ExecStop=/usr/bin/docker stop -t 1 web' \\
          [Install] WantedBy=multi-user.target > /etc/systemd/system/web.service
        systemctl enable --now web
`;

test('faults by hand reach the container of a unit that only waits for it, and a container’s health check counts', async () => {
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
    systems:
      site: { protocol: http, nodes: [web1/web], port: 8080 }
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
    }
    for (const fault of [
      'cpu-starve web1/web cpus=0.05',
      'memory-squeeze web1/web memoryMiB=32',
      'crash web1/web',
      'kill web1',
      'power-cycle web1',
    ]) {
      await blackstart(`fault ${fault}`);
      await blackstart('heal');
      await expect.poll(answers, { timeout: 60_000 }).toBe('8080 8081\n');
    }
    expect(await blackstart('logs web1/web')).toContain('response:200');
    expect(await blackstart('logs web1/journal')).toContain('systemd: ');
    await shell('(while sleep 0.1; do echo > /dev/udp/peer/9; done) > /dev/null 2>&1 &');
    expect(
      await blackstart('capture web1 --for 3s --write', join(env.XDG_STATE_HOME, 'web1.pcap')),
    ).toMatch(/: [1-9]\d* packets/);
    await shell('docker exec side sh -c ": > /broken"');
  } finally {
    report = (await runInProcess(['down'], { cwd, env })).stdout;
  }
  expect(report.match(/\S+ is not as healthy.*/g), report).toEqual([
    'web1/side is not as healthy as before: its health check exits with code 1',
  ]);
  const { restarts } = JSON.parse(readFileSync(join(cwd, 'reports/latest/results.json'), 'utf8'));
  expect(restarts[0]).toMatchObject({ service: 'side', inner: true });
  await blackstart('init --force site.yml -i inventory');
  const found = readFileSync(join(cwd, 'blackstart.yaml'), 'utf8');
  expect(found).toMatch(/nodes: \[web1\/web\].*\n.*port: 8080/);
  expect(found).toMatch(/nodes: \[web1\/docker\].*\n.*port: 8081/);
}, 600_000);
