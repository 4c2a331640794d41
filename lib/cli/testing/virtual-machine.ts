import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { monotonicClock } from '../../core/async/clock.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { runProgram } from '../../core/run-program.ts';
import { shellQuote } from '../../core/text/shell-quote.ts';
import { withoutNetwork } from '../../platforms/docker/api/container-options.ts';
import { helperRun } from '../../platforms/docker/api/labels.ts';
import { removeRun } from '../../platforms/docker/cleanup/leftovers.ts';
import { startDiskHelper } from '../../platforms/docker/disks/helper.ts';
import { saveImages } from '../../platforms/docker/images/archive.ts';
import { IMAGES_FOLDER } from '../../platforms/docker/images/built-in.ts';
import { copyPackage } from '../../platforms/docker/images/runner.ts';
import { setUp } from '../../platforms/docker/setup/set-up.ts';

/** Debian 13 under emulation, with the built package and the images of the ledger. */
export interface VirtualMachine extends AsyncDisposable {
  /** Gives its Docker another built-in image. */
  load(image: string): Promise<void>;
  /** Makes /share/m1.disk, for a whole machine, of the files that it had before its boot. Emulation would take 15 min. */
  makeOwnDisk(): Promise<void>;
  /** Runs a script in the home folder of a user. `user` is in the group docker, and `outsider` is not. */
  run(
    user: 'root' | 'user' | 'outsider',
    script: string,
  ): Promise<{ readonly code: number; readonly output: string }>;
}

export async function startVirtualMachine(): Promise<VirtualMachine> {
  const image = join(import.meta.dirname, 'virtual-machine');
  const { docker, base, images } = await withImage(image);
  await using cleanUp = new AsyncDisposableStack();
  const share = cleanUp.use(mkdtempDisposableSync(join(tmpdir(), 'blackstart-vm-'))).path;
  chmodSync(share, 0o755);
  await fill(share);
  const { run, labels } = helperRun('vm');
  cleanUp.defer(() => removeRun(docker, run));
  const container = await docker.createContainer({
    name: `blackstart-${run}`,
    Image: images.get(image) ?? '',
    Labels: labels,
    Tty: true,
    ...withoutNetwork({ Binds: [`${share}:/share`] }),
  });
  await container.start();
  let jobs = 0;
  const kept = cleanUp.move();
  const vm: VirtualMachine = {
    load: async (name) => {
      await saveImages(
        docker,
        [(await withImage(name)).images.get(name) ?? ''],
        join(share, 'image.tar'),
      );
      const { code, output } = await vm.run('root', 'docker load --input /share/image.tar');
      if (code !== 0) throw new Error(output);
    },
    makeOwnDisk: async () => {
      const machine = (await withImage('machine')).images.get('machine') ?? '';
      await using helper = await startDiskHelper(
        { docker, labels, imageOf: () => machine },
        { Binds: [`${share}:/share`], Tmpfs: { '/mnt': '' } },
      );
      // As in `docker export`, /.dockerenv marks files that have never booted.
      const files = 'tar -C / -c .dockerenv | cat /share/server.tar -';
      await helper.run(['sh', '-c', `${files} | guest-disk make /share/m1.disk 1024`]);
    },
    run: async (user, script) => {
      jobs += 1;
      const job = join(share, String(jobs));
      const variables = `PATH=/opt/bin:$PATH:/usr/sbin NO_COLOR=1 BLACKSTART_BASE_IMAGE=${base.tag}`;
      writeFileSync(
        job,
        `runuser --login ${user} --shell /bin/bash --command ${shellQuote(`export ${variables}\n${script}`)}`,
      );
      renameSync(job, `${job}.job`);
      while (!existsSync(`${job}.code`)) {
        if (!(await container.inspect()).State.Running)
          throw new Error(
            `the virtual machine has ended:\n${await container.logs({ stdout: true, tail: 20 })}`,
          );
        await monotonicClock.sleep(2_000);
      }
      return {
        code: Number(readFileSync(`${job}.code`, 'utf8')),
        output: readFileSync(`${job}.output`, 'utf8'),
      };
    },
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
  return vm;
}

const withImage = (image: string) =>
  setUp({ images: [image], folder: IMAGES_FOLDER, env: process.env, progress: console.error });

/** Scripts that add test helpers to the built package, which has none, and run the last of them. */
export function helperScript(files: readonly string[]): {
  readonly install: string;
  readonly run: string;
} {
  const built = (file = '') => `/opt/blackstart/${file.replace(/ts$/, 'js')}`;
  const lines = files.map((file) => {
    const code = stripTypeScriptTypes(readFileSync(join(packageFolder, file), 'utf8'));
    return `mkdir -p ${dirname(built(file))}\necho ${shellQuote(code.replaceAll(".ts';", ".js';"))} > ${built(file)}`;
  });
  return { install: lines.join('\n'), run: `node ${built(files.at(-1))}` };
}

/** The package is built first, because stripping types takes minutes under emulation. */
async function fill(share: string): Promise<void> {
  const [built, opt] = [join(share, 'built'), join(share, 'opt')];
  const node = (script: string, ...args: readonly string[]) =>
    runProgram(process.execPath, [join(packageFolder, 'bin', script), ...args]);
  await node('build.js', built);
  symlinkSync(join(packageFolder, 'node_modules'), join(built, 'node_modules'));
  copyPackage(built, join(opt, 'blackstart'), { commit: undefined });
  mkdirSync(join(opt, 'bin'));
  cpSync(process.execPath, join(opt, 'bin', 'node'));
  symlinkSync('../blackstart/bin/blackstart.js', join(opt, 'bin', 'blackstart'));
  await node('blackstart.js', 'prepare', 'ledger-kill', '--save', join(opt, 'images.tar'));
}
