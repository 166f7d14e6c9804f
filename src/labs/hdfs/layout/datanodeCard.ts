import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'

export interface HdfsViewToggles {
  readonly heartbeats: boolean
  readonly daemons: boolean
}

/** The boxes for the software on a worker machine: a tasktracker and a datanode, above the local file system. */
interface DaemonBoxesLayout {
  readonly tasktracker: PixelRect
  readonly datanode: PixelRect
  readonly files: PixelRect
  /** Whether the full daemon names fit. Otherwise they are abbreviated to TT and DN. */
  readonly isNamed: boolean
  /** The position of the "Linux file system" label. Undefined if the label does not fit. */
  readonly label: Point | undefined
}

/** The positions of the elements on a datanode's card. */
export interface DatanodeCardLayout {
  /** The box for the datanode's name. It is on the left, or at the top of a narrow card. */
  readonly id: PixelRect

  /** The font size of the name. */
  readonly fontSize: number
  /** Whether the card is so small that only the name and a block count fit. */
  readonly isTiny: boolean
  /** The position of the disk usage label, below the name. */
  readonly fill: Point | undefined
  readonly disk: PixelRect
  readonly daemons: DaemonBoxesLayout | undefined
  /** The y coordinate of the heartbeat line. Undefined if the line is hidden or does not fit. */
  readonly heartbeatY: number | undefined
}

/** The width of the label "Linux file system", before zoom. */
const FILE_SYSTEM_LABEL_PX = 112
/** Width of the label "datanode" with its padding, before zoom. */
const ROLE_WIDTH = 70

/**
 * Positions the name, the disk and the optional parts on a datanode's card.
 *
 * @param longest the longest name of any datanode. Every card reserves space for it, so that all cards look alike.
 */
export function layOutDatanodeCard(
  card: PixelRect,
  longest: string,
  zoom: number,
  toggles: HdfsViewToggles,
): DatanodeCardLayout {
  const isTiny = card.width < 80 * zoom
  const isSmall = card.width < 150 * zoom
  const isNarrow = isSmall && card.height > 80 * zoom
  const hasHeartbeats = toggles.heartbeats && card.height >= (toggles.daemons ? 130 : 62) * zoom
  const inset = 6 * zoom
  const margin = (isTiny ? 2 : isSmall ? 5 : 9) * zoom
  const height = 2 * Math.min(19 * zoom, card.height * 0.3, Math.max(13, card.width * 0.14))
  const letter = clamp(height * 0.45, 13, 16 * zoom)
  const width = Math.min(
    Math.max(height, estimateTextWidth(longest, letter) + (isTiny ? 2 : 10) * zoom),
    0.6 * card.width,
  )
  const head = isNarrow ? height + 8 * zoom : 0
  const left = isNarrow ? inset : margin + width + (isSmall ? 4 : 9) * zoom
  const area = {
    x: card.x + left,
    y: card.y + inset + head,
    width: card.width - left - inset,
    height: card.height - head - inset - (hasHeartbeats ? 24 * zoom : inset),
  }
  const { daemons, disk } = toggles.daemons && !isTiny ? layOutDaemons(area, zoom) : { daemons: undefined, disk: area }
  const id = { x: card.x + margin, y: isNarrow ? card.y + inset : area.y + (area.height - height) / 2, width, height }
  const hasFill = !isNarrow && area.height >= height + 16 * zoom
  return {
    id,
    fontSize: letter,
    isTiny,
    fill: hasFill ? { x: id.x + width / 2, y: id.y + height + 6 * zoom } : undefined,
    disk,
    daemons,
    heartbeatY: hasHeartbeats ? card.y + card.height - 13 * zoom : undefined,
  }
}

/** Places the two daemons side by side above the file system box, which contains the blocks. */
function layOutDaemons({ x, y, width, height }: PixelRect, zoom: number) {
  const gap = 4 * zoom
  // The tasktracker's box gets the extra width, because it also names its task.
  const datanodeWidth = Math.min((width - gap) / 2, ROLE_WIDTH * Math.max(1, zoom))
  const trackerWidth = width - gap - datanodeWidth
  const row = Math.min(22 * zoom, height * 0.45)
  const files = { x, y: y + row + gap, width, height: height - row - gap }
  const isHigh = files.height >= 44 * zoom
  const isWide = width >= 170 * zoom
  const above = isHigh ? 17 * zoom : 0
  const beside = isHigh || !isWide ? 0 : FILE_SYSTEM_LABEL_PX * zoom
  return {
    daemons: {
      tasktracker: { x, y, width: trackerWidth, height: row },
      datanode: { x: x + trackerWidth + gap, y, width: datanodeWidth, height: row },
      files,
      isNamed: isWide,
      label: isWide ? { x: x + width - 6 * zoom, y: files.y + (isHigh ? 10 * zoom : files.height / 2) } : undefined,
    },
    disk: {
      x: x + gap,
      y: files.y + above + 2 * zoom,
      width: width - 2 * gap - beside,
      height: files.height - above - 4 * zoom,
    },
  }
}
