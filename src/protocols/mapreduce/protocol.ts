import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { Address, Role } from '../../engine/kernel/role.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { codeVariantOf } from '../../engine/scenario/bends.ts'
import { client } from './client.ts'
import { type MapReduceAction, type MapReduceConfig, workersOf } from './config.ts'
import { exploring } from './exploring.ts'
import { fieldLabels } from './fieldLabels.ts'
import { mapReduceFormat } from './format.ts'
import { namenode } from './hdfs/namenode.ts'
import { isMaintenancePending, isRepairBlocked, startMaintenanceOnDemand } from './hdfs/onDemand.ts'
import { HDFS_LISTING, LISTING } from './listing.ts'
import { master } from './master.ts'
import {
  label,
  type MapReduceCommand,
  type MapReduceMessage,
  type MapReduceTimer,
  type UserCommand,
} from './messages.ts'
import { monitors } from './monitors.ts'
import { objections } from './objections.ts'
import { parameters } from './parameters.ts'
import { population } from './population.ts'
import { mapReduceProperties } from './properties.ts'
import { result } from './result.ts'
import { settingsOf } from './settings.ts'
import { skipsAction } from './skipsAction.ts'
import { CLIENT, MASTER, type MapReduceState, NAMENODE } from './state.ts'
import { ownFault, stuck } from './stuck.ts'
import { worker } from './worker.ts'
import { clusterOf, isRunning } from './world.ts'

export type MapReduceProtocol = LabProtocol<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceCommand>

const asked = (user: string | undefined, command: UserCommand): KernelInstruction<MapReduceCommand> => ({
  do: 'command',
  node: user ?? CLIENT,
  command,
})

type AnyRole = Role<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceCommand>

/**
 * The protocol definition of MapReduce on HDFS. A job starts with `submit`, when the client writes the input to HDFS
 * and submits the job.
 */
export const mapreduce: MapReduceProtocol = {
  lab: 'mapreduce',
  lessonStartsAt: 'inputWritten',
  format: mapReduceFormat,
  suite: mapReduceProperties,
  fieldLabels,
  skipsAction,
  monitors,
  modelCheckSpec: exploring,
  listing: ({ config }) => ((config as MapReduceConfig).input === undefined ? HDFS_LISTING : LISTING),
  parameters,
  behavior: (scenario) => {
    const settings = settingsOf(scenario.config as MapReduceConfig, codeVariantOf(scenario))
    // The casts are safe because `mapReduceInitialNodes` gives each node the state type of its role.
    const roles: Readonly<Record<string, AnyRole>> = {
      [CLIENT]: client(settings) as unknown as AnyRole,
      [MASTER]: master(settings) as unknown as AnyRole,
      [NAMENODE]: namenode(settings) as unknown as AnyRole,
    }
    const workerRole = worker(settings) as unknown as AnyRole
    return {
      role: (address: Address) => roles[address] ?? workerRole,
      spawn: () => undefined,
      transit: settings.transit,
      // The first heartbeat of a recovered datanode is a foreground message, so the run waits for it.
      isBackground: (message) =>
        message.kind === 'heartbeat' && message.blocks !== undefined && message.isBack !== true,
    }
  },
  initialNodes: (scenario) => population(scenario.config as MapReduceConfig, scenario.files),
  // With a job, datanodes send heartbeats in response to the master's pings. Without a job, they must start their own
  // timers.
  startupInstructions: ({ config }) => {
    const { input, workers } = config as MapReduceConfig
    if (input !== undefined) return []
    return workersOf({ workers }).map(({ name }) => ({ do: 'command', node: name, command: { do: 'beat' } }))
  },
  instructions: (action) => {
    const own = action as unknown as MapReduceAction
    switch (own.do) {
      case 'submit':
      case 'resubmit':
        return [{ do: 'command', node: CLIENT, command: { do: own.do } }]
      case 'slow':
        return [{ do: 'command', node: own.node, command: { do: 'slow', factor: own.factor } }]
      case 'read': {
        // A user action comes directly from the UI, so fields with defaults may be missing.
        const { file, length } = own
        const offset: number | undefined = own.offset
        return [asked(own.client, { do: 'read', file, offset: offset ?? 0, length })]
      }
      case 'write':
        return [asked(own.client, { do: 'write', file: own.file, bytes: own.bytes })]
      case 'delete':
        return [asked(own.client, { do: 'delete', file: own.file })]
      case 'append':
        return [asked(own.client, { do: 'append', file: own.file, bytes: own.bytes })]
      case 'rebalance':
        return [{ do: 'command', node: NAMENODE, command: { do: 'rebalance' } }]
    }
  },
  checkPreconditions: objections,
  isTimerAddedAfterRelease: ({ kind }) => kind === 'mapped',
  hasUnfinishedWork: (world) => {
    const cluster = clusterOf(world)
    return (world.status(MASTER) === 'up' && isRunning(cluster)) || isMaintenancePending(world, cluster)
  },
  whenSettled: startMaintenanceOnDemand,
  shouldStopWaiting: isRepairBlocked,
  stuck,
  userCodeFailure: ownFault,
  label,
  result,
}
