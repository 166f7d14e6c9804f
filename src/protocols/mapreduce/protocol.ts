import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { createCommandInstruction } from '../../engine/kernel/instruction.ts'
import type { Address, Role } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { codeVariantOf } from '../../engine/scenario/codeMutations.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { namenodeRole } from '../hdfs/namenode/namenode.ts'
import {
  isMaintenancePending,
  isRepairBlockedByPartition,
  nextCommandToStartMaintenance,
} from '../hdfs/namenode/onDemandMaintenance.ts'
import { isJobRunning, mapReduceClusterOf } from './cluster.ts'
import { type MapReduceAction, type MapReduceConfig, workerConfigsOf } from './config.ts'
import { mapReduceFieldLabels } from './fieldLabels.ts'
import { mapReduceScenarioFormat } from './format.ts'
import { mapReduceInitialNodes } from './initialNodes.ts'
import { HDFS_LISTING, MAPREDUCE_LISTING } from './listing.ts'
import {
  type HdfsUserCommand,
  type MapReduceCommand,
  type MapReduceMessage,
  type MapReduceTimer,
  mapReduceMessageLabel,
} from './messages.ts'
import { mapReduceModelCheckSpec } from './modelCheckSpec.ts'
import { mapReduceMonitors } from './monitors.ts'
import { describeMapReduceParameters } from './parameters.ts'
import { mapReducePreconditionErrors } from './preconditions.ts'
import { mapReduceProperties } from './properties.ts'
import { mapReduceResult } from './result.ts'
import { mapReduceClientRole } from './roles/client.ts'
import { mapReduceMasterRole } from './roles/master.ts'
import { mapReduceWorkerRole } from './roles/workerRole.ts'
import { mapReduceSettingsOf } from './settings.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER, type MapReduceState, NAMENODE } from './state.ts'
import { findMapReduceStuckWork, findUserFunctionFailure } from './stuckWork.ts'

export type MapReduceProtocol = LabProtocol<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceCommand>

const userInstruction = (user: string | undefined, command: HdfsUserCommand): KernelInstruction<MapReduceCommand> =>
  createCommandInstruction(user ?? MAPREDUCE_CLIENT, command)

type AnyRole = Role<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceCommand>

/**
 * The protocol definition of MapReduce on HDFS. A job starts with `submit`, when the client writes the input to HDFS
 * and submits the job.
 */
export const mapReduceProtocol: MapReduceProtocol = {
  lab: 'mapreduce',
  format: mapReduceScenarioFormat,
  suite: mapReduceProperties,
  listing: ({ config }) => ((config as MapReduceConfig).input === undefined ? HDFS_LISTING : MAPREDUCE_LISTING),
  behavior: (scenario) => {
    const settings = mapReduceSettingsOf(scenario.config as MapReduceConfig, codeVariantOf(scenario))
    // The casts are safe because `mapReduceInitialNodes` gives each node the state type of its role.
    const roles: Readonly<Record<string, AnyRole>> = {
      [MAPREDUCE_CLIENT]: mapReduceClientRole(settings) as unknown as AnyRole,
      [MAPREDUCE_MASTER]: mapReduceMasterRole(settings) as unknown as AnyRole,
      [NAMENODE]: namenodeRole(settings) as unknown as AnyRole,
    }
    const workerRole = mapReduceWorkerRole(settings) as unknown as AnyRole
    return {
      role: (address: Address) => roles[address] ?? workerRole,
      spawn: () => undefined,
      transit: settings.transit,
      // The first heartbeat of a recovered datanode is a foreground message, so the run waits for it.
      isBackground: (message) =>
        message.kind === 'heartbeat' && message.blocks !== undefined && message.isBack !== true,
    }
  },
  initialNodes: (scenario) => mapReduceInitialNodes(scenario.config as MapReduceConfig, scenario.files),
  instructions: (action) => {
    const own = action as unknown as MapReduceAction
    switch (own.do) {
      case 'submit':
      case 'resubmit':
        return [createCommandInstruction(MAPREDUCE_CLIENT, { do: own.do })]
      case 'slow':
        return [createCommandInstruction(own.node, { do: 'slow', factor: own.factor })]
      case 'read': {
        // A user action comes directly from the UI, so fields with defaults may be missing.
        const { file, length } = own
        const offset: number | undefined = own.offset
        return [userInstruction(own.client, { do: 'read', file, offset: offset ?? 0, length })]
      }
      case 'write':
        return [userInstruction(own.client, { do: 'write', file: own.file, bytes: own.bytes })]
      case 'delete':
        return [userInstruction(own.client, { do: 'delete', file: own.file })]
      case 'append':
        return [userInstruction(own.client, { do: 'append', file: own.file, bytes: own.bytes })]
      case 'rebalance':
        return [createCommandInstruction(NAMENODE, { do: 'rebalance' })]
    }
  },
  label: mapReduceMessageLabel,
  result: mapReduceResult,
  script: {
    skipsAction: mapReduceSkipsAction,
    // With a job, datanodes send heartbeats in response to the master's pings. Without a job, they must start their own
    // timers.
    startupInstructions: ({ config }) => {
      const { input, workers } = config as MapReduceConfig
      if (input !== undefined) return []
      return workerConfigsOf({ workers }).map(({ name }) => createCommandInstruction(name, { do: 'beat' }))
    },
    checkPreconditions: mapReducePreconditionErrors,
    isTimerAddedAfterRelease: ({ kind }) => kind === 'mapped',
  },
  progress: {
    hasUnfinishedWork: (world) => {
      const cluster = mapReduceClusterOf(world)
      return (world.status(MAPREDUCE_MASTER) === 'up' && isJobRunning(cluster)) || isMaintenancePending(world, cluster)
    },
    whenSettled: nextCommandToStartMaintenance,
    shouldStopWaiting: isRepairBlockedByPartition,
    stuck: findMapReduceStuckWork,
    userCodeFailure: findUserFunctionFailure,
  },
  checking: { monitors: mapReduceMonitors, modelCheckSpec: mapReduceModelCheckSpec },
  narration: { lessonStartsAt: 'inputWritten' },
  display: { fieldLabels: mapReduceFieldLabels, parameters: describeMapReduceParameters },
}

/**
 * The client ignores a submission if it has no job to submit. A refused HDFS request is not skipped: the result lists
 * its outcome. See `Protocol.script.skipsAction`.
 */
function mapReduceSkipsAction(action: ScenarioAction, world: World<MapReduceState>): true | undefined {
  const isSubmission = action.do === 'submit' || action.do === 'resubmit'
  return isSubmission && mapReducePreconditionErrors(action, world).length > 0 ? true : undefined
}
