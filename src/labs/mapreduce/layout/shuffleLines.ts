import type { BezierCurve, Point } from '../../../scene/graphics/geometry.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { PartitionFetchStatus } from '../model/reduceTasks.ts'
import { rowOfRect } from './evenDivision.ts'
import { findJobFigureBox, type JobLayout } from './jobLayout.ts'
import { curveFromPartitionToReducer, shuffleLineEndAtReducer } from './messageCurves.ts'
import { findPartitionRowBox } from './partitionRows.ts'

/** The line from one partition of a map task's output to its reducer. */
export interface ShuffleLineShape {
  readonly map: number
  readonly reducer: number
  readonly status: Exclude<PartitionFetchStatus, 'none'>
  readonly curve: BezierCurve
  /** The dot at which the line ends, just left of the reducer's box. */
  readonly dot: Point
  /** The stroke width in pixels. It grows with the number of pairs. */
  readonly width: number
}

/** Returns one line for each partition that is not empty. Returns no lines if tasks are drawn as tiles. */
export function layOutShuffleLines({ maps, reduces }: JobViewModel, layout: JobLayout): ShuffleLineShape[] {
  return reduces.flatMap((reduce) => {
    const box = findJobFigureBox(layout, 'reduce', reduce.index)
    if (box === undefined) return []
    return reduce.pieces.flatMap((status, map): ShuffleLineShape[] => {
      const row = findPartitionRowBox(maps[map], reduce.index, layout)
      if (status === 'none' || row === undefined) return []
      const entryPoint = shuffleLineEndAtReducer(box, map, maps.length, layout.zoom)
      const records = maps[map]?.partitions?.[reduce.index]?.records ?? 1
      // A small box has a single row for all partitions, so the lines start at evenly spaced heights on its edge.
      const start = layout.detailed.maps ? row : rowOfRect(row, reduces.length, 0, reduce.index)
      const curve = curveFromPartitionToReducer(start, entryPoint, layout.zoom)
      const width = (1.1 + 1.2 * Math.min(2.2, Math.log2(records + 1))) * Math.min(1, layout.zoom)
      return [
        {
          map,
          reducer: reduce.index,
          status,
          curve,
          dot: { x: entryPoint.x - 4 * layout.zoom, y: entryPoint.y },
          width,
        },
      ]
    })
  })
}
