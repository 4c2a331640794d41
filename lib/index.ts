/** @module blackstart */

export { predictCephLoss } from './clusters/built-in/ceph/predict.ts';
export { ceph, cephNodes } from './clusters/built-in/ceph/topology.ts';
export type { ControlPlaneOptions } from './clusters/built-in/control-plane/options.ts';
export { controlPlane } from './clusters/built-in/control-plane/topology.ts';
export { defineProduct } from './clusters/built-in/custom/define-product.ts';
export type {
  ProductDefinition,
  SettingOf,
  Survival,
  Wait,
} from './clusters/built-in/custom/definition.ts';
export { type EdgeLoss, predictEdgeLoss } from './clusters/built-in/edge/predict.ts';
export { edge } from './clusters/built-in/edge/topology.ts';
export {
  predictGaleraJoin,
  predictGaleraLoss,
  predictGaleraSilence,
} from './clusters/built-in/galera/predict.ts';
export { galera } from './clusters/built-in/galera/topology.ts';
export { predictKeystoneSilence } from './clusters/built-in/keystone/predict.ts';
export { type KeystoneOptions, keystone } from './clusters/built-in/keystone/topology.ts';
export { ledger } from './clusters/built-in/ledger/topology.ts';
export { mariadb } from './clusters/built-in/mariadb/topology.ts';
export { predictMemcachedLoss } from './clusters/built-in/memcached/predict.ts';
export { type MemcachedOptions, memcached } from './clusters/built-in/memcached/topology.ts';
export { type MessagingOptions, messaging } from './clusters/built-in/messaging/topology.ts';
export { mongodb } from './clusters/built-in/mongodb/topology.ts';
export { mysql } from './clusters/built-in/mysql/topology.ts';
export { neutron } from './clusters/built-in/neutron/topology.ts';
export { type PacemakerLoss, predictPacemakerLoss } from './clusters/built-in/pacemaker/predict.ts';
export { type PacemakerOptions, pacemaker } from './clusters/built-in/pacemaker/topology.ts';
export { prometheus } from './clusters/built-in/prometheus/topology.ts';
export {
  predictRabbitmqKill,
  predictRabbitmqPause,
  predictRabbitmqQuorumSilence,
  predictRabbitmqReturn,
  predictRabbitmqSilence,
} from './clusters/built-in/rabbitmq/predict.ts';
export { rabbitmq } from './clusters/built-in/rabbitmq/topology.ts';
export { predictRedisLoss, predictRedisLossWindow } from './clusters/built-in/redis/predict.ts';
export { type RedisSentinelOptions, redisSentinel } from './clusters/built-in/redis/topology.ts';
export { swift } from './clusters/built-in/swift/topology.ts';
export { twemproxy } from './clusters/built-in/twemproxy/topology.ts';
export { fixtureFolder } from './core/package-folder.ts';
export { milliseconds, seconds } from './core/text/duration.ts';
export { diskError } from './faults/disk/error.ts';
export { fileDamage } from './faults/disk/file-damage.ts';
export { diskFull } from './faults/disk/full.ts';
export { diskReadOnly } from './faults/disk/read-only.ts';
export { diskSlow } from './faults/disk/slow.ts';
export { diskStall } from './faults/disk/stall.ts';
export { diskWipe } from './faults/disk/wipe.ts';
export { degrade } from './faults/network/degrade.ts';
export { dns } from './faults/network/dns.ts';
export { linkDown } from './faults/network/link-down.ts';
export { partition } from './faults/network/partition.ts';
export { reset } from './faults/network/reset.ts';
export { resetPeers } from './faults/network/reset-peers.ts';
export { unplug } from './faults/network/unplug.ts';
export { none } from './faults/none.ts';
export { bmcUnreachable } from './faults/power/bmc-unreachable.ts';
export { powerCycle } from './faults/power/power-cycle.ts';
export { reboot } from './faults/power/reboot.ts';
export { replace } from './faults/power/replace.ts';
export { crash } from './faults/process/crash.ts';
export { kill } from './faults/process/kill.ts';
export { pause } from './faults/process/pause.ts';
export { restart } from './faults/process/restart.ts';
export { stop } from './faults/process/stop.ts';
export { clockSkew } from './faults/resources/clock-skew.ts';
export { cpuStarve } from './faults/resources/cpu-starve.ts';
export { memorySqueeze } from './faults/resources/memory-squeeze.ts';
export { apply } from './faults/steps/apply.ts';
export { exec } from './faults/steps/exec.ts';
export { join } from './faults/steps/join.ts';
export { load } from './faults/steps/load.ts';
export { moveDisk } from './faults/steps/move-disk.ts';
export { playbook } from './faults/steps/playbook.ts';
export { retire } from './faults/steps/retire.ts';
export { startService } from './faults/steps/start-service.ts';
export { stopService } from './faults/steps/stop-service.ts';
export { upgrade } from './faults/steps/upgrade.ts';
export { wait } from './faults/steps/wait.ts';
export { write } from './faults/steps/write.ts';
export type { Assertion } from './history/format/assertion.ts';
export type { Waiver } from './history/format/waiver.ts';
export {
  asyncFallback,
  availability,
  cacheMisses,
  deaf,
  deliveryDelay,
  downtime,
  failedRequests,
  fenced,
  fencedPerFault,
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
  refusedConnections,
  rpo,
  rto,
  twoCopies,
  twoPrimaries,
  unheardAnswers,
} from './judge/measures/assertions.ts';
export type { TrialsVerdict } from './judge/statistics/judge-trials.ts';
export {
  ofFault,
  ofSystem,
  ofWorkload,
  violatedInAtMost,
} from './judge/verdict/assertion-modifiers.ts';
export type { PublicReport as Report } from './judge/verdict/public-report.ts';
export type { Host } from './model/cluster/machine.ts';
export { CLIENTS } from './model/cluster/network.ts';
export { chaos } from './model/scenario/chaos.ts';
export { after, beside, together } from './model/scenario/combine-topologies.ts';
export type { Answer, DataModelClient, NodeStatus } from './model/scenario/custom-product.ts';
export type { Scenario } from './model/scenario/scenario.ts';
export { afterPrevious, afterRecovery, at, withPrevious } from './model/scenario/schedule.ts';
export type { Operation } from './model/scenario/system.ts';
export {
  all,
  eventNode,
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
} from './model/scenario/target.ts';
export {
  hashClient,
  type MemcachedClient,
  memcachePool,
} from './protocols/memcached/settings.ts';
export {
  type AnsibleOptions,
  ansible,
  type ComposeOptions,
  compose,
  consoleReport,
  heldUpByHost,
  judgeFile,
  judgeTrials,
  type RunOptions,
  type RunResult,
  runScenario,
} from './run/public-api.ts';
export { readScenario } from './scenario/files/read-scenario.ts';
export { bank } from './workloads/bank.ts';
export { block } from './workloads/block.ts';
export { cache } from './workloads/cache.ts';
export { guests } from './workloads/guests.ts';
export { heldTokens, logins, projects, tokens } from './workloads/keystone.ts';
export { leases } from './workloads/leases.ts';
export { listAppend } from './workloads/list-append.ts';
export { alerts, samples } from './workloads/monitoring.ts';
export { objects } from './workloads/objects.ts';
export { backups, images, ports, servers, volumes } from './workloads/orders.ts';
export { queue } from './workloads/queue.ts';
export { register } from './workloads/register.ts';
export { requests } from './workloads/requests.ts';
export { routing } from './workloads/routing.ts';
export { rpc } from './workloads/rpc.ts';
export { set } from './workloads/set.ts';
export { tcp } from './workloads/tcp.ts';
