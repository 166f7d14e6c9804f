import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { type BezierCurve, curveBetweenColumns, type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { findValuesForKey } from '../follow-word/wordEvents.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { type PartitionFetchStatus, reducerRowContainsKey } from '../model/reduceTasks.ts'
import { findJobFigureBox, type JobLayout } from './jobLayout.ts'
import { layOutReducerRows } from './keyRows.ts'
import type { PartitionRow } from './partitionRows.ts'

/** The lanes of one reducer end in a bundle around its middle, which takes this share of its height. */
const BUNDLE_SHARE = 0.45

/** The line from one partition of a map task's output to its reducer. */
export interface ShuffleLineShape {
  readonly map: number
  readonly reducer: number
  /** `moving` means that a message is carrying the partition. */
  readonly status: PartitionFetchStatus | 'moving'
  readonly curve: BezierCurve
  /** Whether the partition contains the key that the figure marks. */
  readonly hasMarkedKey: boolean
}

/**
 * Returns one line for each row in `partitionRows`, which has a list for each map task.
 *
 * @param isMoving tells whether a partition is in flight.
 */
export function layOutShuffleLines(
  { maps, reduces }: JobViewModel,
  layout: JobLayout,
  partitionRows: readonly (readonly PartitionRow[])[],
  isMoving: (map: number, reducer: number) => boolean,
  markedKey: string | undefined,
): ShuffleLineShape[] {
  const sendersOfMarkedKey = reduces.map((_, reducer) =>
    maps.flatMap(({ partitions, index }) =>
      markedKey !== undefined && findValuesForKey(partitions?.[reducer]?.data ?? '', encodeUtf8(markedKey)).length > 0
        ? index
        : [],
    ),
  )
  return partitionRows.flatMap((rows, map) =>
    rows.flatMap(({ reducer, ...row }) => {
      const box = findJobFigureBox(layout, 'reduce', reducer)
      if (box === undefined) return []
      const senders = sendersOfMarkedKey[reducer] ?? []
      const hasMarkedKey = senders.includes(map)
      // The lanes of the marked key end side by side at its row, because each lane fills its own slot there.
      const markedRow =
        markedKey !== undefined && hasMarkedKey && (layout.focus === 'shuffle' || layout.focus === 'output')
          ? layOutReducerRows(reduces[reducer]?.rows ?? [], box, layout, markedKey).rows.find(({ row }) =>
              reducerRowContainsKey(row, markedKey),
            )
          : undefined
      const y = markedRow
        ? markedRow.y + (markedRow.height * (senders.indexOf(map) + 0.5)) / senders.length
        : rectCenter(box).y + ((map + 0.5) / maps.length - 0.5) * box.height * BUNDLE_SHARE
      return {
        map,
        reducer,
        status: isMoving(map, reducer) ? 'moving' : (reduces[reducer]?.pieces[map] ?? 'none'),
        curve: curveFromPartitionToReducer(row, box, y),
        hasMarkedKey,
      }
    }),
  )
}

/** Returns a curve that is horizontal at both ends, and reaches the reducer at the height `y`. */
export const curveFromPartitionToReducer = (partition: PixelRect, reducer: PixelRect, y = rectCenter(reducer).y) =>
  curveBetweenColumns({ x: partition.x + partition.width, y: rectCenter(partition).y }, { x: reducer.x, y })
