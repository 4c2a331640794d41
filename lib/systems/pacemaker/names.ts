import type { Host } from '../../core/machine.ts';

/** The system of the nodes, its one service on each, and its image. */
export const PACEMAKER = 'pacemaker';
/** Each is a machine, its service and its system. */
export const QUORUM_DEVICE = 'quorum-device';
export const STORAGE = 'storage';
/** The machine of the power switch. */
export const SWITCH = 'switch';

export const NODE_PORT = 7400;
export const SWITCH_PORT = 7401;
export const STORAGE_PORT = 7402;
export const QNETD_PORT = 5403;

/** An address that the cluster moves, counted from 1: images/pacemaker/node/places.py. */
export function movingAddress([machine]: readonly Host[], number = 1): Host {
  if (machine === undefined) throw new RangeError('the cluster has no machine');
  return { name: `address ${number}`, address: machine.address.replace(/\d+$/, `${200 + number}`) };
}
