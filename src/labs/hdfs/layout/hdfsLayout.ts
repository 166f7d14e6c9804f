import { sum } from 'd3-array'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'

import type { RackViewModel } from '../model/hdfsViewModel.ts'

/**
 * The position of a datanode's card in its rack. Messages reach the lower cards through the vertical gaps beside them.
 * `left` and `right` are the x coordinates of these gaps.
 */
export interface DatanodeCardPosition extends PixelRect {
  readonly name: string
  readonly isOnTop: boolean
  readonly left: number
  readonly right: number
}

interface RackBox extends PixelRect {
  readonly name: string
}

/**
 * The positions on the HDFS stage: the client beside the namenode, the racks below, and a corridor for messages between
 * them.
 */
export interface HdfsLayout {
  readonly size: ElementSize
  readonly zoom: number
  /** Whether the stage is short and needs tighter spacing. */
  readonly isShort: boolean
  readonly fontSizes: { readonly title: number; readonly text: number; readonly small: number }
  readonly client: PixelRect
  readonly namenode: PixelRect
  /** The two areas of the namenode's box: the block locations and the re-replication queue. */
  readonly map: PixelRect
  readonly queue: PixelRect
  readonly corridor: { readonly top: number; readonly bottom: number }
  readonly racks: readonly RackBox[]
  readonly cards: readonly DatanodeCardPosition[]
}

const IDEAL_CARD_SIZE = { width: 280, height: 92 } as const

/** On a stage that is larger than this, the text and the blocks grow in proportion. */
const NOMINAL_SIZE = { width: 1100, height: 470 } as const

export function layOutHdfsFigure(size: ElementSize, textScale: number, racks: readonly RackViewModel[]): HdfsLayout {
  const zoom = Math.max(textScale, Math.min(size.width / NOMINAL_SIZE.width, size.height / NOMINAL_SIZE.height))
  const isPhone = size.width < STAGE_PHONE_BREAKPOINT_px
  const margin = isPhone ? 12 : size.width < 700 ? 20 : 32
  const top = 6
  const height = Math.max(160, size.height - top - 8)
  const width = size.width - 2 * margin
  const isShort = height < 330 * zoom
  const headHeight = Math.min((isPhone ? 0.4 : 0.36) * height, 152 * zoom)
  const corridor = clamp(0.18 * height, 38 * zoom, 100 * zoom)
  // On a phone, the client is a single line above the namenode. Otherwise it is beside the namenode.
  const head = { x: margin, y: top, width, height: headHeight }
  const client = isPhone ? { ...head, height: 24 } : { ...head, width: Math.min(180 * zoom, 0.2 * width) }
  const [dx, dy] = isPhone ? [0, client.height + 5] : [client.width + 16 * zoom, 0]
  const namenode = { x: margin + dx, y: top + dy, width: width - dx, height: headHeight - dy }
  const queueWidth = Math.min(0.54 * namenode.width, clamp(0.37 * namenode.width, 230 * zoom, 300 * zoom))
  const map = { ...namenode, width: namenode.width - queueWidth }
  const bottom = top + headHeight + corridor
  const area = { x: margin, y: bottom, width, height: top + height - bottom }
  const text = Math.max(13, (isShort ? 13.5 : 14.5) * zoom)
  return {
    size,
    zoom,
    isShort,
    fontSizes: { title: isShort ? text : 17 * zoom, text, small: Math.max(13, 13 * zoom) },
    client,
    namenode,
    map,
    queue: { ...namenode, x: map.x + map.width, width: queueWidth },
    corridor: { top: top + headHeight, bottom },
    ...placeRacks(area, racks, zoom, isPhone),
  }
}

const cardScore = ({ width, height }: ElementSize) =>
  Math.min(width / IDEAL_CARD_SIZE.width, height / IDEAL_CARD_SIZE.height)

/** Places the racks side by side. Each rack is as wide as its columns of datanodes. */
function placeRacks(
  area: PixelRect,
  racks: readonly RackViewModel[],
  zoom: number,
  isPhone: boolean,
): Pick<HdfsLayout, 'racks' | 'cards'> {
  const pad = (isPhone ? 5 : 10) * zoom
  const between = (isPhone ? 8 : 22) * zoom
  const label = 24 * zoom
  // Messages to the lower datanodes pass between the racks.
  const beside = pad + 0.45 * between
  const gap = (isPhone ? 5 : 8) * zoom
  const cardFor = (rows: number) => {
    const columns = racks.map(({ datanodes }) => Math.ceil(datanodes.length / rows))
    const count = sum(columns)
    const free = area.width - (racks.length - 1) * between - racks.length * 2 * pad
    const inner = (count - racks.length) * 2 * gap
    return { columns, width: (free - inner) / count, height: (area.height - label - pad - (rows - 1) * gap) / rows }
  }
  const maxRows = Math.max(1, ...racks.map(({ datanodes }) => datanodes.length))
  const best = inclusiveIntegerRange(1, maxRows)
    .map(cardFor)
    .reduce((a, b) => (cardScore(b) > cardScore(a) ? b : a))
  const rackBoxes: RackBox[] = []
  const cards: DatanodeCardPosition[] = []
  let x = area.x
  racks.forEach(({ name, datanodes }, i) => {
    const columns = best.columns[i] as number
    const width = columns * best.width + (columns - 1) * 2 * gap + 2 * pad
    rackBoxes.push({ name, x, y: area.y, width, height: area.height })
    datanodes.forEach((datanode, k) => {
      const [row, column] = [Math.floor(k / columns), k % columns]
      const left = x + pad + column * (best.width + 2 * gap)
      cards.push({
        name: datanode.name,
        x: left,
        y: area.y + pad + row * (best.height + gap),
        width: best.width,
        height: best.height,
        isOnTop: row === 0,
        left: left - (column === 0 ? beside : gap),
        right: left + best.width + (column === columns - 1 ? beside : gap),
      })
    })
    x += width + between
  })
  return { racks: rackBoxes, cards }
}
