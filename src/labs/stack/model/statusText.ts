import { sum } from 'd3-array'
import { findByName, namesOfItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import {
  type CombinedSystemsLayer,
  getMapReduceClusterInStack,
  wordCountsWrittenToStore,
} from '../../../protocols/stack/layers.ts'
import { ringIdOfMachineOrWord } from '../../../protocols/stack/parts.ts'
import type { KeyValueStoreRequest } from './currentActivity.ts'
import type { LayerDataOnMachine } from './machineContents.ts'
import type { CombinedSystemsViewModel } from './stackViewModel.ts'

export const roundedSumBy = <T>(items: readonly T[], amount: (one: T) => number): number =>
  Number(sum(items, amount).toFixed(3))

export const formatKeyValueStoreCall = ({ verb, word }: KeyValueStoreRequest): string => `${verb}("${word}")`
export const formatKeyValueStoreResult = ({ answer, responders, need, isOutdated }: KeyValueStoreRequest): string =>
  answer === undefined ? `${responders.length} of ${need}` : `${isOutdated ? 'earlier:' : '→'} ${answer}`

/** Describes the data that one layer has on a machine. */
export function describeLayerOnMachine(
  layer: CombinedSystemsLayer,
  { name, tasks, mesosTasks, offered, blocks, incomingBlocks, ring, words }: LayerDataOnMachine,
): string {
  const items = {
    mapreduce: tasks.map(({ task, is }) => `${task} ${is}`),
    mesos: [
      ...mesosTasks.map(({ task, cpus }) => `${cpus} CPU for ${task}`),
      ...(offered.cpus > 0 ? [`${offered.cpus} CPU offered`] : []),
    ],
    hdfs: [...blocks, ...incomingBlocks.map((id) => `${id} (in transfer)`)],
    chord: [
      `${ringIdOfMachineOrWord(name)}`,
      `predecessor ${ring.predecessor ?? 'nil'}`,
      `successor ${ring.successor ?? 'nil'}`,
    ],
    quorum: [...words].map(([word, count]) => `${word}: ${count}`),
  }
  return items[layer].join(', ') || '–'
}

type Lines = readonly [first: string, second: string]

/**
 * Returns two lines of status text for each layer. If the current step is about a task, the lines for MapReduce, Mesos
 * and HDFS describe that task.
 */
export function describeStatusOfEachLayer(
  model: CombinedSystemsViewModel,
): Readonly<Record<CombinedSystemsLayer, Lines>> {
  const { frame, config, machines, request } = model
  const { master, client } = getMapReduceClusterInStack(frame)
  const { job } = master
  const live = machines.filter(({ isUp }) => isUp)
  const copies = live.flatMap(({ blocks }) => blocks)
  const mesosTasks = live.flatMap((item) => item.mesosTasks)
  const { n, w, r } = config.parts.quorum
  return {
    mapreduce: job
      ? [
          `The job ${job.phase === 'failed' ? 'has' : 'is'} ${job.phase}`,
          `${job.mapsDone} of ${job.maps.length} map tasks and ${job.reducesDone} of ${job.reduces.length} reducers done`,
        ]
      : [
          'No job yet',
          client.phase === 'idle'
            ? 'waiting for a job to be submitted'
            : 'the client stores the input, then submits the job',
        ],
    mesos: [
      `${roundedSumBy(mesosTasks, ({ cpus }) => cpus)} of ${live.length * config.machines.cpus} CPUs in use`,
      `open offers: ${formatTruncatedNameList(namesOfItems(live.filter(({ offered }) => offered.cpus > 0))) || 'none'}`,
    ],
    hdfs: [formatCount(new Set(copies).size, 'block'), `${formatCount(copies.length, 'replica')} on live machines`],
    chord: request
      ? [
          `“${request.word}” hashes to ${ringIdOfMachineOrWord(request.word)}`,
          `so its replicas are on ${request.replicas.join(', ') || 'no machine'}`,
        ]
      : [`A ring of ${formatCount(live.length, 'node')}`, 'the columns are in ring order'],
    quorum: request
      ? [
          `${formatKeyValueStoreCall(request)} ${formatKeyValueStoreResult(request)}`,
          request.responders.length > 0
            ? `replies from ${request.responders.join(', ')}; quorum is ${request.need} of ${n}`
            : `${formatCount(wordCountsWrittenToStore(frame).size, 'word')} written so far`,
        ]
      : ['No counts yet', `N = ${n}, W = ${w}, R = ${r}`],
    ...describeCurrentTask(model),
  }
}

function describeCurrentTask({
  currentTask,
  machines,
}: CombinedSystemsViewModel): Partial<Record<CombinedSystemsLayer, Lines>> {
  if (currentTask === undefined) return {}
  const { task, machine, block } = currentTask
  const own = findByName(machines, machine) as LayerDataOnMachine
  const hosts = namesOfItems(machines.filter(({ isUp, blocks }) => isUp && blocks.includes(block ?? '')))
  const isLocal = hosts.includes(machine)
  return {
    mapreduce: [
      `Task ${task} is assigned to ${machine}`,
      block
        ? `it reads its block ${isLocal ? 'from the local disk' : 'over the network'}`
        : 'it sums the counts from all map tasks',
    ],
    mesos: [`Mesos offered ${machine}`, describeLayerOnMachine('mesos', own)],
    ...(block && {
      hdfs: [
        isLocal ? `${machine} stores ${block}` : `${machine} does not store ${block}`,
        `replicas are on ${hosts.join(', ') || 'no live machine'}`,
      ],
    }),
  }
}
