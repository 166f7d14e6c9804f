import type { Frame } from '../../../engine/record/frame.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { BezierCurve, PixelRect } from '../../../scene/graphics/geometry.ts'
import { tryParseAttemptId } from '../model/attempts.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { PartitionFetchStatus } from '../model/reduceTasks.ts'
import { shuffleCurve, shuffleLineEndAtReducer } from './messageCurves.ts'

/** The line from a partition to its reducer in the thumbnail. */
export interface ThumbnailShuffleLine {
  readonly map: number
  readonly reducer: number
  readonly status: Exclude<PartitionFetchStatus, 'none'>
  /** Whether this partition is the next message to arrive. */
  readonly isNext: boolean
  readonly curve: BezierCurve
}

/** The start and width of each column. The whole thumbnail is `UNITS` wide. */
const COLUMNS = { split: [2, 40], map: [60, 36], partition: [114, 52], reduce: [272, 62], output: [356, 42] } as const
const UNITS = 400
/** The fraction of each row that stays empty. */
const ROW_GAP = 0.2

/** Positions a job's boxes in the thumbnail, which has no text. */
export function layOutJobThumbnail(
  viewModel: JobViewModel,
  frame: Frame<MapReduceState>,
  width: number,
  height: number,
) {
  const unit = width / UNITS
  const column = (name: keyof typeof COLUMNS, count: number): PixelRect[] => {
    const [x, wide] = COLUMNS[name]
    const pitch = (height - 4) / Math.max(1, count)
    return Array.from({ length: count }, (_, i) => ({
      x: x * unit,
      y: 2 + i * pitch + (pitch * ROW_GAP) / 2,
      width: wide * unit,
      height: pitch * (1 - ROW_GAP),
    }))
  }
  const { maps, reduces } = viewModel
  const partitions = column('partition', maps.length)
  const reducers = column('reduce', reduces.length)
  const next = frame.next?.kind === 'message' ? (frame.next.input as MapReduceMessage) : undefined
  const flying = next?.kind === 'piece' ? { map: next.map, to: tryParseAttemptId(next.reducer)?.task } : undefined
  return {
    splits: column('split', maps.length),
    maps: column('map', maps.length),
    partitions,
    reduces: reducers,
    outputs: column('output', reduces.length),
    pieces: reduces.flatMap(({ index, pieces }) =>
      pieces.flatMap((status, map): ThumbnailShuffleLine[] => {
        const [from, to] = [partitions[map], reducers[index]]
        if (status === 'none' || from === undefined || to === undefined) return []
        const part = from.height / reduces.length
        const start = { ...from, y: from.y + index * part, height: part }
        const curve = shuffleCurve(start, shuffleLineEndAtReducer(to, map, maps.length, unit), 0)
        return [{ map, reducer: index, status, isNext: flying?.map === map && flying.to === index, curve }]
      }),
    ),
    /** The reducer that receives the next message. */
    active: flying?.to,
  }
}
