import type { Step } from '../../../engine/record/step.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { formatKeyValuePair } from '../../../protocols/mapreduce/text/phrases.ts'
import { formatSplitLocation } from './inputSplits.ts'
import type { JobDisplayPhase } from './jobPhase.ts'
import type { JobViewModel } from './jobViewModel.ts'
import type { MapPartitionViewModel, MapTaskViewModel } from './mapTasks.ts'
import type { ReduceTaskViewModel } from './reduceTasks.ts'

interface DetailRow {
  readonly name: string
  readonly text: string
  readonly isData?: boolean
}

/** A short table about the current phase. */
export interface JobPhaseDetails {
  readonly title: string
  readonly note: string
  readonly rows: readonly DetailRow[]
}

const MAX_ROWS = 5
const MAX_LISTED_PAIRS = 3

/**
 * Returns the details table for the sidebar. Before the job starts, it lists the input splits. Afterward, it describes
 * the task that the last step concerns.
 */
export function buildPhaseDetails(
  viewModel: JobViewModel,
  phase: JobDisplayPhase,
  last: Step | undefined,
): JobPhaseDetails {
  const { splits, maps, reduces } = viewModel
  const isMapping = phase === 'map' || phase === 'combine'
  const map = isMapping ? taskOfStep(maps, last) : undefined
  const reduce = isMapping || phase === 'input' ? undefined : taskOfStep(reduces, last)
  if (map !== undefined) return mapDetails(map, viewModel)
  if (reduce !== undefined) return reduceDetails(reduce, viewModel)
  return {
    title: 'Input splits',
    note: 'Each split is the input of one map task.',
    rows: toLimitedRows(splits, (split) => ({
      name: `Split ${split.index}`,
      text: `${formatCountWithSeparators(split.length, 'byte')}, ${formatSplitLocation(split)}`,
    })),
  }
}

/** Returns the task on the worker that received or sent the step's message. Unfinished tasks are preferred. */
function taskOfStep<T extends MapTaskViewModel | ReduceTaskViewModel>(
  tasks: readonly T[],
  last: Step | undefined,
): T | undefined {
  const isFetch = last?.notes.some(({ line }) => line === 'fetch.return')
  const workers = isFetch ? [last?.from] : [last?.node, last?.from]
  const involved = workers.flatMap((address) => tasks.filter(({ worker }) => worker === address))
  const isUnfinished = ({ status }: T) => status !== 'done'
  return involved.find(isUnfinished) ?? involved[0] ?? tasks.find(isUnfinished) ?? tasks[0]
}

function mapDetails(
  { index, worker, pairs, partitions }: MapTaskViewModel,
  { reduces }: JobViewModel,
): JobPhaseDetails {
  const emitted = pairs === undefined ? '' : ` It has emitted ${formatCountWithSeparators(pairs, 'pair')}.`
  return {
    title: `Map task ${index}`,
    note: `${formatWorker(worker)}${emitted}`,
    rows: toLimitedRows(reduces, ({ index: reducer }) => ({
      name: `For reducer ${reducer}`,
      ...(partitions?.[reducer] ? formatPartition(partitions[reducer]) : { text: 'not written yet' }),
    })),
  }
}

function reduceDetails(
  { index, worker, keys, pieces }: ReduceTaskViewModel,
  { maps, reduces, shape }: JobViewModel,
): JobPhaseDetails {
  const callsPartition = shape.own?.partition !== undefined && reduces.length > 1
  return {
    title: `Reducer ${index}`,
    note: `${formatWorker(worker)} Keys: ${callsPartition ? `those for which partition() returns ${index}` : keys}.`,
    rows: toLimitedRows(maps, (map) => {
      const partition = map.partitions?.[index]
      const name = `From map task ${map.index}`
      const isHere = pieces[map.index] === 'here'
      if (partition && (isHere || partition.records === 0)) return { name, ...formatPartition(partition) }
      return { name, text: isHere ? 'fetched' : pieces[map.index] === 'asked' ? 'fetching' : 'not fetched yet' }
    }),
  }
}

const formatWorker = (worker: string | undefined) =>
  worker === undefined ? 'Waiting for a worker.' : `Assigned to worker ${worker}.`

function formatPartition({ pairs, records }: MapPartitionViewModel): Omit<DetailRow, 'name'> {
  if (records === 0) return { text: 'no pairs' }
  if (records > Math.min(pairs.length, MAX_LISTED_PAIRS)) return { text: formatCountWithSeparators(records, 'pair') }
  return { text: pairs.map((pair) => formatKeyValuePair(...pair)).join(' '), isData: true }
}

function toLimitedRows<T>(items: readonly T[], toRow: (item: T) => DetailRow): DetailRow[] {
  if (items.length <= MAX_ROWS) return items.map(toRow)
  const shown = items.slice(0, MAX_ROWS - 1)
  return [...shown.map(toRow), { name: `… ${items.length - shown.length} more`, text: '' }]
}
