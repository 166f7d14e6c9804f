import { sum } from 'd3-array'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { GAP_BEFORE_CODE_PANE_PX } from '../../mapreduce/layout/jobLayout.ts'
import type { RackViewModel } from '../model/hdfsViewModel.ts'

/**
 * The position of a datanode's card in its rack. Messages reach the lower cards through the vertical gaps beside them.
 * `left` and `right` are the x coordinates of these gaps.
 */
export interface DatanodeCardBox extends PixelRect {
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
  readonly cards: readonly DatanodeCardBox[]
}

const PHONE_WIDTH_PX = 560
/** The height reserved for the action buttons below the figure. It is smaller on a phone. */
const ACTION_BAR_HEIGHT_PX = { phone: 56, other: 68 } as const

const IDEAL_CARD_SIZE = { width: 280, height: 92 } as const

export function layOutHdfs(
  size: ElementSize,
  zoom: number,
  racks: readonly Pick<RackViewModel, 'name' | 'datanodes'>[],
  presenting = false,
): HdfsLayout {
  const isPhone = size.width < PHONE_WIDTH_PX
  const margin = isPhone ? 12 : size.width < 700 ? 20 : 32
  const top = 6
  const height = Math.max(
    160,
    size.height - top - (presenting ? 8 : isPhone ? ACTION_BAR_HEIGHT_PX.phone : ACTION_BAR_HEIGHT_PX.other),
  )
  const width = size.width - 2 * margin - (presenting && !isPhone ? GAP_BEFORE_CODE_PANE_PX : 0)
  const isLow = height < 330 * zoom
  const headHeight = Math.min((isPhone ? 0.4 : 0.36) * height, 152 * zoom)
  const corridor = clamp(0.18 * height, 38 * zoom, 100 * zoom)
  const head = { x: margin, y: top, width, height: headHeight }
  const { client, namenode } = isPhone ? stacked(head) : sideBySide(head, zoom)
  const bottom = top + headHeight + corridor
  const area = { x: margin, y: bottom, width, height: top + height - bottom }
  const text = Math.max(13, (isLow ? 13.5 : 14.5) * zoom)
  return {
    size,
    zoom,
    isShort: isLow,
    fontSizes: { title: isLow ? text : 17 * zoom, text, small: Math.max(13, 13 * zoom) },
    client,
    namenode,
    ...splitNamenodeBox(namenode, zoom),
    corridor: { top: top + headHeight, bottom },
    ...placeRacks(area, racks, zoom, isPhone),
  }
}

function sideBySide({ x, y, width, height }: PixelRect, zoom: number): Pick<HdfsLayout, 'client' | 'namenode'> {
  const clientWidth = Math.min(180 * zoom, 0.2 * width)
  const between = 16 * zoom
  return {
    client: { x, y, width: clientWidth, height },
    namenode: { x: x + clientWidth + between, y, width: width - clientWidth - between, height },
  }
}

/** On a phone, the client is a single line above the namenode. */
function stacked({ x, y, width, height }: PixelRect): Pick<HdfsLayout, 'client' | 'namenode'> {
  const line = 24
  const between = 5
  return {
    client: { x, y, width, height: line },
    namenode: { x, y: y + line + between, width, height: height - line - between },
  }
}

function splitNamenodeBox({ x, y, width, height }: PixelRect, zoom: number): Pick<HdfsLayout, 'map' | 'queue'> {
  const right = Math.min(0.54 * width, Math.max(230 * zoom, Math.min(300 * zoom, 0.37 * width)))
  return { map: { x, y, width: width - right, height }, queue: { x: x + width - right, y, width: right, height } }
}

/** Places the racks side by side. Each rack is as wide as its columns of datanodes. */
function placeRacks(
  area: PixelRect,
  racks: readonly Pick<RackViewModel, 'name' | 'datanodes'>[],
  zoom: number,
  isPhone: boolean,
): Pick<HdfsLayout, 'racks' | 'cards'> {
  const pad = (isPhone ? 5 : 10) * zoom
  const between = (isPhone ? 8 : 22) * zoom
  const label = 24 * zoom
  // Messages to the lower datanodes pass between the racks.
  const beside = pad + 0.45 * between
  const gap = (isPhone ? 5 : 8) * zoom
  const columnsFor = (rows: number) => racks.map(({ datanodes }) => Math.ceil(datanodes.length / rows))
  const cardFor = (rows: number) => {
    const columns = columnsFor(rows)
    const count = sum(columns)
    const free = area.width - (racks.length - 1) * between - racks.length * 2 * pad
    const inner = (count - racks.length) * 2 * gap
    return { columns, width: (free - inner) / count, height: (area.height - label - pad - (rows - 1) * gap) / rows }
  }
  const maxRows = Math.max(1, ...racks.map(({ datanodes }) => datanodes.length))
  const fits = Array.from({ length: maxRows }, (_, i) => ({ rows: i + 1, ...cardFor(i + 1) }))
  const score = (card: { width: number; height: number }) =>
    Math.min(card.width / IDEAL_CARD_SIZE.width, card.height / IDEAL_CARD_SIZE.height)
  const best = fits.reduce((a, b) => (score(b) > score(a) ? b : a))
  const rackBoxes: RackBox[] = []
  const cards: DatanodeCardBox[] = []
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
