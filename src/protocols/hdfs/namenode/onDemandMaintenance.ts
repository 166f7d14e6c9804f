// In a scenario with a job, block reports and re-replication start only when they are needed. Until then they would
// change nothing and bury the job's steps. Once started, they continue as in a scenario without a job.
import type { KernelInstruction } from '../../../engine/kernel/instruction.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { partitionSeparates } from '../../../engine/network/partition.ts'
import { codeVariantOf } from '../../../engine/scenario/codeMutations.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { isJobRunning, type MapReduceCluster, mapReduceClusterOf } from '../../mapreduce/cluster.ts'
import type { MapReduceConfig } from '../../mapreduce/config.ts'
import type { MapReduceCommand } from '../../mapreduce/messages.ts'
import { MAPREDUCE_MASTER, type MapReduceState, NAMENODE } from '../../mapreduce/state.ts'
import type { NamenodeState } from '../state.ts'
import { canAddReplica, hasPendingBlockWork } from './reReplication.ts'

/** While a job runs, re-replication waits until a datanode has been silent this long: Hadoop's stale interval. */
const STALE_s = 30

/** The number of heartbeats and of timeouts after which a run stops waiting for a repair that a partition blocks. */
const MAX_BLOCKED = { heartbeats: 1000, timeouts: 100 } as const

const hasLeasedFile = (n: NamenodeState) => Object.values(n.open).some(({ lease }) => lease !== undefined)

function reachableDatanodes(world: World<MapReduceState>, { workers }: MapReduceCluster): string[] {
  return workers.flatMap(({ name, isUp }) =>
    isUp && !partitionSeparates(world.networkPartition, name, NAMENODE) ? [name] : [],
  )
}

/** Whether the namenode could recover a lease or re-create a replica. */
export function needsBlockMaintenance(world: World<MapReduceState>, cluster: MapReduceCluster): boolean {
  const { namenode: n } = cluster
  const reachable = reachableDatanodes(world, cluster)
  if (world.status(NAMENODE) !== 'up' || reachable.length === 0) return false
  return (
    hasLeasedFile(n) ||
    Object.values(n.files).some((blocks) => blocks.some((block) => canAddReplica(n, block, reachable)))
  )
}

function shouldStart(world: World<MapReduceState>, cluster: MapReduceCluster, scenario: Scenario): boolean {
  const { namenode: n, workers } = cluster
  if (hasLeasedFile(n)) return needsBlockMaintenance(world, cluster)
  if (world.status(MAPREDUCE_MASTER) === 'up' && isJobRunning(cluster)) {
    const { heartbeat_s } = scenario.config as MapReduceConfig
    const hasStaleDatanode = Object.values(n.datanodes).some(
      ({ alive, heard }) => !alive && (n.tick - heard) * heartbeat_s >= STALE_s,
    )
    if (!hasStaleDatanode) return false
  }
  // Without a failure, re-replication would only hide the effect of the disabled line.
  if (!codeVariantOf(scenario).has('store.forward') && workers.every(({ isUp }) => isUp)) return false
  return needsBlockMaintenance(world, cluster)
}

/** The next command that starts maintenance: first to the namenode, then to each datanode that sends no block reports. */
export function nextCommandToStartMaintenance(
  world: World<MapReduceState>,
  scenario: Scenario,
): KernelInstruction<MapReduceCommand> | undefined {
  if ((scenario.config as MapReduceConfig).input === undefined) return undefined
  const cluster = mapReduceClusterOf(world)
  const node = cluster.namenode.isOnDemand
    ? cluster.workers.find(({ isUp, state }) => isUp && !state.reportsBlocks)?.name
    : shouldStart(world, cluster, scenario)
      ? NAMENODE
      : undefined
  return node === undefined ? undefined : { do: 'command', node, command: { do: 'beat' } }
}

/** Whether a run must continue for the namenode. After a job, it does not wait for garbage collection. */
export function isMaintenancePending(world: World<MapReduceState>, cluster: MapReduceCluster): boolean {
  if (world.status(NAMENODE) !== 'up' || !hasPendingBlockWork(cluster)) return false
  return !cluster.namenode.isOnDemand || needsBlockMaintenance(world, cluster)
}

/**
 * Whether a network partition has blocked re-replication for too long. If two datanodes can reach the namenode but not
 * each other, the namenode retries the same transfer forever.
 */
export function isRepairBlockedByPartition(
  world: World<MapReduceState>,
  waited_us: number,
  { config }: Scenario,
): boolean {
  if (world.networkPartition === undefined) return false
  const { heartbeat_s, timeout_s } = config as MapReduceConfig
  if (waited_us / 1e6 <= MAX_BLOCKED.heartbeats * heartbeat_s + MAX_BLOCKED.timeouts * timeout_s) return false
  const cluster = mapReduceClusterOf(world)
  const isCopying = cluster.namenode.lacking?.some(
    ({ copy }) => copy !== null && partitionSeparates(world.networkPartition, copy.from, copy.to),
  )
  return isCopying === true && !isJobRunning(cluster) && world.messagesInFlight().length === 0
}
