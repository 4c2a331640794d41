// A program for `npm run test:hosts`. It prints the AppArmor profiles of systemd and /usr/sbin/mysqld in a machine, and
// what that program can read. Then it does so again, after the command in its argument has run on the host.

import { silent } from '../../../../core/async/progress.ts';
import { runProgram } from '../../../../core/run-program.ts';
import { IMAGES_FOLDER } from '../../../docker/images/built-in.ts';
import { setUp } from '../../../docker/setup/set-up.ts';
import { literalGuests } from './literal-guests.ts';

const ready = await setUp({
  images: ['machine', 'host'],
  folder: IMAGES_FOLDER,
  env: process.env,
  progress: silent,
});
await using cleanUp = new AsyncDisposableStack();
const { guests } = await literalGuests({ ...ready, addresses: ['10.9.0.11'] }, cleanUp);
const SCRIPT =
  'cp /bin/cat /usr/sbin/mysqld; echo rows > /srv/table; cat /proc/1/attr/current; mysqld /proc/self/attr/current /srv/table 2>&1 | cat';
const print = async () => console.log((await guests[0]?.exec(['sh', '-c', SCRIPT]))?.output.trim());

await print();
await runProgram('sh', ['-c', process.argv[2] ?? '']);
await print();
