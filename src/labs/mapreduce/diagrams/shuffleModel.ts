import { sort } from 'd3-array'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { comparePairKeys } from '../../../protocols/mapreduce/data/pairs.ts'
import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { MapTaskViewModel } from '../model/mapTasks.ts'
import { listKeysReceivedByReducer } from '../model/reduceTasks.ts'

const MAX_MAPPERS = 4
const MAX_PAIRS_PER_MAPPER = 2
const MAX_REDUCERS = 3

/** Whether a job is small enough for the shuffle diagram, which draws one arrow for each pair. */
export function canDrawShuffleDiagram({ input, job, reducers, split_bytes, block_bytes }: MapReduceConfig): boolean {
  if (input === undefined || !('pairs' in input) || job !== 'wordcount' || reducers > MAX_REDUCERS) return false
  const hasOneSplitPerList = JSON.stringify(input.pairs).length <= (split_bytes ?? block_bytes)
  return (
    hasOneSplitPerList &&
    input.pairs.length <= MAX_MAPPERS &&
    input.pairs.every(({ length }) => length <= MAX_PAIRS_PER_MAPPER)
  )
}

/** A pair that a mapper has stored for a reducer. */
interface ShuffledPair {
  readonly pair: KeyValuePair
  readonly reducer: number
  readonly isFetched: boolean
}

export interface MapperInShuffleDiagram extends MapTaskViewModel {
  /** The live workers that store the mapper's input. */
  readonly inputHosts: readonly string[]
  readonly emitted: readonly KeyValuePair[]
  /** The pairs after the combiner, if the job has one, in the order in which map emitted their keys. */
  readonly stored: readonly ShuffledPair[]
}

export interface ReducerInShuffleDiagram {
  readonly index: number
  /** The values that have arrived, grouped by key. The keys are sorted. */
  readonly groups: ReturnType<typeof listKeysReceivedByReducer>
  /** The pairs in the reducer's output file. Undefined until the file is stored. */
  readonly output: readonly KeyValuePair[] | undefined
}

export interface ShuffleDiagramModel {
  readonly mappers: readonly MapperInShuffleDiagram[]
  /** The reducers, in the order of their first keys. */
  readonly reducers: readonly ReducerInShuffleDiagram[]
  readonly phase: 'map' | 'shuffle' | 'output'
  readonly hasCombiner: boolean
  /** The workers are named only if a task has to move to another worker during the run. */
  readonly showsWorkers: boolean
  /**
   * Whether reduce must still wait for map tasks. Undefined if the reducers start only after all map tasks are done,
   * because the barrier is then not drawn.
   */
  readonly barrier: 'closed' | 'open' | undefined
}

/**
 * @param final the job at the end of the run. The reducers are ordered by their final keys, so their order is the same
 *   at every step.
 */
export function buildShuffleDiagramModel(
  job: JobViewModel,
  final: JobViewModel,
  { combiner, slowstart }: MapReduceConfig,
): ShuffleDiagramModel {
  const mappers = job.maps.map((map) => buildMapper(map, job))
  const firstKeyOf = ({ index }: ReducerInShuffleDiagram): KeyValuePair => [
    final.reduces[index]?.rows[0]?.word ?? '',
    0,
  ]
  const reducers = job.reduces
    .map(({ index, rows }): ReducerInShuffleDiagram => {
      const file = job.outputs[index]
      return {
        index,
        groups: listKeysReceivedByReducer(rows),
        output: file?.status === 'stored' ? file.pairs : undefined,
      }
    })
    .sort((a, b) => comparePairKeys(firstKeyOf(a), firstKeyOf(b)))
  const hasFetched = reducers.some(({ groups }) => groups.length > 0)
  const areMapsDone = mappers.every(({ status }) => status === 'done')
  return {
    mappers,
    reducers,
    phase: reducers.some(({ output }) => output) ? 'output' : hasFetched ? 'shuffle' : 'map',
    hasCombiner: combiner,
    showsWorkers: final.maps.some(({ lost }) => lost.length > 0),
    barrier: slowstart === 1 ? undefined : areMapsDone ? 'open' : 'closed',
  }
}

function buildMapper(map: MapTaskViewModel, { reduces, splits }: JobViewModel): MapperInShuffleDiagram {
  const { emission, partitions = [] } = map
  const emitted = emission?.lines.flat() ?? []
  const pairs = partitions.flatMap((partition, reducer) =>
    partition.pairs.map((pair) => ({ pair, reducer, isFetched: reduces[reducer]?.pieces[map.index] === 'here' })),
  )
  const stored = sort(pairs, ({ pair }) => emitted.findIndex(([key]) => key === pair[0]))
  return { ...map, inputHosts: splits[map.index]?.hosts ?? [], emitted, stored }
}
