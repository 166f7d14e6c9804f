import { formatCount } from '../../../engine/text/plural.ts'
import { findUnderReplicatedBlocks } from '../../../protocols/hdfs/checks/invariants.ts'
import {
  COMBINED_SYSTEMS_LAYERS,
  getMapReduceClusterInStack,
  isMachineUp,
  layerConsidersMachineAlive,
  machineNamesInWorld,
} from '../../../protocols/stack/layers.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { countRepeatedTasks, measureStackJob } from './jobValue.ts'
import type { FinishedStackRun, StackValue } from './stackRun.ts'
import { measureStackReads, measureStoredCounts } from './storeValues.ts'

export function measureStackOutcome(run: FinishedStackRun): StackValue[] {
  const { recording, scenario, end } = run
  const submission = recording.steps.find(({ action = -1 }) => scenario.actions[action]?.do === 'submit')
  const ofJob = (value: StackValue): StackValue => ({ ...value, request: submission?.action })
  const job = ofJob(measureStackJob(run, submission?.time_us ?? 0))
  const [counts, replicas] = measureStoredCounts(run).map(ofJob) as [StackValue, StackValue]
  const guarantees = measureGuarantees(run)
  const tasks = {
    id: 'tasks',
    label: 'Tasks run again',
    reading: countReading(countRepeatedTasks(run)),
    isDetail: true,
  }
  // The counts are the purpose of the job, so they come first unless the job itself has had trouble.
  const isJobFirst = job.reading.type !== 'time' || countRepeatedTasks(run) > 0
  return [
    ...(isJobFirst ? [job, counts, ...guarantees] : [counts, ...guarantees, job]),
    ...measureStackReads(run),
    replicas,
    ofJob(measureBlocks(run)),
    ofJob(tasks),
    ...machineNamesInWorld(end).map((name) => measureMachine(run, name)),
  ]
}

/** Returns what the settings promise, even if this run does not depend on it. */
function measureGuarantees({ scenario }: FinishedStackRun): StackValue[] {
  const { quorum, mapreduce } = scenario.config.parts
  const { n, w, r } = quorum
  const isDisjoint = w + r <= n
  const tolerance = (id: string, subject: string, count: number, rule: string): StackValue => ({
    id,
    label: `Failures that ${subject.toLowerCase()} tolerate`,
    reading: countReading(count),
    isDetail: true,
    namesItsCause: true,
    explain: () => ({
      kind: id,
      outcome: `${subject} tolerate ${formatCount(count, 'failure')}: ${rule}`,
    }),
  })
  const copies = formatCount(mapreduce.replication, 'replica')
  return [
    {
      id: 'overlap',
      label: 'Quorums overlap',
      reading: textReading(isDisjoint ? 'Not always' : 'Always'),
      isBad: isDisjoint,
      namesItsCause: true,
      isDetail: true,
      explain: () => ({
        kind: isDisjoint ? 'quorumsDisjoint' : 'quorumsOverlap',
        outcome: `${isDisjoint ? 'A read can miss a stored count' : 'Every read quorum overlaps every write quorum'}: W + R = ${w} + ${r} ${isDisjoint ? 'does not exceed' : 'exceeds'} N = ${n}`,
      }),
    },
    tolerance('readTolerance', 'Reads', n - r, `a read needs R = ${r} of N = ${n} replicas`),
    tolerance('writeTolerance', 'Writes', n - w, `a write needs W = ${w} of N = ${n} replicas`),
    tolerance('blockTolerance', 'Blocks', mapreduce.replication - 1, `HDFS keeps ${copies} of each block`),
  ]
}

function measureBlocks({ end }: FinishedStackRun): StackValue {
  const blocks = findUnderReplicatedBlocks(getMapReduceClusterInStack(end)) ?? []
  return {
    id: 'blocks',
    label: 'Under-replicated blocks',
    reading: countReading(blocks.length),
    isBad: blocks.length > 0,
    isDetail: true,
    explain: () => ({
      kind: blocks.length > 0 ? 'blocksUnderReplicated' : 'blocksReplicated',
      outcome: `HDFS has ${blocks.length > 0 ? formatCount(blocks.length, 'block') : 'no block'} with too few replicas`,
    }),
  }
}

function measureMachine({ end, recording }: FinishedStackRun, name: string): StackValue {
  const isUp = isMachineUp(end, name)
  const layers = COMBINED_SYSTEMS_LAYERS.filter((layer) => layerConsidersMachineAlive(end, layer, name)).length
  const isInAllLayers = layers === COMBINED_SYSTEMS_LAYERS.length
  const hasReturned = recording.milestones.some(({ kind, args }) => kind === 'crashMachine' && args.includes(name))
  const explain: StackValue['explain'] = () => ({
    kind: 'machineBack',
    outcome: `${isInAllLayers ? 'All five layers' : `${layers} of 5 layers`} use ${name} again`,
  })
  return {
    id: `machine:${name}`,
    label: `Machine ${name}`,
    reading: textReading(!isUp ? 'Down' : isInAllLayers ? 'In all layers' : `In ${formatCount(layers, 'layer')}`),
    isDetail: true,
    ...(isUp && hasReturned && { explain }),
  }
}
