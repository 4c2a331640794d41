// A program for `npm run test:hosts`. It prints what a machine's kernel says during faults. It needs no
// Ansible, which is too slow under emulation.

import { silent } from '../../../../core/async/progress.ts';
import { IMAGES_FOLDER } from '../../../docker/images/built-in.ts';
import { setUp } from '../../../docker/setup/set-up.ts';
import { clusterOf } from '../../units/cluster.ts';
import { literalGuests } from './literal-guests.ts';

const ready = await setUp({
  images: ['machine', 'host'],
  folder: IMAGES_FOLDER,
  env: process.env,
  progress: silent,
});
await using cleanUp = new AsyncDisposableStack();
const booted = await literalGuests({ ...ready, addresses: ['10.9.0.11'] }, cleanUp);
const sh = async (script: string) =>
  (await booted.guests[0]?.exec(['bash', '-ec', script]))?.output.trim();
const print = async (title: string, script: string) =>
  console.log(await sh(`echo ${title}: $(${script})`));
const APP = '/sys/fs/cgroup/system.slice/app.service';

await sh(`printf '%s\\n' [Service] 'ExecStart=sleep infinity' ProtectSystem=full [Install] WantedBy=multi-user.target > /etc/systemd/system/app.service
  systemctl enable --now app`);
const {
  machines: [machine],
} = await clusterOf({ ...booted, running: new Map() }, cleanUp);
const { freezer, limits } = machine?.services[0] ?? {};
await print('cgroups', 'stat -fc %T /sys/fs/cgroup');
await print('writable of the host', 'find /proc/sys/vm /sys/module -type f -writable');
await freezer?.pause();
await print('paused', `grep frozen ${APP}/cgroup.events`);
await freezer?.resume();
await print('resumed', `grep frozen ${APP}/cgroup.events`);
await limits?.set({ cpus: 0.1, memoryMiB: 32 });
await print('limited', `cat ${APP}/{cpu,memory,memory.swap}.max`);
await sh('echo synced > /etc/a; sync -f /; echo unsynced > /etc/b');
await machine?.power?.cut();
await machine?.power?.restore();
await print(
  'after the power cut',
  'systemctl start multi-user.target; cat /etc/[ab]; systemctl is-active app',
);
