import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { type BezierCurve, type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { findValuesForKey } from '../follow-word/wordEvents.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { type PartitionFetchStatus, reducerRowContainsKey } from '../model/reduceTasks.ts'
import { findJobFigureBox, type JobLayout } from './jobLayout.ts'
import { layOutReducerRows } from './keyRows.ts'
import type { PartitionRow } from './partitionRows.ts'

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
  return partitionRows.flatMap((rows, map) =>
    rows.flatMap(({ reducer, ...row }) => {
      const box = findJobFigureBox(layout, 'reduce', reducer)
      if (box === undefined) return []
      const data = maps[map]?.partitions?.[reducer]?.data ?? ''
      const hasMarkedKey = markedKey !== undefined && findValuesForKey(data, encodeUtf8(markedKey)).length > 0
      // The lanes of the marked key end at its row, to show that its pairs meet there.
      const markedRow =
        hasMarkedKey && layout.focus === 'shuffle'
          ? layOutReducerRows(reduces[reducer]?.rows ?? [], box, layout, markedKey).rows.find(({ row }) =>
              reducerRowContainsKey(row, markedKey),
            )
          : undefined
      const target = markedRow ? { ...box, y: markedRow.y, height: markedRow.height } : box
      return {
        map,
        reducer,
        status: isMoving(map, reducer) ? 'moving' : (reduces[reducer]?.pieces[map] ?? 'none'),
        curve: curveFromPartitionToReducer(row, target, (map + 0.5) / maps.length),
        hasMarkedKey,
      }
    }),
  )
}

/**
 * Returns a curve that is horizontal at both ends. The curves of one reducer end in a bundle around its middle, and
 * `position` (0 to 1) is the place of this curve in the bundle.
 */
export function curveFromPartitionToReducer(partition: PixelRect, reducer: PixelRect, position: number): BezierCurve {
  const from = { x: partition.x + partition.width, y: rectCenter(partition).y }
  const to = { x: reducer.x, y: rectCenter(reducer).y + (position - 0.5) * reducer.height * 0.45 }
  const middle = (from.x + to.x) / 2
  return { from, control: { x: middle, y: from.y }, control2: { x: middle, y: to.y }, to }
}
