import type { Address } from '../../engine/kernel/role.ts'
import { nodeSegment, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { partitionSeparates } from '../../engine/network/partition.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { decodeFailure, formatFailureCode } from './failureCodes.ts'
import { rootCause } from './failures.ts'
import { combinerFault } from './functions/combinerFault.ts'
import { lostBlocks } from './hdfs/lost.ts'
import { isMaintaining } from './hdfs/upkeep.ts'
import { CLIENT, MASTER, type MapReduceState } from './state.ts'
import { listed } from './words.ts'
import { clusterOf, isRunning } from './world.ts'

/** Returns the work that is unfinished when the run can make no more progress, with possible remedies. */
export function stuck(world: World<MapReduceState>, { actions, until_ms }: Scenario): StuckWork[] {
  const cluster = clusterOf(world)
  const { client, master, namenode } = cluster
  // A scenario with only HDFS has no job to wait for.
  if (isMaintaining(namenode) && !namenode.isOnDemand) return lostBlocks(cluster)
  const isDown = (address: Address) => world.status(address) === 'crashed'
  const fault = ownFault(world)
  if (fault !== undefined) return [fault]
  if (isRunning(cluster)) return isDown(MASTER) ? [waitsForMaster] : []
  const isReading = Object.values(client.reads).some(({ phase }) => phase === 'locate' || phase === 'fetch')
  if (client.phase === 'idle' && actions.some((action) => action.do === 'submit')) {
    // A run with a fixed end time may have ended before the submit action.
    if (until_ms === undefined || isDown(CLIENT)) return [unheard(isDown(CLIENT))]
  }
  const isOver = client.phase === 'idle' || client.phase === 'done'
  if (isOver && !isReading) {
    const combined = combinerFault(cluster)
    return combined === undefined ? lostBlocks(cluster) : [{ says: say`${combined.change}` }]
  }
  if (isDown(CLIENT)) return [waitsForClient]
  if (client.phase === 'failed') return [failed(formatFailureCode(client.why ?? master.job?.why ?? null), world)]
  if (client.phase !== 'waiting') return []
  if (isDown(MASTER)) return [waitsForMaster]
  return [
    {
      says: say`The job has ended, but the ${nodeSegment(CLIENT)} never received the master’s notification`,
      remedy: { label: 'Ask the master again', actions: [...healing(world), { do: 'resubmit' }] },
    },
  ]
}

/** Reports a job that failed in a user-defined function. Running the job again would not help. */
export function ownFault(end: World<MapReduceState>): StuckWork | undefined {
  const { job } = clusterOf(end).master
  if (job?.phase !== 'failed' || job.why === null) return undefined
  const { kind } = rootCause(decodeFailure(job.why))
  if (kind !== 'functionThrew' && kind !== 'functionStopped') return undefined
  return { says: say`The job has failed: ${formatFailureCode(job.why)}` }
}

/** Describes a job that was submitted while the client was down. */
const unheard = (isDown: boolean): StuckWork => ({
  says: isDown
    ? say`The job has not started, because the ${nodeSegment(CLIENT)} is down`
    : say`The job has not started, because the ${nodeSegment(CLIENT)} was down when it should have submitted the job`,
  remedy: {
    label: isDown ? 'Recover the client and run the job' : 'Run the job',
    actions: [...(isDown ? [{ do: 'recover', node: CLIENT }] : []), { do: 'resubmit' }],
  },
})

const waitsForClient: StuckWork = {
  says: say`The job cannot finish, because the ${nodeSegment(CLIENT)} is down`,
  remedy: { label: 'Recover the client', actions: [{ do: 'recover', node: CLIENT }] },
}

/** A recovered master aborts its job, so the job must be run again (Dean and Ghemawat, OSDI 2004). */
const waitsForMaster: StuckWork = {
  says: say`The job cannot finish, because the ${nodeSegment(MASTER)} is down`,
  remedy: {
    label: 'Recover the master and rerun the job',
    actions: [{ do: 'recover', node: MASTER }, { do: 'resubmit' }],
  },
}

/** Describes a failed job. The remedy heals the network, recovers all crashed nodes and resubmits the job. */
function failed(why: string, world: World<MapReduceState>): StuckWork {
  const down = world.addresses.filter((address) => world.status(address) === 'crashed').map(String)
  const heal = healing(world)
  const steps = [
    ...(heal.length > 0 ? ['heal the network'] : []),
    ...(down.length > 0 ? [`recover ${listed(down)}`] : []),
    'rerun the job',
  ].join(', ')
  const recover = down.map((address) => ({ do: 'recover', node: address }))
  return {
    says: say`The job has failed: ${why}`,
    remedy: {
      label: `${steps.charAt(0).toUpperCase()}${steps.slice(1)}`,
      actions: [...heal, ...recover, { do: 'resubmit' }],
    },
  }
}

/** Returns a heal action if a network partition separates any node from the master. */
function healing(world: World<MapReduceState>): ScenarioAction[] {
  const isCut = world.addresses.some((address) => partitionSeparates(world.networkPartition, address, MASTER))
  return isCut ? [{ do: 'heal' }] : []
}
