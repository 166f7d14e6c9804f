// A datanode is a process of its own, so its heartbeats do not depend on the MapReduce master. To save steps during a
// job, a worker sends its datanode's heartbeat in the step in which it answers the master's ping. This file supplies the
// heartbeats that are due without a ping. A timer in each datanode would do the same, but it would change the numbers
// of all steps and messages, which links and files store.

import { createCommandInstruction, type KernelInstruction } from '../../../engine/kernel/instruction.ts'
import { isNodeUp, type World } from '../../../engine/kernel/world.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { type MapReduceCluster, mapReduceClusterOf } from '../../mapreduce/cluster.ts'
import type { MapReduceScenario } from '../../mapreduce/config.ts'
import type { MapReduceCommand, MapReduceMessage, MapReduceTimer } from '../../mapreduce/messages.ts'
import { toleratedMissedHeartbeats } from '../../mapreduce/settings.ts'
import {
  MAPREDUCE_MASTER,
  type MapReduceMasterState,
  type MapReduceState,
  type MapReduceWorkerState,
  NAMENODE,
} from '../../mapreduce/state.ts'
import { reachableDatanodes } from '../namenode/onDemandMaintenance.ts'
import type { NamenodeState } from '../state.ts'

/** Returns a command for each datanode whose heartbeat is due after `event`, and which no ping has asked for it. */
export function dueHeartbeatCommands(
  world: World<MapReduceState>,
  event: MapReduceMessage | MapReduceTimer,
  { config }: MapReduceScenario,
): KernelInstruction<MapReduceCommand>[] | undefined {
  const isTick = event.kind === 'tick' || event.kind === 'idleTick'
  const mayBeDue = isTick || ((event.kind === 'datanodeTick' || event.kind === 'heartbeat') && !isMasterPinging(world))
  if (!mayBeDue || config.input === undefined || !isNodeUp(world, NAMENODE)) return undefined
  // Datanodes that send block reports have their own timers.
  if ((world.state(NAMENODE) as NamenodeState).isOnDemand) return undefined
  const cluster = mapReduceClusterOf(world)
  const due = isTick
    ? findDatanodesThatMissedPing(world, cluster, event.kind === 'idleTick')
    : findDatanodesDueAfterPings(world, cluster, toleratedMissedHeartbeats(config))
  const command: MapReduceCommand = { do: 'heartbeat', ...(event.kind === 'idleTick' && { isIdle: true }) }
  return due.map((name) => createCommandInstruction(name, command))
}

function isMasterPinging(world: World<MapReduceState>): boolean {
  if (!isNodeUp(world, MAPREDUCE_MASTER)) return false
  const { job, idleTimer } = world.state(MAPREDUCE_MASTER) as MapReduceMasterState
  return job?.phase === 'running' || idleTimer !== undefined
}

/** An added worker that has not registered yet is as overdue as a worker that is marked dead. */
const UNREGISTERED = { alive: false, heard: 0 } as const

const trackedDatanode = (n: NamenodeState, name: string) => n.datanodes[name] ?? UNREGISTERED

/** Returns the running datanodes that have sent nothing to the master or to the namenode in the last round of pings. */
function findDatanodesThatMissedPing(
  world: World<MapReduceState>,
  cluster: MapReduceCluster,
  isIdle: boolean,
): string[] {
  const { master, namenode: n } = cluster
  if (master.job === null) return []
  // Except at the last tick of a job, the master has just started the next round.
  const lastRound = master.job.tick - (isIdle || master.job.phase === 'running' ? 1 : 0)
  return reachableDatanodes(world, cluster).filter((name) => {
    const worker = master.workers[name] ?? UNREGISTERED
    const datanode = trackedDatanode(n, name)
    // The master counts a registration as a sign of life, but no heartbeat accompanies it.
    const hasJustRegistered = (world.state(name) as MapReduceWorkerState).registrations > 0
    const hasMissedPing = !worker.alive || worker.heard < lastRound || hasJustRegistered
    return hasMissedPing && (!datanode.alive || (n.ticking && datanode.heard < n.tick))
  })
}

/**
 * When the master crashes, all datanodes fall silent together, and the namenode pauses its checks. If it has heard from one
 * datanode later than from the others, such as after a recovery, it would mark the others dead instead. So they send one
 * more heartbeat.
 */
function findDatanodesDueAfterPings(
  world: World<MapReduceState>,
  cluster: MapReduceCluster,
  patience: number,
): string[] {
  const { namenode: n } = cluster
  if (!n.ticking) return []
  const latest = maxOverItems(Object.values(n.datanodes), ({ heard }) => heard, 0)
  const running = reachableDatanodes(world, cluster)
  const isAtRisk = running.some((name) => {
    const { alive, heard } = trackedDatanode(n, name)
    return !alive || (heard < latest && n.tick - heard >= patience)
  })
  if (!isAtRisk) return []
  const inFlight = world.messagesInFlight() as readonly MapReduceMessage[]
  if (inFlight.some(({ kind }) => kind === 'ping' || kind === 'heartbeat')) return []
  return running.filter((name) => !trackedDatanode(n, name).alive || trackedDatanode(n, name).heard < n.tick)
}
