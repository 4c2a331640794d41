import { createInterface } from 'node:readline';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import type {
  Chassis,
  MachineBmc,
  PlannedBmc,
  PowerAction,
} from '../../../core/cluster/fencing/bmc.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { demultiplex } from '../api/demultiplex.ts';
import { startIn } from '../api/exec.ts';

export interface ServerOptions {
  readonly docker: Docker;
  readonly container: Docker.Container;
  readonly bmc: PlannedBmc;
  /** Undefined while orders are refused. */
  chassis(): Chassis | undefined;
  machineAt(address: string): string;
}

/** A running IPMI server. */
export interface IpmiServer extends Disposable, Pick<MachineBmc, 'assertRunning'> {}

const ACTIONS: Readonly<Record<string, PowerAction>> = {
  'set power 0': 'off',
  'set power 1': 'on',
  // ipmi_sim switches the power on again by itself.
  cycle: 'off',
  'set reset 1': 'reboot',
};

/** By section 28.3 of IPMI 2.0, these do not start a machine that is off, and a BMC should answer with an error. */
const NEED_POWER = ['cycle', 'set reset 1'];

/** Starts images/bmc/bmc, and answers the requests of images/bmc/chassis. */
export async function startServer(options: ServerOptions): Promise<IpmiServer> {
  const { docker, container, bmc } = options;
  const command = ['bmc', bmc.address, String(bmc.port)];
  const { stream } = await startIn(container, command, monotonicClock, { input: 'open' });
  const [requests = stream, errors = stream] = demultiplex(docker, stream);
  let lastError = 'no output';
  createInterface({ input: errors }).on('line', (line) => {
    lastError = line;
  });
  createInterface({ input: requests }).on('line', (line) => {
    const answer = answerTo(line, options);
    if (stream.writable) stream.write(`${answer}\n`);
  });
  stream.write(`${JSON.stringify([bmc.user, bmc.password])}\n`);
  return {
    assertRunning: () => {
      if (stream.readable) return;
      throw new HarnessError('POWER', `the BMC of ${bmc.machine} has ended: ${lastError}`, {
        hint: 'Check its address and its port in `bmcs`.',
      });
    },
    [Symbol.dispose]: () => stream.destroy(),
  };
}

/** The answer to a line of images/bmc/chassis. */
export function answerTo(
  line: string,
  options: Pick<ServerOptions, 'chassis' | 'machineAt'>,
): string {
  const [sender = '', request = ''] = line.split(/ (.*)/);
  const [chassis, action] = [options.chassis(), ACTIONS[request]];
  if (request === 'get power') return `power:${Number(chassis?.isOn() ?? true)}`;
  if (chassis === undefined || action === undefined) return 'refused';
  if (NEED_POWER.includes(request) && !chassis.isOn()) return 'refused';
  chassis.order(action, options.machineAt(sender));
  return 'accepted';
}
