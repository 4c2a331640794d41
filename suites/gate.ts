import { cephBlackout, cephCrash, cephSilence } from './ceph.ts';
import { controlPlaneAllPower, controlPlaneKills, controlPlanePower } from './control-plane.ts';
import { edgeBlackStart, edgeLosses } from './edge.ts';
import { galeraKill, galeraOneNode } from './galera.ts';
import { galeraBlackStart } from './galera-power.ts';
import { memcachedLosses } from './memcached.ts';
import { messagingSynRetries } from './messaging.ts';
import { edgeNginxHangs, rabbitmqCutOff } from './mutations.ts';
import { cephStall } from './night-ceph.ts';
import { galeraStall } from './night-galera.ts';
import { rabbitmqStall } from './night-rabbitmq.ts';
import { pacemakerCrash, pacemakerCut, pacemakerPower } from './pacemaker.ts';
import * as pacemakerSizes from './pacemaker-sizes.ts';
import { rabbitmqMirrored, rabbitmqQuorum } from './rabbitmq.ts';
import { rabbitmq4Quorum } from './rabbitmq-4.ts';
import { redisMinReplicas, redisPower, redisProcess } from './redis.ts';

/**
 * What a change of configuration is held against, by topology: `blackstart gate --topology galera`. Each
 * holds with the files that come along. Where one system goes away in one of three ways it is killed,
 * cut off, or without power, as those cost differently; and all at once, as that is what durability is for.
 * Where one stalled disk holds all clients up, that is among them, too.
 * Keystone stands on all others: it loses one of each with a machine, and comes back after all of them, or before.
 */
export const gateSets = {
  galera: [galeraKill, galeraOneNode, galeraBlackStart, galeraStall],
  rabbitmq: [rabbitmqMirrored, rabbitmqQuorum, rabbitmqCutOff, rabbitmqStall],
  'rabbitmq-4': [rabbitmq4Quorum],
  redis: [redisProcess, redisPower, redisMinReplicas],
  edge: [edgeLosses, edgeNginxHangs, edgeBlackStart],
  memcached: [memcachedLosses],
  messaging: [messagingSynRetries],
  // Of these the gate takes those with as many nodes as the files list.
  pacemaker: [pacemakerPower, pacemakerCut, pacemakerCrash, ...Object.values(pacemakerSizes)],
  ceph: [cephCrash, cephSilence, cephBlackout, cephStall],
  keystone: [controlPlanePower, controlPlaneAllPower],
  'control-plane': [controlPlanePower, controlPlaneKills, controlPlaneAllPower],
};
