import './core/old-node.ts';

export { chaos } from './core/chaos.ts';
export { milliseconds, seconds } from './core/duration.ts';
export { ofFault, ofSystem, ofWorkload } from './core/expectation-of.ts';
export { heldUpByHost } from './core/held-up.ts';
export type { Assertion } from './core/history.ts';
export type { Host } from './core/machine.ts';
export { CLIENTS } from './core/network.ts';
export { fixtureFolder } from './core/package-folder.ts';
export { violatedInAtMost } from './core/rate.ts';
export type { Report } from './core/report.ts';
export type { Scenario } from './core/scenario.ts';
export { afterRecovery, at } from './core/schedule.ts';
export type { Operation } from './core/system.ts';
export {
  all,
  machine,
  majority,
  minority,
  named,
  one,
  primaries,
  replicas,
  role,
  rolling,
  service,
  some,
  staggered,
} from './core/target.ts';
export { after, beside, together } from './core/together.ts';
export { clockSkew } from './faults/clock-skew.ts';
export { cpuStarve } from './faults/cpu-starve.ts';
export { crash } from './faults/crash.ts';
export { degrade } from './faults/degrade.ts';
export { diskError } from './faults/disk-error.ts';
export { diskFull } from './faults/disk-full.ts';
export { diskReadOnly } from './faults/disk-read-only.ts';
export { diskSlow } from './faults/disk-slow.ts';
export { diskStall } from './faults/disk-stall.ts';
export { kill } from './faults/kill.ts';
export { memorySqueeze } from './faults/memory-squeeze.ts';
export { none } from './faults/none.ts';
export { partition } from './faults/partition.ts';
export { pause } from './faults/pause.ts';
export { powerCycle } from './faults/power-cycle.ts';
export { reboot } from './faults/reboot.ts';
export { reset } from './faults/reset.ts';
export { restart } from './faults/restart.ts';
export { stop } from './faults/stop.ts';
export { unplug } from './faults/unplug.ts';
export { judgeFile } from './harness/judge-file.ts';
export { type RunOptions, type RunResult, runScenario } from './harness/run-scenario.ts';
export {
  availability,
  cacheMisses,
  deaf,
  failedRequests,
  fenced,
  inOrder,
  latency,
  linearizable,
  longestOutage,
  lostWrites,
  noAnomalies,
  noBankErrors,
  noDamagedDisks,
  noDuplicates,
  noFlicker,
  noLostDisks,
  noMisrouted,
  noPhantoms,
  noRefusedTokens,
  noStaleReads,
  nothingCorrupt,
  nothingDiverged,
  nothingLost,
  nothingVanished,
  rpo,
  rto,
  twoCopies,
  twoPrimaries,
  unheardAnswers,
} from './measures/expectations.ts';
export { consoleReport } from './reporters/console.ts';
export { readScenario } from './scenarios/read-scenario.ts';
export { judgeTrials, type TrialsVerdict } from './statistics/judge-trials.ts';
export { ceph, cephNodes } from './systems/ceph/index.ts';
export { predictCephLoss } from './systems/ceph/prediction.ts';
export { type ControlPlaneOptions, controlPlane } from './systems/control-plane/index.ts';
export { edge } from './systems/edge/index.ts';
export { type EdgeLoss, predictEdgeLoss } from './systems/edge/prediction.ts';
export { galera } from './systems/galera/index.ts';
export {
  predictGaleraJoin,
  predictGaleraLoss,
  predictGaleraSilence,
} from './systems/galera/prediction.ts';
export { type KeystoneOptions, keystone } from './systems/keystone/index.ts';
export { predictKeystoneSilence } from './systems/keystone/prediction.ts';
export { ledger } from './systems/ledger/index.ts';
export { type MemcachedOptions, memcached } from './systems/memcached/index.ts';
export { predictMemcachedLoss } from './systems/memcached/prediction.ts';
export {
  hashClient,
  type MemcachedClient,
  memcachePool,
} from './systems/memcached/settings.ts';
export { type MessagingOptions, messaging } from './systems/messaging/index.ts';
export { defineProduct } from './systems/own/define-product.ts';
export type {
  Answer,
  DataModelClient,
  NodeStatus,
  ProductDefinition,
  SettingOf,
  Survival,
  Wait,
} from './systems/own/definition.ts';
export { type PacemakerOptions, pacemaker } from './systems/pacemaker/index.ts';
export { type PacemakerLoss, predictPacemakerLoss } from './systems/pacemaker/prediction.ts';
export { rabbitmq } from './systems/rabbitmq/index.ts';
export {
  predictRabbitmqKill,
  predictRabbitmqPause,
  predictRabbitmqQuorumSilence,
  predictRabbitmqReturn,
  predictRabbitmqSilence,
} from './systems/rabbitmq/prediction.ts';
export { type RedisSentinelOptions, redisSentinel } from './systems/redis/index.ts';
export { predictRedisLoss, predictRedisLossWindow } from './systems/redis/prediction.ts';
export { bank } from './workloads/bank.ts';
export { block } from './workloads/block.ts';
export { cache } from './workloads/cache.ts';
export { guests } from './workloads/guests.ts';
export { heldTokens } from './workloads/held-tokens.ts';
export { listAppend } from './workloads/list-append.ts';
export { logins } from './workloads/logins.ts';
export { objects } from './workloads/objects.ts';
export { images, ports, servers, volumes } from './workloads/orders.ts';
export { projects } from './workloads/projects.ts';
export { queue } from './workloads/queue.ts';
export { register } from './workloads/register.ts';
export { requests } from './workloads/requests.ts';
export { rpc } from './workloads/rpc.ts';
export { set } from './workloads/set.ts';
export { tcp } from './workloads/tcp.ts';
export { tokens } from './workloads/tokens.ts';
