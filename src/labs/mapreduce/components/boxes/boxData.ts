// Selects the data of each box from the whole drawing, so that a box renders only when its own data changes.

import { maxOverItems } from '../../../../engine/text/collections.ts'
import { formatTruncatedList } from '../../../../protocols/mapreduce/text/phrases.ts'
import type { JobFigureAtStep } from '../../layout/jobFrameLayout.ts'
import type { InputSplitViewModel } from '../../model/inputSplits.ts'
import type { JobViewModel } from '../../model/jobViewModel.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import type { ReduceTaskViewModel } from '../../model/reduceTasks.ts'

export function selectSplitData({ viewModel, active, hosts }: JobFigureAtStep, split: InputSplitViewModel) {
  const isTaskActive = active.has(`map ${split.index}`)
  const isBorrowing = isTaskActive && viewModel.maps[split.index]?.pairs === undefined
  return { split, shape: viewModel.shape, isTaskActive, isBorrowing, splitWorker: hosts[split.index]?.splitWorker }
}

/** The data of a map task's boxes in all columns. */
export function selectMapTaskData(drawing: JobFigureAtStep, map: MapTaskViewModel) {
  const { viewModel, shuffle } = drawing
  const { index } = map
  return {
    map,
    split: viewModel.splits[index],
    shape: viewModel.shape,
    hosts: drawing.hosts[index],
    activity: describeActivity(map, viewModel),
    isMovable: drawing.movableTasks.includes(index),
    /** The number of pairs of the largest map task, which sets the scale of all. */
    mostPairs: maxOverItems(viewModel.maps, ({ pairs = 0 }) => pairs),
    partitionRows: drawing.partitionRows[index],
    sentTo: shuffle
      .filter((line) => line.map === index && (line.status === 'moving' || line.status === 'here'))
      .map(({ reducer }) => reducer),
  }
}

export function selectReduceTaskData({ viewModel, shuffle, workers }: JobFigureAtStep, reduce: ReduceTaskViewModel) {
  const { index } = reduce
  const frame = workers.find(({ holds, indices }) => holds === 'reduce' && indices[0] === index)
  return {
    reduce,
    shape: viewModel.shape,
    // A frame without a line for its label leaves the reason to the title.
    reason: frame?.isJustChosen && frame.label.top === 0 ? frame.note.at(-1) : undefined,
    expectedPairs: shuffle
      .filter(({ reducer, status }) => reducer === index && status !== 'here' && status !== 'none')
      .flatMap(({ map }) => viewModel.maps[map]?.partitions?.[index]?.pairs ?? []),
    wrongPairs: viewModel.outputs[index]?.wrongPairs ?? [],
  }
}

export type SplitData = ReturnType<typeof selectSplitData>
export type MapTaskData = ReturnType<typeof selectMapTaskData>
export type ReduceTaskData = ReturnType<typeof selectReduceTaskData>

function describeActivity(map: MapTaskViewModel, { splits, job }: JobViewModel): string {
  const { index, worker = '', activity } = map
  if (map.down) return `Worker ${worker} has crashed.${map.backup ? ` A backup runs on ${map.backup}.` : ''}`
  const { hosts = [], lostHosts = [] } = splits[index] ?? {}
  if (map.status === 'waiting' && hosts.length === 0 && lostHosts.length > 0)
    return `Split ${index} was only on ${formatTruncatedList(lostHosts)}.`
  if (map.status === 'waiting') return job?.phase === 'failed' ? 'The job has failed.' : 'Waiting for a free slot'
  if (map.lineOf !== undefined) return `Map task ${map.lineOf} reads this text.`
  if (map.pairs === 0) return 'No pairs'
  const isLocal = hosts.includes(worker)
  if (activity === 'starting')
    return `Starts on ${worker}, which ${isLocal ? 'stores' : 'must fetch'} split\u00a0${index}`
  if (activity === 'locating') return 'Asking the namenode for a block'
  if (activity === 'reading') return `Reading split ${index} ${isLocal ? 'from the local disk' : 'over the network'}`
  return activity === 'mapping' ? 'Running map' : ''
}
