import type { BezierCurve, Point } from '../../../scene/geometry.ts'
import type { JobPicture } from '../picture/picture.ts'
import type { PieceStanding, ReducePicture } from '../picture/reduces.ts'
import { hookOf, shuffleCurve } from './curves.ts'
import { boxIn, type JobLayout } from './layout.ts'
import { partitionRow } from './partitions.ts'

/** The line from one partition of a map task's output to its reducer. */
export interface ShuffleMark {
  readonly map: number
  readonly reducer: number
  readonly status: Exclude<PieceStanding, 'none'>
  readonly curve: BezierCurve
  /** The point where the line ends at the reducer. */
  readonly entryPoint: Point
  /** The stroke width in pixels. It grows with the number of pairs. */
  readonly width: number
}

/** Returns one line for each partition that is not empty. Returns no lines if tasks are drawn as tiles. */
export function shuffleMarks({ maps, reduces }: JobPicture, layout: JobLayout): ShuffleMark[] {
  if (layout.scale === 'tiles') return []
  return reduces.flatMap((reduce) => {
    const box = boxIn(layout, 'reduce', reduce.index)
    if (box === undefined) return []
    return reduce.pieces.flatMap((standing, map): ShuffleMark[] => {
      const row = partitionRow(maps[map], reduce.index, layout)
      if (standing === 'none' || row === undefined) return []
      const hook = hookOf(box, map, maps.length, layout.zoom)
      const records = maps[map]?.partitions?.[reduce.index]?.records ?? 1
      return [
        {
          map,
          reducer: reduce.index,
          status: standing,
          curve: shuffleCurve(startBox(layout, row, reduce, reduces.length), hook, layout.zoom),
          entryPoint: hook,
          width: (1.1 + 1.2 * Math.min(2.2, Math.log2(records + 1))) * Math.min(1, layout.zoom),
        },
      ]
    })
  })
}

/** A small box has a single row for all partitions, so the shuffle lines start at evenly spaced heights on its edge. */
function startBox(
  layout: JobLayout,
  row: { x: number; y: number; width: number; height: number },
  { index }: ReducePicture,
  reducers: number,
) {
  if (layout.detailed.maps) return row
  const height = row.height / reducers
  return { ...row, y: row.y + index * height, height }
}
