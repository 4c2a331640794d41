import { chmodSync, mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packageFolder } from '../../core/package-folder.ts';
import { runProgram } from '../../core/run-program.ts';
import { saveImages } from '../../platforms/docker/images/archive.ts';
import { copyPackage } from '../../platforms/docker/images/runner.ts';
import { type HostContainer, hostContainers } from '../../tools/shards/testing/host-containers.ts';

/** A container with Blackstart, and with the Docker of Debian's next release, set up as Docker 29 is by default. */
export interface NewestEngine extends AsyncDisposable {
  /** A folder of this host that it has at the same path. */
  readonly folder: string;
  /** The tags of the built-in images that it has, by name. */
  readonly images: ReadonlyMap<string, string>;
  /** Runs a shell script in that folder. */
  run(script: string): Promise<{ readonly code: number | undefined; readonly output: string }>;
}

const RELEASE = 'forky';
const PACKAGES = [
  'docker.io',
  'docker-cli',
  'docker-buildx',
  'docker-compose',
  'containerd',
  'runc',
];

export async function startNewestEngine(names: readonly string[]): Promise<NewestEngine> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = cleanUp.use(mkdtempDisposableSync(join(tmpdir(), 'blackstart-engine-'))).path;
  // apt downloads as a user of its own.
  chmodSync(folder, 0o755);
  const containers = cleanUp.use(await hostContainers(names));
  const { docker, base, images } = containers.ready;
  const host = await containers.start('engine', images.get('runner') ?? '', folder);
  // What root has written there, only root can remove.
  cleanUp.defer(async () => void (await host.run(`rm -rf ${folder}/*`)));
  await installPackages(host, join(folder, 'apt'));
  copyPackage(packageFolder, join(folder, 'blackstart'), { commit: undefined });
  const tags = [base.tag, ...names.map((name) => images.get(name) ?? '')];
  await saveImages(docker, tags, join(folder, 'images.tar'));
  await host.run(`ln -s ${folder}/blackstart ${folder}/images.tar /opt/
    mkdir -p /etc/docker
    echo '{ "features": { "containerd-snapshotter": true } }' > /etc/docker/daemon.json
    start-docker`);
  const kept = cleanUp.move();
  return {
    folder,
    images,
    run: async (script) => {
      const start = `exec 2>&1; cd ${folder}; export NO_COLOR=1 BLACKSTART_BASE_IMAGE=${base.tag}`;
      const { exitCode, stdout } = await runProgram(
        'docker',
        ['exec', host.id, 'bash', '-ec', `${start}\n${script}`],
        { reject: false },
      );
      return { code: exitCode, output: String(stdout) };
    },
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}

/**
 * The container has no route out, so this host's apt downloads what it lacks, with all its state in `folder`.
 * An image would keep the versions of the day on which it was built.
 */
async function installPackages(host: HostContainer, folder: string): Promise<void> {
  for (const name of ['lists', 'archives'])
    mkdirSync(join(folder, name, 'partial'), { recursive: true });
  await host.run(
    `cp /var/lib/dpkg/status /usr/share/keyrings/debian-archive-keyring.gpg ${folder}`,
  );
  writeFileSync(
    join(folder, 'sources.list'),
    `deb [signed-by=${folder}/debian-archive-keyring.gpg] http://deb.debian.org/debian ${RELEASE} main\n`,
  );
  const places = [
    `Dir::State=${folder}`,
    `Dir::State::status=${folder}/status`,
    `Dir::Cache=${folder}`,
    `Dir::Etc::SourceList=${folder}/sources.list`,
    'Dir::Etc::SourceParts=-',
  ].flatMap((one) => ['--option', one]);
  const install = ['install', '--yes', '--no-install-recommends'];
  await runProgram('apt-get', [...places, 'update', '--error-on=any']);
  await runProgram('apt-get', [...places, ...install, '--download-only', ...PACKAGES]);
  await host.run(
    `DEBIAN_FRONTEND=noninteractive apt-get ${install.join(' ')} ${folder}/archives/*.deb`,
  );
}
