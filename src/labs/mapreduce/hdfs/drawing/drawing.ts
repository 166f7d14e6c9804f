import type { Frame } from '../../../../engine/record/frame.ts'
import type { UnderReplicatedBlock } from '../../../../protocols/mapreduce/hdfs/state.ts'
import type { RoundedPolyline } from '../../../../scene/way.ts'
import type { DrawnMessage } from '../../../../ui/MessageLayer.tsx'
import type { HdfsPicture } from '../picture/picture.ts'
import type { Seating } from '../picture/seating.ts'
import { capsulesOf } from './capsules.ts'
import type { Layers } from './cardParts.ts'
import { type DatanodeMark, placeDatanodes } from './disks.ts'
import type { HdfsLayout } from './layout.ts'
import { type NamenodeMap, placeFiles, seatFiles } from './map.ts'

/** One row of the re-replication queue. */
export interface QueueRow {
  readonly lack: UnderReplicatedBlock
  readonly y: number
}

/** Everything that the HDFS figure draws for one frame. */
export interface HdfsDrawing {
  readonly viewModel: HdfsPicture
  readonly layout: HdfsLayout
  readonly layers: Layers
  /** The highlighted block: the block that the user selected, or else the block in the current event. */
  readonly block: string | undefined
  readonly map: NamenodeMap
  readonly queue: { readonly rows: readonly QueueRow[]; readonly rowHeight: number }
  readonly datanodes: readonly DatanodeMark[]
  readonly messages: readonly DrawnMessage<RoundedPolyline>[]
}

export function drawHdfs(
  frame: Frame<unknown>,
  picture: HdfsPicture,
  layout: HdfsLayout,
  layers: Layers,
  block: string | undefined,
  seating?: Seating,
): HdfsDrawing {
  const datanodes = placeDatanodes(
    layout,
    picture.racks.flatMap((rack) => rack.datanodes),
    layers,
    seating,
  )
  return {
    viewModel: picture,
    layout,
    layers,
    block,
    map: (seating && seatFiles(layout, picture, seating)) ?? placeFiles(layout, picture.files, picture.targetReplicas),
    queue: placeQueue(picture.lacking, layout),
    datanodes,
    messages: capsulesOf(frame, layout, datanodes, layers),
  }
}

function placeQueue(
  lacking: readonly UnderReplicatedBlock[],
  { queue, fontSizes, zoom, isShort }: HdfsLayout,
): HdfsDrawing['queue'] {
  const rowHeight = isShort ? fontSizes.text + 6 * zoom : 31 * zoom
  const top = queue.y + fontSizes.text + (isShort ? 9 : 22) * zoom
  const fits = Math.max(1, Math.floor((queue.y + queue.height - top - (isShort ? 0 : 4 * zoom)) / rowHeight))
  return {
    rows: lacking.slice(0, fits).map((lack, i) => ({ lack, y: top + i * rowHeight })),
    rowHeight,
  }
}
