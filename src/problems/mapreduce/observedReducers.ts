import { decodeUtf8 } from '../../engine/input/utf8.ts'
import { ascendingBy } from '../../engine/text/collections.ts'
import type { MapReduceCluster } from '../../protocols/mapreduce/cluster.ts'
import { parseKeysWithValues, parsePairs } from '../../protocols/mapreduce/data/pairs.ts'

export type ShufflePair = readonly [key: string, value: number]

export type ObservedReducer = ReturnType<typeof observeReducers>[number]

export const decodeShufflePair = ([key, value]: readonly [string, unknown]): ShufflePair => [
  decodeUtf8(key),
  Number(value),
]

const decodePairs = (data?: string | null) => parsePairs(data ?? '').map(decodeShufflePair)

/** Returns the reducers that have started, in the order of their numbers. */
export function observeReducers({ workers }: MapReduceCluster) {
  return workers
    .flatMap(({ name, state }) =>
      Object.values(state.reduces).map(({ task, pieces, grouped, output }) => ({
        reducer: task,
        worker: name,
        /** The partitions that have arrived. A reducer does not fetch an empty partition. */
        fetched: pieces.toSorted(ascendingBy('map')).map(({ data }) => decodePairs(data)),
        pairsFromMapTask: (index: number) => decodePairs(pieces.find(({ map }) => map === index)?.data),
        groups: parseKeysWithValues(grouped ?? '').map(
          ([key, values]) => [decodeUtf8(key), values.map(Number)] as const,
        ),
        output: decodePairs(output),
      })),
    )
    .sort(ascendingBy('reducer'))
}
