import type { Frame } from '../../../engine/record/frame.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'

/** The props of the simple diagrams that can replace the detailed HDFS figure. */
export interface HdfsDiagramProps {
  readonly frame: Frame<MapReduceState>
  readonly hdfs: HdfsViewModel
  readonly area: PixelRect
}
