import { isNodeUp } from '../../../engine/kernel/world.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { hasRepairableFileOrBlock } from '../../../protocols/hdfs/namenode/onDemandMaintenance.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceActionInput, MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { formatJobSeconds } from '../../story/jobFaults.ts'
import type { LabStory, RunMeasure, SuggestedChange } from '../../story/labStory.ts'
import { concludeHdfsRun, describeLostHdfsGuarantee } from './concludeHdfsRun.ts'
import { chooseHdfsKeySteps } from './hdfsKeySteps.ts'
import { describeHdfsOutcome } from './hdfsOutcome.ts'
import { type FinishedHdfsRun, isHdfsNodeLive, listBlocksByLiveReplicas } from './hdfsRun.ts'
import { listHdfsFileRequests } from './requestOutcomes.ts'

function measure(run: FinishedHdfsRun): RunMeasure[] {
  const { end, scenario } = run
  const requests = listHdfsFileRequests(run)
  const failed = requests.filter(({ hasSucceeded }) => !hasSucceeded)
  const { live, replicas } = listBlocksByLiveReplicas(end)[0] ?? {}
  const longest_us = maxOverItems(
    requests,
    ({ operation }) => (operation?.returned_us ? operation.returned_us - operation.invoked_us : 0),
    0,
  )
  return [
    {
      label: 'Failed requests',
      value: `${failed.length} of ${requests.length}`,
      isBad: failed.length > 0,
      evidence: isNodeUp(end, NAMENODE) ? [] : [NAMENODE],
    },
    {
      label: 'Fewest live replicas now',
      value: `${live?.length ?? (Object.keys(mapReduceClusterOf(end).namenode.open).length > 0 ? 'File unfinished' : 'No blocks')}`,
      isBad: live !== undefined && live.length < scenario.config.replication,
      evidence: live?.length ? live : replicas,
    },
    ...(failed.length > 0 ? [] : [{ label: 'Slowest request', value: formatJobSeconds(longest_us) }]),
  ]
}

function suggest(run: FinishedHdfsRun): SuggestedChange<MapReduceConfig, MapReduceActionInput> {
  const { end, changes } = run
  const [weakest] = listBlocksByLiveReplicas(end)
  if (end.networkPartition !== undefined)
    return {
      question: 'What does the namenode do when the partition heals?',
      label: 'Heal the network',
      actions: [{ do: 'heal' }],
    }
  const needed = [NAMENODE, MAPREDUCE_CLIENT, ...(weakest?.replicas ?? [])].find((name) => !isNodeUp(end, name))
  const isLucky = describeLostHdfsGuarantee(run) !== undefined && isNodeUp(end, MAPREDUCE_CLIENT)
  if (needed !== undefined && !isLucky)
    return {
      question: `What changes when ${needed === NAMENODE || needed === MAPREDUCE_CLIENT ? 'the ' : ''}${needed} recovers?`,
      label: `Recover ${needed}`,
      actions: [{ do: 'recover', node: needed }],
    }
  if (weakest === undefined || weakest.live.length === 0)
    return {
      question: 'Where does the namenode place the blocks of a new file?',
      label: 'Write a file',
      actions: [{ do: 'write', client: MAPREDUCE_CLIENT, file: `new${end.operations.length}.txt`, bytes: 128 }],
    }
  const last = listHdfsFileRequests(run).at(-1)
  const repair = changes.findLast(({ step }) => step.kind === 'recover' || step.kind === 'heal')?.step.index ?? 0
  if (last?.command.do === 'read' && !last.hasSucceeded && last.firstStep < repair && isNodeUp(end, last.node))
    return {
      question: `Does the read of ${last.command.file} succeed now?`,
      label: 'Read again',
      actions: [
        {
          do: 'read',
          client: last.node,
          file: last.command.file,
          offset: last.command.offset,
          length: last.command.length,
        },
      ],
    }
  return {
    question: `Can HDFS repair ${weakest.id} if ${weakest.live.length > 1 ? 'all its datanodes crash at once' : 'its only datanode crashes'}?`,
    label: `Crash ${weakest.live.join(', ')}`,
    actions: weakest.live.map((node) => ({ do: 'crash', node })),
  }
}

/** The simulation waits for the detection of a crash, but not for that of a partition, a healing or a recovery. */
function secondsUntilConsequence({ end, scenario }: FinishedHdfsRun): number | undefined {
  if (!isNodeUp(end, NAMENODE) || scenario.actions.at(-1)?.do === 'advance') return undefined
  const cluster = mapReduceClusterOf(end)
  const isMistaken = cluster.workers.some(
    ({ name }) => isHdfsNodeLive(end, name) !== cluster.namenode.datanodes[name]?.alive,
  )
  const { timeout_s, heartbeat_s } = scenario.config
  return isMistaken || hasRepairableFileOrBlock(end, cluster) ? timeout_s + 3 * heartbeat_s : undefined
}

/** Explains a run of the MapReduce lab that has no job. */
export const hdfsStory: LabStory<FinishedHdfsRun> = {
  keySteps: chooseHdfsKeySteps,
  conclude: concludeHdfsRun,
  outcome: describeHdfsOutcome,
  measure,
  suggest,
  secondsUntilConsequence,
}
