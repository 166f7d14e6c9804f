import type { BezierCurve, PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { PartitionFetchStatus, ReduceTaskViewModel } from '../model/reduceTasks.ts'
import { boxAtJobColumnAndRow, type JobLayout } from './jobLayout.ts'
import { shuffleCurve, shuffleLineEndAtReducer } from './messageCurves.ts'
import { findPartitionRowBox } from './partitionRows.ts'

/** The line from one partition of a map task's output to its reducer. */
export interface ShuffleLineShape {
  readonly map: number
  readonly reducer: number
  readonly status: Exclude<PartitionFetchStatus, 'none'>
  readonly curve: BezierCurve
  /** The point where the line ends at the reducer. */
  readonly entryPoint: Point
  /** The stroke width in pixels. It grows with the number of pairs. */
  readonly width: number
}

/** Returns one line for each partition that is not empty. Returns no lines if tasks are drawn as tiles. */
export function layOutShuffleLines({ maps, reduces }: JobViewModel, layout: JobLayout): ShuffleLineShape[] {
  if (layout.scale === 'tiles') return []
  return reduces.flatMap((reduce) => {
    const box = boxAtJobColumnAndRow(layout, 'reduce', reduce.index)
    if (box === undefined) return []
    return reduce.pieces.flatMap((status, map): ShuffleLineShape[] => {
      const row = findPartitionRowBox(maps[map], reduce.index, layout)
      if (status === 'none' || row === undefined) return []
      const entryPoint = shuffleLineEndAtReducer(box, map, maps.length, layout.zoom)
      const records = maps[map]?.partitions?.[reduce.index]?.records ?? 1
      const curve = shuffleCurve(startBox(layout, row, reduce, reduces.length), entryPoint, layout.zoom)
      const width = (1.1 + 1.2 * Math.min(2.2, Math.log2(records + 1))) * Math.min(1, layout.zoom)
      return [{ map, reducer: reduce.index, status, curve, entryPoint, width }]
    })
  })
}

/** A small box has a single row for all partitions, so the shuffle lines start at evenly spaced heights on its edge. */
function startBox(layout: JobLayout, row: PixelRect, { index }: ReduceTaskViewModel, reducers: number) {
  if (layout.detailed.maps) return row
  const height = row.height / reducers
  return { ...row, y: row.y + index * height, height }
}
